package io.evenkeel.avro;

import io.evenkeel.internal.format.table.LegacyCalendar;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.table.TableValues;
import io.evenkeel.internal.format.text.ValueOrder;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.ValueType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.jspecify.annotations.Nullable;

/** Creates the conversions from the library's generic values to a wanted type. Confined to one thread. */
final class ValueReaders {

    private static final ValueType ANY = new ValueType.Any();

    /** The conversions of records to maps, which are created on first use because a record may contain itself. */
    private final IdentityHashMap<Schema, List<Reader>> recordFields = new IdentityHashMap<>();

    private final Widening widening;
    private final @Nullable ZoneId legacyZone;

    /** Takes the writer's time zone if the file has Spark's legacy calendar. */
    ValueReaders(@Nullable ZoneId legacyZone, Widening widening) {
        this.widening = widening;
        this.legacyZone = legacyZone;
    }

    /** Converts a value of the library, which may be null. */
    @FunctionalInterface
    interface Reader {
        @Nullable
        Object read(@Nullable Object value);
    }

    /**
     * Returns the conversion of a field's values.
     *
     * @throws FieldException if they cannot have the wanted type
     */
    Reader of(ValueType wanted, Schema type, String place) {
        List<Schema> branches = AvroTypes.branches(type);
        IdentityHashMap<Schema, UnaryOperator<Object>> readers = new IdentityHashMap<>();
        branches.forEach(branch -> readers.put(branch, ofBranch(wanted, branch, place)));
        UnaryOperator<Object> present = branches.size() == 1
                ? Objects.requireNonNull(readers.get(branches.get(0)))
                : value -> Objects.requireNonNull(readers.get(
                                type.getTypes().get(GenericData.get().resolveUnion(type, value))))
                        .apply(value);
        return value -> value == null ? null : present.apply(value);
    }

    private UnaryOperator<Object> ofBranch(ValueType wanted, Schema type, String place) {
        boolean isAny = wanted instanceof ValueType.Any;
        Optional<AvroTypes.Scalar> scalar = AvroTypes.scalar(type);
        if (type.getType() == Schema.Type.STRING && wanted.javaClass() == String.class) {
            return Object::toString; // also a UUID, in its stored spelling
        } else if (scalar.isPresent()) {
            UnaryOperator<Object> convert = isAny
                            || (wanted.javaClass() == BigDecimal.class
                                    && scalar.get().javaClass() == BigDecimal.class)
                    ? widening.at(place)
                    : wanted instanceof ValueType.Scalar target
                            ? conversion(scalar.get().javaClass(), target)
                            : null;
            if (convert != null) {
                return checked(natural(scalar.get()), convert, place);
            }
        } else if (type.getType() == Schema.Type.ARRAY && (isAny || wanted instanceof ValueType.ListOf)) {
            Reader element = of(
                    wanted instanceof ValueType.ListOf list ? list.element() : ANY,
                    type.getElementType(),
                    place + "[]");
            return value -> ((Collection<?>) value).stream().map(element::read).toList();
        } else if (type.getType() == Schema.Type.MAP && (isAny || wanted instanceof ValueType.MapOf)) {
            return map(isAny ? new ValueType.MapOf(ANY, ANY) : (ValueType.MapOf) wanted, type, place);
        } else if (type.getType() == Schema.Type.RECORD && isAny) {
            // Conversions that depend on the path are not shared with other fields of the same type.
            IdentityHashMap<Schema, List<Reader>> cache =
                    widening.appliesBelow(place) ? new IdentityHashMap<>() : recordFields;
            return value -> recordAsMap((GenericRecord) value, type, place, cache);
        } else if (type.getType() == Schema.Type.RECORD && wanted instanceof ValueType.Row row) {
            RowBinding.Columns columns = new RowBinding.Columns(row.rowClass(), true, type, List.of(), place, this);
            return value -> columns.create((GenericRecord) value);
        }
        throw new FieldException(
                place,
                "it is a "
                        + (type.getLogicalType() == null
                                ? type.getType().getName()
                                : type.getLogicalType().getName())
                        + ", which can't be a " + wanted.javaClass().getSimpleName()
                        + scalar.map(known -> "; declare the component as "
                                        + known.javaClass().getSimpleName())
                                .orElse(""));
    }

    private UnaryOperator<Object> natural(AvroTypes.Scalar scalar) {
        ZoneId zone = legacyZone;
        return zone != null && (scalar.javaClass() == LocalDate.class || scalar.javaClass() == Instant.class)
                ? value -> LegacyCalendar.rebase(scalar.value().apply(value), zone)
                : scalar.value();
    }

    private static UnaryOperator<Object> checked(
            UnaryOperator<Object> natural, UnaryOperator<Object> convert, String place) {
        return value -> {
            try {
                return convert.apply(natural.apply(value));
            } catch (RuntimeException e) {
                throw new FieldException(place, "'" + value + "' can't be read: " + e.getMessage());
            }
        };
    }

    /** Keys are strings, which are parsed. */
    private UnaryOperator<Object> map(ValueType.MapOf wanted, Schema type, String place) {
        Reader values = of(wanted.value(), type.getValueType(), place + ".value");
        if (!(wanted.key() instanceof ValueType.Any || wanted.key() instanceof ValueType.Scalar)) {
            throw new FieldException(
                    place,
                    "its keys are strings, which can't be a "
                            + wanted.key().javaClass().getSimpleName());
        }
        UnaryOperator<Object> keys = checked(
                Object::toString,
                wanted.key() instanceof ValueType.Scalar key ? parser(key) : text -> text,
                place + ".key");
        return value -> {
            Map<Object, @Nullable Object> map = new LinkedHashMap<>();
            ((Map<?, ?>) value).forEach((key, each) -> map.put(keys.apply(key), values.read(each)));
            if (map.size() < ((Map<?, ?>) value).size()) {
                throw new FieldException(
                        place,
                        "two of its keys are the same "
                                + wanted.key().javaClass().getSimpleName() + "; declare them as String");
            }
            return Collections.unmodifiableMap(map);
        };
    }

    private Object recordAsMap(
            GenericRecord record, Schema type, String place, IdentityHashMap<Schema, List<Reader>> cache) {
        List<Reader> readers = cache.computeIfAbsent(
                type,
                unused -> type.getFields().stream()
                        .map(field -> of(ANY, field.schema(), FieldException.below(place, field.name())))
                        .toList());
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        widening.fields().getOrDefault(place, List.of()).forEach(name -> map.put(name, null));
        type.getFields()
                .forEach(field -> map.put(field.name(), readers.get(field.pos()).read(record.get(field.pos()))));
        return Collections.unmodifiableMap(map);
    }

    /** Returns the lossless conversion from a natural class, or null if there is none. */
    private static @Nullable UnaryOperator<Object> conversion(Class<?> from, ValueType.Scalar to) {
        ScalarType kind = to.kind();
        if (kind.classes().contains(from)) {
            return value -> value;
        } else if (from == String.class) {
            return kind == ScalarType.BYTES
                    ? text -> ((String) text).getBytes(StandardCharsets.UTF_8)
                    : TableValues.accepts(TableType.Kind.STRING, kind) ? parser(to) : null;
        } else if (from == UUID.class && kind == ScalarType.STRING) {
            return Object::toString;
        } else if (from == Instant.class
                && (kind == ScalarType.OFFSET_DATE_TIME || kind == ScalarType.ZONED_DATE_TIME)) {
            return time -> Objects.requireNonNull(ValueOrder.converted(time, to.javaClass()));
        } else if (from == Float.class && kind == ScalarType.DOUBLE) {
            return number -> ((Float) number).doubleValue();
        } else if (from == BigDecimal.class && kind == ScalarType.BIG_INTEGER) {
            return number -> ((BigDecimal) number).toBigIntegerExact();
        }
        return from == Integer.class || from == Long.class ? wholeNumbers(from == Integer.class, kind) : null;
    }

    /** Avro has no integers smaller than an int. */
    private static @Nullable UnaryOperator<Object> wholeNumbers(boolean isInt, ScalarType kind) {
        if (kind == ScalarType.LONG) {
            return number -> ((Number) number).longValue();
        } else if (kind == ScalarType.DOUBLE) {
            return number -> exactDouble(((Number) number).longValue());
        } else if (kind == ScalarType.BIG_INTEGER) {
            return number -> BigInteger.valueOf(((Number) number).longValue());
        } else if (kind == ScalarType.BIG_DECIMAL) {
            return number -> BigDecimal.valueOf(((Number) number).longValue());
        } else if (isInt && kind == ScalarType.BYTE) {
            return number -> BigInteger.valueOf((Integer) number).byteValueExact();
        }
        return isInt && kind == ScalarType.SHORT
                ? number -> BigInteger.valueOf((Integer) number).shortValueExact()
                : null;
    }

    static boolean isExactDouble(long number) {
        return new BigDecimal((double) number).compareTo(BigDecimal.valueOf(number)) == 0;
    }

    private static double exactDouble(long number) {
        if (!isExactDouble(number)) {
            throw new ArithmeticException("a double can't hold it exactly");
        }
        return (double) number;
    }

    /** Returns the parser of a type that is stored as a string. */
    static UnaryOperator<Object> parser(ValueType.Scalar type) {
        return text -> type.kind() == ScalarType.STRING
                ? text
                : ValueOrder.TextReading.USUAL
                        .read(type.javaClass(), (String) text)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "it is not a valid " + type.javaClass().getSimpleName()));
    }
}
