package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The action that a job runs on the rows of each partition; the result is sent to the driver.
 *
 * @param <T> rows
 * @param <R> result per partition; null for none
 */
@FunctionalInterface
public interface PartitionAction<T, R> extends Serializable {

    R run(Records<T> rows, TaskContext context) throws Exception;

    /** Returns how much of the partitioning is observable in the combined results. */
    default PartitionVisibility sight() {
        return PartitionVisibility.NUMBERS;
    }

    /** Returns why the {@link #sight} is {@code NUMBERS}, for reports of skew that remains. */
    default String whyPartitionsMatter() {
        return "the action depends on the partition indexes";
    }

    /** Returns the functions through which it reads rows; null if it may read all columns. */
    default @Nullable List<SerializableFunction<Object, Object>> readers() {
        return null;
    }

    /** Returns an action whose results are combined independently of the number of partitions. */
    static <T, R> PartitionAction<T, R> ofAnyPartitions(PartitionAction<T, R> action) {
        return new PartitionIndependent<>(action, null);
    }

    /** Returns such an action that reads rows only through these functions; null if it may read all columns. */
    static <T, R> PartitionAction<T, R> ofAnyPartitions(
            @Nullable List<SerializableFunction<Object, Object>> readers, PartitionAction<T, R> action) {
        return new PartitionIndependent<>(action, readers);
    }
}
