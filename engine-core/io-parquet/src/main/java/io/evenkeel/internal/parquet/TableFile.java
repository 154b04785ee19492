package io.evenkeel.internal.parquet;

import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The row groups of a data file that start in a range of bytes. Immutable.
 *
 * @param size the size of the file according to the table
 * @param constants the stored values of the partition columns by field id, which may be null
 * @param matchesAll whether all its rows are known to satisfy the predicate of the scan
 */
public record TableFile(
        String location,
        long start,
        long end,
        long size,
        Map<Integer, @Nullable Object> constants,
        @Nullable Deletes deletes,
        boolean matchesAll)
        implements Serializable {

    /** The deleted rows of a file. Immutable. */
    public interface Deletes extends Serializable {

        /**
         * Sets the positions of the deleted rows of a file's range. Called in a task.
         *
         * @param cache the task's state, shared between files
         */
        void mark(TableFile file, BitSet deleted, Map<Object, Object> cache) throws IOException;
    }

    /** Takes a whole file. */
    public TableFile(
            String location,
            long size,
            Map<Integer, @Nullable Object> constants,
            @Nullable Deletes deletes,
            boolean matchesAll) {
        this(location, 0, size, size, constants, deletes, matchesAll);
    }

    /** Returns whether a row group belongs to the range. The last range is open, in case the table's size is wrong. */
    public boolean contains(long rowGroupStart) {
        return rowGroupStart >= start && (rowGroupStart < end || end == size);
    }

    /** Returns a whole file without partition values and deletes. */
    public static TableFile of(String location) {
        return new TableFile(location, Long.MAX_VALUE, Map.of(), null, false);
    }

    /** Returns the same range including its deleted rows. */
    public TableFile withoutDeletes() {
        return new TableFile(location, start, end, size, constants, null, matchesAll);
    }

    /** Splits the range into equal parts of at most {@code maxBytes}. */
    List<TableFile> split(long maxBytes) {
        long count = (end - start + maxBytes - 1) / maxBytes;
        if (count <= 1) {
            return List.of(this);
        }
        long length = (end - start + count - 1) / count;
        List<TableFile> parts = new ArrayList<>();
        for (long from = start; from < end; from += length) {
            parts.add(
                    new TableFile(location, from, Math.min(end, from + length), size, constants, deletes, matchesAll));
        }
        return Collections.unmodifiableList(parts);
    }
}
