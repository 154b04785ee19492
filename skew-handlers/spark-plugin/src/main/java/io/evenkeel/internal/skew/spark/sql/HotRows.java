package io.evenkeel.internal.skew.spark.sql;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.spark.sql.catalyst.expressions.SortOrder;
import org.apache.spark.sql.execution.SparkPlan;

/**
 * The rows that an operator returns for the hot keys of a branch, and how they are spread over partitions. Immutable.
 *
 * @param keys for each partition, the index of the one key that it has rows of; {@link #ANY_KEY} in all partitions
 *     after a shuffle
 * @param isExact whether the rows are the same, bit for bit, each time that they are computed
 * @param chunkOrder if not empty, the partitions are consecutive ranges of this order, each sorted reproducibly
 */
record HotRows(SparkPlan plan, List<Integer> keys, boolean isExact, List<SortOrder> chunkOrder) {

    static final int ANY_KEY = -1;

    HotRows(SparkPlan plan, List<Integer> keys, boolean isExact) {
        this(plan, keys, isExact, List.of());
    }

    static HotRows mixed(SparkPlan plan, int partitions, boolean isExact) {
        return new HotRows(plan, Collections.nCopies(partitions, ANY_KEY), isExact);
    }

    int partitions() {
        return keys.size();
    }

    boolean isMixed() {
        return keys.contains(ANY_KEY);
    }

    /** Returns whether the rows of some key may be in several partitions. */
    boolean isSplit() {
        return new HashSet<>(keys).size() < keys.size();
    }

    List<Integer> partitionsOf(int key) {
        return IntStream.range(0, keys.size())
                .filter(partition -> keys.get(partition) == key)
                .boxed()
                .toList();
    }

    /** Returns other rows in the same partitions. */
    HotRows with(SparkPlan other) {
        return new HotRows(other, keys, isExact);
    }

    HotRows gathered() {
        return shuffled(Plans.gathered(plan), 1);
    }

    /** Returns these rows after an exchange whose partitioning does not depend on their inexact values. */
    HotRows shuffled(SparkPlan exchange, int partitions) {
        return mixed(isExact ? exchange : Plans.acceptingAnyVersion(exchange), partitions, isExact);
    }
}
