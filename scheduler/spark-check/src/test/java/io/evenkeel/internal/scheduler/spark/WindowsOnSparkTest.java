package io.evenkeel.internal.scheduler.spark;

import static io.evenkeel.dataset.Frame.rowsBetween;
import static io.evenkeel.dataset.WindowFunctions.denseRank;
import static io.evenkeel.dataset.WindowFunctions.lag;
import static io.evenkeel.dataset.WindowFunctions.over;
import static io.evenkeel.dataset.WindowFunctions.rowNumber;
import static io.evenkeel.sort.Ordering.ascending;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Windows and sorted groups with a hot key are split on Spark, and keep the order of peers. */
@Tag("integration")
final class WindowsOnSparkTest {
    private static final long HOT = 3_000;
    private static final long TIMES = 10;
    private static final long PEERS = HOT / TIMES;

    /** Returns the row at a position of the hot key. */
    private static long rowAt(long position) {
        return position % PEERS * TIMES + position / PEERS;
    }

    @Test
    void hotKeysAreSplit() throws InterruptedException {
        CountDownLatch isReadAhead = new CountDownLatch(1);
        try (JavaSparkContext context = TestSpark.context(new SparkConf(false).setMaster("local[8]"));
                EngineSession session = TestSpark.withEagerSkewRules(TestSpark.sessionOn(context))
                        .config("evenkeel.default.parallelism", "8")
                        .listener(event -> {
                            if (event instanceof EngineEvent.PlanAdapted adapted
                                    && adapted.reason().contains("read it ahead")) {
                                isReadAhead.countDown();
                            }
                        })
                        .build()) {
            Dataset<Long> rows = session.range(0, HOT + 200);
            SerializableFunction<Long, Long> key = row -> row < HOT ? -1 : row;
            SerializableFunction<Long, Long> time = row -> row % TIMES;

            Dataset<List<Long>> windows = rows.window(key, ascending(time))
                    .select(
                            rowNumber(),
                            denseRank(),
                            lag((Long row) -> row, 100, -1L),
                            over(Aggregators.sumLong((Long row) -> row), rowsBetween(-500, 0)),
                            (row, number, rank, earlier, sum) -> List.of(row, number, rank, earlier, sum));
            List<List<Long>> expected = new ArrayList<>();
            for (long at = 0; at < HOT; at++) {
                long sum = LongStream.rangeClosed(Math.max(0, at - 500), at)
                        .map(WindowsOnSparkTest::rowAt)
                        .sum();
                expected.add(List.of(rowAt(at), at + 1, at / PEERS + 1, at < 100 ? -1 : rowAt(at - 100), sum));
            }
            LongStream.range(HOT, HOT + 200).forEach(row -> expected.add(List.of(row, 1L, 1L, -1L, row)));
            assertThat(windows.collect()).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(windows.explain()).contains("  ranges: ");

            KeyedDataset<Long, Iterable<Long>> groups = rows.keyBy(key).sortedGroups(time);
            assertThat(groups.collectAsMap())
                    .hasSize(201)
                    .containsEntry(
                            -1L,
                            LongStream.range(0, HOT)
                                    .mapToObj(WindowsOnSparkTest::rowAt)
                                    .toList());
            assertThat(groups.explain()).contains("  hot groups: ");

            SerializableFunction<Long, String> wide = row -> (row + " ").repeat(50);
            List<String> values = new ArrayList<>();
            for (long row = 0; row < HOT; row++) {
                values.add((row + " ").repeat(50));
            }
            assertThat(rows.keyBy(key).mapValues(wide).groupByKey().collectAsMap())
                    .hasSize(201)
                    .containsEntry(-1L, values);
            assertThat(isReadAhead.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }
}
