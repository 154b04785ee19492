package io.evenkeel.internal.exec.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.DecimalCombiner;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.exec.aggregate.NumberCombiner;
import io.evenkeel.internal.exec.group.GroupBatch;
import io.evenkeel.internal.exec.group.GroupSorter;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Frames that are found and summed on vectors give the results of the row-wise evaluators. */
@SuppressWarnings("NullAway") // keys and values may be null
final class BatchFramesTest {

    private static final int[] STARTS = {0, 1, 3, 50, 51, 300, 600};
    private static final List<FrameBound> COMMON_BOUNDS = List.of(
            new FrameBound.Unbounded(),
            new FrameBound.Peers(),
            new FrameBound.Position(-2),
            new FrameBound.Position(1),
            new FrameBound.Position(Long.MAX_VALUE));
    private static final Combiner<?, ?> LONG_SUM = new NumberCombiner(NumberCombiner.Kind.LONG_SUM);
    private static final SerializableFunction<Object, Object> KEY = pair -> ((Pair<?, ?>) pair).key();
    private static final SerializableFunction<Object, Object> VALUE = pair -> ((Pair<?, ?>) pair).value();

    private enum Path {
        OBJECTS,
        FRAMES,
        SUMS
    }

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    private static List<FrameBound> numbers() {
        return Stream.of("-3", "-0.5", "2", "1E+19")
                .<FrameBound>map(text -> new FrameBound.NumberDistance(new BigDecimal(text)))
                .toList();
    }

    private static List<FrameBound> times(Duration unit) {
        return Stream.of(unit.multipliedBy(-3), unit.minusNanos(1), unit)
                .<FrameBound>map(FrameBound.TimeDistance::new)
                .toList();
    }

    @Test
    void rangesOfEachKindOfKey() throws Exception {
        Duration unit = Duration.ofHours(7).plusMillis(700);
        LongFunction<Object> values = n -> n % 5 == 0 ? null : n;
        check(n -> (int) n, numbers(), LONG_SUM, values, Path.SUMS);
        check(n -> Long.MAX_VALUE + n, numbers(), LONG_SUM, values, Path.SUMS);
        check(LocalDate::ofEpochDay, numbers(), LONG_SUM, values, Path.SUMS);
        check(n -> Instant.EPOCH.plus(unit.multipliedBy(n)), times(unit), LONG_SUM, values, Path.SUMS);
        check(n -> LocalDate.EPOCH.atStartOfDay().plus(unit.multipliedBy(n)), times(unit), LONG_SUM, values, Path.SUMS);
        check(n -> n / 2.0, numbers(), LONG_SUM, values, Path.OBJECTS);
        check(values, numbers(), LONG_SUM, values, Path.OBJECTS);
    }

    @Test
    void sumsAreDifferencesOnlyIfThatIsExact() throws Exception {
        LongFunction<Object> keys = n -> n % 7 == 0 ? null : "k" + n;
        check(keys, COMMON_BOUNDS, new LongCombiner<>(LongCombiner.Kind.SUM), n -> n, Path.SUMS);
        check(keys, COMMON_BOUNDS, new LongCombiner<>(LongCombiner.Kind.MAX), n -> n, Path.FRAMES);
        check(keys, COMMON_BOUNDS, LONG_SUM, n -> n << 58, Path.FRAMES);
        check(keys, COMMON_BOUNDS, new DecimalCombiner(), n -> n % 2 == 0 ? null : BigDecimal.valueOf(n, 2), Path.SUMS);
        check(keys, COMMON_BOUNDS, new DecimalCombiner(), n -> BigDecimal.valueOf(n, n < 0 ? 1 : 2), Path.FRAMES);
        check(
                keys,
                COMMON_BOUNDS,
                new DecimalCombiner(),
                n -> BigDecimal.valueOf(n).pow(19),
                Path.FRAMES);
    }

    /** Checks every pair of the bounds in both directions. */
    private void check(
            LongFunction<Object> keys,
            List<FrameBound> bounds,
            Combiner<?, ?> combiner,
            LongFunction<Object> values,
            Path path)
            throws Exception {
        Random random = new Random(1);
        BatchBuilder input = BatchBuilder.ofValues(codecs);
        while (input.size() < STARTS[STARTS.length - 1]) {
            input.add(new Pair<>(keys.apply(random.nextInt(-20, 20)), values.apply(random.nextInt(-20, 20))));
        }
        SerializableFunction<Object, Object> finish = state -> Arrays.deepToString(new Object[] {state});
        for (KeyOrder direction : List.of(KeyOrder.ASCENDING, KeyOrder.DESCENDING)) {
            GroupSorter sorter = new GroupSorter(input.rowType(), KEY, direction, codecs);
            Batch rows = sorter.sort(new GroupBatch(null, input.build(), STARTS), null);
            for (FrameBound start : bounds) {
                for (FrameBound end : bounds) {
                    WindowCall.Aggregation call = new WindowCall.Aggregation(
                            VALUE,
                            Combiners.untyped(combiner),
                            finish,
                            StateKind.OTHER,
                            true,
                            true,
                            () -> "empty",
                            start,
                            end);
                    assertThat(compare(call, new RowOrder(KEY, direction), rows, sorter))
                            .isEqualTo(path);
                }
            }
        }
    }

    private Path compare(WindowCall.Aggregation call, RowOrder order, Batch rows, GroupSorter sorter) throws Exception {
        BatchFrames frames = new BatchFrames(call, order, rows.rowType(), codecs);
        if (!frames.find(STARTS, sorter)) {
            return Path.OBJECTS;
        }
        Evaluator bySums = frames.ofBatch(rows);
        List<Object> pairs =
                IntStream.range(0, rows.size()).mapToObj(rows::value).toList();
        Object[] keys = pairs.stream().map(pair -> ((Pair<?, ?>) pair).key()).toArray();
        List<Object> expected = new ArrayList<>();
        List<Object> actual = new ArrayList<>();
        for (int group = 1; group < STARTS.length; group++) {
            int first = STARTS[group - 1];
            WindowPartition partition =
                    new WindowPartition(order, new SortedRows.InBatch(pairs::get, keys, first, STARTS[group]));
            Evaluator byObjects = Evaluator.of(call, 0, partition, true);
            Evaluator byFrames = frames.ofPartition(partition, first);
            for (int position = 0; position < partition.count(); position++) {
                int row = first + position;
                expected.add(byObjects.next(position, keys[row]));
                actual.add(bySums == null ? byFrames.next(position, null) : bySums.next(row, null));
            }
        }
        assertThat(actual).as(call.describe()).isEqualTo(expected);
        return bySums == null ? Path.FRAMES : Path.SUMS;
    }
}
