package io.evenkeel.iceberg;

import io.evenkeel.internal.iceberg.StoreFileIO;
import io.evenkeel.internal.parquet.TableStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.CatalogProperties;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.Transactions;
import org.apache.iceberg.util.PropertyUtil;

/**
 * A table without a catalog, as a Hadoop catalog keeps it, or one metadata file of any table. Immutable.
 *
 * @param catalog the properties of the Hadoop catalog, which may set those of a new table
 */
record DirectoryHome(String location, Map<String, String> catalog) implements TableHome {

    /** Returns whether a path is a metadata file, or a directory whose {@code metadata} has one. */
    static boolean isTable(String location) throws IOException {
        return isMetadataFile(location)
                || !TableStorage.list(location + "/metadata", DirectoryHome::isMetadataFile)
                        .isEmpty();
    }

    static boolean isMetadataFile(String name) {
        return name.endsWith(".metadata.json") || name.endsWith(".metadata.json.gz");
    }

    @Override
    public Optional<Table> load() {
        TableOperations operations = isMetadataFile(location)
                ? new StaticTableOperations(location, new StoreFileIO())
                : new DirectoryOperations(location);
        return operations.current() == null ? Optional.empty() : Optional.of(new BaseTable(operations, location));
    }

    @Override
    public Transaction create(Schema schema, PartitionSpec spec, Map<String, String> properties) {
        try {
            TableStorage.requireNoOtherData(location, Set.of("data", "metadata")::contains);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> all =
                new HashMap<>(PropertyUtil.propertiesWithPrefix(catalog, CatalogProperties.TABLE_DEFAULT_PREFIX));
        all.putAll(properties);
        all.putAll(PropertyUtil.propertiesWithPrefix(catalog, CatalogProperties.TABLE_OVERRIDE_PREFIX));
        TableMetadata metadata = TableMetadata.newTableMetadata(schema, spec, location, all);
        return Transactions.createTableTransaction(location, new DirectoryOperations(location, metadata), metadata);
    }

    @Override
    public void close() {
        // It has no connection.
    }
}
