package io.evenkeel.internal.skew.diagnosis.replay;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The tasks of a stage attempt as the replay schedules them, in launch order. Times are milliseconds. Immutable; the arrays are
 * not copied, and equality is identity.
 */
public final class StageLoad {

    private final long start;
    private final long end;
    private final int cores;
    private final long[] work;
    private final Map<TimePart, long[]> included;
    private final long[] lost;
    private final long localityWait;

    /**
     * Describes a stage as it ran.
     *
     * @param work the duration of each partition's successful attempt
     * @param included how much of each of these durations is GC time, fetch wait and scheduler delay
     * @param lost the time that each partition spent in other attempts; further entries are partitions that never succeeded
     * @param localityWait how long the stage waited for executors that have its data
     */
    public StageLoad(
            long start,
            long end,
            int cores,
            long[] work,
            Map<TimePart, long[]> included,
            long[] lost,
            long localityWait) {
        this.start = start;
        this.end = Math.max(start, end);
        this.cores = Math.max(1, cores);
        this.work = work;
        this.included = Map.copyOf(included);
        this.lost = lost;
        this.localityWait = localityWait;
    }

    /** Returns the stage with other tasks, and without its locality wait. Failed attempts remain. */
    public StageLoad withWork(long[] changed) {
        return new StageLoad(start, end, cores, changed, Map.of(), lost, 0);
    }

    public StageLoad withLocalityWait(long millis) {
        return new StageLoad(start, end, cores, work, included, lost, millis);
    }

    /** Returns the stage without the time of its tasks that belongs to a part. */
    public StageLoad without(TimePart part) {
        if (part == TimePart.FAILED_ATTEMPTS) {
            return new StageLoad(start, end, cores, work, included, new long[0], localityWait);
        }
        long[] removed = included.getOrDefault(part, new long[0]);
        long[] rest = work.clone();
        for (int i = 0; i < removed.length; i++) {
            rest[i] = Math.max(0, rest[i] - removed[i]);
        }
        return new StageLoad(start, end, cores, rest, included, lost, part == TimePart.SCHEDULING ? 0 : localityWait);
    }

    /**
     * Returns the stage with the tasks of a repaired one, if that is shorter. GC time, fetch wait and scheduler delay keep their
     * share of each task, or of the stage if its tasks are other ones.
     */
    StageLoad shortenedTo(StageLoad repaired) {
        Map<TimePart, long[]> shares = new EnumMap<>(TimePart.class);
        double total = Math.max(1, Arrays.stream(work).sum());
        included.forEach((part, millis) -> {
            double usual = Arrays.stream(millis).sum() / total;
            boolean sameTasks = repaired.work.length == millis.length;
            long[] kept = new long[repaired.work.length];
            Arrays.setAll(
                    kept,
                    i -> Math.round(
                            repaired.work[i] * (sameTasks ? (double) millis[i] / Math.max(1, work[i]) : usual)));
            shares.put(part, kept);
        });
        StageLoad after = new StageLoad(start, end, cores, repaired.work, shares, lost, repaired.localityWait);
        return after.millisAlone() < millisAlone() ? after : this;
    }

    StageLoad withCores(double factor) {
        return new StageLoad(start, end, (int) Math.round(factor * cores), work, included, lost, localityWait);
    }

    /** Returns the same work in equal tasks that fill every core. */
    public long[] evenWork() {
        long[] even = new long[cores];
        Arrays.fill(even, Math.round(Arrays.stream(work).asDoubleStream().sum() / cores));
        return even;
    }

    /** Returns how long the stage takes if it has its cores to itself. */
    public long millisAlone() {
        return Phase.replay(List.of(this));
    }

    /** Returns the time in failed and killed attempts, summed over all partitions. */
    public long lostMillis() {
        return Arrays.stream(lost).sum();
    }

    public long start() {
        return start;
    }

    public long end() {
        return end;
    }

    int cores() {
        return cores;
    }

    long localityWait() {
        return localityWait;
    }

    int tasks() {
        return Math.max(work.length, lost.length);
    }

    /** Returns how long a partition occupies a core, its failed attempts included. */
    long millis(int task) {
        return (task < work.length ? work[task] : 0) + (task < lost.length ? lost[task] : 0);
    }
}
