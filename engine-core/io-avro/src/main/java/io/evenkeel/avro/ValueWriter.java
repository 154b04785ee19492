package io.evenkeel.avro;

import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.table.TableValues;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ScalarText;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.ValueType;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.jspecify.annotations.Nullable;

/**
 * The Avro type of a Java type, and the conversion of its values to the library's. Immutable.
 *
 * @param datum converts a value that is not null
 */
record ValueWriter(Schema schema, UnaryOperator<Object> datum) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /** Returns a record of all properties but some. Records are named by their dotted paths, which are unique. */
    static ValueWriter ofRow(RowClass rows, TableType.Struct columns, List<String> leftOut, String place) {
        List<Property> properties = new ArrayList<>();
        List<ValueWriter> writers = new ArrayList<>();
        List<Schema.Field> fields = new ArrayList<>();
        for (int i = 0; i < columns.fields().size(); i++) {
            Property property = rows.properties().get(i);
            String below = FieldException.below(place, property.column());
            if (leftOut.contains(property.column())) {
                continue;
            } else if (!NAME.matcher(property.column()).matches()) {
                throw new FieldException(below, "a name in Avro has only ASCII letters, digits and underscores");
            }
            ValueWriter writer = of(property.type(), columns.fields().get(i), below);
            properties.add(property);
            writers.add(writer);
            fields.add(new Schema.Field(
                    property.column(),
                    writer.schema(),
                    null,
                    writer.schema().isUnion() ? Schema.Field.NULL_DEFAULT_VALUE : null));
        }
        Schema schema = Schema.createRecord(
                "Row", null, place.isEmpty() ? null : place.replace("[]", ".element"), false, fields);
        return new ValueWriter(schema, row -> {
            GenericData.Record record = new GenericData.Record(schema);
            for (int i = 0; i < writers.size(); i++) {
                record.put(i, writers.get(i).convert(properties.get(i).get(row)));
            }
            return record;
        });
    }

    private @Nullable Object convert(@Nullable Object value) {
        return value == null ? null : datum.apply(value);
    }

    private static ValueWriter of(ValueType type, TableField column, String place) {
        ValueWriter present = ofPresent(type, column.type(), place);
        return column.isRequired()
                ? present
                : new ValueWriter(
                        Schema.createUnion(Schema.create(Schema.Type.NULL), present.schema()), present.datum());
    }

    private static ValueWriter ofPresent(ValueType type, TableType column, String place) {
        if (type instanceof ValueType.Row row) {
            return ofRow(row.rowClass(), (TableType.Struct) column, List.of(), place);
        } else if (type instanceof ValueType.ListOf list) {
            ValueWriter element = of(list.element(), ((TableType.ListOf) column).element(), place + "[]");
            return new ValueWriter(
                    Schema.createArray(element.schema()),
                    value -> ((List<?>) value).stream().map(element::convert).toList());
        } else if (type instanceof ValueType.MapOf map) {
            return ofMap(map, (TableType.MapOf) column, place);
        }
        boolean isTime = ((ValueType.Scalar) type).kind() == ScalarType.LOCAL_TIME;
        TableType.Scalar scalar = isTime ? new TableType.Scalar(TableType.Kind.TIME) : (TableType.Scalar) column;
        return new ValueWriter(schemaOf(scalar), value -> {
            try {
                return datum(TableValues.stored(scalar, value));
            } catch (ArithmeticException | IllegalArgumentException e) {
                throw new FieldException(place, "'" + value + "' can't be written: " + e.getMessage());
            }
        });
    }

    private static ValueWriter ofMap(ValueType.MapOf map, TableType.MapOf column, String place) {
        if (!(map.key() instanceof ValueType.Scalar)) {
            throw new FieldException(place, "the keys of an Avro map must be scalar values");
        }
        ValueWriter values = of(map.value(), column.value(), place + ".value");
        return new ValueWriter(Schema.createMap(values.schema()), value -> {
            Map<String, @Nullable Object> entries = new LinkedHashMap<>();
            ((Map<?, ?>) value).forEach((key, each) -> {
                if (key == null) {
                    throw new FieldException(place, "a key is null, which a map in Avro can't have");
                }
                String text = ScalarText.of(key).orElseThrow();
                if (hasUnpairedSurrogate(text)) {
                    throw new FieldException(place, "the key '" + text + "' has an unpaired surrogate");
                } else if (entries.containsKey(text)) {
                    throw new FieldException(place, "two of its keys are stored as '" + text + "'");
                }
                entries.put(text, values.convert(each));
            });
            return entries;
        });
    }

    private static boolean hasUnpairedSurrogate(String text) {
        return text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE);
    }

    private static Object datum(Object stored) {
        if (stored instanceof String text && hasUnpairedSurrogate(text)) {
            throw new IllegalArgumentException("it has an unpaired surrogate");
        } else if (stored instanceof BigDecimal decimal) {
            return ByteBuffer.wrap(decimal.unscaledValue().toByteArray());
        }
        return stored instanceof byte[] bytes
                ? ByteBuffer.wrap(bytes)
                : stored instanceof UUID ? stored.toString() : stored;
    }

    private static Schema schemaOf(TableType.Scalar type) {
        return switch (type.kind()) {
            case BOOLEAN -> Schema.create(Schema.Type.BOOLEAN);
            case BYTE, SHORT, INT -> Schema.create(Schema.Type.INT);
            case LONG -> Schema.create(Schema.Type.LONG);
            case FLOAT -> Schema.create(Schema.Type.FLOAT);
            case DOUBLE -> Schema.create(Schema.Type.DOUBLE);
            case STRING -> Schema.create(Schema.Type.STRING);
            case BINARY, FIXED -> Schema.create(Schema.Type.BYTES);
            case DECIMAL -> logical(LogicalTypes.decimal(type.size(), type.scale()), Schema.Type.BYTES);
            case UUID -> logical(LogicalTypes.uuid(), Schema.Type.STRING);
            case DATE -> logical(LogicalTypes.date(), Schema.Type.INT);
            case TIME -> logical(LogicalTypes.timeMicros(), Schema.Type.LONG);
            case TIMESTAMP -> logical(LogicalTypes.localTimestampMicros(), Schema.Type.LONG);
            case TIMESTAMP_TZ -> logical(LogicalTypes.timestampMicros(), Schema.Type.LONG);
            case TIMESTAMP_NANOS -> logical(LogicalTypes.localTimestampNanos(), Schema.Type.LONG);
            case TIMESTAMP_TZ_NANOS -> logical(LogicalTypes.timestampNanos(), Schema.Type.LONG);
        };
    }

    private static Schema logical(LogicalType logical, Schema.Type stored) {
        return logical.addToSchema(Schema.create(stored));
    }
}
