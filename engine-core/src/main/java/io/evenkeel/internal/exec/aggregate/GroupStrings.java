package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One string or null per group, in UTF-8, which is compared with those of a batch and replaced by them. A string
 * overwrites a predecessor that is long enough; other space is reclaimed when the array is full. Confined to the task's
 * thread.
 */
final class GroupStrings {
    static final int GROUP_BYTES = Long.BYTES;

    private static final int BATCH_BYTES = 1 << 18;

    /** Offset 0 is not used. */
    private byte[] bytes = new byte[1];

    private int used = 1;

    /** For each group the offset (32 bits) and the length (32 bits) of its string, or 0. */
    private long[] ranges = {};

    private int size;

    /** The strings of the current rows. */
    private final Vector current = new Vector();

    private final Vector flags = new Vector();

    /** Makes the rows at some positions the current ones. Returns false if they are not a column of UTF-8. */
    boolean load(@Nullable RowForm form, Vector[] columns, int[] positions, int count) {
        if (form instanceof RowForm.OrNull nullable && load(nullable.form(), columns, positions, count)) {
            long[] ids = current.open(count);
            long[] isPresent = flags.open(count);
            columns[nullable.number()].gather(positions, 0, count, isPresent);
            for (int row = 0; row < count; row++) {
                ids[row] = isPresent[row] == 0 ? 0 : ids[row];
            }
            return true;
        } else if (form instanceof RowForm.Column column
                && column.type() == String.class
                && columns[column.number()].dictionary().isUtf8()) {
            columns[column.number()].gather(positions, 0, count, current.open(count));
            current.use(columns[column.number()].dictionary());
            return true;
        }
        return false;
    }

    /** Returns whether one of the current rows is null. */
    boolean hasNull(int count) {
        return current.hasZero(count);
    }

    /** Compares the string of a group with that of a current row. Neither is null. */
    int compare(int group, int row) {
        Dictionary source = current.dictionary();
        int id = (int) current.get(row);
        return Utf8Strings.compare(
                bytes,
                start(group),
                start(group) + length(group),
                source.array(),
                source.start(id),
                source.start(id + 1));
    }

    /** Gives a group the string of a current row, which is not null. */
    void set(int group, int row) {
        Dictionary source = current.dictionary();
        int id = (int) current.get(row);
        int length = source.length(id);
        int start = ranges[group] != 0 && length <= length(group) ? start(group) : allocate(length);
        source.copy(id, bytes, start);
        ranges[group] = (long) start << Integer.SIZE | length;
        size = Math.max(size, group + 1);
    }

    /** Keeps the largest or smallest string of each group among the current rows, and skips nulls. */
    void keepExtrema(boolean isMax, int[] groups, int count) {
        for (int row = 0; row < count; row++) {
            int group = GroupedAccumulator.id(groups[row]);
            if (current.get(row) != 0
                    && (ranges[group] == 0 || Integer.signum(compare(group, row)) == (isMax ? -1 : 1))) {
                set(group, row);
            }
            size = Math.max(size, group + 1);
        }
    }

    private int allocate(int length) {
        if (bytes.length - used < length) {
            compact(length);
        }
        used += length;
        return used - length;
    }

    private void compact(int more) {
        long needed = 1L + more;
        for (int group = 0; group < size; group++) {
            needed += length(group);
        }
        // The free space pays for the next pass over the groups.
        byte[] compacted = new byte[Math.toIntExact(needed + Math.max(needed / 2, size))];
        used = 1;
        for (int group = 0; group < size; group++) {
            if (ranges[group] != 0) {
                System.arraycopy(bytes, start(group), compacted, used, length(group));
                ranges[group] = (long) used << Integer.SIZE | length(group);
                used += length(group);
            }
        }
        bytes = compacted;
    }

    private int start(int group) {
        return (int) (ranges[group] >>> Integer.SIZE);
    }

    private int length(int group) {
        return (int) ranges[group];
    }

    @Nullable
    String get(int group) {
        return ranges[group] == 0 ? null : Utf8Strings.decode(bytes, start(group), start(group) + length(group));
    }

    /** Implements {@link GroupedAccumulator#tryStore}. */
    @Nullable
    Batch toBatch(int first, int maxCount, BatchBuilder types) {
        int count = 0;
        int length = 0;
        boolean hasNull = false;
        for (; count < maxCount && length < BATCH_BYTES; count++) {
            length += length(first + count);
            hasNull |= ranges[first + count] == 0;
        }
        types.widen("");
        if (hasNull) {
            types.widen(null);
        }
        Batch batch = new Batch(types.rowType());
        Batch strings = batch.present();
        if (!Utf8Strings.isOf(strings.codec())) {
            return null;
        }
        Dictionary copies = Dictionary.flat(strings.codec(), count, length);
        long[] ids = strings.column(0).open(count);
        for (int row = 0, group = first; row < count; row++, group++) {
            ids[row] = ranges[group] == 0 ? 0 : copies.add(bytes, start(group), length(group));
        }
        strings.column(0).use(copies);
        if (batch.columns() > 1) {
            batch.column(0).markPresent(strings.column(0), count);
        }
        batch.size(count);
        batch.settle();
        return batch;
    }

    /** Returns the number of groups that have had a row. */
    int size() {
        return size;
    }

    /** Returns the memory of the strings, with room for the copy that a compaction makes. */
    long bytes() {
        return 2L * bytes.length;
    }

    /** Grows to this many groups. */
    void resize(int groups) {
        ranges = Arrays.copyOf(ranges, groups);
    }
}
