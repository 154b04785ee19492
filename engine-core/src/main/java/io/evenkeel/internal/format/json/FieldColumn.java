package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.json.ValueReader.OfList;
import io.evenkeel.internal.format.json.ValueReader.OfRow;
import io.evenkeel.internal.format.json.ValueReader.OfScalar;
import io.evenkeel.internal.format.scan.CollectionWriter;
import io.evenkeel.internal.format.scan.ComponentWriter;
import io.evenkeel.internal.format.scan.Quoting;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.format.scan.TextColumnParser;
import io.evenkeel.internal.format.scan.TextColumnParser.Notation;
import io.evenkeel.internal.format.scan.ValueParser;
import io.evenkeel.internal.format.scan.WordParser;
import io.evenkeel.internal.format.text.LinesAhead;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.internal.vector.ByteSearch;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Converts the values that {@link PlainLines} found for one component, and writes them to its columns. Values of unused
 * columns are still validated. Confined to one thread.
 */
final class FieldColumn {
    /** The number of list elements that are converted at a time. */
    private static final int MOST_ELEMENTS = 1 << 8;

    private final Source source;
    private final FoundValues found;
    private final Slices written;
    private final ComponentWriter column;

    /** The properties of a nested row that is split. */
    private final List<FieldColumn> properties;

    /** Null unless the component is a list with child vectors. */
    private final @Nullable FieldColumn elements;

    /** Null unless the component is a single value. It changes the slices, so it gets a copy of them. */
    private final @Nullable TextColumnParser parser;

    private final @Nullable PlainMaps maps;
    private final Slices slices;

    /** The position in the child vectors after each row's list. */
    private final int[] ends;

    /** Created for the first value that needs it. */
    private @Nullable JsonFactory factory;

    /**
     * A component of a row, or the elements of its lists.
     *
     * @param field the path in the line
     * @param enclosing the values of the nested row that has the component; null at the top level and for elements
     */
    private record Source(
            RecordReader record,
            int component,
            boolean isElement,
            String field,
            @Nullable FoundValues enclosing) {
        ValueReader reader() {
            return isElement ? ((OfList) record.reader(component)).elements() : record.reader(component);
        }

        Property property() {
            return record.property(component);
        }

        boolean isConverted() {
            return !isElement && property().mapping().isConvertedInVectors();
        }
    }

    private FieldColumn(Source source, FoundValues found, ComponentWriter column) {
        this.source = source;
        this.found = found;
        this.written = found.slices();
        this.column = column;
        this.maps = PlainMaps.of(source.reader());
        this.slices = new Slices(written.starts().length);
        this.properties = column.isNested()
                ? of(((OfRow) source.reader()).reader(), found.nested(), column::property, source.field(), found)
                : List.of();
        this.parser = InferredValue.unchecked(source.reader()) instanceof OfScalar scalar && !source.isConverted()
                ? parser(scalar)
                : null;
        CollectionWriter list = column.list();
        Source inner = new Source(source.record(), source.component(), true, source.field() + "[0]", null);
        this.elements = list == null
                ? null
                : new FieldColumn(
                        inner, new FoundValues(inner.reader(), list.elements(), MOST_ELEMENTS), list.elements());
        this.ends = new int[list == null ? 0 : written.starts().length];
    }

    /** Returns the columns of all components of a row. */
    static List<FieldColumn> of(
            RecordReader record,
            PlainLines found,
            IntFunction<ComponentWriter> columns,
            String prefix,
            @Nullable FoundValues enclosing) {
        return IntStream.range(0, record.components())
                .mapToObj(i -> new FieldColumn(
                        new Source(
                                record,
                                i,
                                false,
                                AnyValue.below(prefix, record.property(i).column()),
                                enclosing),
                        found.values(i),
                        columns.apply(i)))
                .toList();
    }

    /** Numbers may be in quotes. Those with a comma, or a point before three digits, need {@link OfScalar#checkString}. */
    private static @Nullable WordParser commonParser(OfScalar reader) {
        WordParser common = reader.common();
        if (common == null || !ValueSpelling.isNumber(reader.plain())) {
            return common;
        }
        return (bytes, start, length, first, second, at) -> {
            int quote = length > 2
                            && bytes[start] == '"'
                            && (length < 6 || bytes[start + length - 5] != '.')
                            && ByteSearch.find((byte) ',', bytes, start, start + length) < 0
                    ? 1
                    : 0;
            return common.parse(bytes, start + quote, length - 2 * quote, first, second, at);
        };
    }

    private TextColumnParser parser(OfScalar reader) {
        return new TextColumnParser(
                slices,
                ValueSpelling.isNumber(reader.plain())
                        ? Quoting.NONE
                        : (texts, count) -> unquote(texts, count, reader.common() != null),
                row -> scalar(reader, row),
                commonParser(reader),
                reader.plain(),
                source.record().components(),
                reader.spelling().isUsual(reader.plain()) ? Notation.ALL : Notation.WHOLE);
    }

    /**
     * Writes some rows of all columns from position {@code at} on. Returns the number of rows before the first rejected
     * one.
     */
    static int read(List<FieldColumn> columns, LinesAhead lines, int at, int count) {
        int valid = count;
        for (int i = 0; i < columns.size() && valid > 0; i++) {
            valid = columns.get(i).read(lines, at, valid);
        }
        return valid;
    }

    private int read(LinesAhead lines, int at, int count) {
        if (column.isNested()) {
            return read(properties, lines, at, markPresent(at, count));
        } else if (elements != null) {
            return readLists(elements, Objects.requireNonNull(column.list()), lines, at, count);
        } else if (parser == null) {
            return readObjects(lines, at, count);
        }
        Class<?> type = ((OfScalar) InferredValue.unchecked(source.reader())).plain();
        if (type == String.class && !column.isWanted()) {
            return before(count, '"');
        }
        int valid = source.enclosing() != null && type.isPrimitive() ? beforeMissing(count) : count;
        if (source.reader() instanceof InferredValue inferred) {
            valid = inferred.beforeDoubtful(found, valid);
        }
        slices.pointInto(written.bytes());
        System.arraycopy(written.starts(), 0, slices.starts(), 0, valid);
        System.arraycopy(written.lengths(), 0, slices.lengths(), 0, valid);
        return column.isWanted() ? parser.read(column, at, valid) : parser.check(column, at, valid);
    }

    /** Returns the first row whose value is not null and starts with another character. */
    private int before(int count, char first) {
        int row = 0;
        while (row < count && (found.first(row) == first || found.isNull(row))) {
            row++;
        }
        return row;
    }

    private int markPresent(int at, int count) {
        long[] isPresent = Objects.requireNonNull(column.presence(at + count));
        for (int row = 0; row < count; row++) {
            isPresent[at + row] = found.isNull(row) ? 0 : 1;
        }
        return before(count, '{');
    }

    private boolean isInNullRow(int row) {
        return source.enclosing() != null && source.enclosing().isNull(row);
    }

    /** Returns the first row whose nested row lacks this field. Before it, a missing field means that the nested row is null. */
    private int beforeMissing(int count) {
        int row = 0;
        while (row < count && (written.lengths()[row] != Slices.ABSENT || isInNullRow(row))) {
            row++;
        }
        return row;
    }

    /** @param keepsNumbers whether numbers are values too, as they are of timestamps */
    private static void unquote(Slices slices, int count, boolean keepsNumbers) {
        byte[] bytes = slices.bytes();
        for (int row = 0; row < count; row++) {
            int start = slices.starts()[row];
            int length = slices.lengths()[row];
            if (keepsNumbers && length > 0 && bytes[start] != '"') {
                continue;
            }
            slices.starts()[row]++;
            boolean isBare =
                    length > 0 && bytes[start] == '"' && ByteSearch.find((byte) '\\', bytes, start, start + length) < 0;
            slices.lengths()[row] = isBare ? length - 2 : Slices.ABSENT;
        }
    }

    private @Nullable Object scalar(OfScalar reader, int row) {
        int quote = found.first(row) == '"' ? 1 : 0;
        try {
            if (written.lengths()[row] == Slices.ABSENT) {
                return source.enclosing() == null ? source.record().absent(source.component()) : null;
            } else if (found.isNull(row)) {
                return reader.missing(source.field());
            } else if (quote == 0 && reader.plain() == String.class) {
                return ValueParser.REJECTED;
            }
            String text = PlainValues.text(
                    written.bytes(), written.starts()[row] + quote, written.lengths()[row] - 2 * quote);
            if (quote == 1) {
                reader.checkString(text, source.field());
            }
            return reader.ofText(text, source.field());
        } catch (BadValueException e) {
            return ValueParser.REJECTED; // the line is parsed again, which reports the reason
        }
    }

    private int readLists(FieldColumn child, CollectionWriter list, LinesAhead lines, int at, int count) {
        int rows = before(count, '[');
        int valid = child.readElements(this, lines, rows, list.size());
        for (int row = 0; row < rows; row++) {
            try {
                if (ends[row] > valid) {
                    return row;
                } else if (found.isNull(row)) {
                    set(at, row, source.record().absent(source.component()));
                } else if (column.isWanted() || source.isConverted()) {
                    list.end(at + row, ends[row], source.property());
                }
            } catch (BadValueException | RowCreationException e) {
                return row;
            }
        }
        return rows;
    }

    /**
     * Writes the elements of some lists from a position on, and stores the ends of those before the first with invalid syntax.
     *
     * @return the position of the first element that is rejected, or the one after the last
     */
    private int readElements(FieldColumn lists, LinesAhead lines, int rows, int first) {
        byte[] bytes = lines.bytes();
        Arrays.fill(lists.ends, 0, rows, Integer.MAX_VALUE);
        found.clear(lines, MOST_ELEMENTS);
        int position = first;
        int count = 0;
        for (int row = 0; row < rows; row++) {
            int at = lists.found.isNull(row)
                    ? -1
                    : PlainValues.behindBlanks(bytes, lists.written.starts()[row] + 1);
            while (at >= 0 && bytes[at] != ']') {
                int end = found.take(lines, at, count);
                at = end == PlainValues.UNUSUAL ? end : PlainValues.nextElement(bytes, end);
                if (at == PlainValues.UNUSUAL || ++count == MOST_ELEMENTS) {
                    int read = count == 0 ? 0 : read(lines, position, count);
                    position += read;
                    if (read < MOST_ELEMENTS) {
                        return position;
                    }
                    found.clear(lines, MOST_ELEMENTS);
                    count = 0;
                }
            }
            lists.ends[row] = position + count;
        }
        return count == 0 ? position : position + read(lines, position, count);
    }

    /** Reads maps and whatever else is one column of objects. */
    private int readObjects(LinesAhead lines, int at, int count) {
        for (int row = 0; row < count; row++) {
            try {
                set(at, row, object(lines, row));
            } catch (BadValueException | RowCreationException | JacksonException e) {
                return row;
            }
        }
        return count;
    }

    private void set(int at, int row, @Nullable Object stored) throws RowCreationException {
        Object value =
                source.isConverted() && !isInNullRow(row) ? source.property().fromStored(stored) : stored;
        if (column.isWanted()) {
            column.set(at + row, value);
        }
    }

    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    private @Nullable Object object(LinesAhead lines, int row) throws BadValueException {
        if (found.isNull(row)) {
            return source.isElement() ? null : source.record().absent(source.component());
        }
        if (source.reader() instanceof OfScalar reader && found.first(row) != '{' && found.first(row) != '[') {
            Object value = scalar(reader, row);
            if (value != ValueParser.REJECTED) {
                return value;
            }
        }
        Object map = maps != null && found.first(row) == '{'
                ? maps.read(lines, written.starts()[row], column.isWanted() || source.isConverted())
                : null;
        if (map != null) {
            return map;
        }
        factory = factory == null ? JsonObjects.factory() : factory;
        try (JsonParser json = factory.createParser(
                ObjectReadContext.empty(), lines.bytes(), written.starts()[row], written.lengths()[row])) {
            return source.reader().read(json, json.nextToken(), source.field());
        }
    }
}
