package io.evenkeel.internal.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.TimeText;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Writes values as JSON: records and maps as objects, iterables and arrays as lists, enums by name, dates, times and UUIDs as
 * text. Confined to the task's thread.
 */
final class ValueWriter {

    private final Map<Class<?>, List<Field>> fields = new HashMap<>();

    /** What a component of a record is written as. */
    private record Field(String name, Method accessor) {}

    /** Writes a row without some of its fields. */
    void writeRow(Object row, Set<String> leftOut, JsonGenerator json) {
        if (leftOut.isEmpty()) {
            write(row, json);
        } else if (row instanceof Record) {
            writeRecord(row, leftOut, json);
        } else if (row instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> kept = new LinkedHashMap<>(map);
            kept.keySet().removeAll(leftOut);
            write(kept, json);
        } else {
            throw refused(row, "is neither a record nor a map, which rows with columns in paths must be");
        }
    }

    void write(@Nullable Object value, JsonGenerator json) {
        if (value == null) {
            json.writeNull();
        } else if (value instanceof String || value instanceof Character || value instanceof UUID) {
            json.writeString(value.toString());
        } else if (value instanceof Number number) {
            writeNumber(number, json);
        } else if (value instanceof Boolean truth) {
            json.writeBoolean(truth);
        } else if (value instanceof Enum<?> constant) {
            json.writeString(constant.name());
        } else if (value instanceof TemporalAccessor time) {
            json.writeString(TimeText.of(time));
        } else {
            writeComposed(value, json);
        }
    }

    private void writeComposed(Object value, JsonGenerator json) {
        if (value instanceof Record) {
            writeRecord(value, Set.of(), json);
        } else if (value instanceof Map<?, ?> map) {
            json.writeStartObject();
            map.forEach((key, below) -> {
                json.writeName(String.valueOf(key));
                write(below, json);
            });
            json.writeEndObject();
        } else if (value instanceof Iterable<?> list) {
            json.writeStartArray();
            list.forEach(element -> write(element, json));
            json.writeEndArray();
        } else if (value.getClass().isArray()) {
            json.writeStartArray();
            for (int i = 0; i < Array.getLength(value); i++) {
                write(Array.get(value, i), json);
            }
            json.writeEndArray();
        } else {
            throw refused(value, "is nothing that JSON can hold");
        }
    }

    private static void writeNumber(Number number, JsonGenerator json) {
        if (number instanceof BigDecimal decimal) {
            json.writeNumber(decimal);
        } else if (number instanceof BigInteger integer) {
            json.writeNumber(integer);
        } else if (number instanceof Double || number instanceof Float) {
            if (!Double.isFinite(number.doubleValue())) {
                throw refused(number, "is no number of JSON");
            }
            json.writeNumber(number.toString());
        } else {
            json.writeNumber(number.longValue());
        }
    }

    private void writeRecord(Object value, Set<String> leftOut, JsonGenerator json) {
        json.writeStartObject();
        for (Field field : fields.computeIfAbsent(value.getClass(), ValueWriter::fieldsOf)) {
            if (leftOut.contains(field.name())) {
                continue;
            }
            json.writeName(field.name());
            try {
                write(field.accessor().invoke(value), json);
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(
                        "the accessor " + field.accessor().getName() + " of the record failed: "
                                + Thrown.textOf(e.getCause()),
                        e);
            }
        }
        json.writeEndObject();
    }

    private static List<Field> fieldsOf(Class<?> type) {
        List<String> names = RecordColumns.of(type).names();
        List<Field> fields = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            fields.add(new Field(names.get(fields.size()), accessor));
        }
        return fields;
    }

    private static EngineException refused(Object value, String reason) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT, value + " (" + value.getClass().getTypeName() + ") " + reason);
    }
}
