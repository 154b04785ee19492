package io.evenkeel.iceberg;

import io.evenkeel.internal.format.jdbc.JdbcFailures;
import io.evenkeel.internal.storage.store.JdbcDrivers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import org.apache.iceberg.CatalogProperties;
import org.apache.iceberg.jdbc.JdbcCatalog;
import org.apache.iceberg.jdbc.JdbcClientPool;
import org.apache.iceberg.util.PropertyUtil;

/** The connections of a JDBC catalog, whose driver may be in the jars of a submitted program. Thread-safe. */
final class JdbcConnections extends JdbcClientPool {

    private final String uri;
    private final Properties options = new Properties();
    private final ClassLoader program = Thread.currentThread().getContextClassLoader();

    JdbcConnections(Map<String, String> properties) {
        super(properties.get(CatalogProperties.URI), properties);
        this.uri = properties.getOrDefault(CatalogProperties.URI, "");
        options.putAll(PropertyUtil.propertiesWithPrefix(properties, JdbcCatalog.PROPERTY_PREFIX));
    }

    @Override
    protected Connection newClient() {
        try {
            return JdbcDrivers.connect(uri, options, program);
        } catch (SQLException e) {
            throw JdbcFailures.of("connecting to the database of the Iceberg catalog", e);
        }
    }
}
