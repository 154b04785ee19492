package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkEnv;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.rdd.RDD;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerJobStart;
import org.apache.spark.storage.BlockManager;
import org.apache.spark.storage.RDDBlockId;
import org.apache.spark.storage.StorageLevel;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.reflect.ClassTag$;

/** Loses output between two jobs, as the loss of an executor does, of rows that move to other partitions when recomputed. */
@Tag("integration")
class IndeterminateRowsTest {

    private static final List<Long> ROWS = LongStream.range(0, 300).boxed().toList();
    private static final AtomicLong SHIFT = new AtomicLong();

    private static JavaSparkContext context;
    private static EngineSession session;

    @BeforeAll
    static void start() {
        context = TestSpark.context(new SparkConf(false).setMaster("local[2]"));
        session = TestSpark.sessionOn(context).build();
    }

    @AfterAll
    static void stop() {
        session.close();
        context.close();
    }

    private static Dataset<Long> shuffled() {
        return session.range(0, ROWS.size())
                .map(row -> new Pair<>(row + SHIFT.get(), row))
                .indeterminate()
                .keyBy(Pair::key)
                .partitionByHash()
                .values()
                .map(Pair::value);
    }

    /** Loses the first map of each shuffle after the one with this id. */
    private static void loseMapsAfter(int shuffle) {
        SHIFT.incrementAndGet();
        LostMaps.after(context, shuffle, 0);
    }

    @Test
    void shufflesThatLoseMapsBetweenJobsAreRecomputedFromOneVersion() {
        int before = context.sc().newShuffleId();
        Dataset<Long> rows = shuffled().repartition(3).map(row -> row).repartition(2);
        assertThat(rows.collect()).containsExactlyInAnyOrderElementsOf(ROWS);

        for (int loss = 0; loss < 2; loss++) {
            loseMapsAfter(before);
            assertThat(rows.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
        }
    }

    @Test
    void aCachedDatasetOfTwoVersionsIsRejected() {
        int before = context.sc().newShuffleId();
        Dataset<Long> rows = shuffled().cache();
        assertThat(rows.count()).isEqualTo(ROWS.size());
        RDDBlockId block =
                new RDDBlockId(context.getPersistentRDDs().keySet().iterator().next(), 0);

        SparkEnv.get().blockManager().removeBlock(block, true);
        assertThat(rows.collect()).as("from the same shuffle").containsExactlyInAnyOrderElementsOf(ROWS);

        SparkEnv.get().blockManager().removeBlock(block, true);
        loseMapsAfter(before);
        Dataset<Long> later = rows.repartition(3).map(row -> row).repartition(2);
        assertThatThrownBy(later::collect).hasMessageContaining("a cached dataset lost partitions");
        assertThatThrownBy(rows::count).hasMessageContaining("unpersist()");

        rows.unpersist();
        assertThat(later.collect()).as("not from shuffles of the mixed rows").containsExactlyInAnyOrderElementsOf(ROWS);
        assertThat(rows.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
    }

    private static void evict(int partition) {
        for (int rdd : context.getPersistentRDDs().keySet()) {
            SparkEnv.get().blockManager().removeBlock(new RDDBlockId(rdd, partition), true);
        }
    }

    private static Dataset<Long> reshuffled(Dataset<Long> rows) {
        return rows.keyBy(row -> row % 7).partitionByHash().values();
    }

    @Test
    void shufflesOfAnUnpersistedDatasetAreRecomputedFromOneVersion() {
        int before = context.sc().newShuffleId();
        Dataset<Long> cached = shuffled().cache();
        Dataset<Long> rows = reshuffled(cached);
        assertThat(rows.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
        cached.unpersist();
        for (int loss = 0; loss < 2; loss++) {
            loseMapsAfter(before);
            assertThat(rows.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
        }
    }

    @Test
    void aShuffleOfACacheThatWasRecomputedWholeIsRecomputedWhole() {
        int before = context.sc().newShuffleId();
        Dataset<Long> cached = shuffled().cache();
        Dataset<Long> rows = reshuffled(cached);
        assertThat(rows.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
        for (int partition = 0; partition < 3; partition++) {
            evict(partition);
        }
        loseMapsAfter(before);
        assertThat(cached.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
        assertThat(rows.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
        cached.unpersist();
    }

    @Test
    void aCacheOfTwoVersionsOfAnUnpersistedDatasetIsRejected() {
        int before = context.sc().newShuffleId();
        Dataset<Long> inner = shuffled().cache();
        Dataset<Long> outer = inner.map(row -> row).cache();
        assertThat(outer.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
        inner.unpersist();
        evict(0);
        assertThat(outer.collect()).as("from the same shuffle").containsExactlyInAnyOrderElementsOf(ROWS);
        evict(0);
        loseMapsAfter(before);
        assertThatThrownBy(outer::collect).hasMessageContaining("a cached dataset lost partitions");
        outer.unpersist();
        assertThat(outer.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
    }

    @Test
    void aLocalCheckpointOfIndeterminateRowsIsNotRecomputed() {
        int before = context.sc().newShuffleId();
        Dataset<Pair<Long, Long>> checkpoint = session.range(0, ROWS.size())
                .map(row -> new Pair<>(row + SHIFT.get(), row))
                .indeterminate()
                .localCheckpoint();
        Dataset<Long> rows =
                checkpoint.keyBy(Pair::key).partitionByHash().values().map(Pair::value);
        assertThat(rows.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
        loseMapsAfter(before);
        assertThat(rows.collect()).as("from the stored rows").containsExactlyInAnyOrderElementsOf(ROWS);
        evict(0);
        loseMapsAfter(before);
        assertThatThrownBy(rows::collect).hasMessageContaining("a local checkpoint was lost");
        checkpoint.unpersist();
    }

    @Test
    void theCopyOfRandomIdsForACartesianProductIsNotRecomputed() {
        Dataset<String> ids = session.range(0, ROWS.size())
                .map(row -> UUID.randomUUID().toString())
                .indeterminate()
                .cartesian(session.range(0, 2).repartition(2))
                .keys();
        assertThat(new HashSet<>(ids.collect())).hasSameSizeAs(ROWS);
        evict(0);
        assertThatThrownBy(ids::collect).hasMessageContaining("cartesian makes one");
    }

    @Test
    void aLocalCheckpointOfRandomIdsIsNotRecomputed() {
        Dataset<String> ids = session.range(0, ROWS.size())
                .map(row -> UUID.randomUUID().toString())
                .localCheckpoint();
        assertThat(ids.collect()).isEqualTo(ids.collect());
        evict(0);
        assertThatThrownBy(ids::collect).hasMessageContaining("a local checkpoint was lost");
        ids.unpersist();
    }

    @Test
    void aLocalCheckpointDoesNotDependOnTheVersionOfItsCachedInput() {
        int before = context.sc().newShuffleId();
        Dataset<Long> cached = shuffled().cache();
        cached.count();
        int stored = Collections.max(context.getPersistentRDDs().keySet());
        Dataset<Long> first = cached.map(row -> row).localCheckpoint();
        SparkEnv.get().blockManager().master().removeRdd(stored, true);
        loseMapsAfter(before);
        Dataset<Long> second = cached.map(row -> row + ROWS.size()).localCheckpoint();
        assertThat(first.union(second).collect())
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.range(0, 2L * ROWS.size()).boxed().toList());
        List.of(first, second, cached).forEach(Dataset::unpersist);
    }

    @Test
    void aSecondCopyOfALocalCheckpointIsRejected() {
        Dataset<Long> rows = session.range(0, ROWS.size()).localCheckpoint();
        assertThat(rows.collect()).isEqualTo(ROWS);
        BlockManager blocks = SparkEnv.get().blockManager();
        RDDBlockId block =
                new RDDBlockId(Collections.max(context.getPersistentRDDs().keySet()), 0);
        List<byte[]> frames = new ArrayList<>();
        ScalaCollections.toJava(blocks.getLocalValues(block).get().data(), frame -> (byte[]) frame)
                .forEachRemaining(frames::add);
        TaskAttemptId first = CachedOrigin.ofHeader(frames.get(0), true).get(0).attempt();
        TaskAttemptId second =
                new TaskAttemptId(first.stage(), new StageAttempt(1), first.partition(), new AttemptNumber(0));
        frames.set(
                0,
                JavaBytes.write(
                        new ArrayList<>(List.of(new CachedOrigin(second, 0, Set.of(), new HashMap<>(), false)))));
        blocks.removeBlock(block, true);
        blocks.putIterator(
                block,
                ScalaCollections.toScala(frames.iterator()),
                StorageLevel.MEMORY_AND_DISK(),
                true,
                ClassTag$.MODULE$.apply(byte[].class));
        assertThatThrownBy(rows::collect).hasMessageContaining("was stored twice");
        rows.unpersist();
    }

    @Test
    void theTasksOfALoopWithLocalCheckpointsDoNotGrow() {
        Dataset<Long> rows = session.range(0, ROWS.size()).localCheckpoint();
        List<Integer> sizes = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            Dataset<Long> next = rows.map(row -> row).localCheckpoint();
            rows.unpersist();
            rows = next;
            RDD<?> stored = new TreeMap<>(context.getPersistentRDDs())
                    .lastEntry()
                    .getValue()
                    .rdd();
            sizes.add(JavaBytes.write(stored).length + JavaBytes.write(stored.getPartitions()).length);
        }
        assertThat(sizes.get(2)).isCloseTo(sizes.get(1), within(20));
        assertThat(rows.collect()).isEqualTo(ROWS);
        rows.unpersist();
    }

    @Test
    void aLocalCheckpointDoesNotDependOnSparksStatusListener() {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        SparkListener blocking = new SparkListener() {
            @Override
            public void onJobStart(SparkListenerJobStart job) {
                released.join();
            }
        };
        context.sc().listenerBus().addToStatusQueue(blocking);
        try {
            Dataset<Long> rows = session.range(0, ROWS.size()).localCheckpoint();
            assertThat(rows.collect()).isEqualTo(ROWS);
            rows.unpersist();
        } finally {
            released.complete(true);
            context.sc().removeSparkListener(blocking);
        }
    }

    @Test
    void partitionsThatAreFirstComputedAfterUnpersistAddToAccumulators() {
        LongAccumulator counted = session.longAccumulator("rows");
        Dataset<Long> inner = session.range(0, ROWS.size())
                .map(row -> {
                    counted.add(1);
                    return row;
                })
                .cache();
        Dataset<Long> outer = inner.map(row -> row).cache();
        assertThat(outer.first()).isZero();
        inner.unpersist();
        assertThat(outer.collect()).isEqualTo(ROWS);
        assertThat(counted.value()).isEqualTo(ROWS.size());
        outer.unpersist();
    }

    /** Spark keeps the first partition, but drops the reports of the task that has stored it. */
    private static void cacheInAFailingTask(Dataset<Long> rows) {
        Dataset<Long> failing = rows.map(row -> {
            throw new IllegalStateException("the test's");
        });
        assertThatThrownBy(failing::first).hasMessageContaining("the test's");
    }

    @Test
    void aPartitionThatAFailedTaskHasCachedKeepsItsVersion() {
        int before = context.sc().newShuffleId();
        Dataset<Long> rows = shuffled().cache();
        cacheInAFailingTask(rows);
        loseMapsAfter(before);
        assertThatThrownBy(rows::collect).hasMessageContaining("a cached dataset lost partitions");
        rows.unpersist();
    }

    @Test
    void partitionsThatAFailedTaskHasCachedAddToAccumulatorsOnce() {
        LongAccumulator counted = session.longAccumulator("rows");
        SerializableFunction<Long, Long> count = row -> {
            counted.add(1);
            return row;
        };
        Dataset<Long> inner = session.range(0, ROWS.size()).map(count).cache();
        Dataset<Long> outer = inner.map(count).cache();
        cacheInAFailingTask(outer);
        for (int action = 0; action < 2; action++) {
            assertThat(outer.collect()).isEqualTo(ROWS);
            assertThat(counted.value()).isEqualTo(2L * ROWS.size());
        }
        outer.unpersist();
        inner.unpersist();
    }

    /** A job fails or is right, whenever its map outputs are lost. */
    @Test
    @Tag("slow")
    void lossesDuringJobsNeverChangeRows() {
        AtomicInteger succeeded = new AtomicInteger();
        Seeds.each("IndeterminateRowsTest#lossesDuringJobsNeverChangeRows", 30, seed -> {
            try (LostMaps lost = new LostMaps(context, seed, SHIFT::incrementAndGet)) {
                Dataset<Long> rows = shuffled()
                        .repartition(3)
                        .keyBy(row -> row % 7)
                        .groupByKey()
                        .values()
                        .flatMap(group -> group)
                        .repartition(2);
                for (int action = 0; action < 2; action++) {
                    assertThat(rows.collect()).containsExactlyInAnyOrderElementsOf(ROWS);
                }
                succeeded.addAndGet(lost.count());
            } catch (EngineException e) {
                assertThat(e).hasMessageContaining("its input is indeterminate");
            }
        });
        assertThat(succeeded).as("losses that jobs recovered from").hasPositiveValue();
    }

    @Test
    void aLateResultOfAnEarlierAttemptMixesVersions() {
        ShuffleVersions versions = new ShuffleVersions();
        StageId stage = new StageId(1);
        versions.read(task(stage, 1), 6);
        versions.read(task(stage, 2), 6);
        assertThat(versions.isMixed(stage)).isFalse();

        versions.read(task(stage, 0), 3);
        assertThat(versions.isMixed(stage)).isTrue();
    }

    private static TaskAttemptId task(StageId stage, int partition) {
        return new TaskAttemptId(stage, new StageAttempt(0), new PartitionIndex(partition), new AttemptNumber(0));
    }
}
