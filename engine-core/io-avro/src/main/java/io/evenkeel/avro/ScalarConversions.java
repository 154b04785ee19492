package io.evenkeel.avro;

import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.table.TableValues;
import io.evenkeel.internal.format.text.ValueOrder;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.ValueType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** The conversions from the natural Java values of scalars to a target type. None loses information. Stateless. */
final class ScalarConversions {

    private static final int INT_DIGITS = 9;
    private static final int LONG_DIGITS = 18;

    private ScalarConversions() {}

    /**
     * Returns the conversion of a scalar's natural values.
     *
     * @throws FieldException if they cannot have the wanted type
     */
    static UnaryOperator<Object> of(Schema type, ValueType wanted, CommonType common) {
        Class<?> natural = AvroTypes.scalar(type).orElseThrow().javaClass();
        boolean hasScale = type.getLogicalType() instanceof LogicalTypes.Decimal;
        if (wanted instanceof ValueType.Any) {
            return hasScale
                    ? value -> scaled(value, common)
                    : AvroTypes.isNumber(type) ? widening(common.number()) : value -> value;
        }
        if (wanted instanceof ValueType.Scalar to
                && type.getLogicalType() instanceof LogicalTypes.Decimal decimal
                && decimal.getScale() == 0) {
            if (to.kind() == ScalarType.LONG && decimal.getPrecision() <= LONG_DIGITS) {
                return number -> ((BigDecimal) number).longValueExact();
            } else if (to.kind() == ScalarType.INT && decimal.getPrecision() <= INT_DIGITS) {
                return number -> ((BigDecimal) number).intValueExact();
            }
        }
        UnaryOperator<Object> conversion = wanted instanceof ValueType.Scalar to ? conversion(natural, to) : null;
        if (conversion == null) {
            throw incompatible(type, wanted);
        }
        return wanted.javaClass() == BigDecimal.class && (hasScale || AvroTypes.isNumber(type))
                ? value -> scaled(conversion.apply(value), common)
                : conversion;
    }

    private static BigDecimal scaled(Object value, CommonType common) {
        BigDecimal decimal = (BigDecimal) value;
        return decimal.scale() < common.scale() ? decimal.setScale(common.scale()) : decimal;
    }

    /** A long that no double equals stays a long. */
    private static UnaryOperator<Object> widening(@Nullable Class<?> common) {
        if (common == Long.class) {
            return value -> ((Number) value).longValue();
        } else if (common == Double.class) {
            return value -> value instanceof Long number && !isExactDouble(number)
                    ? value
                    : (Object) ((Number) value).doubleValue();
        }
        return value -> value;
    }

    /** Returns the conversion that parses the keys of a map, which are strings. */
    static UnaryOperator<Map<Object, @Nullable Object>> keys(ValueType wanted) {
        String name = wanted.javaClass().getSimpleName();
        if (wanted instanceof ValueType.Any || wanted.javaClass() == String.class) {
            return map -> map;
        }
        if (!(wanted instanceof ValueType.Scalar scalar)) {
            throw new FieldException("", "its keys are strings, which can't be a " + name);
        }
        UnaryOperator<Object> parser = parser(scalar);
        return map -> {
            Map<Object, @Nullable Object> parsed = new LinkedHashMap<>();
            map.forEach((key, value) -> {
                try {
                    parsed.put(parser.apply(key), value);
                } catch (RuntimeException e) {
                    throw unreadable(key, e).within("key");
                }
            });
            if (parsed.size() < map.size()) {
                throw new FieldException("", "two of its keys are the same " + name + "; declare them as String");
            }
            return parsed;
        };
    }

    /** Returns the exception for a type that has no conversion. */
    static FieldException incompatible(Schema type, ValueType wanted) {
        return new FieldException(
                "",
                "it is a "
                        + (type.getLogicalType() == null
                                ? type.getType().getName()
                                : type.getLogicalType().getName())
                        + ", which can't be a " + wanted.javaClass().getSimpleName()
                        + AvroTypes.scalar(type)
                                .map(known -> "; declare the component as "
                                        + known.javaClass().getSimpleName())
                                .orElse(""));
    }

    /** Returns the exception for a value whose conversion failed. */
    static FieldException unreadable(Object value, RuntimeException cause) {
        return new FieldException("", "'" + value + "' can't be read: " + cause.getMessage());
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
        } else if (from == byte[].class && kind == ScalarType.STRING) {
            return bytes -> text((byte[]) bytes);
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

    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("it is not UTF-8; declare the component as byte[]", e);
        }
    }

    private static boolean isExactDouble(long number) {
        return new BigDecimal((double) number).compareTo(BigDecimal.valueOf(number)) == 0;
    }

    private static double exactDouble(long number) {
        if (!isExactDouble(number)) {
            throw new ArithmeticException("a double can't hold it exactly");
        }
        return (double) number;
    }

    /** Returns the parser of a type that is stored as a string. */
    private static UnaryOperator<Object> parser(ValueType.Scalar type) {
        return text -> type.kind() == ScalarType.STRING
                ? text
                : ValueOrder.TextReading.USUAL
                        .read(type.javaClass(), (String) text)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "it is not a valid " + type.javaClass().getSimpleName()));
    }
}
