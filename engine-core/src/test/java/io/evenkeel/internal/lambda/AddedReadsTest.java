package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableSupplier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is found out of functions that add a value to an accumulator, or compare two. */
class AddedReadsTest {

    record Row(String word, int number) {}

    private static final PartsRead NUMBER = PartsRead.of(PartsRead.accessor(Row.class, "number"), PartsRead.ALL);

    static class Open {
        long sum;
        List<Row> kept = new ArrayList<>();

        Open add(Row row) {
            sum += row.number();
            return this;
        }

        Open addToAnother(Row row) {
            return new Below().add(new Row("", row.number()));
        }

        Open keep(Row row) {
            kept.add(row);
            return this;
        }
    }

    static final class Below extends Open {
        @Override
        Below add(Row row) {
            sum += row.number();
            return this;
        }
    }

    private static <A> PartsRead read(SerializableSupplier<A> zero, SerializableBiFunction<A, Row, A> add) {
        return FunctionReads.ofAdd(add, zero);
    }

    private static Open any() {
        return new Open();
    }

    @Test
    void lambdas() {
        assertThat(read(() -> 0L, (sum, row) -> sum + row.number())).isEqualTo(NUMBER);
        assertThat(read(() -> 0L, (count, row) -> count + 1)).isEqualTo(PartsRead.NOTHING);
        assertThat(read(() -> new long[1], (sums, row) -> {
                    sums[0] += row.number();
                    return sums;
                }))
                .isEqualTo(NUMBER);
        assertThat(read(() -> new Row("", 0), (last, row) -> row.number() > 0 ? row : last))
                .isEqualTo(PartsRead.ALL);
    }

    @Test
    void methodsOfAnAccumulatorWhoseClassIsKnown() {
        assertThat(read(Open::new, Open::add)).isEqualTo(NUMBER);
        assertThat(read(() -> new Open(), (open, row) -> open.add(row))).isEqualTo(NUMBER);
        assertThat(read(Open::new, (open, row) -> {
                    open.add(row);
                    return open;
                }))
                .isEqualTo(NUMBER);
        assertThat(read(() -> (Below) any(), Below::add)).isEqualTo(NUMBER);
        assertThat(read(Open::new, Open::keep)).isEqualTo(PartsRead.ALL);
    }

    @Test
    void notOfOneThatMayBeOfAClassBelow() {
        assertThat(read(AddedReadsTest::any, Open::add))
                .as("a method that only makes one")
                .isEqualTo(NUMBER);
        assertThat(read(() -> any(), Open::add)).isEqualTo(NUMBER);
        assertThat(AddedReadsTest.<Open>read(Below::new, Open::add)).isEqualTo(NUMBER);
        assertThat(read(() -> Math.random() < 2 ? any() : new Below(), Open::add))
                .isEqualTo(PartsRead.ALL);
        assertThat(read(Open::new, Open::addToAnother)).isEqualTo(PartsRead.ALL);
        assertThat(read(Open::new, (open, row) -> {
                    open.add(row);
                    return new Below();
                }))
                .isEqualTo(PartsRead.ALL);
    }

    @Test
    void orders() {
        SerializableComparator<Row> byField = SerializableComparator.comparing(Row::number);
        SerializableComparator<Row> byHand = (one, other) -> Integer.compare(other.number(), one.number());
        SerializableComparator<Row> byAll =
                (one, other) -> one.number() - String.valueOf(other).length();

        assertThat(FunctionReads.ofOrder(byField)).isEqualTo(NUMBER);
        assertThat(FunctionReads.ofOrder(byField.reversed().thenComparing(byHand)))
                .isEqualTo(NUMBER);
        assertThat(FunctionReads.ofOrder(byField.thenComparing(byAll))).isEqualTo(PartsRead.ALL);
    }
}
