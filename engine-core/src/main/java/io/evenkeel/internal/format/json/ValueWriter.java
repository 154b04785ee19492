package io.evenkeel.internal.format.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.record.ArrayElements;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ScalarText;
import io.evenkeel.internal.record.TypeMapping;
import io.evenkeel.internal.record.ValueType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Writes values as JSON: row classes and maps as objects, iterables and arrays as lists, and other values than numbers and booleans as
 * strings. Confined to the task's thread.
 */
final class ValueWriter {

    private static final ValueType ANY = new ValueType.Any();

    private final TimeFormats times;
    private final Map<ValueType, RowClass> declaredClasses = new HashMap<>();
    private final Map<Class<?>, Optional<RowClass>> runtimeClasses = new HashMap<>();

    /** Describes the last {@link Row} that had no declared type. */
    private RowClass lastSchema = RowClass.of(Schema.of());

    ValueWriter(TimeFormats times) {
        this.times = times;
    }

    /** Writes a row that is not of a row class, without some of its fields. */
    void writeRow(Object row, Set<String> leftOut, JsonGenerator json) {
        if (leftOut.isEmpty()) {
            write(row, json);
        } else if (row instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> kept = new LinkedHashMap<>(map);
            kept.keySet().removeAll(leftOut);
            write(kept, json);
        } else {
            throw refused(row, "is neither a record nor a map, which partitioned output requires");
        }
    }

    void write(@Nullable Object value, JsonGenerator json) {
        write(value, ANY, json);
    }

    void write(@Nullable Object given, ValueType type, JsonGenerator json) {
        Object stored = type instanceof ValueType.Scalar ? given : TypeMapping.storedForm(given);
        Object value = stored == null ? null : times.format(stored);
        if (value == null) {
            json.writeNull();
        } else if (value instanceof String text) {
            json.writeString(text);
        } else if (value instanceof Number number) {
            writeNumber(number, type, json);
        } else if (value instanceof Boolean truth) {
            json.writeBoolean(truth);
        } else {
            Optional<String> text = value instanceof byte[] ? Optional.empty() : ScalarText.of(value);
            if (text.isPresent()) {
                json.writeString(text.get());
            } else {
                writeComposed(value, type, json);
            }
        }
    }

    private void writeComposed(Object value, ValueType type, JsonGenerator json) {
        ValueType elements = type instanceof ValueType.ListOf list ? list.element() : ANY;
        Optional<RowClass> rowClass = type instanceof ValueType.Row row && value.getClass() == row.javaClass()
                ? Optional.of(declaredClasses.computeIfAbsent(row, unused -> row.rowClass()))
                : runtimeClass(value);
        if (rowClass.isPresent()) {
            writeProperties(value, rowClass.get(), json);
        } else if (value instanceof Map<?, ?> map) {
            ValueType values = type instanceof ValueType.MapOf declared ? declared.value() : ANY;
            json.writeStartObject();
            map.forEach((key, below) -> {
                json.writeName(name(key, type));
                write(below, values, json);
            });
            json.writeEndObject();
        } else if (value instanceof Iterable<?> list) {
            json.writeStartArray();
            list.forEach(element -> write(element, elements, json));
            json.writeEndArray();
        } else if (value.getClass().isArray()) {
            json.writeStartArray();
            for (int i = 0; i < Array.getLength(value); i++) {
                write(ArrayElements.get(value, i), json);
            }
            json.writeEndArray();
        } else {
            throw refused(value, "cannot be represented in JSON");
        }
    }

    private String name(@Nullable Object key, ValueType map) {
        if (key == null && map instanceof ValueType.MapOf) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "a map has the key null, which JSON can't hold");
        }
        return key == null ? "null" : ScalarText.of(times.format(key)).orElseGet(key::toString);
    }

    /** NaN and the infinities become strings, as in Spark, where a declared type makes them numbers again. */
    private static void writeNumber(Number number, ValueType type, JsonGenerator json) {
        if (number instanceof BigDecimal decimal) {
            json.writeNumber(decimal);
        } else if (number instanceof BigInteger integer) {
            json.writeNumber(integer);
        } else if (!(number instanceof Double || number instanceof Float)) {
            json.writeNumber(number.longValue());
        } else if (Double.isFinite(number.doubleValue())) {
            json.writeNumber(number.toString());
        } else if (type instanceof ValueType.Scalar) {
            json.writeString(number.toString());
        } else {
            throw refused(number, "is not a valid JSON number");
        }
    }

    private void writeProperties(Object row, RowClass rowClass, JsonGenerator json) {
        json.writeStartObject();
        for (Property property : rowClass.properties()) {
            json.writeName(property.column());
            write(property.get(row), property.type(), json);
        }
        json.writeEndObject();
    }

    Optional<RowClass> runtimeClass(Object value) {
        if (value instanceof Row row) {
            if (!lastSchema.schema().orElseThrow().equals(row.schema())) {
                lastSchema = RowClass.of(row.schema());
            }
            return Optional.of(lastSchema);
        }
        return rowClass(value.getClass());
    }

    private Optional<RowClass> rowClass(Class<?> actual) {
        return runtimeClasses.computeIfAbsent(actual, type -> {
            if (!RowClass.isRowClass(type)) {
                return Optional.empty();
            }
            RecordColumns.of(type); // rejects two properties with one column
            return Optional.of(RowClass.of(type));
        });
    }

    private static EngineException refused(Object value, String reason) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT, value + " (" + value.getClass().getTypeName() + ") " + reason);
    }
}
