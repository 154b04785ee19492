package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.jdbc.ConnectionFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A binder copies a {@code TIMESTAMP} from a query that the engine cannot describe. */
@Tag("databases")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MariaDbCopyTest {

    private static final AtomicBoolean IS_DOWN = new AtomicBoolean();

    private final DatabaseServer server = DatabaseServer.mariaDb("UTC");

    MariaDbCopyTest() throws Exception {
        // The server starts without system tables, and procedures need one.
        String procedures = Files.readAllLines(Path.of("/usr/share/mysql/mysql_system_tables.sql")).stream()
                .filter(line -> line.startsWith("CREATE TABLE IF NOT EXISTS proc "))
                .findFirst()
                .orElseThrow();
        TestDatabase.embedded("mariadb", server.url("mariadb", "?user=root"))
                .execute(
                        "create database mysql",
                        "use mysql",
                        procedures,
                        "create database d",
                        "use d",
                        "create table a (v timestamp null)",
                        "create table b like a",
                        "insert into a values ('2026-01-05 10:00')",
                        "create procedure p() select * from a");
    }

    @AfterAll
    void stop() throws IOException {
        server.close();
    }

    /** No JVM has the zone of its sessions. */
    private TestDatabase database(String driver) throws SQLException {
        TestDatabase database =
                TestDatabase.embedded(driver, server.url(driver, "d?user=root&sessionVariables=time_zone='-03:17'"));
        database.execute("delete from b");
        return database;
    }

    private static void copy(Dataset<Map<String, Object>> rows, TestDatabase database) {
        rows.writeJdbc(database.connections())
                .execute("insert into b values (?)", (row, insert) -> insert.setObject(1, row.get("v")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void theResultOfAProcedureIsCopiedExactly(String driver) throws SQLException {
        TestDatabase database = database(driver);
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            copy(session.jdbc(database.connections(), "call p()").maps(), database);
        }
        assertThat(database.number("select count(*) from a natural join b")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void timesAreRejectedWhileTheSourceIsUnreachable(String driver) throws SQLException {
        TestDatabase database = database(driver);
        ConnectionFactory connections = database.connections();
        ConnectionFactory source = () -> {
            if (IS_DOWN.get()) {
                throw new SQLException("Too many connections");
            }
            return connections.open();
        };
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            Dataset<Map<String, Object>> rows =
                    session.jdbc(source, "select * from a").maps().localCheckpoint();
            IS_DOWN.set(true);
            try {
                assertThatThrownBy(() -> copy(rows, database)).hasMessageContaining("cannot be reached");
            } finally {
                IS_DOWN.set(false);
            }
            copy(rows, database);
        }
        assertThat(database.number("select count(*) from a natural join b")).isEqualTo(1);
    }
}
