package io.evenkeel.avro;

import io.evenkeel.record.ColumnType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericFixed;
import org.jspecify.annotations.Nullable;

/** The natural Java types and values of Avro's types. Stateless. */
final class AvroTypes {

    private static final List<Class<?>> NUMBERS = List.of(Integer.class, Long.class, Float.class, Double.class);

    private AvroTypes() {}

    /** Returns the branches of a union other than null, or else the type itself. */
    static List<Schema> branches(Schema type) {
        return (type.isUnion() ? type.getTypes() : List.of(type))
                .stream().filter(each -> each.getType() != Schema.Type.NULL).toList();
    }

    /** Returns the type of a column. That of a recursive record, and of most unions, is {@code Object}. */
    static ColumnType columnType(Schema type) {
        return columnType(type, Set.of());
    }

    private static ColumnType columnType(Schema type, Set<String> enclosing) {
        if (type.isUnion()) {
            return branches(type).stream()
                    .map(each -> columnType(each, enclosing))
                    .reduce(AvroTypes::merged)
                    .orElse(ColumnType.ANY);
        } else if (type.getLogicalType() instanceof LogicalTypes.Decimal decimal && decimal.getPrecision() <= 38) {
            return ColumnType.decimal(decimal.getPrecision(), decimal.getScale());
        } else if (type.getType() == Schema.Type.ARRAY) {
            return ColumnType.list(columnType(type.getElementType(), enclosing));
        } else if (type.getType() == Schema.Type.MAP) {
            return ColumnType.map(ColumnType.STRING, columnType(type.getValueType(), enclosing));
        } else if (type.getType() == Schema.Type.RECORD && !enclosing.contains(type.getFullName())) {
            Set<String> inner = new HashSet<>(enclosing);
            inner.add(type.getFullName());
            return ColumnType.struct(io.evenkeel.record.Schema.of(type.getFields().stream()
                    .map(field -> new io.evenkeel.record.Schema.Column(field.name(), columnType(field.schema(), inner)))
                    .toList()));
        }
        return ColumnType.of(scalar(type).map(Scalar::javaClass).orElse(Object.class));
    }

    /** Returns a type that holds the values of two. */
    static ColumnType merged(ColumnType one, ColumnType other) {
        if (one.equals(other)) {
            return one;
        } else if (NUMBERS.contains(one.javaClass()) && NUMBERS.contains(other.javaClass())) {
            return NUMBERS.subList(0, 2).containsAll(List.of(one.javaClass(), other.javaClass()))
                    ? ColumnType.LONG
                    : ColumnType.DOUBLE;
        } else if (one.fields().isPresent() && other.fields().isPresent()) {
            Map<String, ColumnType> fields = new LinkedHashMap<>();
            Stream.of(one, other)
                    .flatMap(struct -> struct.fields().orElseThrow().columns().stream())
                    .forEach(field -> fields.merge(field.name(), field.type(), AvroTypes::merged));
            return ColumnType.struct(io.evenkeel.record.Schema.of(fields.entrySet().stream()
                    .map(field -> new io.evenkeel.record.Schema.Column(field.getKey(), field.getValue()))
                    .toList()));
        } else if (one.javaClass() != other.javaClass()) {
            return ColumnType.ANY;
        } else if (one.javaClass() == List.class) {
            return ColumnType.list(
                    merged(one.arguments().get(0), other.arguments().get(0)));
        } else if (one.javaClass() == Map.class) {
            return ColumnType.map(
                    ColumnType.STRING,
                    merged(one.arguments().get(1), other.arguments().get(1)));
        }
        return one.javaClass() == BigDecimal.class ? ColumnType.DECIMAL : ColumnType.ANY;
    }

    /** How the library's values of a scalar type become Java values. */
    record Scalar(Class<?> javaClass, UnaryOperator<Object> value) {}

    /** Returns empty for a nested type. A logical type that is unknown is ignored, as the specification asks. */
    static Optional<Scalar> scalar(Schema type) {
        LogicalType logical = type.getLogicalType();
        Scalar known = logical == null ? null : logical(type, logical);
        return known != null
                ? Optional.of(known)
                : Optional.ofNullable(
                        switch (type.getType()) {
                            case BOOLEAN -> new Scalar(Boolean.class, value -> value);
                            case INT -> new Scalar(Integer.class, value -> value);
                            case LONG -> new Scalar(Long.class, value -> value);
                            case FLOAT -> new Scalar(Float.class, value -> value);
                            case DOUBLE -> new Scalar(Double.class, value -> value);
                            case STRING, ENUM -> new Scalar(String.class, Object::toString);
                            case BYTES, FIXED -> new Scalar(byte[].class, AvroTypes::bytes);
                            case NULL, RECORD, ARRAY, MAP, UNION -> null;
                        });
    }

    private static @Nullable Scalar logical(Schema type, LogicalType logical) {
        String name = logical.getName();
        ChronoUnit unit = name.endsWith("millis")
                ? ChronoUnit.MILLIS
                : name.endsWith("micros") ? ChronoUnit.MICROS : ChronoUnit.NANOS;
        return switch (name) {
            case "decimal" ->
                new Scalar(
                        BigDecimal.class,
                        value -> new BigDecimal(
                                new BigInteger(bytes(value)), ((LogicalTypes.Decimal) logical).getScale()));
            case "big-decimal" ->
                new Scalar(
                        BigDecimal.class,
                        value -> new Conversions.BigDecimalConversion().fromBytes((ByteBuffer) value, type, logical));
            case "uuid" ->
                new Scalar(
                        UUID.class,
                        value -> value instanceof GenericFixed fixed
                                ? new Conversions.UUIDConversion().fromFixed(fixed, type, logical)
                                : UUID.fromString(value.toString()));
            case "date" -> new Scalar(LocalDate.class, value -> LocalDate.ofEpochDay((Integer) value));
            case "time-millis", "time-micros" ->
                new Scalar(
                        LocalTime.class,
                        value -> LocalTime.ofNanoOfDay(
                                Duration.of(((Number) value).longValue(), unit).toNanos()));
            case "timestamp-millis", "timestamp-micros", "timestamp-nanos" ->
                new Scalar(Instant.class, value -> Instant.EPOCH.plus((Long) value, unit));
            case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
                new Scalar(
                        LocalDateTime.class,
                        value -> LocalDateTime.ofInstant(Instant.EPOCH.plus((Long) value, unit), ZoneOffset.UTC));
            default -> null;
        };
    }

    private static byte[] bytes(Object value) {
        if (value instanceof GenericFixed fixed) {
            return fixed.bytes().clone();
        }
        byte[] bytes = new byte[((ByteBuffer) value).remaining()];
        ((ByteBuffer) value).duplicate().get(bytes);
        return bytes;
    }
}
