package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * SPARK-23207, SPARK-23243: rows that were dealt out twice by their order stay exact when an executor dies at any moment,
 * though a second computation may read them in another order.
 */
class RepartitionRecoveryTest {

    private static final int EXECUTORS = 3;

    @TempDir
    private Path directory;

    @Test
    void losesAndDoublesNoRow() {
        run("RepartitionRecoveryTest#losesAndDoublesNoRow", 5, 100_000, 20);
    }

    @Test
    @Tag("slow")
    void losesAndDoublesNoRowOnManySeeds() {
        run("RepartitionRecoveryTest#losesAndDoublesNoRowOnManySeeds", 100, 1_000_000, 200);
    }

    private void run(String name, int seeds, int rows, int partitions) {
        int[] again = {0};
        Seeds.untilCovered(
                name,
                seeds,
                seed -> again[0] += runOne(new Random(seed), rows, partitions),
                () -> assertThat(again[0]).as("stage attempts after a loss").isPositive());
        System.out.println(name + ": " + again[0] + " stage attempts after the first");
    }

    /** Returns how many further attempts of stages there were. */
    private int runOne(Random random, int rows, int partitions) throws Exception {
        Switch passed = new Switch("passed" + UUID.randomUUID());
        boolean early = random.nextBoolean();
        int deadline = random.nextInt(rows);
        try (TestCluster cluster = TestCluster.of(EXECUTORS, 2, directory)) {
            ExecutorId victim = cluster.executors().get(random.nextInt(EXECUTORS));
            Dataset<Long> once = cluster.session().range(0, rows).repartition(partitions);
            Dataset<Long> twice = (early ? counted(once, passed, deadline) : once).repartition(partitions);
            Dataset<Long> last = early ? twice : counted(twice, passed, deadline);
            CompletableFuture<List<Long>> job = CompletableFuture.supplyAsync(last::collect);
            passed.await();
            cluster.kill(victim);
            List<Long> collected = job.join();
            assertThat(collected).hasSize(rows);
            BitSet seen = new BitSet(rows);
            collected.forEach(row -> seen.set(Math.toIntExact(row)));
            assertThat(seen.cardinality()).as("rows that are there").isEqualTo(rows);
            return (int) cluster.events(EngineEvent.StageStarted.class)
                    .filter(stage -> stage.attempt().value() > 0)
                    .count();
        }
    }

    /** Opens the switch when that many rows have passed. */
    private static Dataset<Long> counted(Dataset<Long> rows, Switch passed, int deadline) {
        return rows.map(row -> {
            if (passed.next() == deadline) {
                passed.open();
            }
            return row;
        });
    }

    @Test
    void aCacheOfIndeterminateRowsIsNotCompletedFromARecomputedShuffle() {
        List<Long> expected = LongStream.range(0, 1000).boxed().toList();
        try (TestCluster cluster = TestCluster.of(2, 1, directory)) {
            Dataset<Long> rows = cluster.session()
                    .range(0, expected.size())
                    .map(row -> new Pair<>(ThreadLocalRandom.current().nextLong(), row))
                    .indeterminate()
                    .keyBy(Pair::key)
                    .partitionByHash()
                    .values()
                    .map(Pair::value)
                    .cache();
            List<Long> first = rows.collect();
            assertThat(rows.collect()).isEqualTo(first);

            cluster.kill(cluster.executors().get(0));

            List<Long> recomputed = rows.collect();
            assertThat(recomputed).isNotEqualTo(first).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(rows.collect()).isEqualTo(recomputed);
        }
    }

    @Test
    void anIteratorDoesNotMixVersionsOfAnIndeterminateShuffle() {
        try (TestCluster cluster = TestCluster.of(2, 1, directory)) {
            Dataset<Long> rows = cluster.session().range(0, 900).indeterminate().repartition(3);
            assertThat(rows.stream().distinct().count()).isEqualTo(900);
            Iterator<Long> iterator = rows.toLocalIterator();
            iterator.next();

            cluster.kill(cluster.executors().get(0));

            assertThatThrownBy(() -> iterator.forEachRemaining(row -> {}))
                    .hasMessageContaining("some partitions were returned");
        }
    }

    @Test
    void theSampleOfASortStartsAgainIfIndeterminateRowsAreLost(@TempDir Path temp) {
        try (TestCluster losing = TestCluster.of(2, 2, temp, "evenkeel.default.parallelism", "3")) {
            Path killed = temp.resolve("killed");
            String marker = killed.toString();
            AtomicInteger ended = new AtomicInteger();
            losing.session().addListener(event -> {
                // Three map tasks and the first task of the sample have ended.
                if (event instanceof EngineEvent.TaskEnded && ended.incrementAndGet() == 4) {
                    List.copyOf(losing.executors()).forEach(losing::kill);
                    losing.addExecutor();
                    assertThatCode(() -> Files.createFile(killed)).doesNotThrowAnyException();
                }
            });
            List<Long> sorted = losing.session()
                    .range(0, 90)
                    .indeterminate()
                    .repartition(3)
                    .<Long>mapPartitionsWithIndex((partition, rows) -> {
                        while (partition > 0 && !Files.exists(Path.of(marker))) {
                            Thread.sleep(5);
                        }
                        return rows;
                    })
                    .sortBy(number -> number)
                    .collect();
            assertThat(sorted).isEqualTo(LongStream.range(0, 90).boxed().toList());
            assertThat(losing.events(EngineEvent.JobStarted.class))
                    .as("two samples and the sort")
                    .hasSize(3);
        }
    }
}
