package io.evenkeel.internal.format.json;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.format.file.FieldValues;
import io.evenkeel.internal.format.file.ObjectFields;
import io.evenkeel.internal.format.file.SelectedRows;
import io.evenkeel.internal.format.text.ByteEscapes;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.format.text.WordText;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.ValueType;
import io.evenkeel.internal.vector.Dictionary;
import java.io.StringWriter;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Builds a line of JSON in UTF-8. Values of declared types are formatted as bytes, in the form that {@link ValueWriter} gives them.
 * All others, and all errors, are left to that class. Confined to the task's thread.
 */
final class JsonLine {
    /** Deeper values are left to the generator, which rejects an object that contains itself. */
    private static final int MAX_DEPTH = 8;

    private static final ByteEscapes ESCAPES = new ByteEscapes(
            value -> value < ' ' || value == '"' || value == '\\',
            Map.of('"', "\\\"", '\\', "\\\\", '\n', "\\n", '\r', "\\r", '\t', "\\t"));

    private final TimeFormats times;
    private final ValueWriter values;
    private final ByteWriter line = new ByteWriter(0);
    private final ByteWriter unescaped = new ByteWriter(0);
    private final StringWriter text = new StringWriter();

    /** Created for the first value that needs it. */
    private @Nullable JsonGenerator generator;

    JsonLine(TimeFormats times, ValueWriter values) {
        this.times = times;
        this.values = values;
    }

    /** Returns the bytes so far, which the caller resets for the next line. */
    ByteWriter bytes() {
        return line;
    }

    /** Appends the rows of one class or schema. */
    final class Fields {
        private final ObjectFields reader;
        private final Column[] columns;
        private final ValueType[] types;

        /** What precedes each value: a comma unless it is the first, the name and a colon. */
        private final byte[][] prefixes;

        private final Nested nested;

        Fields(List<Property> properties) {
            this(properties, new Nested());
        }

        private Fields(List<Property> properties, Nested nested) {
            this.reader = new ObjectFields(properties);
            this.columns = properties.stream()
                    .map(property -> new Column(new FieldValues(property), property.type(), nested))
                    .toArray(Column[]::new);
            this.types = properties.stream().map(Property::type).toArray(ValueType[]::new);
            this.prefixes = new byte[types.length][];
            this.nested = nested;
            int start = line.position();
            for (int i = 0; i < types.length; i++) {
                appendName(i, properties.get(i).column());
                prefixes[i] = Arrays.copyOfRange(line.array(), start, line.position());
                line.truncate(start);
            }
        }

        void appendObject(Object row, int depth) {
            line.writeByte('{');
            reader.load(row);
            for (int i = 0; i < types.length; i++) {
                line.writeBytes(prefixes[i], 0, prefixes[i].length);
                append(reader.get(i), types[i], nested, depth + 1);
            }
            line.writeByte('}');
        }

        /** Sets the rows of {@link #appendRow}, which must be appended in their order. */
        void load(SelectedRows rows) {
            for (Column column : columns) {
                column.load(rows);
            }
        }

        void appendRow(int row) {
            line.writeByte('{');
            for (int i = 0; i < types.length; i++) {
                line.writeBytes(prefixes[i], 0, prefixes[i].length);
                columns[i].append(row);
            }
            line.writeByte('}');
        }
    }

    /** Appends the values of a property, or the elements of its lists, from vectors. */
    private final class Column {
        private final FieldValues values;
        private final ValueType type;
        private final Nested nested;

        /** One of these is created for the first records or lists in vectors. */
        private @Nullable Fields fields;

        private @Nullable Column elements;

        /** Whether the current values are such, and the index of the next record or element. */
        private boolean isSplit;

        private int next;

        Column(FieldValues values, ValueType type, Nested nested) {
            this.values = values;
            this.type = type;
            this.nested = nested;
        }

        void load(SelectedRows rows) {
            values.load(rows);
            SelectedRows inner = hasFields(type.javaClass()) ? values.nestedRows() : null;
            inner = type instanceof ValueType.ListOf ? values.elements() : inner;
            if (inner != null && type instanceof ValueType.Row row) {
                fields = fields == null ? new Fields(row.rowClass().properties(), nested) : fields;
                fields.load(inner);
            } else if (inner != null && type instanceof ValueType.ListOf list) {
                elements = elements == null
                        ? new Column(new FieldValues(list.element()), list.element(), nested)
                        : elements;
                elements.load(inner);
            }
            isSplit = inner != null;
            next = 0;
        }

        void append(int index) {
            int start = line.position();
            if ((isSplit || values.wordType() != null) && values.isNull(index)) {
                Utf8Strings.encode("null", line);
            } else if (isSplit && fields != null) {
                fields.appendRow(next++);
            } else if (isSplit && elements != null) {
                line.writeByte('[');
                for (int element = 0; element < values.listSize(index); element++) {
                    appendComma(element);
                    elements.append(next++);
                }
                line.writeByte(']');
            } else if (!appendWords(values, index)) {
                line.truncate(start);
                JsonLine.this.append(values.value(index), type, nested, 1);
            }
        }
    }

    /** The fields of the rows within one top-level row type. They are discarded with it when the schema changes. */
    private final class Nested {
        /** By depth, because a class may contain itself, and its reader holds the current row. */
        private final List<IdentityHashMap<ValueType.Row, Fields>> byDepth = new ArrayList<>();

        Fields of(ValueType.Row type, int depth) {
            while (byDepth.size() <= depth) {
                byDepth.add(new IdentityHashMap<>());
            }
            return byDepth.get(depth)
                    .computeIfAbsent(type, row -> new Fields(row.rowClass().properties(), this));
        }
    }

    private boolean appendWords(FieldValues column, int row) {
        ScalarType type = column.wordType();
        Dictionary strings = column.strings();
        if (type == null || !times.keeps(type)) {
            return false;
        } else if (strings != null) {
            int id = (int) column.first(row);
            return ESCAPES.appendQuoted(
                    strings.array(), strings.start(id), strings.start(id) + strings.length(id), line);
        } else if (WordText.isNumber(type) || type == ScalarType.BOOLEAN) {
            return WordText.append(type, column.first(row), column.second(row), line);
        }
        line.writeByte('"');
        boolean isDone = WordText.append(type, column.first(row), column.second(row), line);
        line.writeByte('"');
        return isDone;
    }

    private void append(@Nullable Object value, ValueType type, Nested nested, int depth) {
        int start = line.position();
        if (value == null) {
            Utf8Strings.encode("null", line);
        } else if (!(type instanceof ValueType.Scalar
                ? appendScalar(times.format(value))
                : depth < MAX_DEPTH && appendComposed(value, type, nested, depth))) {
            line.truncate(start);
            generate(json -> values.write(value, type, json));
        }
    }

    private boolean appendScalar(Object value) {
        if (value instanceof String || value instanceof Enum<?>) {
            appendString(value instanceof Enum<?> constant ? constant.name() : (String) value);
            return true;
        } else if (value instanceof Number || value instanceof Boolean) {
            return WordText.append(value, line);
        }
        line.writeByte('"');
        boolean isDone = WordText.append(value, line);
        line.writeByte('"');
        return isDone;
    }

    private boolean appendComposed(Object value, ValueType type, Nested nested, int depth) {
        if (type instanceof ValueType.Row row && value.getClass() == row.javaClass() && hasFields(row.javaClass())) {
            nested.of(row, depth).appendObject(value, depth);
            return true;
        } else if (value instanceof Record) {
            return false;
        } else if (type instanceof ValueType.ListOf list && value instanceof List<?> elements) {
            line.writeByte('[');
            int index = 0;
            for (Object element : elements) {
                appendComma(index++);
                append(element, list.element(), nested, depth + 1);
            }
            line.writeByte(']');
            return true;
        }
        return type instanceof ValueType.MapOf map
                && value instanceof Map<?, ?> entries
                && appendMap(entries, map.value(), nested, depth);
    }

    private static boolean hasFields(Class<?> type) {
        return !TemporalAccessor.class.isAssignableFrom(type) && !Number.class.isAssignableFrom(type);
    }

    private boolean appendMap(Map<?, ?> entries, ValueType type, Nested nested, int depth) {
        line.writeByte('{');
        int index = 0;
        for (Map.Entry<?, ?> entry : entries.entrySet()) {
            if (!(entry.getKey() instanceof String name)) {
                return false;
            }
            appendName(index++, name);
            append(entry.getValue(), type, nested, depth + 1);
        }
        line.writeByte('}');
        return true;
    }

    private void appendName(int index, String name) {
        appendComma(index);
        appendString(name);
        line.writeByte(':');
    }

    private void appendComma(int index) {
        if (index > 0) {
            line.writeByte(',');
        }
    }

    private void appendString(String value) {
        unescaped.reset();
        Utf8Strings.encode(value, unescaped);
        if (!ESCAPES.appendQuoted(unescaped.array(), 0, unescaped.position(), line)) {
            generate(json -> json.writeString(value));
        }
    }

    /** Appends one value that a function writes to a generator. */
    void generate(Consumer<JsonGenerator> writer) {
        if (generator == null) {
            generator = JsonFactory.builder()
                    .rootValueSeparator("")
                    .build()
                    .createGenerator(ObjectWriteContext.empty(), text);
        }
        writer.accept(generator);
        generator.flush();
        Utf8Strings.encode(text.toString(), line);
        text.getBuffer().setLength(0);
    }
}
