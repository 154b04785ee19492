package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.scan.ComponentWriter;
import io.evenkeel.internal.format.scan.NumberedValues;
import io.evenkeel.internal.format.scan.Quoting;
import io.evenkeel.internal.format.scan.SliceValues;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.format.scan.ValueParser;
import io.evenkeel.internal.format.scan.WordParser;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.internal.vector.Words;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Reads a Parquet column into the column vector of a component. Numbers that need no conversion are copied; other
 * values are created once per dictionary entry or per distinct byte sequence. Confined to one thread.
 */
final class ColumnFiller {

    /** Few columns have plain pages that are converted to other values than strings, and share the memory for remembering these. */
    private static final int SHARING_COLUMNS = 16;

    private final ScalarReading reading;
    private final int parentLevel;
    private final int level;
    private final PrimitiveTypeName physical;
    private final Property component;
    private final PageValues pages;
    private final Class<?> unboxed;
    private final boolean isPrimitive;
    private final boolean isCopied;
    private final boolean isConverted;

    private final ScalarConverter converter;
    private @Nullable Object last;

    /** Buffers for the current rows: their levels, non-null flags, those that are wanted, and the values as ids or as bytes. */
    private final int[] levels = new int[Slices.MAX_ROWS];

    private final int[] picks = new int[Slices.MAX_ROWS];
    private final int[] marks = new int[Slices.MAX_ROWS];

    private final int[] numbers = new int[Slices.MAX_ROWS];
    private final Slices slices = new Slices(Slices.MAX_ROWS);
    private final SliceValues plain;

    /** The dictionary, and the words of its entries: in an array if they are copied, and otherwise once converted. */
    private Slices dictionary = new Slices(0);

    private int longestEntry;
    private long[] copiedEntries = {};
    private final NumberedValues convertedEntries = new NumberedValues(this::convertEntry);

    /** The index of the next row in the chunk. */
    private long position;

    /** The position in the batch of the next value, and the error if that value was rejected. */
    private int at;

    private @Nullable RuntimeException rejection;

    /**
     * @param type the class of the component's values, or of its list elements
     * @param isConverted whether the values are converted to the component's declared type
     * @param parentLevel the definition level from which the enclosing row is not null
     * @param level that of a value that is not null
     */
    ColumnFiller(
            ScalarReading reading,
            Property component,
            Class<?> type,
            boolean isConverted,
            PageValues pages,
            int parentLevel,
            int level) {
        this.isPrimitive = type.isPrimitive();
        this.isConverted = isConverted;
        this.reading = reading;
        this.physical = reading.projection().getPrimitiveTypeName();
        this.component = component;
        this.parentLevel = parentLevel;
        this.level = level;
        this.pages = pages;
        this.unboxed = Primitives.unbox(type);
        this.isCopied = NumberArrays.takes(reading.projection(), unboxed);
        this.converter = new ScalarConverter(reading.decoding(), reading.place(), value -> last = value);
        this.plain = new SliceValues(slices, Quoting.NONE, row -> value(slices, row), reading.words(), SHARING_COLUMNS);
    }

    /** Starts the next column chunk. */
    void begin(ColumnChunkMetaData chunk) {
        pages.begin(chunk);
        position = 0;
        longestEntry = 0;
    }

    /** Returns the length of the longest byte array in the dictionary of the current chunk; 0 until a page has used it. */
    int longestEntry() {
        return longestEntry;
    }

    /** Reads rows of the current chunk, which must come after those that were read. A failure is recorded in their span. */
    void fill(ComponentWriter into, RowSpan span, List<ColumnNode.Flag> flags) {
        at = span.at();
        try {
            while (at - span.at() < span.size()) {
                fillFromPage(into, span, at - span.at(), flags);
            }
        } catch (IOException | RuntimeException e) {
            span.fail(Math.min(at - span.at(), span.size() - 1), e);
        }
    }

    private void fillFromPage(ComponentWriter into, RowSpan span, int index, List<ColumnNode.Flag> flags)
            throws IOException {
        long first = span.row(index);
        pages.skip(first - position, numbers, slices);
        int taken = pages.take((int) Math.min(span.row(span.size() - 1) - first + 1, Slices.MAX_ROWS));
        position = first + taken;
        int present = pages.present(levels, taken);
        boolean hasNulls = present < taken;
        int rows = hasNulls ? markValid(span, index, taken) : taken;
        present = rows < taken ? Arrays.stream(marks, 0, rows).sum() : present;
        int wanted = span.pick(index, rows, picks);
        int read =
                isCopied && into.isNumber() ? copy(into, rows, present, wanted) : convert(into, rows, present, wanted);
        if (hasNulls && wanted < rows) {
            pick(levels, wanted);
        }
        if (hasNulls && isCopied && into.isNumber()) {
            setFlags(into, level, true, read);
        }
        for (ColumnNode.Flag flag : flags) {
            setFlags(flag.row(), flag.level(), hasNulls, read);
        }
        at += read;
        if (read < wanted || rows < taken) {
            throw rejection != null ? rejection : RecordReading.nullIn(reading.place(), component);
        }
    }

    private void setFlags(ComponentWriter column, int from, boolean hasLevels, int count) {
        long[] isPresent = column.presence(at + count);
        for (int row = 0; isPresent != null && row < count; row++) {
            isPresent[at + row] = hasLevels ? (from - 1 - levels[row]) >>> (Integer.SIZE - 1) : 1;
        }
    }

    /** Marks the rows that have a value. Returns the number of rows before the first wanted one with a null that a primitive cannot hold. */
    private int markValid(RowSpan span, int index, int rows) {
        for (int row = 0; row < rows; row++) {
            marks[row] = (level - 1 - levels[row]) >>> (Integer.SIZE - 1);
        }
        int wanted = isPrimitive ? span.pick(index, rows, picks) : 0;
        for (int i = 0; i < wanted; i++) {
            int row = wanted == rows ? i : picks[i];
            if (marks[row] == 0 && levels[row] >= parentLevel) {
                return row;
            }
        }
        return rows;
    }

    /** Moves the entries of the wanted rows to the front. */
    private void pick(int[] ofRows, int wanted) {
        for (int i = 0; i < wanted; i++) {
            ofRows[i] = ofRows[picks[i]];
        }
    }

    /** Decodes all rows to their positions in the vector, and then keeps the wanted ones. */
    private int copy(ComponentWriter into, int rows, int present, int wanted) {
        long[] words = into.numbers(at, rows);
        NumberRuns ids = ids();
        if (ids == null) {
            NumberArrays.copy(pages.plain(present), physical, unboxed, words, at, present);
        } else if (ids.lookUp(copiedEntries, copiedEntries.length, words, at, present) < present) {
            throw idsOutOfRange();
        }
        if (present < rows) {
            NumberArrays.spread(words, at, marks, present, rows);
        }
        for (int i = 0; wanted < rows && i < wanted; i++) {
            words[at + i] = words[at + picks[i]];
        }
        return wanted;
    }

    private int convert(ComponentWriter into, int rows, int present, int wanted) {
        NumberRuns ids = ids();
        if (ids != null) {
            int known = wanted == rows && present == rows
                    ? convertedEntries.writeKnown(ids::lookUp, rows, dictionary.starts().length, into, at)
                    : 0;
            return known == rows
                    ? rows
                    : known + convertIds(ids, into, at + known, rows - known, present - known, wanted - known);
        }
        pages.slice(slices, present);
        if (present < rows) {
            int[] starts = slices.starts();
            int first = present == 0 ? 0 : starts[0];
            int end = present == 0 ? 0 : starts[present - 1] + slices.lengths()[present - 1];
            spread(starts, present, rows, end);
            spread(slices.lengths(), present, rows, Slices.ABSENT);
            starts[0] = first;
        }
        if (wanted < rows) {
            pick(slices.starts(), wanted);
            pick(slices.lengths(), wanted);
        }
        return plain.write(into, at, wanted);
    }

    @SuppressWarnings("ReferenceEquality") // compared with a sentinel
    private int convertIds(NumberRuns ids, ComponentWriter into, int from, int rows, int present, int wanted) {
        ids.read(numbers, present);
        requireEntries(present);
        spread(numbers, present, rows, dictionary.starts().length);
        pick(numbers, wanted < rows ? wanted : 0);
        int bound = dictionary.starts().length + (present < rows ? 1 : 0);
        if (reading.words() == null) {
            convertedEntries.addStrings(numbers, wanted, dictionary, into);
        }
        return convertedEntries.write(numbers, wanted, bound, into, from);
    }

    @SuppressWarnings("ReferenceEquality") // compared with a sentinel
    private boolean convertEntry(int row, ComponentWriter into, int position) {
        int id = numbers[row];
        boolean isNull = id == dictionary.starts().length;
        WordParser words = reading.words();
        if (!isNull
                && (words == null
                        ? into.setUtf8(position, dictionary, id)
                        : into.parse(words, dictionary, id, id + 1, position - id) > id)) {
            return true;
        }
        Object value = isNull ? declared(null) : value(dictionary, id);
        if (value != ValueParser.REJECTED) {
            into.set(position, value);
        }
        return value != ValueParser.REJECTED;
    }

    /** Returns the dictionary ids of the page, or null if it is not dictionary-encoded. */
    private @Nullable NumberRuns ids() {
        NumberRuns runs = pages.numbers();
        if (runs != null && dictionary != pages.dictionary()) {
            use(pages.dictionary());
        }
        return runs;
    }

    /** Switches to another dictionary. The id after the last entry represents null. */
    private void use(Slices changed) {
        dictionary = changed;
        int count = changed.starts().length;
        convertedEntries.clear();
        longestEntry =
                unboxed == byte[].class ? Arrays.stream(changed.lengths()).max().orElse(0) : 0;
        if (isCopied) {
            copiedEntries = new long[count];
            NumberArrays.copy(ByteBuffer.wrap(changed.bytes()), physical, unboxed, copiedEntries, 0, count);
        }
    }

    private void requireEntries(int count) {
        int highest = dictionary.starts().length - 1;
        int signs = 0;
        for (int i = 0; i < count; i++) {
            signs |= highest - numbers[i];
        }
        if (signs < 0) {
            throw idsOutOfRange();
        }
    }

    private RuntimeException idsOutOfRange() {
        return pages.damaged("has dictionary ids that are out of range");
    }

    /** Moves the entries of the non-null values to the indexes of their rows. */
    private void spread(int[] ofValues, int present, int rows, int absent) {
        int next = present;
        for (int row = rows - 1; row >= next; row--) {
            int mark = marks[row];
            next -= mark;
            ofValues[row] = absent ^ ((absent ^ ofValues[next]) & -mark);
        }
    }

    private @Nullable Object declared(@Nullable Object stored) {
        try {
            return isConverted ? component.fromStored(stored) : stored;
        } catch (RowCreationException e) {
            rejection = new BadValueException("", e.reason());
            return ValueParser.REJECTED;
        }
    }

    private @Nullable Object value(Slices of, int index) {
        byte[] bytes = of.bytes();
        int start = of.starts()[index];
        int length = of.lengths()[index];
        if (length == Slices.ABSENT) {
            return declared(null);
        }
        long word = Words.get(bytes, start);
        try {
            switch (physical) {
                case INT32 -> converter.addInt((int) word);
                case INT64 -> converter.addLong(word);
                case DOUBLE -> converter.addDouble(Double.longBitsToDouble(word));
                case FLOAT -> converter.addFloat(Float.intBitsToFloat((int) word));
                case BOOLEAN -> converter.addBoolean((byte) word != 0);
                case BINARY, FIXED_LEN_BYTE_ARRAY, INT96 ->
                    converter.addBinary(Binary.fromReusedByteArray(bytes, start, length));
            }
            return declared(last);
        } catch (RuntimeException e) {
            rejection = e;
            return ValueParser.REJECTED;
        }
    }
}
