package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.Locality;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Finds tasks that took far longer than the others, and why. Called only if the data is balanced. */
@SuppressWarnings("EnumOrdinal") // compact columns are stored by ordinal, within one run only
final class StragglerRule {

    private static final int MIN_TASKS = 4;
    private static final double STRONG_RATIO = 3;
    private static final long STRONG_MILLIS = 250;
    private static final double WEAK_RATIO = 2;
    private static final long WEAK_MILLIS = 1_000;
    private static final double WEAK_RECOVERABLE_SHARE = 0.1;
    /** On a shared machine some tasks take twice as long, which is not worth reporting. */
    private static final double UNKNOWN_RECOVERABLE_SHARE = 0.3;

    private static final double SLOW_RATIO = 2;
    /** The share of the slow tasks, or of their extra time, that a cause must account for. */
    private static final double MOST = 0.8;

    private static final double HALF = 0.5;

    /** A task with less CPU time than this share of its duration waits, even on a busy machine. */
    private static final double MIN_CPU_SHARE = 0.08;

    /** How long a new executor may take to become as quick as the others. */
    private static final long WARM_UP_MILLIS = 10_000;

    private final StageTasks tasks;
    private final Cluster cluster;
    private final int cores;
    private final boolean cached;
    private final double median;
    private final boolean[] slow;
    private final int slowCount;
    /** The total time of all slow tasks above the median. */
    private final double extraMillis;

    /** Accepts a test for the tasks whose extra time has a known, harmless cause. */
    private StragglerRule(StageFacts facts, IntPredicate excused) {
        this.tasks = facts.tasks();
        this.cluster = facts.cluster();
        this.cores = facts.cores();
        this.cached = facts.stage().rdds().stream().anyMatch(RddInfo::persisted);
        this.median = Distribution.of(tasks.durations()).median();
        this.slow = new boolean[tasks.count()];
        int count = 0;
        for (int i = 0; i < slow.length; i++) {
            slow[i] = tasks.durations()[i] >= SLOW_RATIO * median && tasks.durations()[i] > median && !excused.test(i);
            count += slow[i] ? 1 : 0;
        }
        this.slowCount = count;
        double extra = 0;
        for (int i = 0; i < slow.length; i++) {
            extra += extra(i);
        }
        this.extraMillis = extra;
    }

    /** Returns the straggler of a stage, if it has one. */
    static Optional<Straggler> find(StageFacts facts) {
        StageTasks tasks = facts.tasks();
        if (tasks.count() < MIN_TASKS) {
            return Optional.empty();
        }
        StragglerRule rule = new StragglerRule(facts, task -> false);
        if (facts.runsPython() && rule.slowCount > 0 && rule.cause() != StragglerCause.FIRST_WAVE) {
            rule = new StragglerRule(facts, rule.startsWorker());
        }
        double max = Arrays.stream(tasks.durations()).max().orElse(0);
        double extra = max - rule.median;
        long before = facts.scheduleMillis();
        long after = before - facts.saving(rule.withoutExtra());
        boolean strong = max >= STRONG_RATIO * rule.median && extra >= STRONG_MILLIS;
        boolean weak = max >= WEAK_RATIO * rule.median
                && extra >= WEAK_MILLIS
                && before - after >= WEAK_RECOVERABLE_SHARE * before;
        if (rule.slowCount == 0 || (!strong && !weak)) {
            return Optional.empty();
        }
        StragglerCause cause = rule.cause();
        // Expensive rows remain expensive, but can be spread. Python's CPU time is unknown, so its rows may be
        // expensive too.
        boolean spread =
                cause == StragglerCause.EXPENSIVE_ROWS || (cause == StragglerCause.UNKNOWN && facts.runsPython());
        long[] work = spread ? facts.load().evenWork() : rule.withoutExtra();
        boolean noise = (cause == StragglerCause.UNKNOWN
                        || cause == StragglerCause.EXPENSIVE_ROWS
                        || cause == StragglerCause.OVERHEAD)
                && (extra < WEAK_MILLIS || (!strong && before - after < UNKNOWN_RECOVERABLE_SHARE * before));
        return noise ? Optional.empty() : Optional.of(new Straggler(cause, rule.slowCount, rule.place(), work));
    }

    /**
     * Returns the tasks that are slow from starting a Python worker: those of a mostly slow first wave that are far shorter than
     * the longest task.
     */
    private IntPredicate startsWorker() {
        long longest = Arrays.stream(tasks.durations()).max().orElse(0);
        int wave = Math.min(cores, slow.length); // tasks are in launch order
        IntPredicate starts = task -> task < wave
                && slow[task]
                && extra(task) <= WARM_UP_MILLIS
                && SLOW_RATIO * tasks.durations()[task] <= longest;
        return IntStream.range(0, wave).filter(starts).count() >= HALF * wave ? starts : task -> false;
    }

    private long[] withoutExtra() {
        long[] durations = tasks.durations().clone();
        for (int i = 0; i < durations.length; i++) {
            durations[i] = slow[i] ? Math.round(median) : durations[i];
        }
        return durations;
    }

    private StragglerCause cause() {
        if (isFirstWave() || isFirstWaveOfNewExecutors()) {
            return StragglerCause.FIRST_WAVE;
        }
        if (extraShare(Measure.GC_MILLIS) >= HALF) {
            return StragglerCause.GARBAGE_COLLECTION;
        }
        if (extraShare(Measure.FETCH_WAIT_MILLIS) >= HALF) {
            return StragglerCause.FETCH_WAIT;
        }
        // Tasks of a shuffle are NODE_LOCAL if they have data, and PROCESS_LOCAL if they are empty.
        if ((cached || !tasks.readsShuffle()) && isFartherFromData()) {
            return StragglerCause.LOCALITY;
        }
        OptionalInt place = place();
        if (place.isPresent()) {
            return isWarmingUp(place.getAsInt()) ? StragglerCause.FIRST_WAVE : StragglerCause.HOST;
        }
        if (share(tasks.overhead()) >= HALF) {
            return StragglerCause.OVERHEAD;
        }
        return usesMoreCpu() ? StragglerCause.EXPENSIVE_ROWS : StragglerCause.UNKNOWN;
    }

    /** Returns whether CPU time grows with the duration. A busy machine stretches the duration only. */
    private boolean usesMoreCpu() {
        long[] cpu = tasks.column(row -> tasks.table().get(row, Measure.CPU_NANOS) / 1_000_000);
        double usual = Distribution.of(cpu).median();
        double computing = 0;
        for (int i = 0; i < slow.length; i++) {
            double slowdown = tasks.durations()[i] / Math.max(1, median);
            boolean computes = cpu[i] >= Math.max(SLOW_RATIO, HALF * slowdown) * usual
                    && cpu[i] >= MIN_CPU_SHARE * tasks.durations()[i];
            computing += computes ? extra(i) : 0;
        }
        return computing >= HALF * extraMillis;
    }

    /** Returns a task's time above the median; 0 if it is not slow. */
    private double extra(int task) {
        return slow[task] ? tasks.durations()[task] - median : 0;
    }

    /** Nearly all extra time is in tasks that started before any task had ended, and half of those are slow. */
    private boolean isFirstWave() {
        long firstEnd = Long.MAX_VALUE;
        for (int i = 0; i < slow.length; i++) {
            firstEnd = Math.min(firstEnd, tasks.table().get(tasks.row(i), Measure.FINISHED));
        }
        int first = 0;
        int slowFirst = 0;
        double extraFirst = 0;
        long[] durations = new long[slow.length];
        for (int i = 0; i < slow.length; i++) {
            if (tasks.table().get(tasks.row(i), Measure.LAUNCHED) < firstEnd) {
                durations[first++] = tasks.durations()[i];
                slowFirst += slow[i] ? 1 : 0;
                extraFirst += extra(i);
            }
        }
        Distribution wave = Distribution.of(Arrays.copyOf(durations, first));
        first = Math.min(first, cores); // a core gets its next task shortly before the last one's end is logged
        boolean laterWaves = slow.length >= first + Math.max(1, first / 2);
        boolean isAlike = wave.max() < STRONG_RATIO * wave.median(); // otherwise some have another cause
        return laterWaves && isAlike && extraFirst >= MOST * extraMillis && slowFirst >= HALF * first;
    }

    /**
     * Nearly all extra time is in the first tasks of executors on which nothing had run before, half of which are slow, while
     * their later tasks are not.
     */
    private boolean isFirstWaveOfNewExecutors() {
        Map<Integer, Long> firstEnds = new HashMap<>();
        Map<Integer, Long> firstLaunches = new HashMap<>();
        for (int i = 0; i < slow.length; i++) {
            int row = tasks.row(i);
            firstEnds.merge(tasks.table().executor(row), tasks.table().get(row, Measure.FINISHED), Math::min);
            firstLaunches.merge(tasks.table().executor(row), tasks.table().get(row, Measure.LAUNCHED), Math::min);
        }
        Map<Integer, int[]> firsts = new HashMap<>();
        double extraFirst = 0;
        for (int i = 0; i < slow.length; i++) {
            int row = tasks.row(i);
            int executor = tasks.table().executor(row);
            boolean isNew = cluster.isNew(executor, firstLaunches.getOrDefault(executor, 0L));
            if (isNew && tasks.table().get(row, Measure.LAUNCHED) < firstEnds.getOrDefault(executor, 0L)) {
                int[] counts = firsts.computeIfAbsent(executor, key -> new int[2]);
                counts[0]++;
                counts[1] += slow[i] ? 1 : 0;
                extraFirst += extra(i);
            }
        }
        int first = 0;
        int slowFirst = 0;
        for (int[] counts : firsts.values()) {
            first += counts[1] > 0 ? counts[0] : 0;
            slowFirst += counts[1];
        }
        int there = 0;
        for (int i = 0; i < slow.length; i++) {
            int[] counts = firsts.get(tasks.table().executor(tasks.row(i)));
            there += counts != null && counts[1] > 0 ? 1 : 0;
        }
        boolean isFastLater = there >= first + Math.max(1, first / 2);
        return (isFastLater || extraShare(Measure.LOAD_MILLIS) >= HALF)
                && slowFirst >= 2
                && slowFirst >= HALF * first
                && extraFirst >= MOST * extraMillis;
    }

    /**
     * Returns whether an executor joined after others had worked for a while, and all its slow tasks started soon
     * after. Its JVM must first load and compile the code that theirs already have.
     */
    private boolean isWarmingUp(int executor) {
        Map<Integer, Long> firstLaunches = new HashMap<>();
        long lastSlow = 0;
        for (int i = 0; i < slow.length; i++) {
            int row = tasks.row(i);
            long launched = tasks.table().get(row, Measure.LAUNCHED);
            firstLaunches.merge(tasks.table().executor(row), launched, Math::min);
            if (slow[i] && tasks.table().executor(row) == executor) {
                lastSlow = Math.max(lastSlow, launched);
            }
        }
        long first = firstLaunches.getOrDefault(executor, 0L);
        boolean othersAreWarm = firstLaunches.entrySet().stream()
                .anyMatch(other -> other.getKey() != executor && !cluster.isNew(other.getKey(), other.getValue()));
        return othersAreWarm && cluster.isNew(executor, first) && lastSlow < first + WARM_UP_MILLIS;
    }

    /** Returns the share of the slow tasks' extra time that a measure's excess accounts for. */
    private double extraShare(Measure measure) {
        long[] values = tasks.column(measure);
        return share(values);
    }

    private double share(long[] values) {
        double usual = Distribution.of(values).median();
        double extra = 0;
        for (int i = 0; i < slow.length; i++) {
            extra += slow[i] ? Math.max(0, values[i] - usual) : 0;
        }
        return extraMillis <= 0 ? 0 : extra / extraMillis;
    }

    /**
     * Returns whether nearly all extra time is in tasks with worse locality than most others, or in tasks that missed
     * the cache while the others hit it.
     */
    private boolean isFartherFromData() {
        int[] counts = new int[Locality.values().length];
        int fastFromMemory = 0;
        double slowNotFromMemory = 0;
        for (int i = 0; i < slow.length; i++) {
            int row = tasks.row(i);
            if (slow[i]) {
                slowNotFromMemory += tasks.table().readFromMemory(row) ? 0 : extra(i);
            } else {
                counts[tasks.table().locality(row).ordinal()]++;
                fastFromMemory += tasks.table().readFromMemory(row) ? 1 : 0;
            }
        }
        int fast = slow.length - slowCount;
        if (fast > 0 && fastFromMemory >= MOST * fast && slowNotFromMemory >= MOST * extraMillis) {
            return true;
        }
        int usual = 0;
        for (int i = 1; i < counts.length; i++) {
            usual = counts[i] > counts[usual] ? i : usual;
        }
        if (usual == Locality.UNKNOWN.ordinal() || counts[usual] < MOST * fast) {
            return false;
        }
        double farther = 0;
        for (int i = 0; i < slow.length; i++) {
            Locality locality = tasks.table().locality(tasks.row(i));
            farther += locality != Locality.UNKNOWN && locality.ordinal() > usual ? extra(i) : 0;
        }
        return farther >= MOST * extraMillis;
    }

    /** Returns the executor with nearly all the extra time; empty if there is none or it ran most tasks. */
    private OptionalInt place() {
        Map<Integer, int[]> byExecutor = new HashMap<>();
        Map<Integer, Double> extraOf = new HashMap<>();
        for (int i = 0; i < slow.length; i++) {
            int executor = tasks.table().executor(tasks.row(i));
            int[] counts = byExecutor.computeIfAbsent(executor, key -> new int[2]);
            counts[0]++;
            counts[1] += slow[i] ? 1 : 0;
            extraOf.merge(executor, extra(i), Double::sum);
        }
        for (Map.Entry<Integer, int[]> entry : byExecutor.entrySet()) {
            int all = entry.getValue()[0];
            int slowThere = entry.getValue()[1];
            boolean most = extraOf.getOrDefault(entry.getKey(), 0.0) >= MOST * extraMillis && slowThere >= 2;
            if (most && slowThere >= HALF * all && all <= MOST * slow.length && cores > 1) {
                return OptionalInt.of(entry.getKey());
            }
        }
        return OptionalInt.empty();
    }
}
