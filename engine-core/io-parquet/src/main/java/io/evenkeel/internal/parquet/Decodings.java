package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.text.FieldType;
import io.evenkeel.internal.record.ScalarType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.EnumLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.Float16LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntervalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.JsonLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.StringLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UUIDLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UnknownLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/** The lossless conversions from column types to Java classes. Stateless. */
final class Decodings {

    private static final int HALF_BYTES = 2;

    private Decodings() {}

    /** Returns the default class of a column's values, or empty if the column is unsupported. */
    static Optional<Class<?>> natural(PrimitiveType column) {
        if (column.getLogicalTypeAnnotation() instanceof DecimalLogicalTypeAnnotation) {
            return Optional.of(BigDecimal.class);
        }
        if (column.getLogicalTypeAnnotation() instanceof UnknownLogicalTypeAnnotation) {
            return Optional.of(Void.class);
        }
        if (column.getLogicalTypeAnnotation() != null && isText(column)) {
            return Optional.of(String.class);
        }
        for (Class<?> candidate : new Class<?>[] {
            Boolean.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            LocalDate.class,
            LocalTime.class,
            Instant.class,
            LocalDateTime.class,
            UUID.class
        }) {
            if (of(candidate, column).isPresent()) {
                return Optional.of(candidate);
            }
        }

        return of(byte[].class, column).map(found -> byte[].class);
    }

    /** Returns the decoding of a column as a class, or empty if there is none. */
    static Optional<Decoding> of(Class<?> wanted, PrimitiveType column) {
        PrimitiveTypeName physical = column.getPrimitiveTypeName();
        LogicalTypeAnnotation meaning = column.getLogicalTypeAnnotation();
        if (meaning instanceof UnknownLogicalTypeAnnotation) {
            return Optional.of(new Decoding.OfNothing());
        }
        return ScalarType.of(wanted).flatMap(kind -> switch (kind) {
            case BOOLEAN ->
                physical == PrimitiveTypeName.BOOLEAN ? Optional.of(new Decoding.OfBoolean()) : Optional.empty();
            case BYTE, SHORT, INT, LONG -> ofWhole(wanted, column);
            case FLOAT -> ofFloat(physical, meaning);
            case DOUBLE -> ofDouble(physical, column);
            case BIG_INTEGER, BIG_DECIMAL -> ofDecimal(wanted, meaning, column);
            case CHARACTER -> isText(column) ? binary(bytes -> character(text(bytes))) : Optional.empty();
            case STRING -> isText(column) ? binary(Decodings::text) : Optional.empty();
            case ENUM -> isText(column) ? binary(bytes -> constant(wanted, text(bytes))) : Optional.empty();
            case BYTES -> isBytes(physical, meaning) ? binary(Binary::getBytes) : Optional.empty();
            case UUID ->
                meaning instanceof UUIDLogicalTypeAnnotation ? binary(Decodings::uuid) : parsed(wanted, meaning);
            case LOCAL_DATE, LOCAL_DATE_TIME, INSTANT -> TimeDecodings.of(wanted, physical, meaning);
            case DURATION ->
                meaning instanceof IntervalLogicalTypeAnnotation
                        ? binary(Decodings::duration)
                        : parsed(wanted, meaning);
            case LOCAL_TIME, OFFSET_DATE_TIME, ZONED_DATE_TIME, OFFSET_TIME, YEAR, YEAR_MONTH, MONTH_DAY ->
                TimeDecodings.of(wanted, physical, meaning).or(() -> parsed(wanted, meaning));
        });
    }

    /** Decodes an interval: months, days and milliseconds, each an unsigned little-endian int. */
    private static Duration duration(Binary interval) {
        ByteBuffer parts = interval.toByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
        if (parts.getInt() != 0) {
            throw new IllegalArgumentException("an interval with months is not a Duration; read it as byte[]");
        }
        return Duration.ofDays(Integer.toUnsignedLong(parts.getInt()))
                .plusMillis(Integer.toUnsignedLong(parts.getInt()));
    }

    private static boolean isBytes(PrimitiveTypeName physical, @Nullable LogicalTypeAnnotation meaning) {
        return (physical == PrimitiveTypeName.BINARY || physical == PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY)
                && !(meaning instanceof DecimalLogicalTypeAnnotation);
    }

    private static Optional<Decoding> ofFloat(PrimitiveTypeName physical, @Nullable LogicalTypeAnnotation meaning) {
        if (meaning instanceof Float16LogicalTypeAnnotation) {
            return binary(Decodings::half);
        }
        return physical == PrimitiveTypeName.FLOAT && meaning == null
                ? Optional.of(new Decoding.OfFloat(value -> (float) value))
                : Optional.empty();
    }

    /** Returns the decoding of a type that is stored as a string. */
    private static Optional<Decoding> parsed(Class<?> wanted, @Nullable LogicalTypeAnnotation meaning) {
        Function<String, Object> parser = FieldType.of(wanted).orElseThrow().reader();
        return meaning instanceof StringLogicalTypeAnnotation
                ? binary(bytes -> parser.apply(text(bytes)))
                : Optional.empty();
    }

    private static Optional<Decoding> binary(Function<Binary, Object> value) {
        return Optional.of(new Decoding.OfBinary(value));
    }

    /** Returns whether a column holds strings. Unannotated binary columns count, since old writers used them. */
    private static boolean isText(PrimitiveType column) {
        LogicalTypeAnnotation meaning = column.getLogicalTypeAnnotation();
        return column.getPrimitiveTypeName() == PrimitiveTypeName.BINARY
                && (meaning == null
                        || meaning instanceof StringLogicalTypeAnnotation
                        || meaning instanceof EnumLogicalTypeAnnotation
                        || meaning instanceof JsonLogicalTypeAnnotation);
    }

    private static String text(Binary bytes) {
        return Utf8.decode(bytes.getBytesUnsafe());
    }

    private static Object character(String text) {
        if (text.length() != 1) {
            throw new IllegalArgumentException("'" + text + "' is not a single character");
        }
        return text.charAt(0);
    }

    private static Object constant(Class<?> type, String name) {
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(name)) {
                return constant;
            }
        }
        throw new IllegalArgumentException(type.getSimpleName() + " has no constant '" + name + "'");
    }

    private static UUID uuid(Binary bytes) {
        ByteBuffer buffer = bytes.toByteBuffer();
        return new UUID(buffer.getLong(), buffer.getLong());
    }

    /**
     * Decodes a little-endian IEEE 754 half-precision number: a sign, 5 exponent bits and 10 fraction bits.
     *
     * @throws IllegalArgumentException if there are not exactly two bytes
     */
    private static float half(Binary bytes) {
        if (bytes.length() != HALF_BYTES) {
            throw new IllegalArgumentException("it does not have 16 bits");
        }
        int bits = bytes.toByteBuffer().order(ByteOrder.LITTLE_ENDIAN).getShort();
        int exponent = bits >>> 10 & 0x1F;
        int fraction = bits & 0x3FF;
        float size = switch (exponent) {
            case 0 -> fraction * 0x1p-24f;
            case 0x1F -> fraction == 0 ? Float.POSITIVE_INFINITY : Float.NaN;
            default -> Math.scalb((float) (0x400 | fraction), exponent - 25);
        };
        return bits < 0 ? -size : size;
    }

    /** Returns the bits that a column's integers need, including the sign, or 0 if it is not an integer column. */
    private static int wholeBits(PrimitiveType column) {
        PrimitiveTypeName physical = column.getPrimitiveTypeName();
        boolean isWhole = physical == PrimitiveTypeName.INT32 || physical == PrimitiveTypeName.INT64;
        LogicalTypeAnnotation meaning = column.getLogicalTypeAnnotation();
        if (isWhole && meaning instanceof IntLogicalTypeAnnotation whole) {
            return whole.isSigned() ? whole.getBitWidth() : whole.getBitWidth() + 1;
        }
        return !isWhole || meaning != null ? 0 : physical == PrimitiveTypeName.INT32 ? 32 : 64;
    }

    private static boolean isUnsigned(PrimitiveType column) {
        return column.getLogicalTypeAnnotation() instanceof IntLogicalTypeAnnotation whole && !whole.isSigned();
    }

    private static Optional<Decoding> ofWhole(Class<?> wanted, PrimitiveType column) {
        if (column.getLogicalTypeAnnotation() instanceof DecimalLogicalTypeAnnotation decimal) {
            return ofWholeDecimal(wanted, decimal, column);
        }
        int bits = wholeBits(column);
        if (bits == 0) {
            return Optional.empty();
        }
        LongFunction<Object> value;
        int room;
        if (wanted == byte.class || wanted == Byte.class) {
            room = Byte.SIZE;
            value = number -> (byte) number;
        } else if (wanted == short.class || wanted == Short.class) {
            room = Short.SIZE;
            value = number -> (short) number;
        } else if (wanted == int.class || wanted == Integer.class) {
            room = Integer.SIZE;
            value = number -> (int) number;
        } else if (wanted == long.class || wanted == Long.class) {
            room = Long.SIZE;
            value = number -> number;
        } else {
            return Optional.empty();
        }
        return bits <= room ? Optional.of(ofWhole(column, value)) : Optional.empty();
    }

    /** Decodes a decimal with scale 0 as an integer type that can hold every value of its precision. */
    private static Optional<Decoding> ofWholeDecimal(
            Class<?> wanted, DecimalLogicalTypeAnnotation decimal, PrimitiveType column) {
        Function<BigInteger, Object> value;
        int digits;
        if (wanted == byte.class || wanted == Byte.class) {
            digits = 2;
            value = BigInteger::byteValueExact;
        } else if (wanted == short.class || wanted == Short.class) {
            digits = 4;
            value = BigInteger::shortValueExact;
        } else if (wanted == int.class || wanted == Integer.class) {
            digits = 9;
            value = BigInteger::intValueExact;
        } else if (wanted == long.class || wanted == Long.class) {
            digits = 18;
            value = BigInteger::longValueExact;
        } else {
            return Optional.empty();
        }
        return decimal.getScale() == 0 && decimal.getPrecision() <= digits
                ? ofUnscaled(column, value)
                : Optional.empty();
    }

    /** Decodes integers of at most 64 bits. */
    private static Decoding ofWhole(PrimitiveType column, LongFunction<Object> value) {
        if (column.getPrimitiveTypeName() == PrimitiveTypeName.INT64) {
            return new Decoding.OfLong(value);
        }
        return isUnsigned(column)
                ? new Decoding.OfInt(number -> value.apply(Integer.toUnsignedLong(number)))
                : new Decoding.OfInt(value::apply);
    }

    private static Optional<Decoding> ofDouble(PrimitiveTypeName physical, PrimitiveType column) {
        if (physical == PrimitiveTypeName.DOUBLE) {
            return Optional.of(new Decoding.OfDouble(value -> value));
        }
        if (column.getLogicalTypeAnnotation() instanceof Float16LogicalTypeAnnotation) {
            return binary(bytes -> (double) half(bytes));
        }
        if (physical == PrimitiveTypeName.FLOAT && column.getLogicalTypeAnnotation() == null) {
            return Optional.of(new Decoding.OfFloat(value -> value));
        }
        int bits = wholeBits(column);
        return bits > 0 && bits <= Long.SIZE ? Optional.of(ofWhole(column, Decodings::exactDouble)) : Optional.empty();
    }

    private static Object exactDouble(long value) {
        double converted = (double) value;
        if ((long) converted != value || value == Long.MAX_VALUE) {
            throw new ArithmeticException("a double can't hold it exactly");
        }
        return converted;
    }

    private static Optional<Decoding> ofDecimal(
            Class<?> wanted, @Nullable LogicalTypeAnnotation meaning, PrimitiveType column) {
        boolean isDecimal = meaning instanceof DecimalLogicalTypeAnnotation;
        if (!isDecimal && wholeBits(column) == 0) {
            return Optional.empty();
        }
        int scale = meaning instanceof DecimalLogicalTypeAnnotation decimal ? decimal.getScale() : 0;
        boolean isWhole = wanted == BigInteger.class;
        if (isWhole && scale != 0) {
            return Optional.empty();
        }
        Function<BigInteger, Object> value = isWhole ? number -> number : number -> new BigDecimal(number, scale);
        if (wholeBits(column) == 65) {
            return Optional.of(new Decoding.OfLong(number -> value.apply(unsigned(number))));
        }
        return ofUnscaled(column, value);
    }

    private static Optional<Decoding> ofUnscaled(PrimitiveType column, Function<BigInteger, Object> value) {
        return switch (column.getPrimitiveTypeName()) {
            case INT32, INT64 -> Optional.of(ofWhole(column, number -> value.apply(BigInteger.valueOf(number))));
            case BINARY, FIXED_LEN_BYTE_ARRAY -> binary(bytes -> value.apply(new BigInteger(bytes.getBytesUnsafe())));
            case BOOLEAN, FLOAT, DOUBLE, INT96 -> Optional.empty();
        };
    }

    private static BigInteger unsigned(long number) {
        return new BigInteger(Long.toUnsignedString(number));
    }
}
