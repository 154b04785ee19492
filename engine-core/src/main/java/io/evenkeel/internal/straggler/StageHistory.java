package io.evenkeel.internal.straggler;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The cost of the latest tasks of one stage on one executor. Thread-safe: one lock. */
public final class StageHistory {

    private static final int MAX_SAMPLES = 63;

    /**
     * The cost of one task.
     *
     * @param rows how many rows passed each of its split points
     */
    public record Sample(long wallNanos, long cpuNanos, List<Long> rows) {}

    /** The median cost of the finished tasks, which is 0 if there are none. */
    record Typical(int started, int finished, long wallNanos, long cpuNanos, long rows) {}

    @GuardedBy("this")
    private final List<Sample> samples = new ArrayList<>();

    @GuardedBy("this")
    private int started;

    @GuardedBy("this")
    private int finished;

    @GuardedBy("this")
    private final BitSet withoutWaiting = new BitSet();

    /** The medians by split point, which running tasks ask for far more often than they change. */
    @GuardedBy("this")
    private final Map<Integer, Typical> medians = new HashMap<>();

    synchronized boolean mayWait(int point) {
        return !withoutWaiting.get(point);
    }

    synchronized void noteNoWaiting(int point) {
        withoutWaiting.set(point);
    }

    synchronized void started() {
        started++;
        medians.clear();
    }

    /** Records a task that has succeeded. */
    public synchronized void finished(Sample sample) {
        if (samples.size() < MAX_SAMPLES) {
            samples.add(sample);
        } else {
            samples.set(finished % MAX_SAMPLES, sample);
        }
        finished++;
        medians.clear();
    }

    /** Returns the medians, with the rows at one split point. */
    synchronized Typical typical(int point) {
        Typical typical = medians.get(point);
        if (typical == null) {
            typical = computeTypical(point);
            medians.put(point, typical);
        }
        return typical;
    }

    @GuardedBy("this")
    private Typical computeTypical(int point) {
        long[][] values = new long[3][samples.size()];
        for (int i = 0; i < samples.size(); i++) {
            Sample sample = samples.get(i);
            values[0][i] = sample.wallNanos();
            values[1][i] = sample.cpuNanos();
            values[2][i] = point < sample.rows().size() ? sample.rows().get(point) : 0;
        }
        return new Typical(started, finished, median(values[0]), median(values[1]), median(values[2]));
    }

    private static long median(long[] values) {
        Arrays.sort(values);
        return values.length == 0 ? 0 : values[values.length / 2];
    }
}
