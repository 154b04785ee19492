package io.evenkeel.internal.checkpoint;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Schema;
import java.io.Serializable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the lineage that a local checkpoint has truncated: executors cache the rows, and lost rows can't be
 * recomputed. Immutable.
 *
 * @param partitions the number of partitions
 * @param madeAt the call that made the checkpoint
 * @param columns the schema of the rows; null if it is unknown
 */
public record LostRows(
        int partitions, String madeAt, @Nullable Schema columns) implements RowSource<Object> {

    @Override
    public Optional<Schema> schema() {
        return Optional.ofNullable(columns);
    }

    @Override
    public String describe() {
        return "local checkpoint";
    }

    @Override
    public Serializable split(int partition) {
        return partition;
    }

    @Override
    public Records<Object> open(Serializable split, TaskContext context) {
        throw new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                "partition " + split + " of the local checkpoint of " + madeAt
                        + " was lost with its executor or removed by unpersist(), and its lineage was"
                        + " truncated. checkpoint(directory) survives executor loss.");
    }
}
