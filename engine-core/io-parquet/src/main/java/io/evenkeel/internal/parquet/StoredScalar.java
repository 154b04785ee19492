package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.format.file.FieldValues;
import io.evenkeel.internal.format.text.WordText;
import io.evenkeel.internal.record.DecimalType;
import io.evenkeel.internal.record.ScalarText;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.vector.Dictionary;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongBinaryOperator;
import java.util.function.ToLongFunction;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/**
 * The column type in which a scalar type is stored, and how its values get into the column's encoder. Confined to one thread.
 *
 * @param objects adds a value, or throws {@link IllegalArgumentException} or {@link ArithmeticException} if it would lose information
 */
record StoredScalar(
        PrimitiveTypeName physical,
        int length,
        @Nullable LogicalTypeAnnotation meaning,
        ValueEncoder encoder,
        Consumer<Object> objects,
        Words words) {

    private static final int WIDE_BYTES = 16;
    private static final int NANOS_PER_MICRO = 1_000;
    private static final long MICROS_PER_SECOND = 1_000_000;
    private static final long SECONDS_PER_DAY = 86_400;
    private static final long MAX_SECONDS = Long.MAX_VALUE / MICROS_PER_SECOND - SECONDS_PER_DAY;

    /** Stands for words that have to be converted as an object. */
    private static final long UNCONVERTED = Long.MIN_VALUE;

    /** Adds values from their words. Each type has a loop of its own, so that the JIT inlines the work for a value. */
    @FunctionalInterface
    interface Words {

        /** Adds the non-null values of a range, up to the first that has to be added as an object. Returns its row. */
        int add(FieldValues values, int from, int to);
    }

    /** Spark has no UUID type and rejects TIME columns. Parquet has no types that keep offsets, zones or partial dates. */
    static StoredScalar of(ScalarType type, String place, WriteTypes types) {
        return switch (type) {
            case BOOLEAN -> primitives(PrimitiveTypeName.BOOLEAN, null, value -> (Boolean) value ? 1 : 0);
            case BYTE -> ints(LogicalTypeAnnotation.intType(8, true));
            case SHORT -> ints(LogicalTypeAnnotation.intType(16, true));
            case INT -> ints(null);
            case LONG -> primitives(PrimitiveTypeName.INT64, null, value -> (Long) value);
            case FLOAT -> primitives(PrimitiveTypeName.FLOAT, null, value -> Float.floatToIntBits((Float) value));
            case DOUBLE -> primitives(PrimitiveTypeName.DOUBLE, null, value -> Double.doubleToLongBits((Double) value));
            case BIG_INTEGER -> decimals(DecimalType.MAX_PRECISION, 0, scale -> {});
            case BIG_DECIMAL -> bigDecimals(place, types);
            case ENUM -> enums();
            case BYTES -> binaries(null, value -> (byte[]) value);
            case UUID -> types.isSparkCompatible() ? strings() : uuids();
            case LOCAL_DATE ->
                numbers(
                        PrimitiveTypeName.INT32,
                        LogicalTypeAnnotation.dateType(),
                        value -> Math.toIntExact(((LocalDate) value).toEpochDay()),
                        (day, unused) -> day == (int) day ? day : UNCONVERTED);
            case LOCAL_TIME ->
                types.isSparkCompatible()
                        ? strings()
                        : numbers(
                                PrimitiveTypeName.INT64,
                                LogicalTypeAnnotation.timeType(false, TimeUnit.MICROS),
                                value -> wholeMicros(((LocalTime) value).toNanoOfDay()),
                                (nanos, unused) -> micros(0, nanos));
            case LOCAL_DATE_TIME ->
                numbers(
                        PrimitiveTypeName.INT64,
                        LogicalTypeAnnotation.timestampType(false, TimeUnit.MICROS),
                        value -> micros(((LocalDateTime) value).toInstant(ZoneOffset.UTC)),
                        (day, nanos) -> micros(day * SECONDS_PER_DAY, nanos));
            case INSTANT ->
                numbers(
                        PrimitiveTypeName.INT64,
                        LogicalTypeAnnotation.timestampType(true, TimeUnit.MICROS),
                        value -> micros((Instant) value),
                        StoredScalar::micros);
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

    private static StoredScalar strings() {
        ByteWriter formatted = new ByteWriter(0);
        return binaries(LogicalTypeAnnotation.stringType(), value -> {
            if (value instanceof String text) {
                return Utf8.encode(text);
            }
            formatted.reset();
            return WordText.append(value, formatted)
                    ? formatted.toByteArray()
                    : Utf8.encode(ScalarText.of(value).orElseThrow());
        });
    }

    private static StoredScalar binaries(@Nullable LogicalTypeAnnotation meaning, Function<Object, byte[]> encoding) {
        BinaryEncoder encoder = new BinaryEncoder(0, false);
        Consumer<Object> objects = value -> {
            byte[] bytes = encoding.apply(value);
            encoder.add(bytes, 0, bytes.length);
        };
        return new StoredScalar(PrimitiveTypeName.BINARY, 0, meaning, encoder, objects, (values, from, to) -> {
            Dictionary strings = values.strings();
            return strings == null ? from : encoder.addAll(values, strings, 0, from, to);
        });
    }

    /** The names of the constants are a dictionary in the order of their ordinals. */
    private static StoredScalar enums() {
        StoredScalar named = binaries(LogicalTypeAnnotation.enumType(), value -> Utf8.encode(((Enum<?>) value).name()));
        Dictionary names =
                Dictionary.of(CodecRegistry.forImmutable(String.class).orElseThrow());
        return new StoredScalar(named.physical, 0, named.meaning, named.encoder, named.objects, (values, from, to) -> {
            for (int row = from; row < to && names.size() == 1; row++) {
                if (values.value(row) instanceof Enum<?> constant) {
                    for (Enum<?> each : constant.getDeclaringClass().getEnumConstants()) {
                        names.add(each.name());
                    }
                }
            }
            return ((BinaryEncoder) named.encoder).addAll(values, names, 1, from, to);
        });
    }

    private static StoredScalar uuids() {
        BinaryEncoder encoder = new BinaryEncoder(WIDE_BYTES, false);
        return new StoredScalar(
                PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY,
                WIDE_BYTES,
                LogicalTypeAnnotation.uuidType(),
                encoder,
                value -> encoder.add(((UUID) value).getMostSignificantBits(), ((UUID) value).getLeastSignificantBits()),
                (values, from, to) -> {
                    for (int row = from; row < to; row++) {
                        if (!values.isNull(row)) {
                            encoder.add(values.first(row), values.second(row));
                        }
                    }
                    return to;
                });
    }

    private static StoredScalar ints(@Nullable LogicalTypeAnnotation meaning) {
        return primitives(PrimitiveTypeName.INT32, meaning, value -> ((Number) value).intValue());
    }

    private static StoredScalar primitives(
            PrimitiveTypeName physical, @Nullable LogicalTypeAnnotation meaning, ToLongFunction<Object> word) {
        NumberEncoder encoder = new NumberEncoder(physical);
        return new StoredScalar(
                physical, 0, meaning, encoder, value -> encoder.add(word.applyAsLong(value)), (values, from, to) -> {
                    encoder.addAll(values, from, to);
                    return to;
                });
    }

    private static StoredScalar numbers(
            PrimitiveTypeName physical,
            LogicalTypeAnnotation meaning,
            ToLongFunction<Object> ofObject,
            LongBinaryOperator ofWords) {
        NumberEncoder encoder = new NumberEncoder(physical);
        return new StoredScalar(
                physical,
                0,
                meaning,
                encoder,
                value -> encoder.add(ofObject.applyAsLong(value)),
                (values, from, to) -> {
                    for (int row = from; row < to; row++) {
                        if (!values.isNull(row)) {
                            long word = ofWords.applyAsLong(values.first(row), values.second(row));
                            if (word == UNCONVERTED) {
                                return row;
                            }
                            encoder.add(word);
                        }
                    }
                    return to;
                });
    }

    private static StoredScalar bigDecimals(String place, WriteTypes types) {
        DecimalType declared = types.declared();
        if (declared != null) {
            int precision = declared.precision();
            if (!declared.isValid()) {
                throw new BadValueException(
                        place, "@Decimal needs a precision from 1 to 38 and a scale from 0 to the precision");
            }
            return decimals(precision, declared.scale(), scale -> {});
        }
        DecimalType type = types.inherited().orElse(DecimalType.DEFAULT);
        Set<Integer> scales = types.scalesOf(place);
        return decimals(type.precision(), type.scale(), scales::add);
    }

    /**
     * @param scales receives the scales of the values
     */
    private static StoredScalar decimals(int precision, int scale, IntConsumer scales) {
        DecimalEncoding decimals = new DecimalEncoding(precision, scale, scales);
        PrimitiveTypeName physical = decimals.physical();
        return new StoredScalar(
                physical,
                physical == PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY ? WIDE_BYTES : 0,
                LogicalTypeAnnotation.decimalType(scale, precision),
                decimals.encoder(),
                value -> decimals.add(value instanceof BigInteger whole ? new BigDecimal(whole) : (BigDecimal) value),
                decimals::addAll);
    }

    private static long micros(long seconds, long nanos) {
        return Math.abs(seconds) < MAX_SECONDS && nanos % NANOS_PER_MICRO == 0
                ? seconds * MICROS_PER_SECOND + nanos / NANOS_PER_MICRO
                : UNCONVERTED;
    }

    private static long micros(Instant time) {
        return Math.addExact(Math.multiplyExact(time.getEpochSecond(), MICROS_PER_SECOND), wholeMicros(time.getNano()));
    }

    private static long wholeMicros(long nanos) {
        if (nanos % NANOS_PER_MICRO != 0) {
            throw new IllegalArgumentException("time columns have microseconds; use truncatedTo(ChronoUnit.MICROS)");
        }
        return nanos / NANOS_PER_MICRO;
    }
}
