package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.config.ByteSize;
import io.evenkeel.internal.skew.diagnosis.log.FailedTask;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.plan.Language;
import io.evenkeel.internal.skew.diagnosis.plan.OperatorKind;
import io.evenkeel.internal.skew.diagnosis.plan.PartitionedBy;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlans;
import io.evenkeel.internal.skew.diagnosis.plan.WindowText;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Chooses how to change the number of tasks where it is decided, or their memory. Confined to one thread. */
final class PartitionAdvice {

    /** How much smaller partitions must be if the log lacks the peak execution memory. */
    private static final double USUAL_FACTOR = 3;

    /** Partitions are never all of the same size. */
    private static final double ROOM = 1.5;

    private static final int MAX_PARTITIONS = 100_000;
    private static final long COALESCED_BYTES = 1 << 20;
    private static final long FILE_BYTES = 64 << 20;
    private static final int TASKS_PER_CORE = 3;

    private final StagePlans plans;

    PartitionAdvice(StagePlans plans) {
        this.plans = plans;
    }

    Advice more(StageFacts facts) {
        StagePlan plan = facts.plan();
        long part = facts.tasks().sum(Measure.SHUFFLE_READ_BYTES) / (2L * facts.cores());
        String setting = plans.isAdaptive(plan) && part < COALESCED_BYTES
                ? "more-uncoalesced-partitions"
                : "more-shuffle-partitions";
        WindowText window = WindowText.of(plan.detail());
        String name = switch (plan.partitioning().by()) {
            case SETTING -> setting;
            case ADAPTIVE -> plan.partitioning().number() < facts.cores() ? setting : "no-aqe-coalescing";
            case PROGRAM -> "more-partitions";
            case COALESCE -> "no-coalesce";
            case SINGLE ->
                plan.kind() == OperatorKind.WINDOW
                        ? window.function().equals("row_number()") ? "number-rows" : "partition-windows"
                        : plan.operator().contains("Limit") || plan.operator().startsWith("TakeOrdered")
                                ? "after-limit"
                                : "work-before-merging";
            case FILES -> "unsplittable-input";
            case JDBC -> "jdbc-partitions";
            case CACHE, SOURCE, UNKNOWN -> "few-input-partitions";
        };
        return wherePartitioned(name, facts)
                .with(window)
                .with("old", Math.max(1, plan.partitioning().number()))
                .with("kb", Math.max(1, Long.highestOneBit((part + part / 2) / 1024)));
    }

    Advice fewer(StageFacts facts) {
        StageTasks tasks = facts.tasks();
        StagePlan plan = facts.plan();
        long bytes = Arrays.stream(tasks.bytes()).sum() + tasks.sum(Measure.OUTPUT_BYTES);
        boolean tiny = tasks.reads()
                && bytes < FILE_BYTES
                && Arrays.stream(tasks.records()).sum() < DataSkewRule.MIN_RECORDS;
        int wanted = tiny ? 1 : Math.max(1, Math.min(tasks.count() / 2, TASKS_PER_CORE * facts.cores()));
        boolean filtered =
                facts.stage().rdds().stream().anyMatch(rdd -> rdd.operator().contains("filter"));
        PartitionedBy by = plan.partitioning().by();
        String name = by == PartitionedBy.SETTING
                ? "fewer-shuffle-partitions"
                : filtered ? "coalesce-after-filter" : by == PartitionedBy.PROGRAM ? "fewer-partitions" : "coalesce";
        if (facts.listsFiles()) {
            return new Advice("file-listing", facts).with("n", wanted);
        }
        Advice advice = name.equals("coalesce-after-filter")
                ? new Advice(name, facts).at(facts, rdd -> rdd.operator().contains("filter"))
                : wherePartitioned(name, facts);
        return advice.withPartitions(facts, wanted)
                .with("partitions", Words.plural(wanted, "partition"))
                .with(
                        "stream",
                        plan.streaming()
                                ? "A stream stores this number in its checkpoint; changing it needs a new checkpoint."
                                : "");
    }

    /** Returns advice for the line that decides the number of partitions. The plan already has that of a shuffle. */
    private static Advice wherePartitioned(String name, StageFacts facts) {
        return new Advice(name, facts)
                .atSource(facts)
                .at(facts, rdd -> rdd.name().equals("CoalescedRDD"));
    }

    Advice locality(StageFacts facts) {
        String settings = LocalityRule.WAITS.stream()
                .filter(key -> key.equals(LocalityRule.WAIT)
                        || plans.setting(facts.stage(), key).isPresent())
                .map(key -> "--conf " + key + "=0s")
                .collect(Collectors.joining("\n"));
        return new Advice("locality-wait", facts)
                .with("settings", settings)
                .with("old", plans.setting(facts.stage(), LocalityRule.WAIT).orElse("3s"));
    }

    /**
     * Returns advice for spilling. Partitions must shrink by the ratio of peak plus spilled memory to peak memory. More
     * concurrent tasks get less memory each.
     */
    Advice spill(StageFacts facts) {
        StageTasks tasks = facts.tasks();
        double held = Distribution.of(tasks.column(Measure.PEAK_MEMORY_BYTES)).max();
        double needed = Distribution.of(tasks.column(row -> tasks.table().get(row, Measure.PEAK_MEMORY_BYTES)
                        + tasks.table().get(row, Measure.MEMORY_SPILL_BYTES)))
                .max();
        double crowd = Math.max(1, (double) facts.cores() / tasks.count());
        double factor = held <= 0 ? USUAL_FACTOR : Math.max(2, ROOM * crowd * needed / held);
        int wanted = (int) Math.min(MAX_PARTITIONS, Math.ceil(factor * tasks.count()));
        boolean bySetting = facts.plan().partitioning().by() == PartitionedBy.SETTING;
        return memory("spill", facts, factor)
                .withPartitions(facts, wanted)
                .with("setting", bySetting ? "SET spark.sql.shuffle.partitions = " + wanted + ";" : "");
    }

    /** Returns an entry whose variable {@code memory} is a setting for {@code factor} times the heap. */
    Advice memory(String name, StageFacts facts, double factor) {
        if (facts.stage().failures().stream().anyMatch(FailedTask::outOfGpuMemory)) {
            return new Advice("gpu-memory", facts);
        }
        if (facts.language() == Language.EVENKEEL && !name.equals("spill")) {
            return new Advice("evenkeel-memory", facts);
        }
        boolean local = plans.setting(facts.stage(), "spark.master").orElse("").matches("local(\\[.*)?");
        String key = local ? "spark.driver.memory" : "spark.executor.memory";
        String now = plans.setting(facts.stage(), key).orElse("1g");
        long megabytes;
        try {
            megabytes = ByteSize.parse(now, "m").bytes() >> 20;
        } catch (IllegalArgumentException e) {
            megabytes = 1024;
        }
        long gigabytes = Math.max(1, Math.round(Math.ceil(megabytes * factor / 1024)));
        return new Advice(name, facts).with("memory", "--conf " + key + "=" + gigabytes + "g      # instead of " + now);
    }
}
