package io.evenkeel.internal.format.jdbc;

import io.evenkeel.jdbc.SqlBinder;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * A binder that a program has supplied, and whose times {@link SessionZoneParameters} converts. Immutable.
 *
 * @param localZone the zone of local times that the program has set, or null
 * @param isUncertain whether it is unknown if times must be converted, so that they are rejected where that matters
 */
record ProgramBinder<T>(
        SqlBinder<? super T> binder, @Nullable ZoneId localZone, boolean isUncertain) implements SqlBinder<T> {

    @Override
    public void bind(T row, PreparedStatement statement) throws SQLException {
        binder.bind(row, statement);
    }
}
