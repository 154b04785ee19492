package io.evenkeel.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.iceberg.StoreFileIO;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.iceberg.CatalogUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.sqlite.JDBC;

/** Tables in Hadoop, JDBC and REST catalogs. */
@Tag("integration")
class IcebergCatalogTest extends TableFixture {

    record Sale(long id, String note) {}

    private Map<String, String> jdbc(String name) {
        return Map.of(
                "type",
                "jdbc",
                "uri",
                "jdbc:sqlite:" + root.resolve(name + ".db"),
                "warehouse",
                root.resolve(name).toString(),
                "io-impl",
                RestServer.FILE_IO);
    }

    private void createsUpsertsAndReads(IcebergCatalog catalog) {
        assertThatThrownBy(
                        () -> IcebergTables.read(session, catalog, "shop.sales").rows())
                .hasMessageContaining("there is no");
        IcebergTables.write(session.of(List.of(new Sale(1, "old"), new Sale(2, "old"))), catalog, "shop.sales")
                .partitionBy("bucket(2, id)")
                .saveRecords(Sale.class);
        IcebergOutput<Sale> upsert = IcebergTables.write(session.of(List.of(new Sale(2, "new"))), catalog, "shop.sales")
                .upsertBy("id")
                .runId("a");
        assertThat(upsert.saveRecords(Sale.class)).isTrue();
        assertThat(upsert.saveRecords(Sale.class)).isFalse();
        assertThat(IcebergTables.read(session, catalog, "shop.sales")
                        .records(Sale.class)
                        .collect())
                .containsExactlyInAnyOrder(new Sale(1, "old"), new Sale(2, "new"));

        Dataset<Sale> more = session.of(List.of(new Sale(3, "new")));
        assertThatThrownBy(() -> IcebergTables.write(more, catalog, "shop.sales.branch_audit")
                        .mode(SaveMode.APPEND)
                        .saveRecords(Sale.class))
                .hasMessageContaining("only the main branch");
        assertThatThrownBy(() -> IcebergTables.write(more, catalog, "shop.sales.history")
                        .mode(SaveMode.APPEND)
                        .saveRecords(Sale.class))
                .hasMessageContaining("metadata table");
        assertThat(IcebergTables.write(more, catalog, "shop.history").saveRecords(Sale.class))
                .isTrue();
        assertThat(IcebergTables.write(more, catalog, "shop.branch_offices").saveRecords(Sale.class))
                .isTrue();
    }

    @Test
    void aHadoopCatalogSetsThePropertiesOfNewTables() {
        IcebergCatalog catalog = IcebergCatalog.of(
                "lake",
                Map.of(
                        "type", "hadoop",
                        "warehouse", root + "/defaults",
                        "table-default.a", "default",
                        "table-default.b", "default",
                        "table-override.c", "override"));
        IcebergTables.write(session.of(List.of(new Sale(1, "new"))), catalog, "sales")
                .tableProperty("b", "own")
                .tableProperty("c", "own")
                .saveRecords(Sale.class);
        assertThat(load(root + "/defaults/sales").properties())
                .containsAllEntriesOf(Map.of("a", "default", "b", "own", "c", "override"));
    }

    @Test
    void hadoop() {
        createsUpsertsAndReads(IcebergCatalog.of("lake", Map.of("type", "hadoop", "warehouse", root + "/hadoop")));
        assertThat(IcebergTables.read(session, root + "/hadoop/shop/sales")
                        .rows()
                        .count())
                .isEqualTo(2);
        assertThatThrownBy(() -> IcebergTables.write(
                                session.of(List.of(new Sale(3, "new"))), root + "/hadoop/shop/sales#branch_audit")
                        .saveRecords(Sale.class))
                .hasMessageContaining("only the main branch");
    }

    @Test
    void jdbcWhoseTablesAreNotGuessedFromTheirDirectory() {
        createsUpsertsAndReads(IcebergCatalog.of("lake", jdbc("jdbc")));
        assertThatThrownBy(() ->
                        IcebergTables.read(session, root + "/jdbc/shop/sales").rows())
                .hasMessageContaining("belongs to a catalog");
    }

    /** The launcher loads a program's jars apart from the engine's. */
    @Test
    void jdbcWithADriverThatOnlyTheProgramHas() throws IOException {
        Path program = Files.createDirectories(root.resolve("program/META-INF/services"));
        Files.writeString(program.resolve(Driver.class.getName()), ProgramDriver.class.getName());
        Map<String, String> properties = new HashMap<>(jdbc("own"));
        properties.put("uri", "jdbc:program:" + root.resolve("own.db") + "?password=secret");
        IcebergCatalog catalog = IcebergCatalog.of("lake", properties);
        assertThatThrownBy(
                        () -> IcebergTables.read(session, catalog, "shop.sales").rows())
                .hasMessageContaining("No suitable driver")
                .hasMessageNotContaining("secret");

        ClassLoader engine = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {root.resolve("program").toUri().toURL()}, engine)) {
            Thread.currentThread().setContextClassLoader(loader);
            createsUpsertsAndReads(catalog);
        } finally {
            Thread.currentThread().setContextClassLoader(engine);
        }
    }

    /** A driver that {@link java.sql.DriverManager} does not offer. */
    public static final class ProgramDriver extends JDBC {
        @Override
        public boolean acceptsURL(String url) {
            return url.startsWith("jdbc:program:");
        }

        @Override
        public Connection connect(String url, Properties options) throws SQLException {
            return super.connect(url.replace(":program:", ":sqlite:").replace("?password=secret", ""), options);
        }
    }

    @Test
    void rest() throws IOException {
        Map<String, String> backend = new HashMap<>(jdbc("rest"));
        backend.put("io-impl", StoreFileIO.class.getName());
        try (RestServer server = new RestServer(CatalogUtil.buildIcebergCatalog("backend", backend, null))) {
            createsUpsertsAndReads(
                    IcebergCatalog.of("lake", Map.of("type", "rest", "uri", server.uri(), "token", RestServer.TOKEN)));
            assertThat(server.commits()).isEqualTo(2);
            assertThat(server.reports()).isZero();
        }
    }
}
