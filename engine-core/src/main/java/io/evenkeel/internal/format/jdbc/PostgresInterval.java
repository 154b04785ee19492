package io.evenkeel.internal.format.jdbc;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The value of a PostgreSQL {@code interval}. The driver's parser ignores what it does not understand. Immutable. */
record PostgresInterval(long months, long days, Duration time) {

    /** The styles {@code postgres} and {@code postgres_verbose}, the driver's text, and {@code sql_standard} without a date. */
    private static final Pattern WORDS = Pattern.compile("(?:@ )?(?:0|(?:([+-]?\\d+) years? ?)?(?:([+-]?\\d+) mons? ?)?"
            + "(?:([+-]?\\d+) days? ?)?(?:(-?\\d+) hours? ?)?(?:(-?\\d+) mins? ?)?(?:(-?[\\d.]+) secs? ?)?"
            + "(?:([+-]?)(\\d+):(\\d\\d):([\\d.]+))?(ago)?)");

    /** The style {@code iso_8601}. Its groups are the first six of {@link #WORDS}. */
    private static final Pattern ISO = Pattern.compile(
            "P(?:(-?\\d+)Y)?(?:(-?\\d+)M)?(?:(-?\\d+)D)?(?:T(?:(-?\\d+)H)?(?:(-?\\d+)M)?(?:(-?[\\d.]+)S)?)?");

    /** Returns an interval as a duration with days of 24 hours, or its text if it has months or an unknown style. */
    static @Nullable Object duration(@Nullable String text) {
        return text == null
                ? null
                : parse(text)
                        .filter(interval -> interval.months == 0)
                        .<Object>map(interval -> interval.time.plusDays(interval.days))
                        .orElse(text);
    }

    /** Reads the driver's object if that has the value of the column, and otherwise the server's text. */
    static @Nullable Object read(ResultSet result, int place) throws SQLException {
        String text = result.getString(place);
        Optional<PostgresInterval> exact = text == null ? Optional.empty() : parse(text);
        if (exact.isEmpty()) {
            return text;
        }
        try {
            Object given = result.getObject(place);
            return exact.equals(parse(String.valueOf(given))) ? given : text;
        } catch (SQLException | IllegalArgumentException e) {
            return text; // The driver's fields are too small.
        }
    }

    private static Optional<PostgresInterval> parse(String text) {
        boolean isIso = text.startsWith("P");
        Matcher fields = (isIso ? ISO : WORDS).matcher(text);
        if (!fields.matches()) {
            return Optional.empty();
        }
        Duration time = time(fields, 4);
        if (!isIso) {
            time = "-".equals(fields.group(7)) ? time.minus(time(fields, 8)) : time.plus(time(fields, 8));
        }
        int sign = text.endsWith("ago") ? -1 : 1;
        return Optional.of(new PostgresInterval(
                sign * (12 * whole(fields, 1) + whole(fields, 2)),
                sign * whole(fields, 3),
                sign < 0 ? time.negated() : time));
    }

    private static Duration time(Matcher fields, int hoursGroup) {
        String seconds = fields.group(hoursGroup + 2);
        return Duration.ofHours(whole(fields, hoursGroup))
                .plusMinutes(whole(fields, hoursGroup + 1))
                .plusNanos(
                        seconds == null
                                ? 0
                                : new BigDecimal(seconds).movePointRight(9).longValue());
    }

    private static long whole(Matcher fields, int group) {
        return fields.group(group) == null ? 0 : Long.parseLong(fields.group(group));
    }
}
