package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.dataset.WindowFunctions.rowNumber;
import static io.evenkeel.sort.Ordering.ascending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.stats.LongAccumulator;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which stages with one task more than there are processors run all their tasks at once. */
final class OverlapLastWaveTest {
    private static final int SLOTS = Runtime.getRuntime().availableProcessors();
    private static final int TASKS = SLOTS + 1;
    private static final ExecutorSize MACHINE = new ExecutorSize(1, SLOTS, ByteSize.ofMib(1024L * SLOTS));
    private static final int ROWS = 1_000;
    private static final int KEYS = 100;
    private static final int LARGE = 34_000;

    record Line(int id, String text) {}

    @TempDir
    private Path directory;

    @Test
    void pureStagesOfALargeJobOverlap() {
        assertThat(peaks(MACHINE, LARGE, ids -> ids, "")).containsExactly(TASKS, TASKS);
    }

    @Test
    void aStageWithAnImpureFunctionKeepsToTheSlots() {
        assertThat(peaks(MACHINE, LARGE, OverlapLastWaveTest::counted, "")).containsExactly(SLOTS, TASKS);
        assertThat(peaks(MACHINE, LARGE, ids -> ids.mapPartitions(rows -> rows), ""))
                .containsExactly(SLOTS, TASKS);
    }

    @Test
    void smallJobsSmallHeapsAndOtherNumbersOfSlotsDoNotOverlap() {
        assertThat(peaks(MACHINE, 10, ids -> ids, "")).containsExactly(SLOTS, SLOTS);
        assertThat(peaks(new ExecutorSize(1, SLOTS, TestCluster.PLENTY), LARGE, ids -> ids, ""))
                .containsExactly(SLOTS, SLOTS);
        assertThat(peaks(new ExecutorSize(1, TASKS, ByteSize.ofMib(1024L * TASKS)), LARGE, ids -> ids, ""))
                .containsExactly(TASKS, TASKS);
    }

    @Test
    void theRuleCanBeExcluded() {
        assertThat(peaks(MACHINE, LARGE, ids -> ids, "OverlapLastWave")).containsExactly(SLOTS, SLOTS);
    }

    private static Dataset<Integer> counted(Dataset<Integer> ids) {
        LongAccumulator calls = ids.session().longAccumulator("calls");
        return ids.map(id -> {
            calls.add(1);
            return id;
        });
    }

    /** Runs a window, checks its rows, and returns the most tasks that ran at a time in each stage. */
    private List<Integer> peaks(
            ExecutorSize size, int rowBytes, UnaryOperator<Dataset<Integer>> before, String excludedRules) {
        assumeTrue(SLOTS > 1);
        String text = "x".repeat(rowBytes);
        List<Line> lines =
                IntStream.range(0, ROWS).mapToObj(id -> new Line(id, id + text)).toList();
        try (TestCluster cluster = TestCluster.of(
                size,
                directory,
                "evenkeel.default.parallelism",
                Integer.toString(size.slots() + 1),
                "evenkeel.adaptive.coalesce.enabled",
                "false",
                "evenkeel.optimizer.excludedRules",
                excludedRules)) {
            List<Long> ids = before.apply(cluster.session().of(lines).map(Line::id))
                    .window(id -> id % KEYS, ascending(id -> id))
                    .select(rowNumber(), (id, number) -> (number - 1) * KEYS + id % KEYS)
                    .collect();
            assertThat(ids.stream().mapToInt(Long::intValue).sorted().toArray())
                    .isEqualTo(IntStream.range(0, ROWS).toArray());
            return peaks(cluster.events(EngineEvent.class).toList());
        }
    }

    private static List<Integer> peaks(List<EngineEvent> events) {
        Map<StageId, Integer> peaks = new LinkedHashMap<>();
        int running = 0;
        for (EngineEvent event : events) {
            if (event instanceof EngineEvent.TaskStarted started) {
                peaks.merge(started.task().stage(), ++running, Math::max);
            } else if (event instanceof EngineEvent.TaskEnded) {
                running--;
            }
        }
        return List.copyOf(peaks.values());
    }
}
