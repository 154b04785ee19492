package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.plan.OperatorKind;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;

/** Describes what determined the number of a stage's tasks. */
final class PartitionWords {

    private PartitionWords() {}

    /** Returns the reason as the end of a sentence; empty if the log doesn't show it. */
    static String reason(StagePlan plan) {
        int number = plan.partitioning().number();
        return switch (plan.partitioning().by()) {
            case SETTING -> "; the number comes from spark.sql.shuffle.partitions";
            case ADAPTIVE -> "; AQE coalesced " + number + " shuffle partitions because they are small";
            case PROGRAM -> plan.sql() ? "; the program calls repartition(" + number + ")" : "";
            case COALESCE -> "; coalesce(" + number + ") also limits the tasks of all narrow steps before it";
            case SINGLE -> "; " + single(plan) + " needs all rows in one task";
            case FILES -> "; the input files have no more splits";
            case JDBC -> "; a table read through JDBC is one partition unless partitionColumn is set";
            case CACHE -> "; the cached dataset has this number of partitions";
            case SOURCE, UNKNOWN -> "";
        };
    }

    private static String single(StagePlan plan) {
        return plan.kind() == OperatorKind.WINDOW
                ? "a window without PARTITION BY"
                : plan.operator().isEmpty() ? "this step" : plan.operator();
    }
}
