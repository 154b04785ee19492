package io.evenkeel.jdbc;

import java.io.Serializable;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Binds the parameters of a prepared statement for one row. The binder is serialized with the tasks. */
@FunctionalInterface
public interface SqlBinder<T> extends Serializable {

    void bind(T row, PreparedStatement statement) throws SQLException;
}
