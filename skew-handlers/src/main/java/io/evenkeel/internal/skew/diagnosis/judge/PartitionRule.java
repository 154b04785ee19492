package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.plan.OperatorKind;
import io.evenkeel.internal.skew.diagnosis.plan.PartitionedBy;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlans;
import java.util.Arrays;
import java.util.Optional;

/** Determines whether a stage has too few or too many tasks for its data and its cores. Stateless but for the stage. */
final class PartitionRule {

    private static final double EMPTY_SHARE = 0.5;
    private static final long FEW_MILLIS = 5_000;
    private static final long SHORT_FEW_MILLIS = 2_500;
    private static final double SHORT_FEW_SHARE = 0.4;
    private static final double FEW_SHARE = 0.75;
    private static final long FEW_RECOVERABLE_MILLIS = 1_000;
    private static final int MANY_TASKS = 100;
    private static final int MANY_PER_CORE = 3;
    private static final double MANY_MEDIAN_MILLIS = 100;
    private static final double MANY_OVERHEAD_SHARE = 0.3;
    private static final int PYTHON_MANY_PER_CORE = 30;
    private static final double PYTHON_MEDIAN_MILLIS = 300;
    /** A task that reads less than this in less than a second is not worth starting. */
    private static final long TINY_RECORDS = 100;

    private static final long TINY_BYTES = 64 << 10;
    private static final long TINY_MILLIS = 1_000;

    /** Creating and committing a file takes longer still. */
    private static final long WRITE_FACTOR = 3;

    private static final long TINY_RECOVERABLE_MILLIS = 1_000;
    /** Merging dominates if there are at most this many partial results, and each takes at least MERGED_MILLIS. */
    private static final long MERGED_RECORDS = 1_000;

    private static final double MERGED_MILLIS = 10;

    private final StageFacts facts;
    private final StageTasks tasks;
    private final int cores;

    PartitionRule(StageFacts facts) {
        this.facts = facts;
        this.tasks = facts.tasks();
        this.cores = facts.cores();
    }

    /** Detects that most partitions are empty and the others small, so that their ratios are meaningless. */
    Optional<StageFinding> empty() {
        long[] data = tasks.recordsUsable() ? tasks.records() : tasks.bytes();
        long least = tasks.recordsUsable() ? DataSkewRule.MIN_RECORDS : DataSkewRule.MIN_BYTES;
        long empty = Arrays.stream(data).filter(value -> value == 0).count();
        long most = Arrays.stream(data).max().orElse(0);
        if (tasks.count() < DataSkewRule.MIN_TASKS || most == 0 || empty < EMPTY_SHARE * tasks.count()) {
            return Optional.empty();
        }
        String unit = tasks.recordsUsable() ? Words.count(most) + " records" : Words.bytes(most);
        String text = empty + " of " + tasks.count() + " partitions are empty and the largest has " + unit
                + (most < least ? "" : "; the others are even");
        return Optional.of(StageFinding.of(StageClass.EMPTY_PARTITIONS, text, facts));
    }

    Optional<StageFinding> tooFew() {
        long millis = facts.scheduleMillis();
        long[] even = facts.load().evenWork();
        int count = Math.max(tasks.count(), facts.stage().declaredTasks());
        boolean few = count <= FEW_SHARE * cores
                && !facts.isPartial()
                && facts.stage().attempt() == 0
                && (millis >= FEW_MILLIS || runsLong() || isInLongLoop());
        if (!few
                || facts.saving(even) < (isInLongLoop() ? FEW_RECOVERABLE_MILLIS / 2 : FEW_RECOVERABLE_MILLIS)
                || facts.cluster().isBusy(facts.load().start(), facts.load().end())) {
            return Optional.empty();
        }
        // A few partial results, each expensive to merge, cannot fill more partitions. PySpark's records are batches.
        long records = Arrays.stream(tasks.records()).sum();
        boolean merges = count == 1
                && tasks.readsShuffle()
                && records > 1
                && records <= MERGED_RECORDS
                && millis >= MERGED_MILLIS * records
                && tasks.unfinished() == 0
                && !StagePlans.runsPython(facts.stage())
                && facts.plan().kind() != OperatorKind.REPARTITION
                && facts.plan().kind() != OperatorKind.WINDOW
                && !facts.plan().kind().isJoin()
                && !facts.plan().operator().contains("Limit")
                && (!facts.plan().sql() || facts.plan().partitioning().by() == PartitionedBy.SINGLE);
        String idle = Words.plural(cores - count, "core") + " stayed idle for " + Words.time(millis);
        String text = merges
                ? "one task merges " + Words.plural(records, "record") + "; " + idle
                : Words.plural(count, "task") + " for " + Words.plural(cores, "core") + ": " + idle
                        + PartitionWords.reason(facts.plan());
        return Optional.of(
                StageFinding.of(merges ? StageClass.SINGLE_MERGE : StageClass.TOO_FEW_TASKS, text, facts, even));
    }

    /** Returns whether one line of the program ran several such stages, which take long together. */
    private boolean isInLongLoop() {
        boolean named = !facts.plan().callSite().isEmpty()
                && facts.stage().name().endsWith(facts.plan().callSite());
        long all = facts.cluster().loopMillis(facts.stage());
        return named
                && all >= FEW_MILLIS
                && all >= SHORT_FEW_SHARE * facts.cluster().lifeMillis();
    }

    /** Returns whether a shorter stage is still most of its application, and not slow from a cold JVM alone. */
    private boolean runsLong() {
        long longest = Arrays.stream(tasks.column(Measure.RUN_MILLIS)).max().orElse(0);
        return longest >= SHORT_FEW_MILLIS
                && longest >= SHORT_FEW_SHARE * facts.cluster().lifeMillis();
    }

    Optional<StageFinding> tooMany() {
        Optional<StageFinding> tiny = tiny();
        if (tiny.isPresent()) {
            return tiny;
        }
        Distribution durations = Distribution.of(tasks.durations());
        boolean many = tasks.count() >= MANY_TASKS && tasks.count() >= (long) MANY_PER_CORE * cores;
        // The run time of a PySpark task includes the exchange with its worker, which is a fixed cost too.
        boolean python = facts.runsPython()
                && tasks.count() >= (long) PYTHON_MANY_PER_CORE * cores
                && Distribution.of(tasks.bytes()).mean() < DataSkewRule.MIN_BYTES;
        if (!many || durations.median() > (python ? PYTHON_MEDIAN_MILLIS : MANY_MEDIAN_MILLIS)) {
            return Optional.empty();
        }
        double fixed = Math.max(
                Distribution.of(tasks.overhead()).mean(),
                python ? Math.min(durations.lowerQuartile(), PYTHON_MEDIAN_MILLIS) : 0);
        double share = fixed / durations.mean();
        if (!(share >= MANY_OVERHEAD_SHARE)) {
            return Optional.empty();
        }
        long[] work = new long[cores];
        Arrays.fill(
                work, Math.round(Math.max(0, durations.sum() - fixed * tasks.count()) / cores + MANY_PER_CORE * fixed));
        String text = Words.plural(tasks.count(), "task") + " of " + Words.time(durations.median()) + " on "
                + Words.plural(cores, "core") + ": " + Words.percent(Math.min(1, share))
                + " of their time is the overhead of a task" + PartitionWords.reason(facts.plan());
        return Optional.of(StageFinding.of(StageClass.TOO_MANY_TASKS, text, facts, work));
    }

    /**
     * Detects nearly empty partitions whose tasks take as long with few records as with none, so that their time is
     * per-task overhead.
     */
    private Optional<StageFinding> tiny() {
        Distribution durations = Distribution.of(tasks.durations());
        Distribution records = Distribution.of(tasks.records());
        Distribution bytes = Distribution.of(tasks.bytes());
        boolean writes = StageTasks.any(tasks.column(Measure.OUTPUT_RECORDS));
        boolean tiny = tasks.reads()
                && tasks.count() >= (long) MANY_PER_CORE * cores
                && records.sum() > 0
                && records.mean() < TINY_RECORDS
                && bytes.mean() < TINY_BYTES
                && records.max() < DataSkewRule.MIN_RECORDS
                && durations.median() < (writes ? WRITE_FACTOR : 1) * TINY_MILLIS
                && !growsWithData();
        long before = facts.scheduleMillis();
        long after = Math.min(before, Math.round(2 * durations.p95()));
        // The first tasks of an executor load the program; their time is not per-task overhead.
        double usual = durations.median() * ((double) tasks.count() / cores - 1);
        if (!tiny || Math.min(usual, (double) before - after) < TINY_RECOVERABLE_MILLIS) {
            return Optional.empty();
        }

        String text = Words.plural(tasks.count(), "task") + " read " + Words.count(records.mean())
                + " records each" + (writes ? " and write a file each" : "") + ": "
                + Words.time(facts.load().end() - facts.load().start()) + " on "
                + Words.plural(cores, "core") + " for the work of one task"
                + PartitionWords.reason(facts.plan());
        return Optional.of(StageFinding.of(StageClass.TOO_MANY_TASKS, text, facts, new long[] {after}));
    }

    /** Returns whether the half of the tasks with more records takes clearly longer than the other. */
    private boolean growsWithData() {
        double median = Distribution.of(tasks.records()).median();
        double[] sums = new double[2];
        int[] counts = new int[2];
        for (int i = 0; i < tasks.count(); i++) {
            int side = tasks.records()[i] > median ? 1 : 0;
            sums[side] += tasks.durations()[i];
            counts[side]++;
        }
        return counts[1] > 0 && sums[1] / counts[1] > 1.5 * Math.max(1, sums[0] / counts[0]);
    }
}
