package io.evenkeel.internal.format.table;

import io.evenkeel.internal.format.table.TableType.Kind;
import io.evenkeel.internal.record.ScalarText;
import io.evenkeel.internal.record.ScalarType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAccessor;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts Java values to stored values, the form in which tables have partition values and statistics. A date is
 * stored as an {@code Integer} of days, and a time or timestamp as a {@code Long} in its unit; other values have the
 * {@linkplain Kind#javaClass class of their type}. Stateless.
 */
public final class TableValues {

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final int NANOS_PER_MICRO = 1_000;

    private TableValues() {}

    /** Returns whether a column holds the values of a Java type. Integers and decimals are checked one by one. */
    public static boolean accepts(Kind column, ScalarType type) {
        return switch (type) {
            case BOOLEAN -> column == Kind.BOOLEAN;
            case BYTE, SHORT, INT, LONG, BIG_INTEGER ->
                EnumSet.of(Kind.BYTE, Kind.SHORT, Kind.INT, Kind.LONG, Kind.DECIMAL)
                        .contains(column);
            case FLOAT -> column.isFloating();
            case DOUBLE -> column == Kind.DOUBLE;
            case BIG_DECIMAL -> column == Kind.DECIMAL;
            case BYTES -> column.javaClass() == byte[].class;
            case UUID -> column == Kind.UUID || column == Kind.STRING;
            case LOCAL_DATE -> column == Kind.DATE;
            case LOCAL_TIME -> column == Kind.TIME || column == Kind.STRING;
            case LOCAL_DATE_TIME -> column.javaClass() == LocalDateTime.class;
            case INSTANT -> column.javaClass() == Instant.class;
            case OFFSET_DATE_TIME, ZONED_DATE_TIME -> column == Kind.STRING || column.javaClass() == Instant.class;
            case CHARACTER, STRING, ENUM, OFFSET_TIME, YEAR, YEAR_MONTH, MONTH_DAY, DURATION -> column == Kind.STRING;
        };
    }

    /**
     * Returns the stored form of a value that the column {@linkplain #accepts accepts}.
     *
     * @throws ArithmeticException if the column cannot hold it exactly
     */
    public static Object stored(TableType.Scalar type, Object value) {
        return switch (type.kind()) {
            case BOOLEAN, BINARY, UUID -> value;
            case BYTE -> (int) whole(value, Byte.MIN_VALUE, Byte.MAX_VALUE);
            case SHORT -> (int) whole(value, Short.MIN_VALUE, Short.MAX_VALUE);
            case INT -> (int) whole(value, Integer.MIN_VALUE, Integer.MAX_VALUE);
            case LONG -> whole(value, Long.MIN_VALUE, Long.MAX_VALUE);
            case FLOAT -> ((Number) value).floatValue();
            case DOUBLE -> ((Number) value).doubleValue();
            case DECIMAL -> decimal(type, (Number) value);
            case STRING ->
                value instanceof String ? value : ScalarText.of(value).orElseThrow();
            case FIXED -> fixed(type, (byte[]) value);
            case DATE -> Math.toIntExact(((LocalDate) value).toEpochDay());
            case TIME -> units(((LocalTime) value).toNanoOfDay(), NANOS_PER_MICRO);
            case TIMESTAMP, TIMESTAMP_TZ -> sinceEpoch(value, NANOS_PER_MICRO);
            case TIMESTAMP_NANOS, TIMESTAMP_TZ_NANOS -> sinceEpoch(value, 1);
        };
    }

    private static long whole(Object value, long min, long max) {
        long number = value instanceof BigInteger big
                ? big.longValueExact()
                : value instanceof BigDecimal decimal ? decimal.longValueExact() : ((Number) value).longValue();
        if (number < min || number > max) {
            throw new ArithmeticException("the column holds " + min + " to " + max);
        }
        return number;
    }

    private static BigDecimal decimal(TableType.Scalar type, Number value) {
        BigDecimal decimal = value instanceof BigDecimal known
                ? known
                : value instanceof BigInteger big ? new BigDecimal(big) : BigDecimal.valueOf(value.longValue());
        boolean fits = decimal.signum() == 0
                || ((long) decimal.precision() - decimal.scale() <= (long) type.size() - type.scale()
                        && (decimal.scale() <= type.scale()
                                || decimal.stripTrailingZeros().scale() <= type.scale()));
        if (!fits) {
            throw new ArithmeticException("the column is a " + type);
        }
        return decimal.setScale(type.scale());
    }

    private static byte[] fixed(TableType.Scalar type, byte[] value) {
        if (value.length != type.size()) {
            throw new ArithmeticException("the column holds " + type.size() + " bytes, not " + value.length);
        }
        return value;
    }

    private static long sinceEpoch(Object value, int nanosPerUnit) {
        Instant time = value instanceof LocalDateTime local
                ? local.toInstant(ZoneOffset.UTC)
                : Instant.from((TemporalAccessor) value);
        return Math.addExact(
                Math.multiplyExact(time.getEpochSecond(), NANOS_PER_SECOND / nanosPerUnit),
                units(time.getNano(), nanosPerUnit));
    }

    private static long units(long nanos, int nanosPerUnit) {
        if (nanos % nanosPerUnit != 0) {
            throw new ArithmeticException("the column has microseconds; use truncatedTo(ChronoUnit.MICROS)");
        }
        return nanos / nanosPerUnit;
    }

    /** Returns a readable string that is equal for two lists of scalar values of the same types exactly if they are. */
    public static String key(List<? extends @Nullable Object> values) {
        StringBuilder key = new StringBuilder();
        for (Object value : values) {
            key.append(key.isEmpty() ? "" : ", ");
            if (value instanceof String text) {
                key.append('\'').append(text.replace("'", "''")).append('\'');
            } else if (value instanceof byte[] bytes) {
                key.append("0x").append(HexFormat.of().formatHex(bytes));
            } else {
                key.append(value);
            }
        }
        return key.toString();
    }
}
