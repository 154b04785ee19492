package io.evenkeel.internal.skew.diagnosis.log;

import java.util.List;

/**
 * A dataset in a stage's pipeline.
 *
 * @param name class name or, for files, the path
 * @param operator the operation of the program that made it; empty in logs before Spark 1.4
 * @param persisted whether a storage level was set
 * @param partitions 0 if the log lacks it
 */
public record RddInfo(
        int id,
        String name,
        String operator,
        String callSite,
        List<Integer> parents,
        boolean persisted,
        int partitions) {

    /** Copies the parents. */
    public RddInfo {
        parents = List.copyOf(parents);
    }
}
