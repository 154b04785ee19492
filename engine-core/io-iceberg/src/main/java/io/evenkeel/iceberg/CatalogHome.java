package io.evenkeel.iceberg;

import io.evenkeel.internal.iceberg.StoreFileIO;
import io.evenkeel.internal.parquet.TableStorage;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.iceberg.CatalogProperties;
import org.apache.iceberg.CatalogUtil;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.jdbc.JdbcCatalog;
import org.apache.iceberg.rest.RESTCatalog;
import org.apache.iceberg.rest.RESTCatalogProperties;
import org.apache.iceberg.rest.RESTClient;
import org.apache.iceberg.rest.RESTSessionCatalog;
import org.slf4j.LoggerFactory;

/** A table in a catalog of the Iceberg library. Confined to one thread. */
final class CatalogHome implements TableHome {

    private final Catalog catalog;
    private final TableIdentifier table;

    private CatalogHome(Catalog catalog, TableIdentifier table) {
        this.catalog = catalog;
        this.table = table;
    }

    static CatalogHome open(String name, Map<String, String> properties, String table) {
        Map<String, String> all = new HashMap<>(properties);
        // The engine's stores read the data files, so they also serve the metadata, whichever class Spark would use.
        all.put(CatalogProperties.FILE_IO_IMPL, StoreFileIO.class.getName());
        Catalog catalog;
        if (IcebergCatalog.hasType(all, "jdbc", CatalogUtil.ICEBERG_CATALOG_JDBC)) {
            // Other programs cannot resolve a relative location.
            all.computeIfPresent(CatalogProperties.WAREHOUSE_LOCATION, (key, path) -> TableStorage.locate(path));
            catalog = new JdbcCatalog(null, JdbcConnections::new, true);
            catalog.initialize(name, all);
        } else if (IcebergCatalog.hasType(all, "rest", CatalogUtil.ICEBERG_CATALOG_REST)) {
            // Reports are sent in the background, and fail with a stack trace once the connection is closed.
            all.putIfAbsent(RESTCatalogProperties.METRICS_REPORTING_ENABLED, "false");
            catalog = new StoreRestCatalog();
            catalog.initialize(name, all);
        } else {
            catalog = CatalogUtil.buildIcebergCatalog(name, all, null);
        }
        return new CatalogHome(catalog, TableIdentifier.parse(table));
    }

    @Override
    public Optional<Table> load() {
        try {
            return Optional.of(catalog.loadTable(table));
        } catch (NoSuchTableException | NoSuchNamespaceException e) {
            return Optional.empty();
        }
    }

    @Override
    public Transaction create(Schema schema, PartitionSpec spec, Map<String, String> properties) {
        if (table.hasNamespace()
                && catalog instanceof SupportsNamespaces namespaces
                && !namespaces.namespaceExists(table.namespace())) {
            try {
                namespaces.createNamespace(table.namespace());
            } catch (RuntimeException e) {
                if (!namespaces.namespaceExists(table.namespace())) {
                    throw e;
                }
            }
        }
        return catalog.buildTable(table, schema)
                .withPartitionSpec(spec)
                .withProperties(properties)
                .createTransaction();
    }

    @Override
    public void close() {
        try {
            if (catalog instanceof Closeable connection) {
                connection.close();
            }
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(CatalogHome.class).warn("The catalog {} could not be closed", catalog.name(), e);
        }
    }

    /** Ignores the {@code io-impl} of the server, which has precedence over the client's. */
    private static final class StoreRestCatalog extends RESTCatalog {
        @Override
        protected RESTSessionCatalog newSessionCatalog(Function<Map<String, String>, RESTClient> clients) {
            return new RESTSessionCatalog(clients, (context, properties) -> new StoreFileIO());
        }
    }
}
