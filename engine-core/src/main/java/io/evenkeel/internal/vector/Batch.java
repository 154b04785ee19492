package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RowType;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rows of one {@link RowType}, with one {@link Vector} per column. All operators that hold or move data work on
 * batches. Rows convert from and to the encoding of the type's codec. A batch is reused for the next rows. Confined to
 * the task's thread.
 */
public final class Batch {
    /** The number of rows that a batch between two operators has at most. */
    public static final int MAX_ROWS = 1 << 12;

    /** A batch has fewer rows if their encoded values would be longer than this. */
    public static final int MAX_BYTES = 1 << 22;

    private final RowType rowType;
    private final Leaf[] leaves;
    private int size;

    /**
     * A column and its type.
     *
     * @param kind null for dictionary ids
     * @param below for a null flag, the number of following columns that have no value where it is 0
     * @param logical the value that starts at this column, whose type is then {@code part}; otherwise null
     */
    private record Leaf(
            Vector column,
            @Nullable PrimitiveKind kind,
            RowType part,
            int below,
            @Nullable LogicalVectors logical) {}

    public Batch(RowType rowType) {
        this.rowType = rowType;
        this.leaves = new Leaf[rowType.columns()];
        addLeaves(rowType, 0);
    }

    private Batch(RowType rowType, Leaf[] leaves) {
        this.rowType = rowType;
        this.leaves = leaves;
    }

    /** Returns an empty batch of key-value pairs. */
    public static Batch ofPairs(Codec<Object> keys, Codec<Object> values) {
        return new Batch(RowType.pair(RowType.of(keys), RowType.of(values)));
    }

    /** Returns pairs that share the columns of keys and values, which have the same size. */
    public static Batch pairs(Batch keys, Batch values) {
        return pairs(RowType.pair(keys.rowType, values.rowType), keys, values);
    }

    static Batch pairs(RowType pairType, Batch keys, Batch values) {
        Leaf[] both = Arrays.copyOf(keys.leaves, keys.leaves.length + values.leaves.length);
        System.arraycopy(values.leaves, 0, both, keys.leaves.length, values.leaves.length);
        Batch pairs = new Batch(pairType, both);
        pairs.size = keys.size;
        return pairs;
    }

    /** Returns arrays that share the columns of their elements, which have the same size. */
    public static Batch tuples(List<Batch> elements) {
        Batch tuples = new Batch(
                RowType.tuple(elements.stream().map(Batch::rowType).toList()),
                elements.stream()
                        .flatMap(element -> Arrays.stream(element.leaves))
                        .toArray(Leaf[]::new));
        tuples.size = elements.get(0).size;
        return tuples;
    }

    private int addLeaves(RowType part, int first) {
        int next = first;
        switch (part.kind()) {
            case NUMBER -> leaves[next++] = new Leaf(new Vector(), PrimitiveKind.of(part.type()), part, 0, null);
            case ENCODED -> leaves[next++] = new Leaf(new Vector(), null, part, 0, null);
            case NULLABLE ->
                leaves[next++] = new Leaf(new Vector(), PrimitiveKind.BOOLEAN, part, part.columns() - 1, null);
            case PARTS, LOGICAL -> {}
        }
        for (RowType inner : part.parts()) {
            next = addLeaves(inner, next);
        }
        if (part.kind() == RowType.Kind.LOGICAL) {
            List<Vector> columns =
                    Arrays.stream(leaves, first, next).map(Leaf::column).toList();
            leaves[first] = new Leaf(columns.get(0), leaves[first].kind(), part, 0, new LogicalVectors(part, columns));
        }
        return next;
    }

    /** Returns a view of one part of the rows. It shares the vectors, but has its own row count. */
    public Batch part(int number) {
        int first = rowType.kind() == RowType.Kind.NULLABLE ? 1 : 0;
        for (int i = 0; i < number; i++) {
            first += rowType.parts().get(i).columns();
        }
        RowType part = rowType.parts().get(number);
        Batch rows = new Batch(part, Arrays.copyOfRange(leaves, first, first + part.columns()));
        rows.size = size;
        return rows;
    }

    /** Returns the rows without their null flag, if they have one. */
    public Batch present() {
        return rowType.kind() == RowType.Kind.NULLABLE ? part(0) : this;
    }

    /** Returns whether the null flag of a row is 0. An encoded value may be null too. */
    public boolean hasNull() {
        return rowType.kind() == RowType.Kind.NULLABLE && column(0).hasZero(size);
    }

    /** Returns the first {@link #part} of pairs. */
    public Batch keys() {
        return part(0);
    }

    /** Returns the second {@link #part} of pairs. */
    public Batch values() {
        return part(1);
    }

    public RowType rowType() {
        return rowType;
    }

    public Codec<Object> codec() {
        return rowType.ownCodec();
    }

    public int columns() {
        return leaves.length;
    }

    public Vector column(int number) {
        return leaves[number].column();
    }

    /** Returns the type of a column's words, or null for dictionary ids. */
    @Nullable
    PrimitiveKind kind(int column) {
        return leaves[column].kind();
    }

    /** Returns the vectors of a batch of the kind {@code LOGICAL}. */
    LogicalVectors logical() {
        return Objects.requireNonNull(leaves[0].logical());
    }

    /** Returns the codec of a column of dictionary ids. */
    public Codec<Object> codecOf(int column) {
        return leaves[column].part().ownCodec();
    }

    public boolean isEncoded(int column) {
        return leaves[column].kind() == null;
    }

    public int size() {
        return size;
    }

    /** Sets the number of rows. */
    public void size(int rows) {
        size = rows;
    }

    /** Makes all rows null or 0. */
    public void blank() {
        for (Leaf leaf : leaves) {
            leaf.column().fill(0);
            leaf.column().use(null);
        }
    }

    /**
     * Adds an object that the codec accepts.
     *
     * @param scratch holds its encoding afterwards
     */
    @SuppressWarnings("NullAway") // a codec that accepts null writes null
    public void add(@Nullable Object value, ByteWriter scratch) {
        scratch.reset();
        codec().write(value, scratch);
        read(new ByteReader(scratch.array()));
    }

    /** Replaces the rows with those of a batch of a narrower type. */
    public void recode(Batch narrower) {
        ByteWriter scratch = new ByteWriter(0);
        size = 0;
        for (int row = 0; row < narrower.size(); row++) {
            add(narrower.value(row), scratch);
        }
    }

    /** Adds a row without any value. */
    public void addBlank() {
        read(new ByteReader(), leaves.length);
    }

    /** Adds the next encoded row of a reader. */
    public void read(ByteReader in) {
        read(in, 0);
    }

    /** Adds a number of encoded rows that follow each other. */
    public void readAll(ByteReader in, int count) {
        PrimitiveKind kind = leaves.length == 1 && leaves[0].logical() == null ? leaves[0].kind() : null;
        if (kind == null) {
            for (int row = 0; row < count; row++) {
                read(in);
            }
            return;
        }
        Vector column = leaves[0].column();
        column.words(size); // expands a constant
        long[] words = column.open(size + count);
        for (int row = size; row < size + count; row++) {
            words[row] = kind.read(in);
        }
        size += count;
    }

    private void read(ByteReader in, int blanks) {
        int row = size++;
        int missing = blanks;
        int next = 0;
        while (next < leaves.length) {
            Leaf leaf = leaves[next++];
            if (leaf.logical() != null && missing == 0) {
                leaf.logical().set(row, leaf.part().ownCodec().read(in));
                next += leaf.part().columns() - 1;
                continue;
            }
            PrimitiveKind kind = leaf.kind();
            long word = 0;
            if (row == 0 && kind == null) {
                leaf.column().use(null);
            }
            if (missing > 0) {
                missing--;
            } else if (kind == null) {
                word = leaf.column().ownDictionary(leaf.part().ownCodec(), row).addFromRow(in);
            } else {
                word = kind.read(in);
                missing = leaf.below() > 0 && word == 0 ? leaf.below() : 0;
            }
            leaf.column().setLast(row, word);
        }
    }

    /** Marks the vectors as constant whose rows are all equal. */
    public void settle() {
        for (Leaf leaf : leaves) {
            leaf.column().settle(size);
        }
    }

    /** Writes a row as its codec does. */
    public void write(int row, ByteWriter out) {
        int next = 0;
        while (next < leaves.length) {
            Leaf leaf = leaves[next++];
            long word = leaf.column().get(row);
            PrimitiveKind kind = leaf.kind();
            if (leaf.logical() != null) {
                leaf.part().ownCodec().write(leaf.logical().get(row), out);
                next += leaf.part().columns() - 1;
            } else if (kind == null && word != 0) {
                leaf.column().dictionary().writeToRow((int) word, out);
            } else if (kind == null) {
                writeNull(leaf.part().ownCodec(), out);
            } else {
                kind.write(word, out);
                next += word == 0 ? leaf.below() : 0;
            }
        }
    }

    /** Writes id 0. A codec that accepts null needs no null flag before its column. */
    @SuppressWarnings("NullAway") // such a codec writes null
    static void writeNull(Codec<Object> codec, ByteWriter out) {
        if (codec.accepts(null)) {
            codec.write(null, out);
        }
    }

    /**
     * Creates the object of a row. This is slow for many rows, which {@code BatchReader} creates with generated code.
     */
    public Object value(int row) {
        if (rowType.kind() == RowType.Kind.LOGICAL) {
            return logical().get(row);
        }
        ByteWriter out = new ByteWriter(Long.BYTES * leaves.length);
        write(row, out);
        return codec().read(new ByteReader(out.array()));
    }

    /** Returns the length of the encoding of a row without its dictionary entries. */
    int fixedLength() {
        int fixed = 0;
        for (int column = 0;
                column < leaves.length;
                column += leaves[column].logical() == null
                        ? 1
                        : leaves[column].part().columns()) {
            Leaf leaf = leaves[column];
            fixed += leaf.logical() != null
                    ? leaf.logical().type().encodedLength()
                    : leaf.kind() != null ? leaf.kind().width() : leaf.part().type() == String.class ? 1 : 0;
        }
        return fixed;
    }

    /** Adds the rows of another batch of the same type. */
    public void append(Batch more) {
        for (int i = 0; i < leaves.length && more.size > 0; i++) {
            column(i).append(size, more.column(i), more.size);
        }
        size += more.size;
    }

    /** Replaces the rows with those of another batch at {@code positions[from..to)}. Dictionaries are shared. */
    public void pick(Batch source, int[] positions, int from, int to) {
        for (int i = 0; i < leaves.length; i++) {
            column(i).pick(source.column(i), positions, from, to);
        }
        size = to - from;
    }

    /** Returns a new batch of the rows at the first {@code count} positions. Dictionaries are shared. */
    public Batch picked(int[] positions, int count) {
        Batch picked = new Batch(rowType);
        picked.pick(this, positions, 0, count);
        return picked;
    }

    /** Returns a range of rows: this batch if that is all of them, and otherwise a new one that shares its dictionaries. */
    public Batch slice(int from, int to) {
        return to - from == size ? this : picked(IntStream.range(from, to).toArray(), to - from);
    }

    /** Does the same as {@link #pick} into the nullable type of {@code values}. A negative position yields null. */
    public void pickPresent(Batch values, int[] positions, int count) {
        Vector there = new Vector();
        there.fill(1);
        for (int i = 0; i < leaves.length; i++) {
            column(i).pickPresent(i == 0 ? there : values.column(i - 1), positions, count);
        }
        size = count;
    }

    /**
     * Prepares the rows to be read by several threads, which may only {@link #pick} from them. Each dictionary entry then has
     * one object, which all readers share even if it is mutable. Immutable values that repeat get one entry, and mutable values one per row.
     *
     * @return the memory that the rows take, including an estimate for these objects
     */
    public long freeze() {
        long bytes = 0;
        for (Leaf leaf : leaves) {
            Vector column = leaf.column();
            if (leaf.part().isImmutable()
                    && !column.isConstant()
                    && column.dictionary().size() > 1) {
                deduplicate(column, leaf.part().ownCodec());
            } else if (!leaf.part().isImmutable() && column.dictionary().size() > 1) {
                column.separateEntries(size);
            }
            Dictionary values = column.dictionary();
            column.settle(size);
            values.shareObjects(!leaf.part().isImmutable());
            bytes += (column.isConstant() ? 0 : (long) Long.BYTES * size) + values.bytes() + values.objectBytes();
        }
        return bytes;
    }

    /** Merges equal values into one entry, unless the first rows show that a value has fewer than four rows. */
    private void deduplicate(Vector column, Codec<Object> codec) {
        DistinctValues distinct = new DistinctValues(codec);
        if (size > MAX_ROWS && column.dictionary().size() <= size + 1) {
            distinct.ids(column, MAX_ROWS, true);
            if (distinct.dictionary().size()
                    > Math.min(0.99 * MAX_ROWS, DistinctValues.expected(MAX_ROWS, size / 4.0))) {
                return;
            }
        }
        System.arraycopy(distinct.ids(column, size, true).words(size), 0, column.open(size), 0, size);
        column.use(distinct.dictionary());
    }

    /** Returns the memory that the rows take, without unused capacity or shared dictionaries. */
    public long bytes() {
        long bytes = 0;
        for (Leaf leaf : leaves) {
            bytes += leaf.column().bytes(size);
        }
        return bytes;
    }

    /** Returns the memory that the rows take, without the unused capacity of their dictionaries. */
    long usedBytes() {
        long bytes = 0;
        for (Leaf leaf : leaves) {
            bytes += leaf.column().usedBytes(size);
        }
        return bytes;
    }

    /** Returns whether each dictionary has immutable values, and at most one entry for this many rows. */
    public boolean hasOnlyRepeatedValues(int rowsPerEntry) {
        for (Leaf leaf : leaves) {
            int entries = leaf.column().dictionary().size() - 1;
            if (entries > 0 && (!leaf.part().isImmutable() || entries > size / rowsPerEntry)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a column has values in a flat dictionary. */
    public boolean hasFlatDictionary() {
        for (Leaf leaf : leaves) {
            Dictionary values = leaf.column().dictionary();
            if (values.isFlat() && values.size() > 1 && !leaf.column().isConstant()) {
                return true;
            }
        }
        return false;
    }

    /** Stops sharing flat dictionaries, so that their owners may reuse them. */
    public void ownFlatDictionaries() {
        for (Leaf leaf : leaves) {
            leaf.column().ownFlatDictionary(size);
        }
    }

    /** Removes all rows, and reuses the memory of its dictionaries for rows that are appended. No other batch may share them. */
    public void recycle() {
        size = 0;
        for (Leaf leaf : leaves) {
            leaf.column().recycle();
        }
    }

    /** Works like {@link #recycle}, except that dictionaries that are not flat stay valid. */
    public void recycleFlat() {
        size = 0;
        for (Leaf leaf : leaves) {
            leaf.column().recycleFlat();
        }
    }

    /** Removes all rows, and makes room for as many to be appended. All its dictionaries stay valid. */
    public void restart() {
        size = 0;
        for (Leaf leaf : leaves) {
            leaf.column().restart();
        }
    }

    /** Returns the maximum number of these rows to process at a time. */
    public int rowsAtATime() {
        long longest = 1;
        for (Leaf leaf : leaves) {
            longest += leaf.column().longestValue();
        }
        return Math.min(rowsAtATime(longest), maxRows(leaves.length));
    }

    /** Returns the most rows of a batch with this many columns, such that their words take at most 8 MB. */
    public static int maxRows(int columns) {
        return Math.min(MAX_ROWS, 2 * MAX_BYTES / Long.BYTES / Math.max(1, columns));
    }

    public static int rowsAtATime(long longest) {
        return (int) Math.max(1, Math.min(MAX_ROWS, MAX_BYTES / longest));
    }
}
