package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.ByteWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;

/**
 * Encodes the non-null values of a column, page by page. A column chunk starts with a dictionary. It falls back to plain encoding
 * if the dictionary does not make its first page smaller, or once the dictionary is full. Confined to one thread.
 */
abstract sealed class ValueEncoder permits NumberEncoder, BinaryEncoder {
    static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int MAX_DICTIONARY_BYTES = 1 << 20;

    private final boolean allowsDictionary;
    private boolean usesDictionary;

    /** The plain encoding of the dictionary's entries. */
    final ByteWriter dictionary = new ByteWriter(0);

    /** The entries that finished pages refer to, and their length. */
    private int usedEntries;

    private int usedBytes;

    ValueEncoder(boolean allowsDictionary) {
        this.allowsDictionary = allowsDictionary;
        this.usesDictionary = allowsDictionary;
    }

    /** Returns the encoder of a column. Decimals must not be of variable length. */
    static ValueEncoder of(PrimitiveType column) {
        return switch (column.getPrimitiveTypeName()) {
            case BOOLEAN, INT32, INT64, FLOAT, DOUBLE -> new NumberEncoder(column.getPrimitiveTypeName());
            case BINARY -> new BinaryEncoder(0, false);
            case FIXED_LEN_BYTE_ARRAY ->
                new BinaryEncoder(
                        column.getTypeLength(),
                        column.getLogicalTypeAnnotation()
                                instanceof LogicalTypeAnnotation.DecimalLogicalTypeAnnotation);
            case INT96 -> throw new IllegalArgumentException("cannot write " + column);
        };
    }

    /** Adds a value as Parquet's library represents the column's physical type. */
    abstract void addPhysical(Object value);

    /** Returns the number of values in the open page. */
    abstract int count();

    /** Returns their length in plain encoding. */
    abstract long plainBytes();

    /** Returns the number of dictionary entries. */
    abstract int entries();

    /** Assigns a dictionary entry to each value of the open page. */
    abstract void completeDictionary();

    /** Frees the memory for looking up values, which the rest of the chunk does not need. */
    void dropIndex() {}

    /** Returns the dictionary ids of the open page's values. */
    abstract int[] ids();

    abstract void writePlain(ByteWriter out);

    abstract void addBounds(Statistics<?> statistics);

    abstract void clearPage();

    abstract void clearDictionary();

    final boolean usesDictionary() {
        return usesDictionary;
    }

    /** Appends the values of the open page, adds their bounds to its statistics, and returns whether they are dictionary ids. */
    final boolean finishPage(ByteWriter out, Statistics<?> statistics) {
        if (usesDictionary) {
            completeDictionary();
        }
        if (count() > 0) {
            addBounds(statistics);
        }
        boolean isCoded = usesDictionary && writeIds(out);
        if (!isCoded) {
            writePlain(out);
        }
        if (usesDictionary && !isCoded) {
            dropIndex();
        }
        usesDictionary = isCoded;
        clearPage();
        return isCoded;
    }

    private boolean writeIds(ByteWriter out) {
        int[] ids = ids();
        int start = out.position();
        int width = Math.max(1, RleEncoder.width(Math.max(0, entries() - 1)));
        out.writeByte(width);
        RleEncoder.encode(ids, count(), width, out);
        boolean isLarger = usedEntries == 0 && (long) out.position() - start + dictionary.position() >= plainBytes();
        if (isLarger || dictionary.position() > MAX_DICTIONARY_BYTES) {
            out.truncate(start);
            return false;
        }
        usedEntries = entries();
        usedBytes = dictionary.position();
        return true;
    }

    /** Returns the number of entries in the chunk's dictionary page, which is omitted if there are none. */
    final int dictionaryEntries() {
        return usedEntries;
    }

    /** Returns the length of that page, which is at the start of {@link #dictionary}. */
    final int dictionaryBytes() {
        return usedBytes;
    }

    /** Starts the next column chunk. */
    final void reset() {
        usesDictionary = allowsDictionary;
        usedEntries = 0;
        usedBytes = 0;
        dictionary.reset();
        clearDictionary();
    }
}
