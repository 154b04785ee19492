package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Seeds;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Joins whose hot key begins late in a map task, after the key sketch has begun to sample, agree with plain Java. */
@SuppressWarnings("NullAway") // outer joins return nulls
final class ClusteredHotKeysTest {

    private static final int ROWS = 200_000;
    private static final int TASKS = 2;
    private static final long HOT = -1;

    /** The hot key has every {@code step}th row of a run. Each other key has one row, and half of them are on both sides. */
    private record Side(long from, long hotRows, long step, long firstKey) implements Serializable {

        static Side random(Random random, long hotRows, long firstKey) {
            long step = 1L + random.nextInt(3);
            long task = random.nextLong(TASKS) * ROWS / TASKS;
            return new Side(task + 20_000 + random.nextLong(80_001 - hotRows * step), hotRows, step, firstKey);
        }

        long key(long row) {
            return row >= from && row < from + hotRows * step && (row - from) % step == 0 ? HOT : firstKey + row;
        }

        Map<Long, List<Long>> rowsByKey() {
            Map<Long, List<Long>> rows = new HashMap<>();
            for (long row = 0; row < ROWS; row++) {
                rows.computeIfAbsent(key(row), key -> new ArrayList<>()).add(row);
            }
            return rows;
        }
    }

    @Test
    @Tag("fuzz")
    void fullOuterJoinsAreRightAndSplit(@TempDir(factory = MemoryDirectory.class) Path directory) {
        try (TestCluster cluster =
                TestCluster.of(1, 64, directory, "evenkeel.default.parallelism", Integer.toString(TASKS))) {
            Seeds.each("ClusteredHotKeysTest", 24, seed -> check(cluster, new Random(seed)));
        }
    }

    private static void check(TestCluster cluster, Random random) {
        // The other side has the key not at all, too rarely for its sketch, or often enough to multiply.
        long few = List.of(0L, 1L, 30L, 1_000L).get(random.nextInt(4));
        long many = few == 1_000 ? 2_000 : 25_000;
        boolean isHotOnLeft = random.nextBoolean();
        Side left = Side.random(random, isHotOnLeft ? many : few, 0);
        Side right = Side.random(random, isHotOnLeft ? few : many, ROWS / 2);
        cluster.forgetEvents();

        long digest = rows(cluster, left)
                .fullOuterJoin(rows(cluster, right))
                .withPartitions(64)
                .map(row -> digest(row.key(), row.value().left(), row.value().right()))
                .reduce(Long::sum)
                .orElseThrow();

        assertThat(digest).isEqualTo(expected(left.rowsByKey(), right.rowsByKey()));
        assertThat(cluster.events(EngineEvent.PlanAdapted.class).map(EngineEvent.PlanAdapted::rule))
                .as("%s, %s", left, right)
                .contains("by-key");
        cluster.events(EngineEvent.HotKeysFound.class)
                .flatMap(event -> event.keys().stream())
                .forEach(key ->
                        assertThat(List.of(many, few)).anyMatch(rows -> key.atLeast() <= rows && rows <= key.atMost()));
    }

    private static KeyedDataset<Long, Long> rows(TestCluster cluster, Side side) {
        return cluster.session().range(0, ROWS).keyBy(side::key);
    }

    private static long expected(Map<Long, List<Long>> left, Map<Long, List<Long>> right) {
        List<Long> unmatched = Collections.singletonList(null);
        right.keySet().forEach(key -> left.putIfAbsent(key, unmatched));
        long sum = 0;
        for (Map.Entry<Long, List<Long>> key : left.entrySet()) {
            for (Long one : key.getValue()) {
                for (Long other : right.getOrDefault(key.getKey(), unmatched)) {
                    sum += digest(key.getKey(), one, other);
                }
            }
        }
        return sum;
    }

    private static long digest(long key, @Nullable Long left, @Nullable Long right) {
        long mixed = (key * 0x9E3779B97F4A7C15L + (left == null ? -1 : left)) * 0xBF58476D1CE4E5B9L
                + (right == null ? -1 : right);
        return (mixed ^ mixed >>> 31) * 0x94D049BB133111EBL;
    }
}
