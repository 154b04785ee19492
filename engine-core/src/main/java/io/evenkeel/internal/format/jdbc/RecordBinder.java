package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.record.RowClass;
import io.evenkeel.jdbc.SqlBinder;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sets the parameters of a statement to the components of records, in their order. Confined to the task's thread once
 * it is used; each task has its own.
 */
final class RecordBinder<T> implements SqlBinder<T> {

    /** A batch ends early when its strings and byte arrays have this total length, because the driver holds all of it. */
    private static final long MAX_BATCH_LENGTH = 8 << 20;

    private final RowClass type;
    private final List<ParameterValue> parameters;
    private final Database database;
    private transient @Nullable Access access;
    private transient long batchLength;

    private record Access(List<RecordField> fields, DriverTimes times) {}

    /**
     * A binder of the records of a class.
     *
     * @param parameters one for each component
     */
    RecordBinder(RowClass type, List<ParameterValue> parameters, Database database) {
        this.database = database;
        this.type = type;
        this.parameters = List.copyOf(parameters);
    }

    @Override
    public void bind(T row, PreparedStatement statement) throws SQLException {
        Access found = access;
        if (found == null) {
            found = new Access(RecordField.of(type), new DriverTimes(database));
            access = found;
        }
        for (int i = 0; i < found.fields().size(); i++) {
            ParameterValue parameter = parameters.get(i);
            Object value = found.fields().get(i).value(row, parameter.column());
            batchLength +=
                    value instanceof String text ? text.length() : value instanceof byte[] bytes ? bytes.length : 0;
            parameter.set(statement, i + 1, value, found.times());
        }
    }

    /** Returns whether the rows bound since {@link #startBatch} are large enough to be sent. */
    boolean isBatchFull() {
        return batchLength >= MAX_BATCH_LENGTH;
    }

    void startBatch() {
        batchLength = 0;
    }
}
