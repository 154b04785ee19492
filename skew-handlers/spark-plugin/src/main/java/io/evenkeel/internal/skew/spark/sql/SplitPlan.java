package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The plan for splitting a region, and the estimates that it is based on. Immutable.
 *
 * @param keys the hot keys, largest first
 * @param remainderTasks the number of tasks for the other keys of their reducers
 * @param largestBefore the work of the largest task in Spark's plan, as in {@link Load}
 * @param ratio the estimated makespan relative to that of Spark's plan
 */
record SplitPlan(List<HotKey> keys, int remainderTasks, double largestBefore, double largestAfter, double ratio) {

    SortedSet<Integer> reducers() {
        return keys.stream().map(HotKey::reducer).collect(Collectors.toCollection(TreeSet::new));
    }
}
