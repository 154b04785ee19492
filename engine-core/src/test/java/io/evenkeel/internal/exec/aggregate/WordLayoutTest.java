package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Objects that are stored as words come back unchanged, also after one that does not fit. */
@SuppressWarnings("NullAway") // components may be null
final class WordLayoutTest {

    private record Amount(BigDecimal value, DayOfWeek day, UUID id) {}

    static class Totals {
        String name;
        long count = 7;
        Instant last;

        @Override
        public String toString() {
            return name + count + last;
        }
    }

    static final class Subclass extends Totals {}

    static final class Cached {
        long count;
        transient long doubled;
    }

    static final class Stamped {
        long time = System.nanoTime();
    }

    private static Totals totals(int i) {
        Totals totals = new Totals();
        totals.name = i % 3 == 0 ? null : "n" + i;
        totals.count = -i;
        totals.last = i % 2 == 0 ? null : Instant.ofEpochSecond(i, i);
        return totals;
    }

    private static Object nested(int i) {
        return Pair.of(
                "n" + i,
                new Amount(i % 5 == 0 ? null : BigDecimal.valueOf(i, i % 4), DayOfWeek.of(1 + i % 7), new UUID(i, -i)));
    }

    @Test
    void objectsComeBack() {
        check(i -> Pair.of((long) i, i / 3.0), Pair.of(1, 1.0));
        check(i -> Pair.of((long) i, i / 3.0), Pair.of(1L, null));
        check(i -> new long[] {i, -i}, new long[3]);
        check(i -> new double[] {-0.0, i / 3.0}, new long[2]);
        check(WordLayoutTest::totals, new Subclass());
        check(WordLayoutTest::nested, Pair.of("", new Amount(BigDecimal.TEN.pow(30), null, null)));
        check(WordLayoutTest::nested, Pair.of("", new Amount(null, null, new UUID(0, Long.MIN_VALUE))));
        check(WordLayoutTest::nested, Pair.of(1, new Amount(null, null, null)));
    }

    private static void check(IntFunction<Object> kind, Object stranger) {
        ObjectSlots slots = new ObjectSlots();
        slots.resize(50);
        IntStream.range(0, 50).forEach(i -> slots.set(i, kind.apply(i)));
        slots.resize(2 * ObjectSlots.FEW);
        IntStream.range(50, 99).forEach(i -> slots.set(i, kind.apply(i)));
        slots.set(100, kind.apply(99));
        slots.copy(100, 99);
        assertThat(slots.layout()).isNotNull();

        slots.set(100, stranger);

        assertThat(slots.get(100)).isSameAs(stranger);
        assertThat(Arrays.deepToString(
                        IntStream.range(0, 100).mapToObj(slots::get).toArray()))
                .isEqualTo(Arrays.deepToString(
                        IntStream.range(0, 100).mapToObj(kind).toArray()));
    }

    @Test
    void objectsThatACopyWouldChangeHaveNoLayout() {
        assertThat(List.of(new Cached(), new Stamped(), Pair.of(1, new Totals()), Pair.of(1, new long[1]), new long[9]))
                .allMatch(value -> WordLayout.of(value, PartsRead.ALL) == null);
    }

    @Test
    void stringsAreAccountedFor() {
        ObjectSlots slots = new ObjectSlots();
        slots.resize(1);
        slots.set(0, Pair.of("", 1));
        slots.resize(2 * ObjectSlots.FEW);
        long before = slots.knownBytes();
        assertThat(slots.hasObjects()).isFalse();

        slots.set(0, Pair.of("x".repeat(1_000), 1));

        assertThat(slots.knownBytes()).isEqualTo(before + 2_000);
        assertThat(slots.hasObjects()).isTrue();
    }

    @Test
    void shortBoxedStringsAreCountedExactly() {
        ObjectSlots slots = new ObjectSlots();
        slots.resize(2);
        slots.set(0, "x".repeat(200));
        slots.copy(0, 1);
        long before = slots.knownBytes();
        slots.set(0, "x".repeat(100));
        assertThat(slots.knownBytes()).isGreaterThan(600).isEqualTo(before - 200);
        assertThat(slots.hasObjects()).isFalse();

        slots.set(1, "x".repeat(1_000));
        assertThat(slots.hasObjects()).isTrue();
    }

    @Test
    void wordsAreCopiedIntoVectorsUnlessOneIsNull() {
        IntFunction<Object> amounts = i -> Pair.of(
                Pair.of(-i, i / 3.0),
                new Amount(i == 0 ? null : BigDecimal.valueOf(-i, i % 4), DayOfWeek.of(1 + i % 7), new UUID(i, -i)));
        ObjectSlots slots = new ObjectSlots();
        slots.resize(50);
        IntStream.range(0, 50).forEach(i -> slots.set(i, amounts.apply(i)));
        slots.resize(2 * ObjectSlots.FEW);
        RowType type = RowType.of(TestBatches.CODECS.forValue(amounts.apply(1)));

        Batch batch = WordColumns.toBatch(slots, slots.layout(), 10, 40, type);

        assertThat(IntStream.range(0, batch.size()).mapToObj(batch::value).toList())
                .isEqualTo(IntStream.range(10, 50).mapToObj(amounts).toList());
        assertThat(WordColumns.toBatch(slots, slots.layout(), 0, 40, type)).isNull();
        assertThat(WordColumns.toBatch(slots, slots.layout(), 10, 40, RowType.LONG))
                .isNull();
    }
}
