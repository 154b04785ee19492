package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.internal.scheduler.fuzz.RandomPlan;
import io.evenkeel.record.Pair;
import io.evenkeel.storage.StorageLevel;
import io.evenkeel.storage.StoredDataset;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.spark.MapOutputTrackerMaster;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkEnv;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.memory.MemoryConsumer;
import org.apache.spark.memory.MemoryManager;
import org.apache.spark.memory.MemoryMode;
import org.apache.spark.memory.TaskMemoryManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs jobs with Kryo, I/O encryption, Spark's sorting shuffle writer and about 7 MB of memory for each task. */
@Tag("integration")
class ConfiguredSparkTest {

    private static final String SECRET = "CARD-4111-";

    private static JavaSparkContext context;
    private static EngineSession session;

    @BeforeAll
    static void start() {
        context = TestSpark.context(new SparkConf(false)
                .setMaster("local[2]")
                .set("spark.serializer", "org.apache.spark.serializer.KryoSerializer")
                .set("spark.kryo.registrationRequired", "true")
                .set("spark.io.encryption.enabled", "true")
                .set("spark.shuffle.sort.bypassMergeThreshold", "4")
                .set("spark.memory.fraction", "0.05"));
        session = TestSpark.sessionOn(context).build();
    }

    @AfterAll
    static void stop() {
        session.close();
        context.close();
    }

    @Test
    void fewSkewedPlans() {
        runPlans("fewSkewedPlans", 4);
    }

    @Test
    @Tag("slow")
    void manySkewedPlans() {
        runPlans("manySkewedPlans", 300);
    }

    @Test
    @Tag("slow")
    void skewedPlansLoseMapOutputs() {
        AtomicInteger losses = new AtomicInteger();
        try (EngineSession spark = TestSpark.withEagerSkewRules(TestSpark.sessionOn(context))
                        .build();
                EngineSession naive = TestSpark.naive()) {
            Seeds.each("ConfiguredSparkTest#skewedPlansLoseMapOutputs", 60, seed -> {
                try (LostMaps lost = new LostMaps(context, seed, () -> {})) {
                    KeyedDataset<Object, Long> actual = RandomPlan.of(spark, seed);
                    assertThat(RandomPlan.counted(actual.collect()))
                            .as(actual::explain)
                            .isEqualTo(RandomPlan.counted(
                                    RandomPlan.of(naive, seed).collect()));
                    losses.addAndGet(lost.count());
                }
            });
        }
        assertThat(losses).hasPositiveValue();
    }

    private static void runPlans(String test, int plans) {
        try (EngineSession spark = TestSpark.withEagerSkewRules(TestSpark.sessionOn(context))
                        .build();
                EngineSession naive = TestSpark.naive()) {
            Seeds.each("ConfiguredSparkTest#" + test, plans, seed -> {
                KeyedDataset<Object, Long> actual = RandomPlan.of(spark, seed);
                assertThat(RandomPlan.counted(actual.collect()))
                        .as(actual::explain)
                        .isEqualTo(RandomPlan.counted(RandomPlan.of(naive, seed).collect()));
            });
        }
    }

    @Test
    void eachCachedDatasetReportsItsOwnSize() throws Exception {
        Dataset<Long> inMemory = session.range(0, 1000).persist(StorageLevel.MEMORY_ONLY);
        Dataset<Long> onDisk = session.range(1000, 2000).persist(StorageLevel.DISK_ONLY);
        assertThat(inMemory.union(onDisk).count()).isEqualTo(2000);
        context.sc().listenerBus().waitUntilEmpty();

        List<StoredDataset> stored = session.storage();
        inMemory.unpersist();
        onDisk.unpersist();

        assertThat(stored.subList(stored.size() - 2, stored.size()))
                .map(each -> List.of(each.memoryBytes() > 0, each.diskBytes() > 0))
                .containsExactly(List.of(true, false), List.of(false, true));
    }

    @Test
    void aRecomputedCachedPartitionDoesNotHideANewerBroadcast() {
        Dataset<byte[]> rows = session.of(List.of(0))
                .<byte[]>mapMulti((zero, out) -> IntStream.range(0, 400).forEach(row -> out.accept(new byte[100_000])))
                .persist(StorageLevel.MEMORY_ONLY);
        assertThat(rows.count()).isEqualTo(400);
        assertThat(context.sc().getRDDStorageInfo())
                .as("too large to be cached")
                .isEmpty();

        Broadcast<Integer> least = session.broadcast(10);

        assertThat(rows.filter(row -> row.length > least.value()).count()).isEqualTo(400);
        rows.unpersist();
    }

    @Test
    void spillsAreEncrypted() {
        List<Boolean> filesInClear = session.range(0, 200_000)
                .map(row -> SECRET
                        + new UUID(row * 0x9E3779B97F4A7C15L, row).toString().repeat(3))
                .sortBy(row -> row)
                .withPartitions(1)
                .mapPartitions(rows -> {
                    rows.next();
                    return filesOfTheEngine().stream()
                            .map(content -> content.contains(SECRET))
                            .iterator();
                })
                .collect();

        assertThat(filesInClear).isNotEmpty().containsOnly(false);
    }

    /** A single task has the whole pool of the engine, and may borrow half as much again. */
    @Test
    void aSortBorrowsUnusedStorageMemoryInsteadOfSpilling() {
        long pool = SparkEnv.get().memoryManager().maxOnHeapStorageMemory() * 2 / 5;
        List<Long> heldAndSpilled = session.range(0, pool * 11 / 10 / 10_000)
                .map(row -> new Pair<>(
                        row * 0x9E3779B97F4A7C15L,
                        ByteBuffer.allocate(10_000).putLong(row).array()))
                .sortBy(Pair::key)
                .withPartitions(1)
                .mapPartitions(rows -> {
                    rows.next();
                    long held = SparkEnv.get().memoryManager().executionMemoryUsed();
                    return List.of(held, (long) filesOfTheEngine().size()).iterator();
                })
                .collect();

        assertThat(heldAndSpilled.get(0)).as("more than the slot's share").isGreaterThan(pool * 55 / 100);
        assertThat(heldAndSpilled.get(1)).isZero();
        assertThat(SparkEnv.get().memoryManager().executionMemoryUsed()).isZero();
    }

    @Test
    void aWriterGetsItsPageAfterTheLimitOfItsTaskHasShrunk() {
        List<Long> granted = context.parallelize(List.of(0), 1)
                .map(row -> {
                    MemoryManager manager = SparkEnv.get().memoryManager();
                    SparkMemory engine = new SparkMemory(TaskContext.get(), 4 * Writer.PAGE_BYTES, 1);
                    Writer writer = new Writer(TaskContext.get().taskMemoryManager());
                    Writer ofOtherTask = new Writer(new TaskMemoryManager(manager, Long.MAX_VALUE));
                    try {
                        engine.acquireMemory(manager.maxOnHeapStorageMemory() * 3 / 4);
                        writer.acquireMemory(Writer.PAGE_BYTES);
                        ofOtherTask.acquireMemory(1);
                        writer.acquireMemory(Writer.PAGE_BYTES);
                        return writer.getUsed();
                    } finally {
                        engine.release();
                        writer.freeMemory(writer.getUsed());
                        ofOtherTask.freeMemory(ofOtherTask.getUsed());
                    }
                })
                .collect();
        assertThat(granted).as("the first page is spilled").containsExactly(Writer.PAGE_BYTES);
    }

    @Test
    void aRowLargerThanSparksExecutionMemoryIsShuffled() {
        int large = Math.toIntExact(SparkEnv.get().memoryManager().maxOnHeapStorageMemory() + 1);
        List<Integer> sizes = List.of(Frame.MAX_BYTES, 0, large, 3 * Frame.MAX_BYTES - 1, 1);

        List<Integer> hashes = session.of(sizes)
                .map(ConfiguredSparkTest::randomBytes)
                .repartition(5)
                .map(Arrays::hashCode)
                .collect();

        assertThat(hashes)
                .containsExactlyInAnyOrderElementsOf(sizes.stream()
                        .map(size -> Arrays.hashCode(randomBytes(size)))
                        .toList());
    }

    private static byte[] randomBytes(int size) {
        byte[] bytes = new byte[size];
        new SplittableRandom(size).nextBytes(bytes);
        return bytes;
    }

    /** Spills only for itself, as Spark's sorting shuffle writer does. */
    private static final class Writer extends MemoryConsumer {
        static final long PAGE_BYTES = 1 << 20;

        Writer(TaskMemoryManager task) {
            super(task, PAGE_BYTES, MemoryMode.ON_HEAP);
        }

        @Override
        public long spill(long size, MemoryConsumer trigger) {
            long freed = equals(trigger) ? getUsed() : 0;
            freeMemory(freed);
            return freed;
        }
    }

    /** Returns the contents of the engine's files in Spark's local directories. */
    private static List<String> filesOfTheEngine() throws IOException {
        List<String> contents = new ArrayList<>();
        for (Path directory : directoriesOfTheEngine()) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (Files.size(file) > 1000) {
                        contents.add(Files.readString(file, StandardCharsets.ISO_8859_1));
                    }
                }
            }
        }
        return contents;
    }

    private static List<Path> directoriesOfTheEngine() throws IOException {
        Path root =
                SparkEnv.get().blockManager().diskBlockManager().localDirs()[0].toPath();
        try (Stream<Path> entries = Files.list(root)) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith("evenkeel"))
                    .toList();
        }
    }

    /** Each reducer gets several times what its reader may hold, from small and from large blocks. */
    @Test
    void rowsStreamInTheOrderOfMapsWithoutFilesOfTheEngine() {
        List<String> problems = session.range(0, 40)
                .repartition(8)
                .mapPartitionsWithIndex((map, rows) -> LongStream.range(0, map % 4 == 1 ? 400_000 : 30_000)
                        .mapToObj(row -> new Pair<>(row % 5, ((long) map << 32) + row))
                        .iterator())
                .keyBy(Pair::key)
                .mapValues(Pair::value)
                .partitionByHash()
                .withPartitions(5)
                .values()
                .mapPartitions(rows -> {
                    List<String> found = new ArrayList<>();
                    long count = 0;
                    for (long last = -1; rows.hasNext(); count++) {
                        long row = rows.next();
                        if (row <= last
                                || (count % 50_000 == 0 && !filesOfTheEngine().isEmpty())) {
                            found.add("out of order or spilled at " + row);
                        }
                        last = row;
                    }
                    found.add(String.valueOf(count));
                    return found.iterator();
                })
                .collect();

        assertThat(problems).allMatch(line -> line.matches("\\d+"));
        assertThat(problems.stream().mapToLong(Long::parseLong).sum()).isEqualTo(2 * 400_000 + 6 * 30_000);
    }

    @Test
    void partsOfAHotPartitionFetchOnlyTheirShare() throws Exception {
        try (EngineSession wide = TestSpark.withEagerSkewRules(TestSpark.sessionOn(context))
                .config("evenkeel.default.parallelism", "16")
                .config("evenkeel.adaptive.broadcast.enabled", "false")
                .build()) {
            KeyedDataset<Long, String> left = wide.range(0, 100_000)
                    .keyBy(row -> row % 10 == 0 ? row : 0L)
                    .mapValues(row -> Long.toHexString(row * 0x9E3779B97F4A7C15L));
            Dataset<Long> joined = left.join(wide.range(0, 10_000).keyBy(row -> 10 * row))
                    .values()
                    .map(pair -> pair.key().isEmpty() ? -1 : pair.value());

            SparkMeter meter = SparkMeter.during(
                    context.sc(), () -> assertThat(joined.reduce(Long::sum)).contains(9_999L * 10_000 / 2));

            assertThat(joined.explain()).containsPattern("is read in 1\\d splits");
            assertThat(meter.fetched()).isBetween(meter.written(), (long) (1.3 * meter.written()));
        }
    }

    @Test
    void reportsOfAWideShuffleAreSmall() throws Exception {
        SparkMeter meter = SparkMeter.during(
                context.sc(),
                () -> session.range(0, 3_000)
                        .coalesce(1)
                        .keyBy(row -> row)
                        .partitionByHash()
                        .withPartitions(10_000)
                        .take(1));

        assertThat(meter.largestResult()).isLessThan(20_000);
    }

    @Test
    void tasksPreferTheHostsOfTheirBlocks(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("lines.txt"), "a\nb\n");
        context.hadoopConfiguration().set("fs.located.impl", LocatedFileSystem.class.getName());

        SparkMeter meter = SparkMeter.during(
                context.sc(),
                () -> assertThat(session.textFile("located://" + file).collect())
                        .containsExactly("a", "b"));

        assertThat(meter.preferredHosts()).containsOnly(LocatedFileSystem.HOST);
    }

    @Test
    void changesToTheHadoopConfigurationApplyAndOutliveOtherSessions() {
        String property = "spark.hadoop.fs.test.option";
        context.hadoopConfiguration().set("fs.test.option", "set later");
        try (EngineSession other = TestSpark.sessionOn(context).build()) {
            other.text("any");
            session.text("any");
        }
        assertThat(System.getProperty(property)).isEqualTo("set later");
        assertThat(System.getProperty("spark.hadoop.fs.trash.interval"))
                .as("a default")
                .isNull();

        context.hadoopConfiguration().unset("fs.test.option");
        session.text("any");
        assertThat(System.getProperty(property)).isNull();
    }

    @Test
    void aHotKeyOfAnAggregationIsCombinedInPartsInOrder() {
        try (EngineSession wide = TestSpark.withEagerSkewRules(TestSpark.sessionOn(context))
                .config("evenkeel.default.parallelism", "6")
                .build()) {
            KeyedDataset<Long, String> joined = wide.range(0, 2_000)
                    .keyBy(row -> row % 2 == 0 ? 0 : row)
                    .mapValues(row -> row + ",")
                    .withoutMapSideCombining()
                    .reduceByKey(String::concat);

            String even =
                    LongStream.range(0, 1_000).mapToObj(row -> 2 * row + ",").collect(Collectors.joining());
            assertThat(joined.collect()).hasSize(1_001).contains(new Pair<>(0L, even));
            assertThat(joined.explain()).contains("two-stage: ");
        }
    }

    @Test
    void anExecutorDiscardsASessionWhenATaskReportsItClosed() {
        ExecutorSide first = ExecutorSide.open(side(1, List.of()));
        assertThat(ExecutorSide.of(1)).isSameAs(first);

        ExecutorSide.open(side(2, List.of(1L)));
        ExecutorSide.close(2);

        assertThatThrownBy(() -> ExecutorSide.of(1)).hasMessageContaining("no task of this session");
        assertThat(ExecutorSide.closedSessions()).contains(2L);
    }

    private static SessionSide side(long session, List<Long> closed) {
        return new SessionSide(session, 0, new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashMap<>(), closed);
    }

    /** Holds the tasks of one job while others run. Spark is local, so tasks see these. */
    private static final Semaphore ENTERED = new Semaphore(0);

    private static final Semaphore RELEASED = new Semaphore(0);

    @Test
    @Timeout(120)
    void aJobDoesNotDependOnAnotherThatSharesItsInput() throws Exception {
        Dataset<Long> shuffled = session.range(0, 100).repartition(2).repartition(3);
        Dataset<Long> cached = shuffled.map(n -> n).cache().repartition(2).cache();
        Dataset<Long> failing = session.range(0, 1)
                .coalesce(1)
                .filter(n -> {
                    ENTERED.release();
                    RELEASED.acquireUninterruptibly();
                    throw new IllegalStateException("the test's");
                })
                .repartition(2)
                .cache();
        CompletableFuture<Long> first = failing.union(cached).countAsync();
        ENTERED.acquire();
        try {
            assertThat(cached.repartition(2).union(shuffled).count()).isEqualTo(200);
        } finally {
            RELEASED.release(1_000);
        }
        assertThatThrownBy(first::join).hasMessageContaining("the test's");
        assertThat(cached.count()).isEqualTo(100);
    }

    @Test
    void anIteratorDoesNotMixVersionsOfAnIndeterminateShuffle() {
        Iterator<Long> rows =
                session.range(0, 90).indeterminate().repartition(3).toLocalIterator();
        for (int i = 0; i < 45; i++) {
            rows.next();
        }
        MapOutputTrackerMaster tracker = (MapOutputTrackerMaster) SparkEnv.get().mapOutputTracker();
        tracker.removeOutputsOnExecutor("driver");
        assertThatThrownBy(() -> rows.forEachRemaining(row -> {}))
                .hasMessageContaining("some partitions were returned");
    }
}
