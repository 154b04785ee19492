package io.evenkeel.internal.format.text;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.ScalarType;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The formats of dates and timestamps in CSV and JSON other than ISO 8601: patterns, epoch numbers and a time zone.
 * Timestamps are {@code Instant}, {@code LocalDateTime}, {@code OffsetDateTime} and {@code ZonedDateTime}. Patterns and
 * epoch numbers are in UTC unless a zone is set. Immutable.
 */
public record TimeFormats(
        @Nullable TimePattern dates,
        @Nullable TimePattern timestamps,
        @Nullable ChronoUnit epochUnit,
        @Nullable ZoneId zone)
        implements Serializable {

    /** Nothing is set. */
    public static final TimeFormats NONE = new TimeFormats(null, null, null, null);

    private static final int NANO_DIGITS = 9;
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,30}(?:\\.\\d{1,30})?(?:[eE][-+]?\\d{1,2})?");

    /** Rejects epoch units that are no power of ten of a second. */
    public TimeFormats {
        if (epochUnit != null && epochUnit.compareTo(ChronoUnit.SECONDS) > 0) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the epoch unit must be SECONDS, MILLIS, MICROS or NANOS, not " + epochUnit.name());
        }
    }

    /** Returns the defaults of a session. */
    public static TimeFormats from(Configuration configuration) {
        return TimeSettings.zone(configuration).map(NONE::withZone).orElse(NONE);
    }

    public TimeFormats withDates(String pattern) {
        return new TimeFormats(new TimePattern(pattern), timestamps, epochUnit, zone);
    }

    public TimeFormats withTimestamps(String pattern) {
        return new TimeFormats(dates, new TimePattern(pattern), epochUnit, zone);
    }

    public TimeFormats withEpochUnit(ChronoUnit unit) {
        return new TimeFormats(dates, timestamps, unit, zone);
    }

    public TimeFormats withZone(ZoneId changed) {
        return new TimeFormats(dates, timestamps, epochUnit, changed);
    }

    /** Returns this, or throws an {@link EngineException} if a pattern does not determine a value. */
    public TimeFormats requireReadable() {
        Stream.concat(Stream.ofNullable(dates), Stream.ofNullable(timestamps)).forEach(TimePattern::requireReadable);
        return this;
    }

    static boolean isTimestamp(Class<?> type) {
        return type == Instant.class
                || type == LocalDateTime.class
                || type == OffsetDateTime.class
                || type == ZonedDateTime.class;
    }

    /** Returns the pattern that all values of a class must match, if there is one. */
    @Nullable
    TimePattern patternOf(Class<?> type) {
        return type == LocalDate.class ? dates : isTimestamp(type) ? timestamps : null;
    }

    /** Parses a value by the pattern of its class, else as an epoch number; empty if neither is set and matches. */
    Optional<Object> parse(Class<?> type, String text) {
        TimePattern pattern = patternOf(type);
        Optional<Object> value =
                pattern == null ? Optional.empty() : pattern.parse(text, zone).flatMap(time -> as(type, time));
        if (value.isPresent()
                || epochUnit == null
                || !isTimestamp(type)
                || !NUMBER.matcher(text).matches()) {
            return value;
        }
        try {
            BigDecimal seconds = new BigDecimal(text).movePointLeft(digits(epochUnit));
            BigDecimal whole = seconds.setScale(0, RoundingMode.FLOOR);
            long nanos = seconds.subtract(whole).movePointRight(NANO_DIGITS).longValue();
            return as(type, Instant.ofEpochSecond(whole.longValueExact(), nanos).atZone(zoneOrUtc()));
        } catch (ArithmeticException | DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Converts a {@code LocalDateTime} or {@code ZonedDateTime} to a class, through the zone where only one of them has an offset. */
    Optional<Object> as(Class<?> type, TemporalAccessor time) {
        try {
            if (type == LocalDate.class) {
                return Optional.of(LocalDate.from(time));
            } else if (type == LocalDateTime.class) {
                return Optional.of(
                        time instanceof ZonedDateTime zoned
                                ? zoned.withZoneSameInstant(zoneOrUtc()).toLocalDateTime()
                                : time);
            }
            ZonedDateTime zoned =
                    time instanceof LocalDateTime local ? local.atZone(zoneOrUtc()) : (ZonedDateTime) time;
            return Optional.of(
                    type == Instant.class
                            ? zoned.toInstant()
                            : type == OffsetDateTime.class ? zoned.toOffsetDateTime() : zoned);
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns whether the values of a type are written as they are. */
    public boolean keeps(ScalarType type) {
        return switch (type) {
            case LOCAL_DATE -> dates == null;
            case INSTANT -> timestamps == null && epochUnit == null && zone == null;
            case LOCAL_DATE_TIME, OFFSET_DATE_TIME, ZONED_DATE_TIME -> timestamps == null && epochUnit == null;
            default -> true;
        };
    }

    /**
     * Returns what is written for a value: a string, an epoch number, or the value itself.
     *
     * @throws EngineException if the pattern or the zone cannot express it
     */
    public Object format(Object value) {
        if (value instanceof LocalDate date && dates != null) {
            return dates.format(date);
        } else if (!isTimestamp(value.getClass())) {
            return value;
        }
        try {
            if (epochUnit != null) {
                Instant time = zoned(value).toInstant();
                BigDecimal number = BigDecimal.valueOf(time.getEpochSecond())
                        .add(BigDecimal.valueOf(time.getNano(), NANO_DIGITS))
                        .movePointRight(digits(epochUnit))
                        .stripTrailingZeros();
                return number.scale() < 0 ? number.setScale(0) : number;
            } else if (timestamps != null) {
                return timestamps.format(
                        value instanceof LocalDateTime local && !timestamps.hasZone()
                                ? local
                                : inPatternZone(value, timestamps));
            }
            return zone != null && value instanceof Instant instant
                    ? instant.atZone(zone).toOffsetDateTime()
                    : value;
        } catch (DateTimeException e) {
            if (epochUnit == null && timestamps == null) {
                return value; // An instant beyond the years of local times keeps its form in UTC.
            }
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    value + " can't be written in " + zoneOrUtc() + ": " + e.getMessage(),
                    e);
        }
    }

    /** A value keeps its own offset only if the pattern prints it. */
    private ZonedDateTime inPatternZone(Object value, TimePattern pattern) {
        return pattern.hasZone() ? zoned(value) : zoned(value).withZoneSameInstant(zoneOrUtc());
    }

    private ZonedDateTime zoned(Object value) {
        if (value instanceof Instant instant) {
            return instant.atZone(zoneOrUtc());
        }
        return value instanceof LocalDateTime local
                ? local.atZone(zoneOrUtc())
                : ZonedDateTime.from((TemporalAccessor) value);
    }

    ZoneId zoneOrUtc() {
        return zone == null ? ZoneOffset.UTC : zone;
    }

    /** Returns the digits of a second that a unit counts. */
    private static int digits(ChronoUnit unit) {
        return unit == ChronoUnit.SECONDS
                ? 0
                : unit == ChronoUnit.MILLIS ? 3 : unit == ChronoUnit.MICROS ? 6 : NANO_DIGITS;
    }
}
