package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** The Parquet types of a table's columns, as both Iceberg and Delta Lake specify them, and their values. Stateless. */
final class TableColumns {

    private static final int INT_DIGITS = 9;
    private static final int LONG_DIGITS = 18;
    private static final int UUID_BYTES = 16;

    private TableColumns() {}

    /** Returns the column that stores a field. */
    static Type of(TableField field) {
        if (field.type() instanceof TableType.Struct struct) {
            return group(field, struct.fields().stream().map(TableColumns::of).toList());
        } else if (field.type() instanceof TableType.ListOf list) {
            return group(field, List.of(of(list.element())));
        } else if (field.type() instanceof TableType.MapOf map) {
            return group(field, List.of(of(map.key()), of(map.value())));
        }
        // An unsupported type is rejected before its column is used.
        TableType.Scalar type =
                field.type() instanceof TableType.Scalar scalar ? scalar : new TableType.Scalar(TableType.Kind.BINARY);
        PrimitiveType bare = new PrimitiveType(repetition(field), physical(type), length(type), field.storedName());
        LogicalTypeAnnotation annotation = annotation(type);
        PrimitiveType column = annotation == null ? bare : bare.withLogicalTypeAnnotation(annotation);
        return field.id() < 0 ? column : column.withId(field.id());
    }

    /** Returns the group that stores a struct, list or map with these children. */
    static GroupType group(TableField field, List<Type> children) {
        GroupType group;
        if (field.type() instanceof TableType.Struct) {
            group = new GroupType(repetition(field), field.storedName(), children);
        } else {
            boolean isList = field.type() instanceof TableType.ListOf;
            group = Columns.group(
                    repetition(field),
                    field.storedName(),
                    isList ? LogicalTypeAnnotation.listType() : LogicalTypeAnnotation.mapType(),
                    List.of(new GroupType(Type.Repetition.REPEATED, isList ? "list" : "key_value", children)));
        }
        return field.id() < 0 ? group : group.withId(field.id());
    }

    private static Type.Repetition repetition(TableField field) {
        return field.isRequired() ? Type.Repetition.REQUIRED : Type.Repetition.OPTIONAL;
    }

    static PrimitiveTypeName physical(TableType.Scalar type) {
        return switch (type.kind()) {
            case BOOLEAN -> PrimitiveTypeName.BOOLEAN;
            case BYTE, SHORT, INT, DATE -> PrimitiveTypeName.INT32;
            case LONG, TIME, TIMESTAMP, TIMESTAMP_TZ, TIMESTAMP_NANOS, TIMESTAMP_TZ_NANOS -> PrimitiveTypeName.INT64;
            case FLOAT -> PrimitiveTypeName.FLOAT;
            case DOUBLE -> PrimitiveTypeName.DOUBLE;
            case STRING, BINARY -> PrimitiveTypeName.BINARY;
            case FIXED, UUID -> PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY;
            case DECIMAL ->
                type.size() <= INT_DIGITS
                        ? PrimitiveTypeName.INT32
                        : type.size() <= LONG_DIGITS ? PrimitiveTypeName.INT64 : PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY;
        };
    }

    /** Returns the length of a fixed-length column. That of a decimal is the shortest for its precision. */
    private static int length(TableType.Scalar type) {
        if (type.kind() == TableType.Kind.DECIMAL) {
            return type.size() <= LONG_DIGITS
                    ? 0
                    : BigInteger.TEN.pow(type.size()).bitLength() / Byte.SIZE + 1;
        }
        return type.kind() == TableType.Kind.UUID ? UUID_BYTES : type.size();
    }

    static @Nullable LogicalTypeAnnotation annotation(TableType.Scalar type) {
        return switch (type.kind()) {
            case BOOLEAN, INT, LONG, FLOAT, DOUBLE, BINARY, FIXED -> null;
            case BYTE -> LogicalTypeAnnotation.intType(Byte.SIZE, true);
            case SHORT -> LogicalTypeAnnotation.intType(Short.SIZE, true);
            case DECIMAL -> LogicalTypeAnnotation.decimalType(type.scale(), type.size());
            case STRING -> LogicalTypeAnnotation.stringType();
            case UUID -> LogicalTypeAnnotation.uuidType();
            case DATE -> LogicalTypeAnnotation.dateType();
            case TIME -> LogicalTypeAnnotation.timeType(false, TimeUnit.MICROS);
            case TIMESTAMP -> LogicalTypeAnnotation.timestampType(false, TimeUnit.MICROS);
            case TIMESTAMP_TZ -> LogicalTypeAnnotation.timestampType(true, TimeUnit.MICROS);
            case TIMESTAMP_NANOS -> LogicalTypeAnnotation.timestampType(false, TimeUnit.NANOS);
            case TIMESTAMP_TZ_NANOS -> LogicalTypeAnnotation.timestampType(true, TimeUnit.NANOS);
        };
    }

    /** Returns a stored value as the Parquet library has the values of its column. */
    static Object toPhysical(PrimitiveType column, Object stored) {
        Object value = stored instanceof BigDecimal decimal ? decimal.unscaledValue() : stored;
        return switch (column.getPrimitiveTypeName()) {
            case BOOLEAN -> value;
            case INT32 -> ((Number) value).intValue();
            case INT64 -> ((Number) value).longValue();
            case FLOAT -> ((Number) value).floatValue();
            case DOUBLE -> ((Number) value).doubleValue();
            case BINARY, FIXED_LEN_BYTE_ARRAY, INT96 -> binary(value, column.getTypeLength());
        };
    }

    private static Binary binary(Object value, int length) {
        if (value instanceof String text) {
            return Binary.fromConstantByteArray(Utf8.encode(text));
        } else if (value instanceof byte[] bytes) {
            return Binary.fromReusedByteArray(bytes);
        }
        byte[] fixed = new byte[length];
        if (value instanceof UUID id) {
            ByteBuffer.wrap(fixed).putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        } else {
            byte[] shortest = ((BigInteger) value).toByteArray();
            Arrays.fill(fixed, (byte) (shortest[0] < 0 ? -1 : 0));
            System.arraycopy(shortest, 0, fixed, length - shortest.length, shortest.length);
        }
        return Binary.fromConstantByteArray(fixed);
    }
}
