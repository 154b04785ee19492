package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.record.Pair;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext$;
import org.apache.spark.api.java.JavaSparkContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A job recomputes lost shuffle output while a task of another job reads it, so that task sees no fetch failure. */
@Tag("integration")
class ConcurrentRecomputationTest {

    private static final List<Long> ROWS = LongStream.range(0, 300).boxed().toList();
    private static final AtomicLong SHIFT = new AtomicLong();
    private static final AtomicReference<Runnable> PAUSE = new AtomicReference<>(() -> {});

    private final JavaSparkContext context =
            TestSpark.context(new SparkConf(false).setMaster("local[2]").set("spark.locality.wait", "0"));
    private final EngineSession session = TestSpark.sessionOn(context).build();

    @AfterEach
    void stop() throws InterruptedException {
        session.close();
        context.close();
        while (SparkContext$.MODULE$.getActive().isDefined()) { // after a crash, a thread of Spark's is stopping it
            Thread.sleep(10);
        }
    }

    /** Returns rows that are partitioned by a sum; its last digit changes with every loss if it is not exact. */
    private Dataset<Long> bySum(boolean isExact) {
        return session.range(0, ROWS.size())
                .mapToPair(row -> Pair.of(row, row + 0.3 + (isExact ? 0 : Math.ulp(row + 0.3) * SHIFT.get())))
                .reduceByKey(Double::sum)
                .keyBy(Pair::value)
                .partitionByHash()
                .values()
                .map(Pair::key);
    }

    /** Returns the rows in one task, which can pause after it has fetched the first partition. */
    private static Dataset<Long> pausing(Dataset<Long> rows) {
        return rows.map(row -> {
                    PAUSE.getAndSet(() -> {}).run();
                    return row;
                })
                .coalesce(1);
    }

    /** Collects the rows. During their pause, a map of each shuffle is lost and another job runs. */
    private CompletableFuture<List<Long>> collectDuring(Dataset<Long> rows, Runnable otherJob) {
        CompletableFuture<Boolean> paused = new CompletableFuture<>();
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        PAUSE.set(() -> {
            paused.complete(true);
            resumed.join();
        });
        CompletableFuture<List<Long>> job =
                CompletableFuture.supplyAsync(rows::collect, task -> new Thread(task).start());
        try {
            CompletableFuture.anyOf(paused, job).join();
            SHIFT.incrementAndGet();
            LostMaps.after(context, -1, 0);
            otherJob.run();
        } finally {
            resumed.complete(true);
        }
        return job;
    }

    private static void requireAll(Dataset<Long> rows) {
        assertThat(rows.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
    }

    @Test
    void aJobFailsOnlyIfRowsMayHaveMoved() {
        Dataset<Long> exact = bySum(true);
        assertThat(collectDuring(pausing(exact), () -> requireAll(exact)).join())
                .containsExactlyInAnyOrderElementsOf(ROWS);

        Dataset<Long> input = bySum(false);
        Dataset<Long> rows = pausing(input);
        assertThatThrownBy(collectDuring(rows, () -> requireAll(input))::join)
                .hasMessageContaining("its input is indeterminate");
        requireAll(rows);
    }

    @Test
    void aCachedPartitionOfTwoVersionsIsRejected() {
        Dataset<Long> input = bySum(false);
        Dataset<Long> rows = pausing(input).cache();
        assertThatThrownBy(collectDuring(rows, () -> requireAll(input))::join).hasMessageContaining("unpersist()");
        assertThatThrownBy(rows::collect).hasMessageContaining("unpersist()");
        rows.unpersist();
        requireAll(rows);
    }

    @Test
    void aMapOutputOfTwoVersionsIsRecomputed() {
        Dataset<Long> input = bySum(false);
        Dataset<Long> rows =
                pausing(input).keyBy(row -> row % 7).partitionByHash().values();
        assertThat(collectDuring(rows, () -> requireAll(input)).join()).containsExactlyInAnyOrderElementsOf(ROWS);
    }

    /** The rollback crashes the scheduler of Spark 4.2, which then never ends the second job. */
    @Test
    void bothJobsEndWhenSparkRollsBackTheirIndeterminateInput() {
        Dataset<Long> input = session.range(0, ROWS.size())
                .map(row -> Pair.of(row + SHIFT.get(), row))
                .indeterminate()
                .keyBy(Pair::key)
                .partitionByHash()
                .values()
                .map(Pair::value);
        CompletableFuture<List<Long>> first = collectDuring(pausing(input), () -> {
            try {
                requireAll(input);
            } catch (EngineException e) {
                assertThat(e).hasMessageContaining("the SparkContext was stopped");
            }
        });
        assertThatThrownBy(first::join).hasCauseInstanceOf(EngineException.class);
    }
}
