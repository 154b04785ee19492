package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.plan.KeyConsumer;
import io.evenkeel.internal.skew.diagnosis.plan.PartitionedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The settings with which Spark's adaptive query execution (AQE) splits the skewed partitions of a stage. Immutable. */
final class AqeSettings {

    /** AQE coalesces smaller partitions unless that is disabled, which would undo a split. */
    private static final long MIN_COALESCED_KILOBYTES = 1_024;

    /** The advised size also limits how AQE coalesces the other shuffles of the query. */
    private static final int MAX_DIVISOR = 16;

    /** These versions never merge the two steps of an aggregation. */
    private static final Pattern BEFORE_4_3 = Pattern.compile("([0-3]|4\\.[0-2])\\..*");

    private final ApplicationLog application;
    private final StageFacts facts;

    AqeSettings(ApplicationLog application, StageFacts facts) {
        this.application = application;
        this.facts = facts;
    }

    /** Returns the size of a typical task, or less if coalescing has left few tasks. */
    long usualKilobytes() {
        return kilobytes(usual(Distribution.of(facts.tasks().bytes())));
    }

    /**
     * Returns the skew threshold and target size for a join. A task reads both sides, but AQE compares each side alone, and
     * the rows of a hot key compress well. So the bytes that the largest task reads beyond a typical one are divided into
     * as many parts as its extra rows would fill typical tasks, and at least two, because both sides may be skewed.
     */
    private long joinKilobytes() {
        Distribution bytes = Distribution.of(facts.tasks().bytes());
        Distribution records = Distribution.of(facts.tasks().records());
        double usual = usual(bytes);
        double parts = Math.max(2, records.max() / Math.max(1, usual(records)) - 1);
        return kilobytes(Math.max(usual / MAX_DIVISOR, Math.min(usual, (bytes.max() - usual) / parts)));
    }

    /** Returns the statements that split a join whose output goes to some operators, one per line. */
    String forJoin(List<KeyConsumer> consumers) {
        long kilobytes = joinKilobytes();
        List<String> settings = new ArrayList<>(List.of(
                "SET spark.sql.adaptive.enabled = true;",
                "SET spark.sql.adaptive.skewJoin.enabled = true;",
                "SET spark.sql.adaptive.skewJoin.skewedPartitionFactor = 2;",
                "SET spark.sql.adaptive.skewJoin.skewedPartitionThresholdInBytes = " + kilobytes + "k;",
                "SET spark.sql.adaptive.advisoryPartitionSizeInBytes = " + kilobytes + "k;"));
        if (kilobytes < MIN_COALESCED_KILOBYTES) {
            settings.add("SET spark.sql.adaptive.coalescePartitions.minPartitionSize = " + kilobytes + "k;");
        }
        // AQE leaves skewed partitions whole if a later operator relies on the partitioning.
        if (consumers.stream().anyMatch(KeyConsumer::needsPartitioning)) {
            settings.add("SET spark.sql.adaptive.forceOptimizeSkewedJoin = true;");
        }
        if (aggregatesInOneStep(consumers)) {
            settings.add("SET spark.sql.execution.combineAdjacentAggregation = false;");
        }
        return String.join("\n", settings);
    }

    /**
     * Returns whether the first aggregation of the join's rows has no partial step, as from Spark 4.3 on if it is by the join's key.
     * The shuffle that AQE adds after a split would then bring all rows of the hot key together again.
     */
    private boolean aggregatesInOneStep(List<KeyConsumer> consumers) {
        return !BEFORE_4_3.matcher(application.sparkVersion()).matches()
                && consumers.stream()
                        .filter(consumer -> consumer != KeyConsumer.OTHER)
                        .findFirst()
                        .equals(Optional.of(KeyConsumer.FINAL_AGGREGATE));
    }

    /** After coalescing, the tasks may be too few for the cores. */
    private double usual(Distribution perTask) {
        boolean coalesced = facts.plan().partitioning().by() == PartitionedBy.ADAPTIVE;
        return coalesced ? Math.min(perTask.median(), perTask.sum() / (4 * facts.cores())) : perTask.median();
    }

    private static long kilobytes(double bytes) {
        return Math.max(1, Math.round(bytes / 1024));
    }
}
