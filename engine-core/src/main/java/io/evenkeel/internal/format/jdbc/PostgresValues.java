package io.evenkeel.internal.format.jdbc;

import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.DateTimeException;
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
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the arrays and times that PostgreSQL's driver does not map to Java's classes. Stateless. */
final class PostgresValues {

    private static final Set<String> GEOMETRY = Set.of("point", "line", "lseg", "box", "path", "polygon", "circle");

    private PostgresValues() {}

    /** Returns an instant in UTC, or the driver's value for the infinity that it was read from. */
    static OffsetDateTime inUtc(Instant instant) {
        if (!instant.isBefore(OffsetDateTime.MAX.toInstant())) {
            return OffsetDateTime.MAX;
        }
        return instant.isAfter(OffsetDateTime.MIN.toInstant()) ? instant.atOffset(ZoneOffset.UTC) : OffsetDateTime.MIN;
    }

    static boolean isGeometry(SqlColumn column) {
        return GEOMETRY.contains(column.title());
    }

    static boolean isInterval(SqlColumn column) {
        return column.title().equals("interval");
    }

    /**
     * Returns whether a value must be sent as a literal. The driver sends strings as varchar[], which enums and UUIDs
     * reject, and the server's cast to numeric keeps only 15 digits of a double.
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
}
