package io.evenkeel.jdbc;

import java.io.Serializable;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Opens database connections, for example {@code () -> DriverManager.getConnection(url, user, password)}. The factory
 * is sent to the executors, which open one connection per partition. It must be thread-safe.
 */
@FunctionalInterface
public interface ConnectionFactory extends Serializable {

    /** Opens a new connection, which the engine closes. */
    Connection open() throws SQLException;
}
