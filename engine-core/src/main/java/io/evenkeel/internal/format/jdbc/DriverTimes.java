package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.format.jdbc.Database.Trait;
import java.sql.Connection;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Dates and times as the database has them. {@link Timestamp} and related classes count milliseconds in the time zone
 * of the JVM, so they change times that daylight saving skips there, and dates before 1582. Where a driver has no
 * {@code java.time} values, it is given the ISO 8601 calendar in UTC, which has neither problem. Confined to one
 * thread.
 */
final class DriverTimes {

    private final Calendar calendar = isoCalendar();
    private final Database database;
    private boolean isWithoutClasses;
    private @Nullable SessionZone sessionZone;
    private @Nullable Boolean usesJvmZone;

    DriverTimes(Database database) {
        this.database = database;
    }

    Database database() {
        return database;
    }

    /**
     * Queries the settings that reading needs up front, because some drivers can run no other statement while a result
     * is open.
     */
    void prepareReading(Connection connection) throws SQLException {
        if (database.has(Trait.TIMESTAMP_IS_MOMENT)) {
            sessionZone = SessionZone.of(connection);
        }
    }

    SessionZone sessionZone(Statement statement) throws SQLException {
        if (sessionZone == null) {
            sessionZone = SessionZone.of(statement.getConnection());
        }
        return sessionZone;
    }

    private static Calendar isoCalendar() {
        GregorianCalendar iso = new GregorianCalendar(TimeZone.getTimeZone("UTC"));
        iso.setGregorianChange(new Date(Long.MIN_VALUE));
        return iso;
    }

    @FunctionalInterface
    private interface Reading<T> {

        @Nullable
        T read() throws SQLException;
    }

    private <T> @Nullable T read(ResultSet result, int place, Class<T> type, Reading<T> byCalendar)
            throws SQLException {
        if (isWithoutClasses) {
            return byCalendar.read();
        }
        try {
            return result.getObject(place, type);
        } catch (SQLException | AbstractMethodError refusal) {
            T value;
            try {
                value = byCalendar.read();
            } catch (SQLException e) {
                refusal.addSuppressed(e);
                throw refusal;
            }
            isWithoutClasses = value != null;
            return value;
        }
    }

    @Nullable
    LocalDate date(ResultSet result, int place) throws SQLException {
        return read(result, place, LocalDate.class, () -> {
            Date date = result.getDate(place, calendar);
            return date == null ? null : local(date.getTime(), 0).toLocalDate();
        });
    }

    @Nullable
    LocalTime time(ResultSet result, int place) throws SQLException {
        return read(result, place, LocalTime.class, () -> {
            Time time = result.getTime(place, calendar);
            return time == null ? null : local(time.getTime(), nanos(time)).toLocalTime();
        });
    }

    @Nullable
    LocalDateTime timestamp(ResultSet result, int place) throws SQLException {
        LocalDateTime given = read(result, place, LocalDateTime.class, () -> timestampByCalendar(result, place));
        // The first read stays, because only it rejects invalid dates such as 2026-00-00.
        return given != null && database.has(Trait.SHIFTS_SKIPPED_TIMES) ? timestampByCalendar(result, place) : given;
    }

    private @Nullable LocalDateTime timestampByCalendar(ResultSet result, int place) throws SQLException {
        Timestamp timestamp = result.getTimestamp(place, calendar);
        return timestamp == null ? null : local(timestamp.getTime(), timestamp.getNanos());
    }

    @Nullable
    OffsetDateTime moment(ResultSet result, int place) throws SQLException {
        SessionZone zone = sessionZone;
        if (zone != null) {
            LocalDateTime local = timestampByCalendar(result, place);
            return local == null ? null : zone.instantOf(local);
        }
        return read(result, place, OffsetDateTime.class, () -> {
            Timestamp timestamp = result.getTimestamp(place, calendar);
            return timestamp == null ? null : timestamp.toInstant().atOffset(ZoneOffset.UTC);
        });
    }

    /** Reads a timestamp as microseconds since 1970, and returns it with the offset of a zone. */
    static @Nullable OffsetDateTime fromMicros(ResultSet result, int place, ZoneId zone) throws SQLException {
        Instant instant = Instant.EPOCH.plus(result.getLong(place), ChronoUnit.MICROS);
        return result.wasNull() ? null : OffsetDateTime.ofInstant(instant, zone);
    }

    /** Sets a parameter to the bound of a range. */
    void setBound(PreparedStatement statement, int place, Temporal bound) throws SQLException {
        boolean isInSession = database.has(Trait.TIMESTAMP_IS_MOMENT);
        send(statement, place, isInSession ? sessionZone(statement).boundOf(bound) : bound);
    }

    /** Sets a parameter to a {@code java.time} value. */
    void set(PreparedStatement statement, int place, Temporal value) throws SQLException {
        boolean isInSession = value instanceof OffsetDateTime && database.has(Trait.TIMESTAMP_IS_MOMENT);
        send(statement, place, isInSession ? sessionZone(statement).localTimeOf(Instant.from(value)) : value);
    }

    /** Sets a parameter for a column without a time zone. MySQL's driver may drop the fraction; see {@link #send}. */
    void set(PreparedStatement statement, int place, Timestamp value) throws SQLException {
        if (database == Database.MYSQL && value.getNanos() != 0 && usesJvmZone(statement.getConnection())) {
            send(statement, place, value.toLocalDateTime());
        } else {
            statement.setObject(place, value);
        }
    }

    /**
     * Returns whether MySQL's driver converts timestamps in the JVM's time zone, which {@code connectionTimeZone}
     * changes.
     */
    private boolean usesJvmZone(Connection connection) throws SQLException {
        if (usesJvmZone == null) {
            try (Statement statement = connection.createStatement();
                    ResultSet seasons = statement.executeQuery(
                            "SELECT CAST('2026-01-01' AS DATETIME), CAST('2026-07-01' AS DATETIME)")) {
                usesJvmZone = seasons.next()
                        && Timestamp.valueOf("2026-01-01 00:00:00").equals(seasons.getTimestamp(1))
                        && Timestamp.valueOf("2026-07-01 00:00:00").equals(seasons.getTimestamp(2));
            }
        }
        return usesJvmZone;
    }

    private void send(PreparedStatement statement, int place, Temporal value) throws SQLException {
        // MariaDB 10 announces itself as MySQL 5.5, to which MySQL's driver sends no fractional seconds.
        boolean losesFraction =
                database == Database.MYSQL && (value instanceof LocalDateTime || value instanceof LocalTime);
        boolean losesEra = database == Database.MARIADB && value instanceof LocalDateTime local && local.getYear() < 1;
        if (losesFraction || losesEra) {
            statement.setString(
                    place,
                    value instanceof LocalTime
                            ? DateTimeFormatter.ISO_LOCAL_TIME.format(value)
                            : DateTimeFormatter.ISO_LOCAL_DATE_TIME
                                    .format(value)
                                    .replace('T', ' '));
            return;
        }
        if (isWithoutClasses) {
            setByCalendar(statement, place, value);
            return;
        }
        try {
            statement.setObject(place, value);
        } catch (SQLException refusal) {
            try {
                setByCalendar(statement, place, value);
            } catch (SQLException e) {
                refusal.addSuppressed(e);
                throw refusal;
            }
            isWithoutClasses = true;
        }
    }

    private void setByCalendar(PreparedStatement statement, int place, Temporal value) throws SQLException {
        if (value instanceof LocalDate date) {
            statement.setDate(place, new Date(millis(date.atStartOfDay())), calendar);
        } else if (value instanceof LocalTime time) {
            statement.setTime(place, new Time(TimeUnit.NANOSECONDS.toMillis(time.toNanoOfDay())), calendar);
        } else if (value instanceof LocalDateTime local) {
            Timestamp timestamp = new Timestamp(millis(local));
            timestamp.setNanos(local.get(ChronoField.NANO_OF_SECOND));
            statement.setTimestamp(place, timestamp, calendar);
        } else {
            statement.setTimestamp(place, Timestamp.from(Instant.from(value)), calendar);
        }
    }

    private static long millis(LocalDateTime local) {
        return TimeUnit.SECONDS.toMillis(local.toEpochSecond(ZoneOffset.UTC));
    }

    private static int nanos(Time time) {
        return (int) TimeUnit.MILLISECONDS.toNanos(Math.floorMod(time.getTime(), 1000L));
    }

    private static LocalDateTime local(long millis, int nanos) {
        return LocalDateTime.ofEpochSecond(Math.floorDiv(millis, 1000L), nanos, ZoneOffset.UTC);
    }
}
