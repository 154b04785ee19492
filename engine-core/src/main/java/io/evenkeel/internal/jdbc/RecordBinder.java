package io.evenkeel.internal.jdbc;

import io.evenkeel.jdbc.SqlBinder;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sets the question marks of a statement to the components of records, in their order. Confined to the task's thread once it
 * is used; each task has its own.
 */
final class RecordBinder<T> implements SqlBinder<T> {

    private final Class<T> type;
    private final List<ParameterValue> parameters;
    private transient @Nullable Access access;

    private record Access(List<RecordField> fields, DriverTimes times) {}

    /**
     * A binder of the records of a class.
     *
     * @param parameters one for each component
     */
    RecordBinder(Class<T> type, List<ParameterValue> parameters) {
        this.type = type;
        this.parameters = List.copyOf(parameters);
    }

    @Override
    public void bind(T row, PreparedStatement statement) throws SQLException {
        Access found = access;
        if (found == null) {
            found = new Access(RecordField.of(type), new DriverTimes());
            access = found;
        }
        for (int i = 0; i < found.fields().size(); i++) {
            parameters
                    .get(i)
                    .set(
                            statement,
                            i + 1,
                            found.fields().get(i).value(row, parameters.get(i).column()),
                            found.times());
        }
    }
}
