package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.parquet.ParquetCompression;
import java.io.Serializable;
import java.util.Set;

/**
 * The settings for writing rows to the data files of a table. Immutable.
 *
 * @param leftOut the ids of the columns that files do not store
 * @param targetBytes the size at which a task starts another file
 */
public record DataFileFormat(
        TableSchema schema, RowClass rows, Set<Integer> leftOut, ParquetCompression compression, long targetBytes)
        implements Serializable {

    private static final long MIN_TARGET_BYTES = 1 << 12;

    /** Rejects a size that would make a file of every few rows. */
    public DataFileFormat {
        leftOut = Set.copyOf(leftOut);
        if (targetBytes < MIN_TARGET_BYTES) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the target file size must be at least 4 KB, not " + targetBytes + " bytes");
        }
    }
}
