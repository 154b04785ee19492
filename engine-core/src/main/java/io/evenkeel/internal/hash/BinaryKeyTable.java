package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.DistinctValues;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The table for {@link KeyKind#BINARY} and {@link KeyKind#NORMALISED} keys. It turns each key column into integers that are equal
 * exactly for equal values, and looks these up in {@link PackedKeys}. Confined to one thread.
 */
final class BinaryKeyTable extends GroupByHash {
    private final PackedKeys packed;

    /** Numbers the values of each encoded column; null for other columns. */
    private final @Nullable DistinctValues[] values;

    /** Null for columns that are not floating-point. */
    private final @Nullable FloatingColumn[] floating;

    /** Integer or Long if that is the key type, with or without null; otherwise null. */
    private final @Nullable Class<?> integerClass;

    private final Vector[] words;
    private final long[] tuple;
    private final int[] oneGroup = new int[1];

    /** @param normalises false to compare floating-point numbers by their bits */
    BinaryKeyTable(RowType type, boolean normalises, SpareArrays arrays) {
        this(type, new PackedKeys(type.columns(), arrays), arrays);
        List<RowType> leaves = new ArrayList<>();
        addLeaves(type, leaves);
        for (int column = 0; column < words.length; column++) {
            RowType leaf = leaves.get(column);
            if (leaf.kind() == RowType.Kind.ENCODED) {
                values[column] = new DistinctValues(leaf.ownCodec(), arrays);
            } else if (normalises && leaf.kind() == RowType.Kind.NUMBER && KeyKind.of(leaf) == KeyKind.NORMALISED) {
                floating[column] = new FloatingColumn(leaf.type() == float.class);
            }
        }
    }

    private BinaryKeyTable(RowType type, PackedKeys packed, SpareArrays arrays) {
        super(type, arrays);
        this.packed = packed;
        Class<?> value = type.withoutNull().type();
        this.integerClass = value == int.class ? Integer.class : value == long.class ? Long.class : null;
        this.values = new DistinctValues[type.columns()];
        this.floating = new FloatingColumn[type.columns()];
        this.words = new Vector[type.columns()];
        this.tuple = new long[type.columns()];
    }

    private static void addLeaves(RowType type, List<RowType> leaves) {
        if (type.kind() != RowType.Kind.PARTS && type.kind() != RowType.Kind.LOGICAL) {
            leaves.add(type);
        }
        type.parts().forEach(part -> addLeaves(part, leaves));
    }

    @Override
    public GroupByHash cleared() {
        packed.clear();
        BinaryKeyTable empty = new BinaryKeyTable(type, packed, arrays);
        for (int column = 0; column < words.length; column++) {
            DistinctValues distinct = values[column];
            FloatingColumn numbers = floating[column];
            empty.values[column] = distinct == null ? null : distinct.cleared();
            empty.floating[column] = numbers == null ? null : new FloatingColumn(numbers.isFloat);
        }
        return empty;
    }

    @Override
    public void release() {
        packed.release();
        for (DistinctValues distinct : values) {
            if (distinct != null) {
                distinct.release();
            }
        }
    }

    @Override
    public void expect(int groups) {
        packed.expect(groups);
    }

    @Override
    public GroupByHash view() {
        BinaryKeyTable view = new BinaryKeyTable(type, packed.view(), SpareArrays.NONE);
        for (int column = 0; column < words.length; column++) {
            DistinctValues distinct = values[column];
            FloatingColumn numbers = floating[column];
            view.values[column] = distinct == null ? null : new DistinctValues(distinct);
            view.floating[column] = numbers == null ? null : numbers.view();
        }
        return view;
    }

    @Override
    public int size() {
        return packed.size();
    }

    @Override
    public int capacity(int more) {
        return packed.capacity(more);
    }

    @Override
    public long bytes(int more) {
        long bytes = packed.bytes(more) + valueBytes();
        for (FloatingColumn numbers : floating) {
            bytes += numbers == null ? 0 : (long) Long.BYTES * capacity(more);
        }
        return bytes;
    }

    @Override
    public long valueBytes() {
        long bytes = 0;
        for (DistinctValues distinct : values) {
            bytes += distinct == null ? 0 : distinct.bytes();
        }
        return bytes;
    }

    @Override
    public int rowsAtATime() {
        long longest = 1;
        for (DistinctValues distinct : values) {
            longest += distinct == null ? 0 : distinct.dictionary().longest();
        }
        return Batch.rowsAtATime(longest);
    }

    @Override
    public void add(Batch keys, int[] groups) {
        int before = size();
        packed.add(words(keys, true), keys.size(), groups);
        if (size() > before) {
            keepOriginals(keys, groups);
        }
    }

    private void keepOriginals(Batch keys, int[] groups) {
        for (int column = 0; column < words.length; column++) {
            FloatingColumn numbers = floating[column];
            if (numbers != null) {
                numbers.keepOriginals(keys.column(column), groups, keys.size(), capacity(0));
            }
        }
    }

    @Override
    public int add(@Nullable Object key) {
        Batch row = Objects.requireNonNull(batchOf(key), "the key type does not accept the key");
        int group = packed.add(tuple(row, true));
        if (group < 0) {
            oneGroup[0] = group;
            keepOriginals(row, oneGroup);
        }
        return group;
    }

    @Override
    void addDistinct(Batch keys) {
        add(keys, new int[keys.size()]);
    }

    @Override
    public void find(Batch keys, int[] groups) {
        packed.find(words(keys, false), keys.size(), groups);
    }

    @Override
    public int find(@Nullable Object key) {
        if (key != null && key.getClass() == integerClass) {
            tuple[0] = 1; // the null flag, if there is one
            tuple[tuple.length - 1] = ((Number) key).longValue();
            return packed.find(tuple);
        }
        Batch row = batchOf(key instanceof List<?> list && type.withoutNull().isList() ? asListOf(list) : key);
        return row == null ? NONE : packed.find(tuple(row, false));
    }

    /** Returns an equal list of the class that the table holds, unless there is none. */
    private static List<?> asListOf(List<?> list) {
        for (Object element : list) {
            if (element == null) {
                return list;
            }
        }
        return List.copyOf(list);
    }

    /** Returns the words of a batch of one row. An absent encoded value gets -1, which no key in the table has. */
    private long[] tuple(Batch row, boolean adds) {
        for (int column = 0; column < tuple.length; column++) {
            DistinctValues distinct = values[column];
            FloatingColumn numbers = floating[column];
            Vector vector = numbers == null ? row.column(column) : numbers.normalise(row.column(column), 1);
            long word = vector.get(0);
            if (distinct != null) {
                word = adds
                        ? distinct.add(vector.dictionary(), (int) word)
                        : distinct.find(vector.dictionary(), (int) word);
            }
            tuple[column] = word;
        }
        return tuple;
    }

    private Vector[] words(Batch keys, boolean adds) {
        for (int column = 0; column < words.length; column++) {
            DistinctValues distinct = values[column];
            FloatingColumn numbers = floating[column];
            Vector vector = keys.column(column);
            if (distinct != null) {
                vector = distinct.ids(vector, keys.size(), adds);
            } else if (numbers != null) {
                vector = numbers.normalise(vector, keys.size());
            }
            words[column] = vector;
        }
        return words;
    }

    @Override
    public void keys(int[] groups, int count, Batch into) {
        for (int column = 0; column < words.length; column++) {
            DistinctValues distinct = values[column];
            FloatingColumn numbers = floating[column];
            if (numbers == null) {
                packed.column(column, groups, count, into.column(column));
            } else {
                numbers.originals(groups, count, into.column(column));
            }
            into.column(column).use(distinct == null ? null : distinct.dictionary());
        }
        into.size(count);
    }

    /** A key column of floats or doubles: normalises it for comparison, and stores the bits that each group arrived with. */
    private static final class FloatingColumn {
        private final boolean isFloat;
        private final Vector normalised = new Vector();
        private long[] originals = {};

        FloatingColumn(boolean isFloat) {
            this.isFloat = isFloat;
        }

        FloatingColumn view() {
            FloatingColumn view = new FloatingColumn(isFloat);
            view.originals = originals;
            return view;
        }

        Vector normalise(Vector column, int count) {
            long[] bits = column.words(count);
            long[] into = normalised.open(count);
            // Adding zero turns -0.0 into 0.0, and the conversion to bits maps all NaNs to one.
            if (isFloat) {
                for (int row = 0; row < count; row++) {
                    into[row] = Float.floatToIntBits(Float.intBitsToFloat((int) bits[row]) + 0.0f);
                }
            } else {
                for (int row = 0; row < count; row++) {
                    into[row] = Double.doubleToLongBits(Double.longBitsToDouble(bits[row]) + 0.0);
                }
            }
            return normalised;
        }

        void keepOriginals(Vector column, int[] groups, int count, int capacity) {
            originals = originals.length < capacity ? Arrays.copyOf(originals, capacity) : originals;
            for (int row = 0; row < count; row++) {
                if (groups[row] < 0) {
                    originals[~groups[row]] = column.get(row);
                }
            }
        }

        void originals(int[] groups, int count, Vector into) {
            long[] bits = into.open(count);
            for (int row = 0; row < count; row++) {
                bits[row] = originals[groups[row]];
            }
        }
    }
}
