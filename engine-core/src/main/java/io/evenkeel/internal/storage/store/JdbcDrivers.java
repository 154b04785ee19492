package io.evenkeel.internal.storage.store;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.ServiceLoader;

/** Finds the JDBC drivers in the jars of a program, which {@link DriverManager} hides from the engine. Stateless. */
public final class JdbcDrivers {

    private JdbcDrivers() {}

    /** Returns a connection from a driver of the program, or else of the engine. The caller closes it. */
    public static Connection connect(String url, Properties options, ClassLoader program) throws SQLException {
        for (Driver driver : ServiceLoader.load(Driver.class, program)) {
            if (driver.acceptsURL(url)) {
                return driver.connect(url, options);
            }
        }
        return DriverManager.getConnection(url, options);
    }
}
