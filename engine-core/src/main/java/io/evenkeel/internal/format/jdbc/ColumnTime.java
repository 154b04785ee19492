package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.format.jdbc.Database.Trait;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Locale;

/**
 * Converts dates and times to a column's kind and fractional precision. Extra digits are truncated, since a database
 * that rounds them may end on the next day. Immutable.
 */
record ColumnTime(SqlColumn column, Database database, Zones zones) {

    private static final LocalDate FIRST_POSTGRES_DAY = LocalDate.of(-4712, 1, 1);

    private static final DateTimeFormatter SQL = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .appendLiteral(' ')
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .optionalStart()
            .appendOffset("+HH:MM", "+00:00")
            .toFormatter(Locale.ROOT);

    /** Returns a {@code java.time} value, or a string where that works better. */
    Object of(Temporal value) {
        return switch (column.kind()) {
            case TEXT, ANY -> value.toString();
            case DATE -> database.has(Trait.TIMES_AS_TEXT) ? value.toString() : inRange(value);
            case TIME -> cut(value);
            case TIMESTAMP -> sql(cut(withoutZone(value)));
            case MOMENT -> sql(cut(withZone(value)));
            case OTHER -> value instanceof OffsetTime && isTimeWithOffset() ? cut(value) : value;
            case TRUTH, NUMBER, BYTES, UUID -> value;
        };
    }

    private Object sql(Temporal time) {
        return database.has(Trait.TIMES_AS_TEXT) ? SQL.format(time) : inRange(time);
    }

    /** Truncates the fractional seconds of a {@link Timestamp}, {@link Time} or {@link Duration}; returns other values as they are. */
    Object truncate(Object value) {
        if (value instanceof Timestamp timestamp
                && (column.kind() == ColumnKind.TIMESTAMP || column.kind() == ColumnKind.MOMENT)) {
            Timestamp copy = (Timestamp) timestamp.clone();
            copy.setNanos(timestamp.getNanos() - timestamp.getNanos() % unitNanos());
            return copy;
        }
        if (value instanceof Time time && column.kind() == ColumnKind.TIME) {
            return new Time(time.getTime() - Math.floorMod(time.getTime(), Math.max(1, unitNanos() / 1_000_000)));
        }
        if (value instanceof Duration duration && PostgresValues.isInterval(column)) {
            Duration excess = Duration.ofNanos(duration.abs().toNanosPart() % Math.max(1_000, unitNanos()));
            return duration.isNegative() ? duration.plus(excess) : duration.minus(excess);
        }
        return value;
    }

    private boolean isTimeWithOffset() {
        return column.type() == Types.TIME_WITH_TIMEZONE || column.title().equals("timetz");
    }

    /** PostgreSQL's driver would send earlier dates as {@code -infinity}, for which only the minimum of a class stands. */
    private Temporal inRange(Temporal time) {
        if (database == Database.POSTGRESQL && time.isSupported(ChronoField.EPOCH_DAY)) {
            LocalDate day = LocalDate.from(time);
            boolean isTooEarly = time instanceof OffsetDateTime moment
                    ? moment.toEpochSecond() < FIRST_POSTGRES_DAY.toEpochSecond(LocalTime.MIN, ZoneOffset.UTC)
                    : day.isBefore(FIRST_POSTGRES_DAY);
            if (isTooEarly && !day.equals(LocalDate.MIN)) {
                throw new DateTimeException("it is before 4713 BC");
            }
        }
        return time;
    }

    private LocalDateTime withoutZone(Temporal value) {
        if (value instanceof Instant moment) {
            return zones.toColumn(moment);
        }
        return value instanceof LocalDate date ? date.atStartOfDay() : LocalDateTime.from(value);
    }

    private OffsetDateTime withZone(Temporal value) {
        if (value instanceof OffsetDateTime moment) {
            return moment;
        }
        if (value instanceof ZonedDateTime moment) {
            return moment.toOffsetDateTime();
        }
        if (value instanceof Instant moment) {
            return database == Database.POSTGRESQL ? PostgresValues.inUtc(moment) : moment.atOffset(ZoneOffset.UTC);
        }
        return zones.toColumn(value instanceof LocalDate date ? date.atStartOfDay() : LocalDateTime.from(value));
    }

    private Temporal cut(Temporal time) {
        int nanos = time.get(ChronoField.NANO_OF_SECOND);
        return time.with(ChronoField.NANO_OF_SECOND, nanos - nanos % unitNanos());
    }

    private int unitNanos() {
        int unit = 1;
        for (int digits = column.secondDigits(); digits < SqlColumn.NANOSECONDS; digits++) {
            unit *= 10;
        }
        return unit;
    }
}
