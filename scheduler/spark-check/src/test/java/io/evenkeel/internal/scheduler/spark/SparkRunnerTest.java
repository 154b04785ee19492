package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.storage.StorageLevel;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.spark.TaskContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What programs ask of a session, on a real Spark. */
@Tag("integration")
class SparkRunnerTest {

    private static EngineSession session;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() {
        session = TestSpark.inThisJvm();
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    @Test
    void countsWords() {
        Dataset<String> words = session.of(List.of("a b a", "c a", "b")).flatMap(line -> List.of(line.split(" ")));
        assertThat(words.keyBy(word -> word)
                        .mapValues(word -> 1L)
                        .reduceByKey(Long::sum)
                        .collect())
                .containsExactlyInAnyOrder(new Pair<>("a", 3L), new Pair<>("b", 2L), new Pair<>("c", 1L));
    }

    /** Spark's default serialiser would keep the last 50 frames for each reducer, which is all of these 300 MB. */
    @Test
    @Tag("slow")
    void aMapTaskDoesNotHoldItsOutputOnTheHeap() {
        LongAccumulator growth = session.longAccumulator("growth");
        Dataset<byte[]> rows = session.of(List.of(0)).mapMulti((zero, out) -> {
            long before = liveHeapBytes();
            SplittableRandom random = new SplittableRandom(1);
            for (int i = 0; i < 300_000; i++) {
                byte[] row = new byte[1000];
                random.nextBytes(row);
                out.accept(row);
            }
            growth.add(liveHeapBytes() - before);
        });

        assertThat(rows.repartition(40).filter(row -> row.length == 1000).count())
                .isEqualTo(300_000);
        assertThat(growth.value()).isLessThan(150_000_000);
    }

    private static long liveHeapBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    /** States and values alternate in the map output, since one key is hot. */
    @Test
    void valuesThatBypassCombiningKeepTheirOrder() {
        Map<Long, List<Long>> expected =
                LongStream.range(0, 200_000).boxed().collect(Collectors.groupingBy(n -> n % 4 == 0 ? -1 : n % 30_011));

        assertThat(session.range(0, 200_000)
                        .coalesce(2)
                        .keyBy(n -> n % 4 == 0 ? -1 : n % 30_011)
                        .<List<Long>>aggregateByKey(
                                ArrayList::new,
                                (list, n) -> {
                                    list.add(n);
                                    return list;
                                },
                                (first, second) -> Stream.concat(first.stream(), second.stream())
                                        .toList())
                        .collectAsMap())
                .isEqualTo(expected);
    }

    @Test
    void keepsRowsUntilTheyAreNotWanted() {
        LongAccumulator seen = session.longAccumulator("seen");
        Dataset<Long> rows = session.range(0, 1000)
                .map(row -> {
                    seen.add(1);
                    return row * 2;
                })
                .persist(StorageLevel.MEMORY_ONLY);
        assertThat(rows.count()).isEqualTo(1000);
        assertThat(rows.collect()).hasSize(1000).isSortedAccordingTo(Comparator.naturalOrder());
        assertThat(seen.value()).isEqualTo(1000);
        rows.unpersist();
        assertThat(rows.count()).isEqualTo(1000);
        assertThat(seen.value()).isEqualTo(2000);
    }

    @Test
    void aJobThatFailedRunsAgainWithoutThePersistedRows() throws Exception {
        String mended = directory.resolve("mended").toString();
        Dataset<Long> kept = session.range(0, 1000).persist(StorageLevel.MEMORY_ONLY);
        Dataset<Long> distinct = kept.map(row -> {
                    if (!Files.exists(Path.of(mended))) {
                        throw new IllegalStateException("not yet");
                    }
                    return row % 10;
                })
                .distinct();
        assertThatThrownBy(distinct::count).hasMessageContaining("not yet");
        kept.unpersist();
        Files.createFile(Path.of(mended));
        assertThat(distinct.count()).isEqualTo(10);
    }

    @Test
    void joinsAHotKeyAndReadsABroadcastValue() {
        Broadcast<Long> factor = session.broadcast(3L);
        KeyedDataset<Long, Long> left = session.range(0, 50_000).keyBy(row -> row % 2 == 0 ? -1L : row);
        KeyedDataset<Long, Long> right = session.range(-1, 50_000).keyBy(row -> row);
        long sum =
                left.join(right).values().map(pair -> (pair.key() + pair.value()) * factor.value()).collect().stream()
                        .mapToLong(Long::longValue)
                        .sum();
        assertThat(sum)
                .isEqualTo(LongStream.range(0, 50_000)
                        .map(row -> 3 * (row + (row % 2 == 0 ? -1 : row)))
                        .sum());
    }

    @Test
    void aJobThatFailedKnowsItsHotReducerWhenItRunsAgain() throws Exception {
        String mended = directory.resolve("mended").toString();
        KeyedDataset<Long, Long> left = session.range(0, 300_000).keyBy(row -> {
            if (row % 100_000 == 0 && !Files.exists(Path.of(mended))) {
                throw new IllegalStateException("not yet");
            }
            return row % 10 == 0 ? row : 0L;
        });
        var joined = left.join(session.range(0, 300_000).keyBy(row -> row)).values();
        assertThatThrownBy(joined::count).hasMessageContaining("not yet");
        Files.createFile(Path.of(mended));

        assertThat(joined.count()).isEqualTo(300_000);
        assertThat(joined.explain()).containsPattern("split.* partition \\d");
    }

    record Sale(int shop, long cents) {}

    @Test
    void aSideThatIsShuffledFirstForItsKeysIsComputedOnce() {
        String file = directory.resolve("sales").toString();
        session.range(0, 20_000)
                .map(row -> new Sale((int) (row % 5_000), row))
                .writeCsv(file)
                .saveRecords(Sale.class);
        LongAccumulator asked = session.longAccumulator("asked");
        Dataset<Sale> sales = session.csv(file).records(Sale.class);
        Dataset<Sale> some = sales.filter(sale -> {
            asked.add(1);
            return sale.cents() < 10;
        });

        assertThat(sales.keyBy(Sale::shop)
                        .semiJoin(some.keyBy(Sale::shop))
                        .values()
                        .map(Sale::cents)
                        .collect())
                .containsExactlyInAnyOrderElementsOf(LongStream.range(0, 20_000)
                        .filter(row -> row % 5_000 < 10)
                        .boxed()
                        .toList());
        assertThat(asked.value()).isEqualTo(20_000);
    }

    @Test
    void jobsRunInSparksPools() {
        Dataset<String> pool = session.range(0, 1)
                .map(row -> String.valueOf(TaskContext.get().getLocalProperty("spark.scheduler.pool")));

        assertThat(session.inPool("nightly", pool::collect)).containsExactly("nightly");
        assertThat(pool.collect()).containsExactly("null");
    }

    @Test
    void readsCheckpoints() {
        Dataset<Long> rows = session.range(0, 100);

        assertThat(rows.checkpoint(directory.resolve("kept").toString()).collect())
                .isEqualTo(rows.collect());
        assertThat(rows.localCheckpoint().collect()).isEqualTo(rows.collect());
    }

    @Test
    void writesEachPartOnce() throws Exception {
        Path output = directory.resolve("out");
        session.range(0, 100).map(String::valueOf).repartition(4).saveAsTextFile(output.toString());
        try (Stream<Path> files = Files.list(output)) {
            assertThat(files.filter(file -> file.getFileName().toString().startsWith("part-")))
                    .hasSize(4);
        }
        assertThat(session.textFile(output.toString()).collect())
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.range(0, 100).mapToObj(String::valueOf).toList());
    }

    @Test
    void namesTheRowThatAFunctionFailedAt() {
        Dataset<Long> rows = session.range(0, 10).map(row -> 10 / (row - 7));
        assertThatThrownBy(rows::collect)
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.JOB_FAILED))
                .hasMessageContaining("/ by zero")
                .hasMessageContaining("current record: 7");
    }

    @Test
    void endsACancelledJob() throws Exception {
        Dataset<Long> slow = session.range(0, 4).map(row -> {
            Thread.sleep(60_000);
            return row;
        });
        CompletableFuture<List<Long>> job = slow.collectAsync();
        Thread.sleep(500);
        session.cancelJobs("enough");
        assertThatThrownBy(() -> job.get(30, TimeUnit.SECONDS)).hasMessageContaining("enough");
    }

    @Test
    @Timeout(120)
    void cancellingFreesTheSlotsOfTasksThatIgnoreInterrupts() throws Exception {
        String started = directory.resolve("started").toString();
        CompletableFuture<Long> endless = session.range(0, Long.MAX_VALUE / 8)
                .filter(row -> row % (1 << 20) == 0 && Files.createDirectories(Path.of(started)) == null)
                .repartition(2)
                .countAsync();
        while (!Files.exists(Path.of(started))) {
            Thread.sleep(10);
        }

        session.cancelJobs("enough");

        assertThatThrownBy(endless::get).hasMessageContaining("enough");
        assertThat(session.range(0, 10).collect()).hasSize(10);
    }

    @Test
    void runsSeveralJobsAtOnce() throws Exception {
        KeyedDataset<Long, Long> sums =
                session.range(0, 10_000).keyBy(row -> row % 100).reduceByKey(Long::sum);
        List<CompletableFuture<Long>> counts =
                Stream.generate(sums::countAsync).limit(4).toList();
        for (CompletableFuture<Long> count : counts) {
            assertThat(count.get(60, TimeUnit.SECONDS)).isEqualTo(100);
        }
    }
}
