package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The time zone in which a MySQL or MariaDB session exchanges {@code TIMESTAMP} values. Drivers assume that it is the JVM's. The
 * session's zone is not changed, because that would change the meaning of the program's SQL. Immutable.
 */
record SessionZone(ZoneRules rules) {

    /*
     * A session whose zone is SYSTEM reports only an ambiguous abbreviation, and the server's rules for a named zone may differ from
     * the JVM's. So the rules are taken from the server: its offset in each week since 1970, and each change located by bisection.
     */

    private static final Pattern FIXED = Pattern.compile("[+-]\\d\\d:\\d\\d");
    private static final long WEEK_SECONDS = 7 * 24 * 3600;

    /** The weeks are numbered by three digits of this base, which covers the range of {@code TIMESTAMP}. */
    private static final int BASE = 20;

    /** The offset changes from {@code before} to {@code after} in {@code (from, to]}, in epoch seconds. */
    private record Change(long from, long to, int before, int after) {}

    /** Asks the server. No result may be open on the connection. */
    static SessionZone of(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            String name;
            try (ResultSet result = statement.executeQuery(
                    "SELECT IF(@@time_zone = 'SYSTEM' AND @@system_time_zone = 'UTC', 'UTC', @@time_zone)")) {
                name = result.next() ? result.getString(1) : "";
            }
            boolean isFixed = name.equals("UTC") || FIXED.matcher(name).matches();
            return new SessionZone(isFixed ? ZoneId.of(name).getRules() : sampledRules(statement));
        }
    }

    private static String offsetAt(String epochSecond) {
        return "TIMESTAMPDIFF(SECOND, '1970-01-01', FROM_UNIXTIME(" + epochSecond + ")) - " + epochSecond;
    }

    private static ZoneRules sampledRules(Statement statement) throws SQLException {
        String digit = IntStream.range(0, BASE)
                .mapToObj(n -> "SELECT " + n + " n")
                .collect(Collectors.joining(" UNION ALL ", "(", ")"));
        String weeks = "SELECT (1 + a.n + " + BASE + " * (b.n + " + BASE + " * c.n)) * " + WEEK_SECONDS + " t FROM "
                + digit + " a, " + digit + " b, " + digit + " c";
        List<Change> changes = new ArrayList<>();
        int first = 0;
        try (ResultSet result =
                statement.executeQuery("SELECT t, " + offsetAt("t") + " FROM (" + weeks + ") weeks ORDER BY t")) {
            int last = 0;
            while (result.next()) {
                long time = result.getLong(1);
                int offset = result.getInt(2);
                if (result.wasNull()) {
                    break; // beyond the range of TIMESTAMP
                } else if (time == WEEK_SECONDS) {
                    first = offset;
                } else if (offset != last) {
                    changes.add(new Change(time - WEEK_SECONDS, time, last, offset));
                }
                last = offset;
            }
        }
        while (changes.stream().anyMatch(change -> change.to() - change.from() > 1)) {
            changes = bisect(statement, changes);
        }
        ZoneOffset initial = ZoneOffset.ofTotalSeconds(first);
        return ZoneRules.of(
                initial,
                initial,
                List.of(),
                changes.stream().map(SessionZone::transition).toList(),
                List.of());
    }

    private static List<Change> bisect(Statement statement, List<Change> changes) throws SQLException {
        String offsets = changes.stream()
                .map(change -> offsetAt(Long.toString((change.from() + change.to()) / 2)) + " o")
                .collect(Collectors.joining(", "));
        List<Change> halves = new ArrayList<>();
        try (ResultSet result = statement.executeQuery("SELECT " + offsets)) {
            result.next();
            for (Change change : changes) {
                long middle = (change.from() + change.to()) / 2;
                halves.add(
                        result.getInt(halves.size() + 1) == change.before()
                                ? new Change(middle, change.to(), change.before(), change.after())
                                : new Change(change.from(), middle, change.before(), change.after()));
            }
        }
        return halves;
    }

    private static ZoneOffsetTransition transition(Change change) {
        ZoneOffset before = ZoneOffset.ofTotalSeconds(change.before());
        return ZoneOffsetTransition.of(
                LocalDateTime.ofEpochSecond(change.to(), 0, before), before, ZoneOffset.ofTotalSeconds(change.after()));
    }

    /**
     * Returns the instant that the session shows as a local time, in the JVM's zone.
     *
     * @throws EngineException if there are two
     */
    OffsetDateTime instantOf(LocalDateTime local) {
        if (rules.getValidOffsets(local).size() > 1) {
            throw ambiguous(ErrorCode.MALFORMED_INPUT, local);
        }
        return local.atOffset(rules.getOffset(local))
                .atZoneSameInstant(ZoneId.systemDefault())
                .toOffsetDateTime();
    }

    /**
     * Returns the local time that the session stores as an instant.
     *
     * @throws EngineException if there are two such instants
     */
    LocalDateTime localTimeOf(Instant instant) {
        LocalDateTime local = LocalDateTime.ofInstant(instant, rules.getOffset(instant));
        if (rules.getValidOffsets(local).size() > 1) {
            throw ambiguous(ErrorCode.INVALID_ARGUMENT, local);
        }
        return local;
    }

    /**
     * Returns a local date or time near the bound of a range. It preserves the order of bounds, so that ranges never overlap. It is
     * not one that the zone repeats or skips: the server compares a {@code TIMESTAMP} with such a time by instants in an index and by
     * local times in a row, so that some rows would be in no range.
     */
    Temporal boundOf(Temporal bound) {
        LocalDateTime local = bound instanceof OffsetDateTime moment
                ? LocalDateTime.ofInstant(moment.toInstant(), rules.getOffset(Instant.EPOCH))
                : bound instanceof LocalDate date ? date.atStartOfDay() : LocalDateTime.from(bound);
        ZoneOffsetTransition change = rules.getTransition(local);
        if (change != null) {
            return change.isGap() ? change.getDateTimeAfter() : change.getDateTimeBefore();
        }
        return bound instanceof LocalDate ? bound : local;
    }

    private static EngineException ambiguous(ErrorCode code, LocalDateTime local) {
        return new EngineException(
                code,
                "the TIMESTAMP " + local
                        + " is ambiguous in the session's time zone, where daylight saving time repeats"
                        + " that hour. Use a UTC session: add sessionVariables=time_zone='-00:00' to the JDBC URL");
    }
}
