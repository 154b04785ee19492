package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An action whose results are combined independently of the number of partitions. Immutable. */
record PartitionIndependent<T, R>(
        PartitionAction<T, R> action, @Nullable List<SerializableFunction<Object, Object>> readers)
        implements PartitionAction<T, R> {

    PartitionIndependent {
        readers = readers == null ? null : List.copyOf(readers);
    }

    @Override
    public R run(Records<T> rows, TaskContext context) throws Exception {
        return action.run(rows, context);
    }

    @Override
    public PartitionVisibility sight() {
        return PartitionVisibility.NONE;
    }
}
