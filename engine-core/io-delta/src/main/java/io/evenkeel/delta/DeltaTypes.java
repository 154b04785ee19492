package io.evenkeel.delta;

import io.delta.kernel.expressions.Literal;
import io.delta.kernel.types.ArrayType;
import io.delta.kernel.types.BinaryType;
import io.delta.kernel.types.BooleanType;
import io.delta.kernel.types.ByteType;
import io.delta.kernel.types.DataType;
import io.delta.kernel.types.DateType;
import io.delta.kernel.types.DecimalType;
import io.delta.kernel.types.DoubleType;
import io.delta.kernel.types.FieldMetadata;
import io.delta.kernel.types.FloatType;
import io.delta.kernel.types.IntegerType;
import io.delta.kernel.types.LongType;
import io.delta.kernel.types.MapType;
import io.delta.kernel.types.ShortType;
import io.delta.kernel.types.StringType;
import io.delta.kernel.types.StructField;
import io.delta.kernel.types.StructType;
import io.delta.kernel.types.TimestampNTZType;
import io.delta.kernel.types.TimestampType;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.table.TableType.Kind;
import io.evenkeel.internal.parquet.TableSchema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts between Delta's types and values and the engine's. Confined to one thread. */
final class DeltaTypes {

    private static final String MAPPING_MODE = "delta.columnMapping.mode";
    private static final long FIRST_DAY = LocalDate.of(1, 1, 1).toEpochDay();
    private static final long LAST_DAY = LocalDate.of(9999, 12, 31).toEpochDay();

    private final boolean isMapped;
    private int lastId;

    private DeltaTypes(boolean isMapped) {
        this.isMapped = isMapped;
    }

    /** Converts the schema of a table with these properties. Fields without an id get negative ones. */
    static TableSchema schema(StructType schema, Map<String, String> properties) {
        TableType row = new DeltaTypes(isMapped(properties)).type(schema);
        return new TableSchema((TableType.Struct) row, "id".equalsIgnoreCase(properties.get(MAPPING_MODE)), false);
    }

    /** Returns whether a table with these properties has column mapping. */
    private static boolean isMapped(Map<String, String> properties) {
        return !properties.getOrDefault(MAPPING_MODE, "none").equalsIgnoreCase("none");
    }

    private TableField field(StructField field) {
        FieldMetadata metadata = field.getMetadata();
        return new TableField(
                isMapped ? Math.toIntExact(metadata.getLong("delta.columnMapping.id")) : --lastId,
                field.getName(),
                List.of(isMapped ? metadata.getString("delta.columnMapping.physicalName") : field.getName()),
                type(field.getDataType()),
                !field.isNullable(),
                null,
                metadata.contains("CURRENT_DEFAULT"));
    }

    private TableType type(DataType type) {
        if (type instanceof StructType struct) {
            return new TableType.Struct(
                    struct.fields().stream().map(this::field).toList());
        } else if (type instanceof ArrayType list) {
            return new TableType.ListOf(
                    new TableField(--lastId, "element", type(list.getElementType()), !list.containsNull()));
        } else if (type instanceof MapType map) {
            return new TableType.MapOf(
                    new TableField(--lastId, "key", type(map.getKeyType()), true),
                    new TableField(--lastId, "value", type(map.getValueType()), !map.isValueContainsNull()));
        } else if (type instanceof DecimalType decimal) {
            return new TableType.Scalar(Kind.DECIMAL, decimal.getPrecision(), decimal.getScale());
        }
        return Stream.of(
                        Kind.BOOLEAN,
                        Kind.BYTE,
                        Kind.SHORT,
                        Kind.INT,
                        Kind.LONG,
                        Kind.FLOAT,
                        Kind.DOUBLE,
                        Kind.STRING,
                        Kind.BINARY,
                        Kind.DATE,
                        Kind.TIMESTAMP,
                        Kind.TIMESTAMP_TZ)
                .map(TableType.Scalar::new)
                .filter(scalar -> toDelta(scalar).getClass() == type.getClass())
                .<TableType>map(scalar -> scalar)
                .findFirst()
                .orElseGet(() -> new TableType.Unsupported(type.toString()));
    }

    /** Returns the type for a new table. Delta has no UUIDs. */
    static DataType toDelta(TableType type) {
        if (type instanceof TableType.Struct struct) {
            return new StructType(struct.fields().stream()
                    .map(field -> new StructField(field.name(), toDelta(field.type()), true))
                    .toList());
        } else if (type instanceof TableType.ListOf list) {
            return new ArrayType(toDelta(list.element().type()), true);
        } else if (type instanceof TableType.MapOf map) {
            return new MapType(toDelta(map.key().type()), toDelta(map.value().type()), true);
        }
        TableType.Scalar scalar = (TableType.Scalar) type;
        return switch (scalar.kind()) {
            case BOOLEAN -> BooleanType.BOOLEAN;
            case BYTE -> ByteType.BYTE;
            case SHORT -> ShortType.SHORT;
            case INT -> IntegerType.INTEGER;
            case LONG -> LongType.LONG;
            case FLOAT -> FloatType.FLOAT;
            case DOUBLE -> DoubleType.DOUBLE;
            case DECIMAL -> new DecimalType(scalar.size(), scalar.scale());
            case STRING, UUID, TIME -> StringType.STRING;
            case BINARY, FIXED -> BinaryType.BINARY;
            case DATE -> DateType.DATE;
            case TIMESTAMP, TIMESTAMP_NANOS -> TimestampNTZType.TIMESTAMP_NTZ;
            case TIMESTAMP_TZ, TIMESTAMP_TZ_NANOS -> TimestampType.TIMESTAMP;
        };
    }

    /** Returns whether a stored value is a time outside the years 1 to 9999, which Kernel cannot write to the log. */
    static boolean isOutOfRange(TableType type, Object stored) {
        if (!PartitionValues.isTime(type)) {
            return false;
        }
        long day = stored instanceof Long micros ? Math.floorDiv(micros, TimeUnit.DAYS.toMicros(1)) : (Integer) stored;
        return day < FIRST_DAY || day > LAST_DAY;
    }

    /** Converts a stored value of a column of a Delta table. */
    static Literal literal(TableType type, @Nullable Object stored) {
        if (stored == null) {
            return Literal.ofNull(toDelta(type));
        }
        TableType.Scalar scalar = (TableType.Scalar) type;
        return switch (scalar.kind()) {
            case BOOLEAN -> Literal.ofBoolean((Boolean) stored);
            case BYTE -> Literal.ofByte(((Number) stored).byteValue());
            case SHORT -> Literal.ofShort(((Number) stored).shortValue());
            case INT -> Literal.ofInt((Integer) stored);
            case LONG -> Literal.ofLong((Long) stored);
            case FLOAT -> Literal.ofFloat((Float) stored);
            case DOUBLE -> Literal.ofDouble((Double) stored);
            case DECIMAL -> Literal.ofDecimal((BigDecimal) stored, scalar.size(), scalar.scale());
            case STRING -> Literal.ofString((String) stored);
            case BINARY -> Literal.ofBinary((byte[]) stored);
            case DATE -> Literal.ofDate((Integer) stored);
            case TIMESTAMP -> Literal.ofTimestampNtz((Long) stored);
            case TIMESTAMP_TZ -> Literal.ofTimestamp((Long) stored);
            case FIXED, UUID, TIME, TIMESTAMP_NANOS, TIMESTAMP_TZ_NANOS ->
                throw new IllegalStateException("Delta has no type " + type);
        };
    }
}
