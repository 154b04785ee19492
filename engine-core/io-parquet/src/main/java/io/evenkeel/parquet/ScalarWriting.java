package io.evenkeel.parquet;

import io.evenkeel.internal.record.DecimalType;
import io.evenkeel.internal.record.ScalarText;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.ValueType;
import io.evenkeel.record.Decimal;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;
import org.jspecify.annotations.Nullable;

/** Writes scalar values, and rejects any that would lose information. Immutable. */
record ScalarWriting(PrimitiveType column, BiConsumer<Object, RecordConsumer> writer, String place)
        implements ColumnWriting {

    /** Spark's default decimal type, for values of any scale. */
    private static final int DECIMAL_DIGITS = 38;

    private static final int DECIMAL_SCALE = 18;
    private static final int INT_DIGITS = 9;
    private static final int LONG_DIGITS = 18;
    private static final int DECIMAL_BYTES = 16;
    private static final int UUID_BYTES = 16;
    private static final int NANOS_PER_MICRO = 1_000;
    private static final long MICROS_PER_SECOND = 1_000_000;

    static ScalarWriting of(ValueType.Scalar type, String name, String place, WriteTypes types) {
        Shape shape = shape(type.kind(), place, types);
        Type.Repetition repetition =
                type.javaClass().isPrimitive() ? Type.Repetition.REQUIRED : Type.Repetition.OPTIONAL;
        return new ScalarWriting(
                Types.primitive(shape.physical(), repetition)
                        .length(shape.length())
                        .as(shape.meaning())
                        .named(name),
                shape.writer(),
                place);
    }

    @Override
    public void write(Object value, RecordConsumer target) {
        try {
            writer.accept(value, target);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new BadValueException(place, "'" + value + "' can't be written: " + e.getMessage());
        }
    }

    /** An unnamed column type and the writer of its values. */
    private record Shape(
            PrimitiveTypeName physical,
            int length,
            @Nullable LogicalTypeAnnotation meaning,
            BiConsumer<Object, RecordConsumer> writer) {}

    /**
     * Spark has no UUID type and rejects TIME columns. Parquet has no types that keep offsets, zones or partial dates.
     */
    private static Shape shape(ScalarType type, String place, WriteTypes types) {
        return switch (type) {
            case BOOLEAN ->
                new Shape(PrimitiveTypeName.BOOLEAN, 0, null, (value, target) -> target.addBoolean((Boolean) value));
            case BYTE -> ints(LogicalTypeAnnotation.intType(8, true));
            case SHORT -> ints(LogicalTypeAnnotation.intType(16, true));
            case INT -> ints(null);
            case LONG -> longs(null, value -> (Long) value);
            case FLOAT ->
                new Shape(PrimitiveTypeName.FLOAT, 0, null, (value, target) -> target.addFloat((Float) value));
            case DOUBLE ->
                new Shape(PrimitiveTypeName.DOUBLE, 0, null, (value, target) -> target.addDouble((Double) value));
            case BIG_INTEGER -> decimals(DECIMAL_DIGITS, 0);
            case BIG_DECIMAL -> bigDecimals(place, types);
            case ENUM -> bytes(LogicalTypeAnnotation.enumType(), value -> ((Enum<?>) value).name());
            case BYTES ->
                new Shape(
                        PrimitiveTypeName.BINARY,
                        0,
                        null,
                        (value, target) -> target.addBinary(Binary.fromReusedByteArray((byte[]) value)));
            case UUID ->
                types.isSparkCompatible()
                        ? strings()
                        : new Shape(
                                PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY,
                                UUID_BYTES,
                                LogicalTypeAnnotation.uuidType(),
                                (value, target) -> target.addBinary(Binary.fromConstantByteArray(bytes((UUID) value))));
            case LOCAL_DATE ->
                new Shape(
                        PrimitiveTypeName.INT32,
                        0,
                        LogicalTypeAnnotation.dateType(),
                        (value, target) -> target.addInteger(Math.toIntExact(((LocalDate) value).toEpochDay())));
            case LOCAL_TIME ->
                types.isSparkCompatible()
                        ? strings()
                        : longs(
                                LogicalTypeAnnotation.timeType(false, TimeUnit.MICROS),
                                value -> wholeMicros(((LocalTime) value).toNanoOfDay()));
            case LOCAL_DATE_TIME ->
                longs(
                        LogicalTypeAnnotation.timestampType(false, TimeUnit.MICROS),
                        value -> micros(((LocalDateTime) value).toInstant(ZoneOffset.UTC)));
            case INSTANT ->
                longs(LogicalTypeAnnotation.timestampType(true, TimeUnit.MICROS), value -> micros((Instant) value));
            case CHARACTER,
                    STRING,
                    OFFSET_DATE_TIME,
                    ZONED_DATE_TIME,
                    OFFSET_TIME,
                    YEAR,
                    YEAR_MONTH,
                    MONTH_DAY,
                    DURATION -> strings();
        };
    }

    private static Shape strings() {
        return bytes(
                LogicalTypeAnnotation.stringType(),
                value -> value instanceof String text
                        ? text
                        : ScalarText.of(value).orElseThrow());
    }

    private static Shape ints(@Nullable LogicalTypeAnnotation meaning) {
        return new Shape(
                PrimitiveTypeName.INT32, 0, meaning, (value, target) -> target.addInteger(((Number) value).intValue()));
    }

    private static Shape longs(@Nullable LogicalTypeAnnotation meaning, ToLongFunction<Object> number) {
        return new Shape(
                PrimitiveTypeName.INT64, 0, meaning, (value, target) -> target.addLong(number.applyAsLong(value)));
    }

    private static Shape bytes(LogicalTypeAnnotation meaning, java.util.function.Function<Object, String> text) {
        return new Shape(
                PrimitiveTypeName.BINARY,
                0,
                meaning,
                (value, target) -> target.addBinary(Binary.fromConstantByteArray(Utf8.encode(text.apply(value)))));
    }

    private static Shape bigDecimals(String place, WriteTypes types) {
        Decimal declared = types.declared();
        if (declared != null) {
            int precision = declared.precision();
            if (!new DecimalType(precision, declared.scale()).isValid()) {
                throw new BadValueException(
                        place, "@Decimal needs a precision from 1 to 38 and a scale from 0 to the precision");
            }
            return decimals(precision, declared.scale());
        }
        DecimalType type = types.inherited().orElse(new DecimalType(DECIMAL_DIGITS, DECIMAL_SCALE));
        Shape wide = decimals(type.precision(), type.scale());
        Set<Integer> scales = types.scalesOf(place);
        return new Shape(
                wide.physical(),
                wide.length(),
                wide.meaning(),
                wide.writer().andThen((value, target) -> scales.add(((BigDecimal) value).scale())));
    }

    private static Shape decimals(int precision, int scale) {
        if (precision <= LONG_DIGITS) {
            LogicalTypeAnnotation type = LogicalTypeAnnotation.decimalType(scale, precision);
            return precision <= INT_DIGITS
                    ? new Shape(
                            PrimitiveTypeName.INT32,
                            0,
                            type,
                            (value, target) -> target.addInteger(
                                    unscaled(value, precision, scale).intValueExact()))
                    : longs(type, value -> unscaled(value, precision, scale).longValueExact());
        }
        return new Shape(
                PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY,
                DECIMAL_BYTES,
                LogicalTypeAnnotation.decimalType(scale, precision),
                (value, target) ->
                        target.addBinary(Binary.fromConstantByteArray(bytes(unscaled(value, precision, scale)))));
    }

    private static BigInteger unscaled(Object value, int precision, int scale) {
        BigDecimal decimal = value instanceof BigInteger whole ? new BigDecimal(whole) : (BigDecimal) value;
        BigDecimal scaled;
        try {
            scaled = decimal.setScale(scale);
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    "it has more than " + scale
                            + " digits behind the point; round it, or declare another type with @Decimal",
                    e);
        }
        if (scaled.precision() > precision) {
            throw new IllegalArgumentException("it has more than " + (precision - scale)
                    + " digits before the point; declare another type with @Decimal");
        }
        return scaled.unscaledValue();
    }

    private static byte[] bytes(BigInteger unscaled) {
        byte[] shortest = unscaled.toByteArray();
        byte[] bytes = new byte[DECIMAL_BYTES];
        Arrays.fill(bytes, (byte) (unscaled.signum() < 0 ? -1 : 0));
        System.arraycopy(shortest, 0, bytes, DECIMAL_BYTES - shortest.length, shortest.length);
        return bytes;
    }

    private static byte[] bytes(UUID id) {
        return ByteBuffer.allocate(UUID_BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }

    private static long micros(Instant time) {
        return Math.addExact(Math.multiplyExact(time.getEpochSecond(), MICROS_PER_SECOND), wholeMicros(time.getNano()));
    }

    private static long wholeMicros(long nanos) {
        if (nanos % NANOS_PER_MICRO != 0) {
            throw new IllegalArgumentException(
                    "columns of times have microseconds; cut it with" + " truncatedTo(ChronoUnit.MICROS)");
        }
        return nanos / NANOS_PER_MICRO;
    }
}
