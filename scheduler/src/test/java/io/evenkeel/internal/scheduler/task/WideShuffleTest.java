package io.evenkeel.internal.scheduler.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.MapIndex;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.scheduler.job.ShuffleCounts;
import io.evenkeel.internal.shuffle.MapStatistics;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ReducerSizes;
import io.evenkeel.internal.shuffle.ShuffleStatistics;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySample;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import io.evenkeel.internal.shuffle.sketch.SketchSettings;
import io.evenkeel.internal.task.JavaBytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures the driver's memory for the statistics of a wide shuffle, on synthetic statistics that compress badly. */
class WideShuffleTest {

    private static final ShuffleId SHUFFLE = new ShuffleId(0);
    private static final int REDUCERS = 10_000;
    private static final int HOT_REDUCER = 4_711;
    private static final long HOT_KEY = -1;
    private static final long HOT_RECORDS = 1_000_000;

    @Test
    @Tag("large")
    void aHotKeyAndItsReducerSurviveTheMergingOfSketches() {
        ShuffleStatistics statistics = count(300).find(SHUFFLE).orElseThrow();

        assertThat(statistics.keys().entries()).hasSizeLessThan(300 * 256 / 2);
        assertThat(statistics.keys().entries().get(0))
                .extracting(KeyEntry::hash, KeyEntry::recordsAtLeast)
                .containsExactly(HOT_KEY, 300 * HOT_RECORDS);
        assertThat(statistics.recordsByMap(HOT_REDUCER, HOT_REDUCER + 1)).containsOnly(HOT_RECORDS);
    }

    @Test
    @Tag("slow")
    void tenThousandMapsTakeLessThan100Megabytes() {
        long before = usedHeap();
        ShuffleCounts counts = count(10_000);
        long used = usedHeap() - before;

        assertThat(counts.find(SHUFFLE).orElseThrow().maps()).isEqualTo(10_000);
        assertThat(used).isBetween(1_000_000L, 100_000_000L);
        System.out.println("statistics of 10,000 x 10,000 tasks: " + used / 1_000_000 + " MB");
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** Half of the reducers get nothing and a twentieth are outliers; each map has its own frequent keys. */
    private static ShuffleCounts count(int maps) {
        ShuffleCounts counts = new ShuffleCounts(new EventBus(), SketchSettings.from(Configuration.empty()));
        SplittableRandom random = new SplittableRandom(1);
        for (int map = 0; map < maps; map++) {
            long[] records = new long[REDUCERS];
            Arrays.setAll(records, reducer -> {
                int draw = random.nextInt(20_000);
                return draw < 10_000 ? 0 : draw < 19_000 ? draw / 1000 : draw;
            });
            records[HOT_REDUCER] = HOT_RECORDS;
            long[] bytes = Arrays.stream(records).map(count -> 20 * count).toArray();
            List<KeyEntry> keys = new ArrayList<>();
            Map<Long, String> names = new HashMap<>();
            keys.add(new KeyEntry(HOT_KEY, HOT_RECORDS, HOT_RECORDS, 0, 0, null));
            for (long hash = 256L * map; keys.size() < 256; hash++) {
                keys.add(new KeyEntry(hash, 100, 200, 0, 0, new KeySample.Whole("string", new byte[20])));
                if (names.size() < 100) {
                    names.put(hash, "customer number " + hash);
                }
            }
            TaskAttemptId attempt = new TaskAttemptId(
                    new StageId(0), new StageAttempt(0), new PartitionIndex(map), new AttemptNumber(0));
            KeySketch sketch = new KeySketch(Arrays.stream(records).sum(), 0, 100, 0, keys);
            byte[] sent = JavaBytes.write(new MapStatistics(bytes, records, sketch, names));
            counts.ended(attempt, (MapStatistics) JavaBytes.read(sent, WideShuffleTest.class.getClassLoader()));
            counts.accepted(new MapStatus(
                    SHUFFLE,
                    new MapIndex(map),
                    attempt,
                    new ExecutorId("1"),
                    "",
                    0,
                    List.of(),
                    ReducerSizes.of(bytes, 32 << 20)));
            counts.forget(attempt);
        }
        return counts;
    }
}
