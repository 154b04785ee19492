package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.ComponentStore;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm.Made;
import io.evenkeel.internal.codegen.SeenForm;
import io.evenkeel.internal.lambda.Primitives;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.ValueColumn;
import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records of one class that are taken apart. Confined to one thread. */
public final class OpenColumns extends OpenBatch {

    private final RecordLoops loops;
    private final RowSizes sizes;
    private final List<Dictionary> dictionaries;
    private final long rowBytes;
    private final Object[] columns;
    private @Nullable ComponentStore store;

    public OpenColumns(RecordLoops loops, RowSizes sizes, int capacity) {
        this(
                loops,
                sizes,
                Arrays.stream(types(loops))
                        .map(type -> new Dictionary(Primitives.box(type), sizes))
                        .toList(),
                capacity);
    }

    /** @param dictionaries one for each column, which the batches of a block share; those of primitive columns stay empty */
    private OpenColumns(RecordLoops loops, RowSizes sizes, List<Dictionary> dictionaries, int capacity) {
        this(loops, sizes, dictionaries, new Object[dictionaries.size()], capacity);
        Class<?>[] types = types(loops);
        for (int i = 0; i < columns.length; i++) {
            columns[i] = types[i].isPrimitive()
                    ? Array.newInstance(types[i], capacity)
                    : new ValueColumn(types[i], dictionaries.get(i), sizes, capacity);
        }
    }

    private OpenColumns(
            RecordLoops loops, RowSizes sizes, List<Dictionary> dictionaries, Object[] columns, int capacity) {
        super(capacity);
        this.loops = loops;
        this.sizes = sizes;
        this.dictionaries = dictionaries;
        this.rowBytes =
                Arrays.stream(types(loops)).mapToLong(ObjectSizes::ofField).sum();
        this.columns = columns;
    }

    private static Class<?>[] types(RecordLoops loops) {
        Class<?>[] types = new Class<?>[loops.form().columns().length()];
        loops.form().addTypes(types);
        return types;
    }

    @Override
    boolean takes(@Nullable Object row) {
        return opened().takes(row);
    }

    @Override
    @SuppressWarnings("NullAway") // takes() was asked
    void put(int at, @Nullable Object row) {
        opened().store(row, columns, at);
    }

    /** The form of these rows and one that it doesn't take; null if there is none. */
    @Nullable
    Made with(@Nullable Object row) {
        return SeenForm.with((Made) loops.form(), row);
    }

    private ComponentStore opened() {
        ComponentStore known = store;
        if (known == null) {
            known = loops.store();
            store = known;
        }
        return known;
    }

    @Override
    void resize(int capacity) {
        for (int i = 0; i < columns.length; i++) {
            if (columns[i] instanceof ValueColumn values) {
                values.resize(capacity);
            } else {
                Object resized = Array.newInstance(columns[i].getClass().getComponentType(), capacity);
                System.arraycopy(columns[i], 0, resized, 0, Math.min(size(), capacity));
                columns[i] = resized;
            }
        }
    }

    @Override
    RowBatch batch() {
        finishColumns();
        return new ColumnBatch(loops, columns, size(), 0, null);
    }

    private void finishColumns() {
        for (Object column : columns) {
            if (column instanceof ValueColumn values) {
                values.finish();
            }
        }
    }

    @Override
    long rowBytes() {
        return rowBytes;
    }

    @Override
    void finishShared() {
        finishColumns();
        dictionaries.forEach(Dictionary::finish);
    }

    @Override
    public long sharedBytes() {
        long bytes = 0;
        for (Dictionary dictionary : dictionaries) {
            bytes += dictionary.bytes();
        }
        return bytes;
    }

    @Override
    public OpenColumns next(int capacity) {
        return new OpenColumns(loops, sizes, dictionaries, capacity);
    }

    /** Leaves off the values that some columns have behind the last row. */
    public void truncate() {
        for (Object column : columns) {
            if (column instanceof ValueColumn values) {
                values.truncate(size());
            }
        }
    }

    /** Says that the rows are kept. */
    public void keep() {
        dictionaries.forEach(Dictionary::keep);
    }

    /** Whether it has so many rows, and room for no more. */
    public boolean isFull(int rows) {
        return size() == rows;
    }

    /** The same columns for the rows that come next; those before are good until these are added. */
    public OpenColumns again() {
        for (Object column : columns) {
            if (column instanceof ValueColumn values) {
                values.reopen();
            }
        }
        clear();
        return this;
    }

    /** One for the rows that come next, which shares nothing with it. */
    public OpenColumns renewed(int capacity) {
        RowSizes others = new RowSizes(new ObjectSizes());
        return new OpenColumns(
                loops,
                others,
                dictionaries.stream().map(values -> values.renewed(others)).toList(),
                capacity);
    }

    public Object column(int component) {
        return columns[component];
    }

    /** What the values take, those of dictionaries and others. */
    public long valueBytes() {
        return sizes.bytes();
    }
}
