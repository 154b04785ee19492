package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.text.FieldType;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.TypeMapping;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts a column's values to the type of a record component, if that is lossless. Immutable.
 *
 * @param zones for times where only one side has a time zone
 */
record ColumnValue(RecordField field, Class<?> type, SqlColumn column, Zones zones) {

    /** Decimals up to this scale, the largest that PostgreSQL declares, become strings without an exponent. */
    private static final int MAX_PLAIN_SCALE = 1_000;

    ColumnValue(RecordField field, SqlColumn column, Zones zones) {
        this(field, Primitives.box(field.stored().javaClass()), column, zones);
    }

    /** Returns whether components of a class can be read at all. */
    static boolean isReadable(Class<?> type) {
        return ScalarType.of(type).isPresent();
    }

    /**
     * Returns the value of the component.
     *
     * @throws EngineException with {@link ErrorCode#MALFORMED_INPUT} if it can't be converted
     */
    @Nullable
    Object of(@Nullable Object value) {
        if (value == null) {
            if (field.isPrimitive()) {
                throw bad(
                        "null",
                        "; " + RecordColumns.boxedTypeAdvice(field.stored().javaClass()));
            }
            return null;
        }
        Optional<?> converted;
        try {
            converted = convert(value, type);
        } catch (ArithmeticException | DateTimeException e) {
            throw bad(shown(value), ": " + e.getMessage());
        }
        if (converted.orElse(null) instanceof LocalDate day
                && field.hasLegacyDates()
                && !LegacyTimes.isRepresentable(day)) {
            throw bad(shown(value), "; read it as a LocalDate");
        }
        boolean isNoTimeOfDay = value instanceof Duration && type == LocalTime.class;
        return converted.orElseThrow(() -> bad(
                shown(value),
                isNoTimeOfDay ? "; read it as a Duration or a String, or cast it to text in the query" : ""));
    }

    private Optional<?> convert(Object value, Class<?> type) {
        if (type != List.class && type.isInstance(value)) {
            return Optional.of(value);
        }
        if (type == List.class) {
            ColumnValue element = new ColumnValue(field.elements().orElseThrow(), column, zones);
            return value instanceof List<?> list
                    ? Optional.of(list.stream()
                            .map(each -> element.of(TypeMapping.storedForm(each)))
                            .toList())
                    : Optional.empty();
        }
        if (value instanceof List) {
            return Optional.empty(); // The array has more dimensions than the property.
        }
        if (value instanceof Instant instant) {
            return ofMoment(instant.atOffset(ZoneOffset.UTC), type);
        }
        if (value instanceof Boolean truth && Number.class.isAssignableFrom(type)) {
            return number(truth ? BigDecimal.ONE : BigDecimal.ZERO, type);
        }
        if (value instanceof Number number) {
            return type == Boolean.class ? Optional.of(number.doubleValue() != 0) : number(number, type);
        }
        if (value instanceof LocalDateTime local) {
            return ofLocal(local, type);
        }
        if (value instanceof OffsetDateTime moment) {
            return ofMoment(moment, type);
        }
        if (value instanceof LocalDate date && type == LocalDateTime.class) {
            return Optional.of(date.atStartOfDay());
        }
        if (value instanceof byte[] bytes) {
            return type == UUID.class && bytes.length == 16 ? Optional.of(uuid(bytes)) : Optional.empty();
        }
        // The string of a driver's object need not be the value.
        return isReadable(value.getClass()) ? ofText(value.toString(), type) : Optional.empty();
    }

    private static Optional<?> number(Number value, Class<?> type) {
        if (type == Double.class) {
            return Optional.of(value.doubleValue());
        }
        if (type == Float.class) {
            boolean isTooLarge = Float.isInfinite(value.floatValue()) && !Double.isInfinite(value.doubleValue());
            return isTooLarge ? Optional.empty() : Optional.of(value.floatValue());
        }
        if (type == String.class) {
            return Optional.of(
                    value instanceof BigDecimal decimal && decimal.scale() > 0 && decimal.scale() <= MAX_PLAIN_SCALE
                            ? decimal.toPlainString()
                            : value.toString());
        }
        BigDecimal exact;
        try {
            exact = value instanceof BigDecimal decimal ? decimal : new BigDecimal(value.toString());
        } catch (NumberFormatException e) {
            return Optional.empty(); // NaN or an infinity.
        }
        if (type == BigDecimal.class) {
            return Optional.of(exact);
        }
        if (type == BigInteger.class) {
            return Optional.of(exact.toBigIntegerExact());
        }
        if (type == Long.class) {
            return Optional.of(exact.longValueExact());
        }
        if (type == Integer.class) {
            return Optional.of(exact.intValueExact());
        }
        if (type == Short.class) {
            return Optional.of(exact.shortValueExact());
        }
        return type == Byte.class ? Optional.of(exact.byteValueExact()) : ofType(value.toString(), type);
    }

    private Optional<?> ofLocal(LocalDateTime local, Class<?> type) {
        if (type == LocalDate.class) {
            boolean isWholeDay = local.toLocalTime().equals(LocalTime.MIDNIGHT);
            return isWholeDay ? Optional.of(local.toLocalDate()) : Optional.empty();
        }
        if (type == Instant.class || type == OffsetDateTime.class || type == ZonedDateTime.class) {
            return ofMoment(zones.fromColumn(local).toOffsetDateTime(), type);
        }
        return ofType(local.toString(), type);
    }

    private Optional<?> ofMoment(OffsetDateTime moment, Class<?> type) {
        if (type == OffsetDateTime.class) {
            return Optional.of(moment);
        }
        if (type == Instant.class) {
            return Optional.of(moment.toInstant());
        }
        if (type == ZonedDateTime.class) {
            return Optional.of(moment.toZonedDateTime());
        }
        return type == LocalDateTime.class || type == LocalDate.class
                ? convert(zones.fromColumn(moment), type)
                : ofType(moment.toString(), type);
    }

    private Optional<?> ofText(String text, Class<?> type) {
        if (type == ZonedDateTime.class) {
            return Optional.of(ZonedDateTime.parse(text.strip()));
        }
        if (type == Boolean.class && (text.equals("0") || text.equals("1"))) {
            return Optional.of(text.equals("1"));
        }
        if (type == Character.class && text.length() != 1 && column.isPadded()) {
            String unpadded = text.stripTrailing();
            return ofType(unpadded.isEmpty() ? " " : unpadded, type);
        }
        Optional<?> read = ofType(text, type);
        if (read.isEmpty() && (type == Instant.class || type == OffsetDateTime.class)) {
            return ofType(text, LocalDateTime.class).flatMap(local -> ofLocal((LocalDateTime) local, type));
        }
        return read;
    }

    private static Optional<Object> ofType(String text, Class<?> type) {
        return FieldType.of(type).filter(known -> type != byte[].class).flatMap(known -> known.parse(text));
    }

    private static UUID uuid(byte[] bytes) {
        ByteBuffer halves = ByteBuffer.wrap(bytes);
        return new UUID(halves.getLong(), halves.getLong());
    }

    private static String shown(Object value) {
        return value instanceof byte[] bytes ? bytes.length + " bytes" : value.toString();
    }

    private EngineException bad(String value, String reason) {
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                "column '" + field.name() + "' has the value '" + value + "', which is not a valid " + field.title()
                        + reason);
    }
}
