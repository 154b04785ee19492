package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.PathColumn;
import java.util.List;
import org.apache.parquet.schema.MessageType;

/** The rows of one file whose columns are already bound. Immutable; created in the task that reads the file. */
record BoundShape<R>(GroupReading bound) implements RowShape<R> {

    @Override
    public GroupReading reading(MessageType columns, List<PathColumn> path, FileMetadata metadata) {
        return metadata.withoutDecimalScales().applyTo(bound);
    }
}
