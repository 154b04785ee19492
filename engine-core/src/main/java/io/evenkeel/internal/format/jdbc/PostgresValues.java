package io.evenkeel.internal.format.jdbc;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the arrays and intervals that PostgreSQL's driver does not map to Java's classes. Stateless. */
final class PostgresValues {

    /** Intervals without months, in the styles {@code postgres} and {@code postgres_verbose}. */
    private static final Pattern INTERVAL =
            Pattern.compile("(?:([+-]?\\d+) days? ?)?(?:([+-]?)(\\d+):(\\d\\d):(\\d\\d(?:\\.\\d+)?))?|0");

    private static final Pattern VERBOSE_INTERVAL = Pattern.compile(
            "@(?: (-?\\d+) days?)?(?: (-?\\d+) hours?)?(?: (-?\\d+) mins?)?(?: (-?[\\d.]+) secs?)?( ago)?|@ 0");

    private PostgresValues() {}

    /** Returns an instant in UTC, or the driver's value for the infinity that it was read from. */
    static OffsetDateTime inUtc(Instant instant) {
        if (!instant.isBefore(OffsetDateTime.MAX.toInstant())) {
            return OffsetDateTime.MAX;
        }
        return instant.isAfter(OffsetDateTime.MIN.toInstant()) ? instant.atOffset(ZoneOffset.UTC) : OffsetDateTime.MIN;
    }

    static boolean isInterval(SqlColumn column) {
        return column.title().equals("interval");
    }

    /**
     * Whether a value must be sent as a literal. The driver sends strings as varchar[], which enums and UUIDs reject, and the
     * server's cast to numeric keeps only 15 digits of a double.
     */
    static boolean needsLiteral(Object[] array, SqlColumn column) {
        Class<?> element = array.getClass().getComponentType();
        return element == String.class
                || (column.title().equals("_numeric") && (element == Double.class || element == Float.class))
                || element == Timestamp.class
                || Temporal.class.isAssignableFrom(element)
                || TemporalAmount.class.isAssignableFrom(element);
    }

    /** Describes the elements of an array column, whose type is named after theirs with a leading underscore. */
    static SqlColumn elementsOf(SqlColumn array) {
        String title = array.title().replaceFirst("^_", "");
        ColumnKind kind = switch (title) {
            case "date" -> ColumnKind.DATE;
            case "time" -> ColumnKind.TIME;
            case "timestamp" -> ColumnKind.TIMESTAMP;
            case "timestamptz" -> ColumnKind.MOMENT;
            default -> ColumnKind.TEXT;
        };
        return new SqlColumn(array.name(), Types.OTHER, title, kind, array.secondDigits(), true);
    }

    /** Returns an array literal; {@code convert} is applied to each element that is not null. */
    static String literal(@Nullable Object[] array, SqlColumn column, UnaryOperator<Object> convert) {
        return Arrays.stream(array)
                .map(element -> element == null ? "NULL" : quoted(convert.apply(element)))
                .collect(Collectors.joining(column.title().equals("_box") ? ";" : ",", "{", "}"));
    }

    private static String quoted(Object element) {
        return '"' + text(element).replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Returns the server's notation, whose years have an era instead of a sign. */
    private static String text(Object element) {
        if (!(element instanceof Temporal time) || !time.isSupported(ChronoField.EPOCH_DAY)) {
            return element.toString();
        }
        LocalDate day = LocalDate.from(time);
        if (day.equals(LocalDate.MAX) || day.equals(LocalDate.MIN)) {
            return day.equals(LocalDate.MAX) ? "infinity" : "-infinity";
        }
        String iso = element.toString();
        return String.format(Locale.ROOT, "%04d", day.get(ChronoField.YEAR_OF_ERA))
                + iso.substring(iso.indexOf('-', 1))
                + (day.getYear() < 1 ? " BC" : "");
    }

    /** Reads a {@code timetz}. Java has no time {@code 24:00}, so that is returned as the server's text. */
    static @Nullable Object timeWithOffset(ResultSet result, int place) throws SQLException {
        OffsetTime time;
        try {
            time = result.getObject(place, OffsetTime.class);
        } catch (DateTimeException e) {
            throw new SQLDataException("the driver cannot read the timetz 24:00 in binary; cast the column to text", e);
        }
        return OffsetTime.MAX.equals(time) ? result.getString(place) : time;
    }

    /**
     * Parses an interval, with days of 24 hours. Returns the text if it has months or another style. The driver's parser is
     * not used, because it ignores what it does not understand.
     */
    static @Nullable Object duration(@Nullable String text) {
        if (text == null) {
            return null;
        }
        Matcher plain = INTERVAL.matcher(text);
        if (plain.matches()) {
            Duration clock = duration(null, plain.group(3), plain.group(4), plain.group(5));
            return duration(plain.group(1), null, null, null)
                    .plus("-".equals(plain.group(2)) ? clock.negated() : clock);
        }
        Matcher verbose = VERBOSE_INTERVAL.matcher(text);
        if (verbose.matches()) {
            Duration length = duration(verbose.group(1), verbose.group(2), verbose.group(3), verbose.group(4));
            return verbose.group(5) == null ? length : length.negated();
        }
        return text;
    }

    private static Duration duration(
            @Nullable String days, @Nullable String hours, @Nullable String minutes, @Nullable String seconds) {
        return Duration.ofDays(days == null ? 0 : Long.parseLong(days))
                .plusHours(hours == null ? 0 : Long.parseLong(hours))
                .plusMinutes(minutes == null ? 0 : Long.parseLong(minutes))
                .plusNanos(
                        seconds == null
                                ? 0
                                : new BigDecimal(seconds).movePointRight(9).longValueExact());
    }
}
