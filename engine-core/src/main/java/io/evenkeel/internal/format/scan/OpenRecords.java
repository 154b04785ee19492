package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.exec.project.ColumnBatch;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.OpenColumns;
import io.evenkeel.internal.exec.project.RowBatch;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import io.evenkeel.internal.vector.ValueColumn;
import java.lang.reflect.Array;
import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Columns that a reader fills with the components of records, which are not made for that. What is full is taken as a batch,
 * and the next one begins. Confined to one thread.
 */
public final class OpenRecords {

    /** The first batch: fewer rows are not worth more room. */
    private static final int FIRST_ROWS = 1 << 10;

    private static final int MOST_ROWS = 1 << 12;

    /** Where batches are not kept, values that came before take so much at most. */
    private static final long MOST_SHARED_BYTES = 1 << 24;

    private final RecordLoops loops;
    private OpenColumns open;

    /** The components that are looked at; null for all. */
    private @Nullable BitSet wanted;

    private int capacity = FIRST_ROWS;

    /** What the values take that the batches before refer to. */
    private long valueBytes;

    private OpenRecords(RecordLoops loops) {
        this.loops = loops;
        this.open = new OpenColumns(loops, new RowSizes(new ObjectSizes()), FIRST_ROWS);
    }

    /** Columns for records of a class; none if its constructor does more than assign the components. */
    public static Optional<OpenRecords> of(Class<?> type) {
        return RecordLoops.of(type).map(OpenRecords::new);
    }

    /** Leaves out components that a sink does not look at, from the next row on. */
    void readFor(ColumnSink sink) {
        wanted = sink.componentsRead(loops.reads());
    }

    /** Whether a component is looked at; the columns of others are left as they are. */
    public boolean isWanted(int component) {
        return wanted == null || wanted.get(component);
    }

    /** Where a component's values go: an array of its type where that is primitive, else a {@link ValueColumn}. */
    public Object column(int component) {
        return open.column(component);
    }

    /** Puts one value into so many places of a column, from one on that is behind all others. */
    public static void repeat(@Nullable Object value, Object column, int from, int count) {
        for (int row = 0; row < count; row++) {
            if (column instanceof ValueColumn values) {
                values.add(value);
            } else {
                set(column, from + row, value);
            }
        }
    }

    /** Puts a value into a column of a primitive type, without the call into the JVM that {@link Array#set} is. */
    public static void set(Object column, int at, @Nullable Object value) {
        if (column instanceof int[] values && value instanceof Integer own) {
            values[at] = own;
        } else if (column instanceof long[] values && value instanceof Long own) {
            values[at] = own;
        } else if (column instanceof double[] values && value instanceof Double own) {
            values[at] = own;
        } else if (column instanceof boolean[] values && value instanceof Boolean own) {
            values[at] = own;
        } else if (column instanceof float[] values && value instanceof Float own) {
            values[at] = own;
        } else if (column instanceof short[] values && value instanceof Short own) {
            values[at] = own;
        } else if (column instanceof byte[] values && value instanceof Byte own) {
            values[at] = own;
        } else {
            Array.set(column, at, value);
        }
    }

    /** How many rows there are: the place of the next one. */
    public int size() {
        return open.size();
    }

    /** How many more fit. */
    public int room() {
        return capacity - open.size();
    }

    /** Says that rows were put into all columns that are wanted; what some have behind these is left off. */
    public void added(int rows) {
        open.added(rows);
        open.truncate();
    }

    /** Takes a record apart. */
    public void add(Object row) {
        open.add(row);
    }

    /**
     * The rows that were added, if any.
     *
     * @param isKept whether somebody keeps the batch, and has the memory for it; else it is good until rows are added again
     */
    public RowBatch take(boolean isKept) {
        RowBatch batch = open.finish();
        long known = valueBytes;
        valueBytes = open.sharedBytes() + open.valueBytes();
        long bytes = open.bytes() + valueBytes - known;
        capacity = MOST_ROWS;
        if (isKept) {
            open.keep();
            open = open.next(capacity);
        } else if (valueBytes < MOST_SHARED_BYTES) {
            open = open.isFull(capacity) ? open.again() : open.next(capacity);
        } else {
            open = open.renewed(capacity);
            valueBytes = 0;
        }
        return batch instanceof ColumnBatch columns
                ? columns.withBytes(isKept ? bytes - columns.pack() : bytes, wanted)
                : batch;
    }
}
