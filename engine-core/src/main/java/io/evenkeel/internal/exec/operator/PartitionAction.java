package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a job does with the rows of each partition; the answer travels to the driver.
 *
 * @param <T> rows
 * @param <R> answer per partition; null stands for none
 */
@FunctionalInterface
public interface PartitionAction<T, R> extends Serializable {

    R run(Records<T> rows, TaskContext context) throws Exception;

    /** How much of the partitioning shows in what becomes of the answers. */
    default PartitionVisibility sight() {
        return PartitionVisibility.NUMBERS;
    }

    /** Returns why the {@link #sight} is {@code NUMBERS}, for reports of skew that remains. */
    default String whyPartitionsMatter() {
        return "the action sees the numbers of partitions";
    }

    /** The functions by which it looks at rows; null if it may look at all there is of them. */
    default @Nullable List<SerializableFunction<Object, Object>> readers() {
        return null;
    }

    /** An action whose answers are put together without regard to how many there are. */
    static <T, R> PartitionAction<T, R> ofAnyPartitions(PartitionAction<T, R> action) {
        return new PartitionIndependent<>(action, null);
    }

    /** The same for one that looks at rows by these functions only; null for one that may look at all. */
    static <T, R> PartitionAction<T, R> ofAnyPartitions(
            @Nullable List<SerializableFunction<Object, Object>> readers, PartitionAction<T, R> action) {
        return new PartitionIndependent<>(action, readers);
    }
}
