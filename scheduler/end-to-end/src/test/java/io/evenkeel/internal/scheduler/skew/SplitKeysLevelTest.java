package io.evenkeel.internal.scheduler.skew;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.internal.scheduler.local.TestCluster;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How level the partitions of a join are whose hot keys are split, whenever their number is said. */
@Tag("large")
final class SplitKeysLevelTest {

    private static final int ROWS = 80_000;
    private static final int KEYS = 20_000;

    /** Even shares: a cell is a quarter of one, and as much again is for what a sample leaves open and for keys as they hash. */
    private static final double MOST = 2;

    /** Only 100 keys are counted. Under Zipf's law the next ones each have a fifth of a share of 200, and collide by hash. */
    private static final double MOST_WITH_UNCOUNTED_HOT_KEYS = 2.5;

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    private enum Hot {
        ONE {
            @Override
            long key(double chance, long other) {
                return chance < 0.2 ? 0 : other;
            }
        },
        FIVE {
            @Override
            long key(double chance, long other) {
                return chance < 0.4 ? (long) (chance / 0.08) : other;
            }
        },
        THREE_OF_DIFFERENT_WEIGHT {
            @Override
            long key(double chance, long other) {
                return chance < 0.3 ? 0 : chance < 0.42 ? 1 : chance < 0.47 ? 2 : other;
            }
        },
        ZIPF {
            @Override
            long key(double chance, long other) {
                return (long) Math.pow(KEYS, chance) - 1;
            }
        };

        /** The key of a row, of two numbers that are spread evenly. */
        abstract long key(double chance, long other);
    }

    private static double chance(long row, long seed) {
        return (new Random(row * 31 + seed).nextInt() >>> 1) / (double) (1L << 31);
    }

    @Test
    @Tag("scaled")
    void noPartitionIsMuchLargerThanAnEvenShare() {
        Seeds.each("SplitKeysLevelTest#noPartitionIsMuchLargerThanAnEvenShare", Scale.of(1, 2), seed -> {
            try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.adaptive.enabled", "false")) {
                KeyedDataset<Long, Long> names =
                        cluster.session().range(0, KEYS).keyBy(key -> key);
                for (Hot hot : Hot.values()) {
                    KeyedDataset<Long, Pair<Long, Long>> joined = cluster.session()
                            .range(0, ROWS)
                            .keyBy(row -> hot.key(chance(row, seed), Math.floorMod(row * 7919 + seed, KEYS)))
                            .withSkew(Skew.splitKeys())
                            .join(names);
                    for (int partitions : Scale.share(List.of(7, 16, 40, 200), 4, hot)) {
                        List<Long> sizes = joined.withPartitions(partitions)
                                .mapPartitions(rows -> {
                                    long size = 0;
                                    for (; rows.hasNext(); rows.next()) {
                                        size++;
                                    }
                                    return List.of(size).iterator();
                                })
                                .collect();
                        assertThat(sizes).hasSize(partitions);
                        assertThat(sizes.stream().mapToLong(Long::longValue).sum())
                                .isEqualTo(ROWS);
                        double most = hot == Hot.ZIPF && partitions > 100 ? MOST_WITH_UNCOUNTED_HOT_KEYS : MOST;
                        assertThat(sizes)
                                .as(hot + ", " + partitions + " partitions")
                                .allMatch(size -> size <= most * ROWS / partitions);
                    }
                }
            }
        });
    }

    /** What was decided for one number of partitions is not what is right for another, and a broadcast has none. */
    @Test
    void withPartitionsHoldsForEachWay() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            KeyedDataset<Long, Long> left = cluster.session().range(0, 2_000).keyBy(row -> row % 4 == 0 ? 0 : row);
            KeyedDataset<Long, Long> right = cluster.session().range(0, 2_000).keyBy(row -> row);
            for (Skew skew : List.of(Skew.splitKeys(), Skew.saltAndReplicate(Side.LEFT, 3), Skew.partitions(5))) {
                KeyedDataset<Long, Pair<Long, Long>> joined =
                        left.withSkew(skew).join(right);
                assertThat(joined.withPartitions(7).withPartitions(9).numPartitions())
                        .isEqualTo(9);
                assertThat(joined.withPartitions(9).count()).isEqualTo(2_000);
            }
            KeyedDataset<Long, Pair<Long, Long>> inPlace =
                    left.withSkew(Skew.broadcast(Side.RIGHT, ByteSize.ofMib(1))).join(right);
            assertThat(inPlace.withPartitions(9).count()).isEqualTo(2_000);
            assertThat(inPlace.withPartitions(9).explain()).doesNotContain("exchange");
        }
    }
}
