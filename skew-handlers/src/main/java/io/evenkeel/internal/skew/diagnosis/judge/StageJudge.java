package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.plan.PartitionedBy;
import io.evenkeel.internal.skew.diagnosis.plan.Partitioning;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides what is wrong with one stage. The first of these that holds is its class: nested loop join, data skew,
 * locality wait, empty partitions, spill, straggler, too few tasks, too many tasks. Confined to one thread.
 */
final class StageJudge {

    private static final long STRAGGLER_BEFORE_EMPTY_MILLIS = 2_000;
    private static final long MIN_SPILL_BYTES = 16 << 20;
    private static final double MIN_SPILL_SHARE = 0.05;

    private final StageLog stage;
    private final StageFacts facts;
    private final StageTasks tasks;

    private final ApplicationLog application;

    StageJudge(ApplicationLog application, StageFacts facts) {
        this.application = application;
        this.facts = facts;
        this.stage = facts.stage();
        this.tasks = facts.tasks();
    }

    StageFinding judge() {
        if (tasks.count() == 0) {
            return none();
        }
        DataSkewRule data = new DataSkewRule(facts);
        Optional<StageFinding> first =
                NestedLoopRule.find(facts, application).or(() -> data.find().map(this::dataSkew));
        if (first.isPresent()) {
            return first.get();
        }
        PartitionRule partitions = new PartitionRule(facts);
        Optional<StageFinding> many = partitions.tooMany();
        Optional<StageFinding> waiting = LocalityRule.find(facts, application);
        if (waiting.isPresent() && many.isEmpty()) {
            return waiting.get();
        }
        Optional<Straggler> straggler = StragglerRule.find(facts);
        long straggling = straggler.map(found -> facts.saving(found.work())).orElse(0L);
        Optional<StageFinding> empty = partitions.empty();
        if (empty.isPresent() && straggling < STRAGGLER_BEFORE_EMPTY_MILLIS) {
            return many.filter(finding -> finding.recoverableMillis() >= STRAGGLER_BEFORE_EMPTY_MILLIS)
                    .orElse(empty.get());
        }
        Optional<StageFinding> few = partitions.tooFew();
        Optional<StageFinding> spill = spill();
        if (spill.isPresent()) {
            // More partitions help against both, and only idle cores have a measurable cost.
            return few.map(found -> found.also(spill.get())).orElse(spill.get());
        }
        if (straggler.isPresent()) {
            StragglerCause cause = straggler.get().cause();
            boolean byNumber = many.isPresent()
                    && (cause == StragglerCause.OVERHEAD
                            || cause == StragglerCause.FIRST_WAVE
                            || many.get().recoverableMillis() > straggling);
            if (!byNumber) {
                boolean unexplained = cause == StragglerCause.UNKNOWN || cause == StragglerCause.EXPENSIVE_ROWS;
                return (unexplained ? data.findHidden() : Optional.<DataSkew>empty())
                        .map(this::dataSkew)
                        .orElseGet(() -> straggler(straggler.get()));
            }
        }
        return few.or(() -> many).orElseGet(this::none);
    }

    private StageFinding dataSkew(DataSkew skew) {
        boolean records = skew.measure().equals("records");
        Partitioning partitioning = facts.plan().partitioning();
        boolean coalesced = partitioning.by() == PartitionedBy.ADAPTIVE && partitioning.number() > tasks.count();
        int partitions = coalesced ? partitioning.number() : tasks.count();
        String task = "task " + tasks.table().index(tasks.row(skew.task()));
        String most = records ? Words.count(skew.most()) + " records" : Words.bytes(skew.most());
        String time = Words.time(tasks.durations()[skew.task()]);
        double even = skew.total() / partitions;
        long empty = Arrays.stream(tasks.records()).filter(value -> value == 0).count();
        String text = (tasks.hasEnded(skew.task())
                        ? task + " " + skew.side().verb() + " " + most + " in " + time
                        : task + " had not finished after " + time + "; the other tasks left " + most + " for it")
                + ", " + Words.percent(skew.most() / skew.total()) + " of the stage; an even share of "
                + Words.plural(partitions, "partition")
                + " is " + (records ? Words.count(even) : Words.bytes(even))
                + (coalesced ? "; AQE coalesced the partitions into " + Words.plural(tasks.count(), "task") : "")
                + (empty > 0 && skew.side() == DataSide.READ && tasks.recordsUsable()
                        ? "; " + Words.plural(empty, "task") + " read nothing"
                        : "")
                + (skew.side() == DataSide.PAIRED ? "; the log does not count the output of an RDD join" : "");
        return StageFinding.of(StageClass.DATA_SKEW, text, facts, facts.load().evenWork())
                .with(skew);
    }

    private StageFinding straggler(Straggler straggler) {
        Distribution durations = Distribution.of(tasks.durations());
        String where = straggler.executorNumber().isPresent()
                ? " on executor "
                        + application
                                .executors()
                                .get(straggler.executorNumber().getAsInt())
                                .id()
                : "";
        int slowest = IntStream.range(0, tasks.count())
                .boxed()
                .max(Comparator.comparingLong(task -> tasks.durations()[task]))
                .orElseThrow();
        String slow = "task " + tasks.table().index(tasks.row(slowest));
        String text = (straggler.slowTasks() == 1
                        ? slow + where + " took " + Words.time(durations.max())
                        : Words.plural(straggler.slowTasks(), "task") + where + " took up to "
                                + Words.time(durations.max()) + " (" + slow + ")")
                + " against a median of " + Words.time(durations.median()) + ": "
                + straggler.cause().explanation() + cpu(straggler.cause())
                + (tasks.unfinished() == 0 ? "" : "; " + Words.plural(tasks.unfinished(), "task") + " had not finished")
                + (stage.speculative() > 0 ? "; " + copies(stage.speculative(), stage.speculativeWins()) : "");
        return StageFinding.of(StageClass.STRAGGLER, text, facts, straggler.work())
                .with(straggler.cause());
    }

    private String cpu(StragglerCause cause) {
        Distribution cpu = Distribution.of(tasks.column(row -> tasks.table().get(row, Measure.CPU_NANOS) / 1_000_000));
        if (cause == StragglerCause.UNKNOWN && facts.runsPython()) {
            return "; the log has no CPU time of Python workers";
        }
        boolean relevant = cause == StragglerCause.UNKNOWN || cause == StragglerCause.EXPENSIVE_ROWS;
        return relevant && cpu.max() > 0 && tasks.unfinished() == 0
                ? "; executor CPU time is up to " + Words.time(cpu.max()) + " against a median of "
                        + Words.time(cpu.median())
                : "";
    }

    private static String copies(int count, int wins) {
        if (count == 1) {
            return "a speculative copy " + (wins == 1 ? "finished first" : "did not finish first");
        }
        return count + " speculative copies were launched, of which " + (wins == 0 ? "none" : Integer.toString(wins))
                + " finished first";
    }

    private Optional<StageFinding> spill() {
        long spilled = tasks.sum(Measure.DISK_SPILL_BYTES);
        double data = Distribution.of(tasks.bytes()).sum();
        if (spilled < MIN_SPILL_BYTES || spilled < MIN_SPILL_SHARE * data) {
            return Optional.empty();
        }
        long spilling = Arrays.stream(tasks.column(Measure.DISK_SPILL_BYTES))
                .filter(bytes -> bytes > 0)
                .count();
        String text = spilling + " of " + tasks.count() + " tasks spilled " + Words.bytes(spilled)
                + " to disk; the log does not record how long that took";
        return Optional.of(StageFinding.of(StageClass.SPILL, text, facts));
    }

    private StageFinding none() {
        String text;
        if (!stage.failureReason().isEmpty()) {
            text = "aborted after " + tasks.count() + " of " + Words.plural(stage.declaredTasks(), "task");
        } else if (facts.isPartial() && stage.attempt() == 0) {
            text = "runs only the partitions that first, take or show needs";
        } else if (tasks.count() < DataSkewRule.MIN_TASKS) {
            text = Words.plural(tasks.count(), "task") + " finished";
        } else {
            text = "the longest task takes "
                    + Words.ratio(Distribution.of(tasks.durations()).maxOverMedian()) + " the median";
        }
        return StageFinding.of(StageClass.NONE, text, facts);
    }
}
