package io.evenkeel.internal.codegen;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.function.SerializableToLongFunction;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.record.Pair;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What is found out of the code of functions, and what is not. */
class ComponentReadsTest {

    record Row(String word, int number, short small, long large, double ratio, float part, Integer boxed) {

        @Override
        public String word() {
            return word.strip();
        }

        long twice() {
            return 2 * large;
        }
    }

    private final ComponentReads reads = ComponentReads.of(Row.class).orElseThrow();

    private static SerializableFunction<Row, @Nullable Object> function(
            SerializableFunction<Row, @Nullable Object> function) {
        return function;
    }

    /** As aggregators wrap the functions that they are given. */
    private static SerializableFunction<Row, Long> wrapped(SerializableToLongFunction<Row> number) {
        return row -> number.applyAsLong(row);
    }

    private static SerializableFunction<Row, Double> wrappedDouble(SerializableToDoubleFunction<Row> number) {
        return row -> number.applyAsDouble(row);
    }

    private void assertCopied(Object function, int component, Class<?> given) {
        ComponentReads.Reads found = reads.of(function);
        assertThat(found.components()).isEqualTo(bits(component));
        assertThat(found.copied()).isEqualTo(component);
        assertThat(found.given()).isEqualTo(given);
        assertThat(found.isPure()).isTrue();
    }

    private void assertRead(Object function, int... components) {
        ComponentReads.Reads found = reads.of(function);
        assertThat(found.components()).isEqualTo(bits(components));
        assertThat(found.copied()).isNegative();
    }

    private static BitSet bits(int... components) {
        BitSet bits = new BitSet();
        for (int component : components) {
            bits.set(component);
        }
        return bits;
    }

    @Test
    void componentsThatAreGivenAsTheyAre() {
        assertCopied(function(Row::number), 1, Integer.class);
        assertCopied(function(row -> row.number()), 1, Integer.class);
        assertCopied(function(row -> (long) row.number()), 1, Long.class);
        assertCopied(function(row -> (double) row.large()), 3, Double.class);
        assertCopied(function(Row::boxed), 6, Object.class);
        assertCopied(wrapped(Row::number), 1, Long.class);
        assertCopied(wrapped(row -> row.small()), 2, Long.class);
        assertCopied(wrappedDouble(Row::part), 5, Double.class);
        assertCopied(wrappedDouble(row -> (long) row.number()), 1, Double.class);
    }

    @Test
    void componentsThatAreRead() {
        int more = List.of(1, 2).size();
        assertRead(function(row -> row.number() + row.large()), 1, 3);
        assertRead(function(row -> row.number() > more ? row.ratio() : 0), 1, 4);
        assertRead(function(row -> (int) row.large()), 3);
        assertRead(function(row -> (float) row.number()), 1);
        assertRead(function(row -> row.boxed().intValue()), 6);
        assertRead(wrapped(row -> row.large() * more), 3);
        assertRead(function(row -> 7));
    }

    @Test
    void whatOnlyComputes() {
        String suffix = "x".repeat(2);
        for (SerializableFunction<Row, @Nullable Object> function : List.of(
                function(row -> row.boxed() + suffix + row.number()),
                function(row -> new Pair<>(row.boxed(), row.number() / 10)),
                function(row -> String.valueOf(row.large()).substring(0, 1)),
                function(row -> LocalDate.ofEpochDay(row.number()).getMonthValue()),
                function(row -> List.of(row.number())),
                function(row -> new int[] {row.number()}),
                function(row -> isEven(row.number(), 2)),
                function(row -> Set.of(7, 8).contains(row.boxed())))) {
            assertThat(reads.of(function).isPure()).isTrue();
        }
        int[] state = {0};
        for (SerializableFunction<Row, @Nullable Object> function : List.of(
                function(row -> row.number() + state[0]),
                function(row -> calls++ + row.number()),
                function(row -> counted(row.number())),
                function(row -> row.number() + Math.random()),
                function(row -> LocalDate.now(ZoneOffset.UTC).getDayOfYear() + row.number()),
                function(row -> new ArrayList<>(List.of(row.number()))))) {
            assertThat(reads.of(function).isPure()).isFalse();
        }
    }

    private static int calls;

    private static boolean isEven(int number, int by) {
        return Math.floorMod(number, by) == 0;
    }

    private static int counted(int number) {
        return number + calls++;
    }

    private static double revenue(Row row, int factor) {
        return row.ratio() * (factor > 2 ? row.part : row.twice());
    }

    private static String text(Row row) {
        return "a row: " + row;
    }

    private static int again(Row row, int times) {
        return times == 0 ? row.number() : again(row, times - 1);
    }

    private static Row same(Row row) {
        return row;
    }

    /** Methods that get the record are looked into: those of the record, and static ones. */
    @Test
    void methodsThatGetTheRecord() {
        assertRead(function(Row::word), 0);
        assertRead(function(row -> row.word()), 0);
        assertRead(function(Row::twice), 3);
        assertRead(function(row -> row.twice() + row.number()), 1, 3);
        assertRead(function(row -> revenue(row, 3)), 3, 4, 5);
        assertRead(function(row -> row.number() + revenue(row, 3)), 1, 3, 4, 5);
        assertThat(reads.components(function(row -> same(row)))).isNull();
        assertCopied(function(row -> same(row).number()), 1, Integer.class);
    }

    @Test
    void allMayBeReadWhereTheRecordGoesOn() {
        Row other = new Row("", 0, (short) 0, 0, 0, 0, 0);
        for (SerializableFunction<Row, @Nullable Object> function : List.of(
                function(row -> row.hashCode()),
                function(ComponentReadsTest::text),
                function(row -> again(row, 3)),
                function(row -> row.equals(other)),
                function(row -> List.of(row)))) {
            assertThat(reads.components(function)).isNull();
        }
    }

    @Test
    void theRecordItself() {
        for (SerializableFunction<?, ?> function : List.of(function(row -> row), new SameValue())) {
            assertThat(reads.of(function).isPart()).isTrue();
            assertThat(reads.components(function)).isNull();
        }
    }

    record Four(
            int number,
            @Nullable String word,
            long large,
            @Nullable String other) {}

    @Test
    void aSingleRecordIsEmptiedAsThoseInColumnsAre() {
        PrunedComponents some = new PrunedComponents(Four.class.getName().replace('.', '/'), bits(1, 2));

        assertThat(some.emptied(new Four(1, "a", 2, "b"))).isEqualTo(new Four(0, "a", 2, null));
        assertThat(some.emptied("no record")).isEqualTo("no record");
    }
}
