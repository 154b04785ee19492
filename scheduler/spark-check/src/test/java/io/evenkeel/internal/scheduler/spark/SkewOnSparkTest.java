package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.record.Pair;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With the default thresholds, each kind of skew triggers its rule on Spark too, and no task reads much of the hot key. */
@Tag("integration")
final class SkewOnSparkTest {

    private static final long ROWS = 60_000;
    private static final long KEYS = 1_000;

    private final Queue<EngineEvent> events = new ConcurrentLinkedQueue<>();

    @Test
    void everyKindOfSkewIsSplit() {
        SparkConf conf = new SparkConf(false).setMaster("local[2]").set("spark.default.parallelism", "8");
        try (JavaSparkContext context = TestSpark.context(conf);
                EngineSession session = TestSpark.sessionOn(context)
                        .config("evenkeel.default.parallelism", "16")
                        .listener(events::add)
                        .build()) {
            KeyedDataset<Long, Long> hot = session.range(0, ROWS).keyBy(n -> n % 4 == 0 ? 1 + n / 4 % (KEYS - 1) : 0);
            KeyedDataset<Long, Long> keys = session.range(0, KEYS).keyBy(n -> n);
            KeyedDataset<Long, Long> joined = hot.join(keys).mapValues(Pair::left);

            check("reshuffle", KEYS, joined.reduceByKey(Long::sum)::count);
            check("reshuffle", ROWS, joined.join(keys)::count);
            check("split", ROWS, hot.join(keys).withPartitions(16).cache()::count);
            check("by-key", ROWS, hot.fullOuterJoin(keys)::count);
            check("by-key", ROWS, keys.leftOuterJoin(hot)::count);
            KeyedDataset<Long, Long> states = session.range(0, 5 * ROWS)
                    .keyBy(n -> n % 100 == 0 ? 1 + n / 100 % (KEYS - 1) : 0)
                    .mapValues(n -> (n * 0x9E3779B97F4A7C15L) >>> 12);
            checkBalance(
                    KEYS,
                    hot.aggregate(Aggregators.countDistinct())::count); // needs no rule: it groups by key and value
            check(
                    "split-state",
                    KEYS,
                    states.aggregate(Aggregators.median((Long value) -> value)).filter(row -> row.value() >= 0)::count);
            check(
                    "ranges",
                    ROWS / 2,
                    hot.sessions(Instant::ofEpochSecond, Duration.ofMillis(1_500))
                            .aggregate(Aggregators.count())::count);

            KeyedDataset<Long, Long> few = session.range(0, 2 * KEYS).keyBy(n -> n < KEYS ? n : 0);
            check("by-key", (KEYS + 1) * (KEYS + 1) + KEYS - 1, few.join(few)::count);
            KeyedDataset<Long, byte[]> wide = session.range(0, 2 * KEYS)
                    .keyBy(n -> n % 4 == 0 ? 0 : n % KEYS)
                    .mapValues(n -> {
                        byte[] bytes = new byte[n % 4 == 0 ? 8_000 : 1];
                        new Random(n).nextBytes(bytes);
                        return bytes;
                    });
            check(
                    "broadcast",
                    2 * KEYS,
                    () -> wide.join(keys)
                            .filter(row -> row.value().left().length > 0)
                            .count());
        }
    }

    private void check(String rule, long expected, LongSupplier job) {
        checkBalance(expected, job);
        assertThat(events)
                .filteredOn(EngineEvent.PlanAdapted.class::isInstance)
                .map(event -> ((EngineEvent.PlanAdapted) event).rule())
                .contains(rule);
    }

    private void checkBalance(long expected, LongSupplier job) {
        events.clear();
        assertThat(job.getAsLong()).isEqualTo(expected);
        assertThat(events).filteredOn(EngineEvent.SkewRemains.class::isInstance).isEmpty();
        assertThat(events)
                .filteredOn(EngineEvent.TaskEnded.class::isInstance)
                .map(event -> ((EngineEvent.TaskEnded) event).metrics().shuffleRecordsRead())
                .isNotEmpty()
                .allMatch(rows -> rows <= ROWS / 3);
    }
}
