package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.format.jdbc.Database.Trait;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sends the instants that a program's binder sets for MySQL's {@code TIMESTAMP} columns in the {@link SessionZone}, in which
 * they are also read. The driver would send them in the JVM's zone. Confined to the task's thread.
 *
 * @param parameters those that stand for {@code TIMESTAMP} columns
 * @param localZone as in {@link ProgramBinder}
 */
record SessionZoneParameters(
        PreparedStatement statement,
        List<Integer> parameters,
        DriverTimes times,
        @Nullable ZoneId localZone) implements InvocationHandler {

    /** Returns the statement to pass to the binder: the driver's own if no parameter is for such a column. */
    static PreparedStatement wrap(
            PreparedStatement statement, String sql, Database database, @Nullable ZoneId localZone)
            throws SQLException {
        ParameterColumns columns = database.has(Trait.TIMESTAMP_IS_MOMENT)
                ? ParameterColumns.of(sql).orElse(null)
                : null;
        if (columns == null) {
            return statement;
        }
        Connection connection = statement.getConnection();
        List<Integer> parameters =
                columns.parametersOf(ColumnKind.MOMENT, TableColumns.of(connection, columns.table(), database));
        return parameters.isEmpty()
                ? statement
                : (PreparedStatement) Proxy.newProxyInstance(
                        SessionZoneParameters.class.getClassLoader(),
                        new Class<?>[] {PreparedStatement.class},
                        new SessionZoneParameters(statement, parameters, new DriverTimes(database), localZone));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        if (arguments != null
                && (method.getName().equals("setObject") || method.getName().equals("setTimestamp"))
                && arguments[0] instanceof Integer place
                && parameters.contains(place)
                && !(arguments[arguments.length - 1] instanceof Calendar)) {
            ZonedDateTime time = timeOf(arguments[1]);
            if (time != null
                    && !times.sessionZone(statement)
                            .rules()
                            .getOffset(time.toInstant())
                            .equals(time.getOffset())) {
                times.set(statement, place, time.toOffsetDateTime());
                return null;
            }
        }
        try {
            return method.invoke(statement, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNullElse(e.getCause(), e);
        }
    }

    /** Returns the instant of a value, with the local time that the driver would send; null if it is left to the driver. */
    @SuppressWarnings("JavaUtilDate") // a class that drivers accept
    private @Nullable ZonedDateTime timeOf(@Nullable Object value) {
        ZoneId jvmZone = ZoneId.systemDefault();
        if (value instanceof Instant || value instanceof OffsetDateTime || value instanceof ZonedDateTime) {
            return Instant.from((Temporal) value).atZone(jvmZone);
        }
        if (localZone == null) {
            return null; // Programs use the classes below for local times of the session.
        }
        if (value instanceof Date date && (date instanceof Timestamp || date.getClass() == Date.class)) {
            return date.toInstant().atZone(jvmZone);
        }
        // A time that the zone skips was not read from a TIMESTAMP.
        return value instanceof LocalDateTime local
                        && !localZone.getRules().getValidOffsets(local).isEmpty()
                ? local.atZone(localZone)
                : null;
    }
}
