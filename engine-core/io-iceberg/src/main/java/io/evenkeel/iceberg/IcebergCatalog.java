package io.evenkeel.iceberg;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.parquet.TableStorage;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.CatalogUtil;

/** The name and properties of an Iceberg catalog. Each read or write opens its own connection. Immutable. */
public final class IcebergCatalog {

    private final String name;
    private final Map<String, String> properties;

    private IcebergCatalog(String name, Map<String, String> properties) {
        this.name = name;
        this.properties = Map.copyOf(properties);
    }

    /**
     * Describes a catalog by Iceberg's own properties, as Spark has them below {@code spark.sql.catalog.NAME}.
     *
     * @param name the name under which a JDBC catalog stores its tables
     * @param properties {@code type} ({@code rest}, {@code jdbc} or {@code hadoop}) or {@code catalog-impl}, and
     *     those that it accepts, such as {@code uri} and {@code warehouse}
     */
    public static IcebergCatalog of(String name, Map<String, String> properties) {
        if (!properties.containsKey("type") && !properties.containsKey("catalog-impl")) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the catalog '" + name + "' needs the property 'type' (rest, jdbc or hadoop) or 'catalog-impl'");
        }
        return new IcebergCatalog(name, properties);
    }

    TableAddress address(String table) {
        if (Arrays.stream(table.split("\\.", -1)).anyMatch(part -> part.isEmpty() || part.contains("/"))) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "'" + table + "' is not a table name such as sales.orders");
        }
        // A name of one part is more likely a namespace, and a REST catalog rejects it as a table.
        Optional<TableAddress> versionOf = TableAddress.withoutVersion(table, '.')
                .filter(owner -> owner.contains("."))
                .map(this::address);
        if (!hasType(properties, "hadoop", CatalogUtil.ICEBERG_CATALOG_HADOOP)) {
            return new TableAddress(name + "." + table, () -> CatalogHome.open(name, properties, table), versionOf);
        }
        String warehouse = properties.get("warehouse");
        if (warehouse == null) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "the Hadoop catalog '" + name + "' needs the property 'warehouse'");
        }
        String location = TableStorage.locate(warehouse + "/" + table.replace('.', '/'));
        return new TableAddress(location, () -> new DirectoryHome(location, properties), versionOf);
    }

    /** Returns whether properties select a kind of catalog, by its type or its class. */
    static boolean hasType(Map<String, String> properties, String type, String className) {
        return type.equalsIgnoreCase(properties.get("type")) || className.equals(properties.get("catalog-impl"));
    }

    /** Returns the name. The properties may contain credentials. */
    @Override
    public String toString() {
        return name;
    }
}
