package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.jdbc.Database.Trait;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.JDBCType;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends the times that a program's binder sets for MySQL's {@code TIMESTAMP} columns in the {@link SessionZone}, in which they
 * are also read. The driver would send them in the JVM's zone. A time whose column is unknown is accepted if the driver would
 * send the session's local time, and is rejected otherwise. Confined to the task's thread.
 */
final class SessionZoneParameters implements InvocationHandler {

    /** No server has a {@code TIMESTAMP} outside these epoch seconds. */
    private static final long MIN_SECOND = 0;

    private static final long MAX_SECOND = 1L << 32;

    private final PreparedStatement statement;
    private final Map<Integer, ColumnKind> kinds;
    private final DriverTimes times;
    private final @Nullable ZoneId localZone;
    private final boolean isUncertain;
    private final Set<Conversion> verified = new HashSet<>();

    /** Values that the driver converts alike. */
    private record Conversion(Class<?> type, ZoneOffset jvm, ZoneOffset session) {}

    private SessionZoneParameters(
            PreparedStatement statement, Map<Integer, ColumnKind> kinds, Database database, ProgramBinder<?> binder) {
        this.statement = statement;
        this.kinds = kinds;
        this.times = new DriverTimes(database);
        this.localZone = binder.localZone();
        this.isUncertain = binder.isUncertain();
    }

    /** Returns the statement to pass to the binder: the driver's own if no parameter can be for such a column. */
    static PreparedStatement wrap(PreparedStatement statement, String sql, Database database, ProgramBinder<?> binder)
            throws SQLException {
        if (!database.has(Trait.TIMESTAMP_IS_MOMENT)) {
            return statement;
        }
        Map<Integer, ColumnKind> kinds = Map.of();
        ParameterColumns parameters = ParameterColumns.of(sql).orElse(null);
        if (parameters != null) {
            List<SqlColumn> columns = TableColumns.of(statement.getConnection(), parameters.table(), database);
            if (parameters.isOnlyTable()
                    && !columns.isEmpty()
                    && columns.stream()
                            .noneMatch(column -> column.kind() == ColumnKind.MOMENT && parameters.mayUse(column))) {
                return statement;
            }
            kinds = parameters.kinds(columns);
        }
        return (PreparedStatement) Proxy.newProxyInstance(
                SessionZoneParameters.class.getClassLoader(),
                new Class<?>[] {PreparedStatement.class},
                new SessionZoneParameters(statement, kinds, database, binder));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        if (arguments != null
                && (method.getName().equals("setObject") || method.getName().equals("setTimestamp"))
                && arguments[0] instanceof Integer place
                && kinds.getOrDefault(place, ColumnKind.MOMENT) == ColumnKind.MOMENT
                && (arguments.length == 2 || !choosesConversion(arguments[2]))
                && arguments[1] != null
                && set(place, arguments[1])) {
            return null;
        }
        try {
            return method.invoke(statement, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNullElse(e.getCause(), e);
        }
    }

    /** Returns whether the third argument of a setter names a time zone, or asks for a part of the value. */
    private static boolean choosesConversion(@Nullable Object argument) {
        return argument instanceof Calendar
                || argument == JDBCType.DATE
                || argument == JDBCType.TIME
                || (argument instanceof Integer type && (type == Types.DATE || type == Types.TIME));
    }

    /** Sets a parameter that is or may be for a {@code TIMESTAMP}. Returns false if the value is left to the driver. */
    private boolean set(int place, Object value) throws SQLException {
        Instant instant = instantOf(value);
        if (instant == null || instant.getEpochSecond() < MIN_SECOND || instant.getEpochSecond() > MAX_SECOND) {
            return false;
        }
        boolean isKnown = !isUncertain && kinds.containsKey(place);
        ZoneOffset offset = times.sessionZone(statement).rules().getOffset(instant);
        if (value instanceof LocalDateTime local) {
            if (local.atZone(localZoneOrDefault()).getOffset().equals(offset)) {
                times.set(statement, place, local);
                return true;
            }
            if (!isKnown) {
                throw unknownColumn(place);
            }
            if (localZone == null) {
                throw unknownZone(place);
            }
        } else if (!isKnown) {
            requireSentInSessionZone(place, value, instant, offset);
            // The same local time, with the fraction that MySQL's driver may drop.
            times.set(statement, place, LocalDateTime.ofInstant(instant, offset));
            return true;
        }
        times.set(statement, place, instant.atOffset(offset));
        return true;
    }

    private ZoneId localZoneOrDefault() {
        return localZone == null ? ZoneId.systemDefault() : localZone;
    }

    /** Null for a value without a date and time, and for a time that its zone skips, which was not read from a {@code TIMESTAMP}. */
    @SuppressWarnings("JavaUtilDate") // a class that drivers accept
    private @Nullable Instant instantOf(Object value) {
        if (value instanceof Instant || value instanceof OffsetDateTime || value instanceof ZonedDateTime) {
            return Instant.from((Temporal) value);
        }
        if (value instanceof Date date && (date instanceof Timestamp || date.getClass() == Date.class)) {
            return date.toInstant();
        }
        if (value instanceof LocalDateTime local) {
            ZonedDateTime time = local.atZone(localZoneOrDefault());
            return time.toLocalDateTime().equals(local) ? time.toInstant() : null;
        }
        return null;
    }

    /** Asks the server what it receives, because the driver's conversion depends on its settings and on the value's class. */
    private void requireSentInSessionZone(int place, Object value, Instant instant, ZoneOffset offset)
            throws SQLException {
        ZoneOffset jvmOffset = ZoneId.systemDefault().getRules().getOffset(instant);
        if (!verified.add(new Conversion(value.getClass(), jvmOffset, offset))) {
            return;
        }
        try (PreparedStatement echo =
                statement.getConnection().prepareStatement("SELECT TIMESTAMPDIFF(SECOND, '1970-01-01', ?)")) {
            echo.setObject(1, value);
            try (ResultSet received = echo.executeQuery()) {
                long expected = instant.getEpochSecond() + offset.getTotalSeconds();
                if (!received.next() || Math.abs(received.getLong(1) - expected) > 1) { // A fraction may be rounded.
                    verified.clear();
                    throw unknownColumn(place);
                }
            }
        }
    }

    private EngineException unknownColumn(int place) {
        if (isUncertain) {
            return new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the engine cannot determine whether to convert the time in parameter " + place
                            + ", because the database of a"
                            + " query of this session cannot be reached. Try again, or call zone(...) on the writer to store"
                            + " instants. Or give the database session and the JVM the same zone");
        }
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "the engine cannot determine whether parameter " + place
                        + " is for a TIMESTAMP column, where it would be"
                        + " shifted because the session has another time zone. For a TIMESTAMP, write FROM_UNIXTIME(?) and bind"
                        + " epoch seconds; for a DATETIME, bind a String. Or give the session and the JVM the same zone");
    }

    private static EngineException unknownZone(int place) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "the engine cannot determine the time zone of the LocalDateTime in parameter " + place
                        + ", which is for a TIMESTAMP column, because the session's zone is not the JVM's. Set it with zone(...)"
                        + " on the writer; for times that the engine has read, that is ZoneId.systemDefault()");
    }
}
