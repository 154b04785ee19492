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
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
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

    /** Records that refer to each other have a field for each path through them, which may be billions. */
    private static final int MAX_NESTED_FIELDS = 10_000;

    private AvroTypes() {}

    /** Returns the types other than null, with the branches of each union in its place. */
    static List<Schema> branches(List<Schema> types) {
        return types.stream()
                .flatMap(type -> type.isUnion() ? type.getTypes().stream() : Stream.of(type))
                .filter(type -> type.getType() != Schema.Type.NULL)
                .toList();
    }

    /** Returns the types of the fields of some records by name, in order of first occurrence. */
    static Map<String, List<Schema>> fields(List<Schema> records) {
        Map<String, List<Schema>> fields = new LinkedHashMap<>();
        Set<Schema> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        records.stream()
                .filter(seen::add)
                .flatMap(record -> record.getFields().stream())
                .forEach(field -> fields.computeIfAbsent(field.name(), unused -> new ArrayList<>())
                        .add(field.schema()));
        return fields;
    }

    /** Returns whether a type is an int, long, float or double without a known logical type. */
    static boolean isNumber(Schema type) {
        return scalar(type).filter(known -> NUMBERS.contains(known.javaClass())).isPresent();
    }

    /**
     * Returns the type of a column that holds the values of several types. It is {@code Object} if they have no other in
     * common, for a record inside itself, and if it would have too many fields.
     */
    static ColumnType columnType(List<Schema> types) {
        AtomicInteger fieldCount = new AtomicInteger();
        ColumnType type = columnType(types, List.of(), fieldCount);
        return fieldCount.get() > MAX_NESTED_FIELDS ? ColumnType.ANY : type;
    }

    private static ColumnType columnType(List<Schema> types, List<Schema> enclosing, AtomicInteger fieldCount) {
        List<Schema> branches = branches(types);
        List<Schema.Type> kinds =
                branches.stream().map(Schema::getType).distinct().toList();
        if (kinds.equals(List.of(Schema.Type.ARRAY))) {
            return ColumnType.list(
                    columnType(branches.stream().map(Schema::getElementType).toList(), enclosing, fieldCount));
        } else if (kinds.equals(List.of(Schema.Type.MAP))) {
            return ColumnType.map(
                    ColumnType.STRING,
                    columnType(branches.stream().map(Schema::getValueType).toList(), enclosing, fieldCount));
        } else if (kinds.equals(List.of(Schema.Type.RECORD))) {
            Set<Schema> outer = Collections.newSetFromMap(new IdentityHashMap<>());
            outer.addAll(enclosing);
            Map<String, List<Schema>> fields = fields(branches);
            if (branches.stream().noneMatch(outer::contains)
                    && fieldCount.addAndGet(fields.size()) <= MAX_NESTED_FIELDS) {
                List<Schema> inner =
                        Stream.concat(enclosing.stream(), branches.stream()).toList();
                return ColumnType.struct(io.evenkeel.record.Schema.of(fields.entrySet().stream()
                        .map(field -> new io.evenkeel.record.Schema.Column(
                                field.getKey(), columnType(field.getValue(), inner, fieldCount)))
                        .toList()));
            }
        }
        return scalarType(branches);
    }

    /** Works like {@link #columnType(List)}, but returns {@code Object} for nested types. */
    static ColumnType scalarType(List<Schema> types) {
        return branches(types).stream()
                .map(type -> type.getLogicalType() instanceof LogicalTypes.Decimal decimal
                                && decimal.getPrecision() <= 38
                        ? ColumnType.decimal(decimal.getPrecision(), decimal.getScale())
                        : ColumnType.of(scalar(type).map(Scalar::javaClass).orElse(Object.class)))
                .reduce(AvroTypes::merged)
                .orElse(ColumnType.ANY);
    }

    private static ColumnType merged(ColumnType one, ColumnType other) {
        List<Class<?>> classes = List.of(one.javaClass(), other.javaClass());
        if (one.equals(other)) {
            return one;
        } else if (NUMBERS.containsAll(classes)) {
            return NUMBERS.subList(0, 2).containsAll(classes) ? ColumnType.LONG : ColumnType.DOUBLE;
        }
        return classes.stream().allMatch(BigDecimal.class::equals) ? ColumnType.DECIMAL : ColumnType.ANY;
    }

    /** The conversion of the library's values of a scalar type to Java values. */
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
            return fixed.bytes();
        }
        byte[] bytes = new byte[((ByteBuffer) value).remaining()];
        ((ByteBuffer) value).duplicate().get(bytes);
        return bytes;
    }
}
