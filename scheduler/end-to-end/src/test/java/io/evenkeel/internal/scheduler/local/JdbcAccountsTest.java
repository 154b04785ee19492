package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Accounts that may insert into a table, and nothing else. */
@Timeout(120)
@Tag("integration")
class JdbcAccountsTest {

    @TempDir
    private Path directory;

    private final String writer =
            "W" + UUID.randomUUID().toString().substring(0, 8).toUpperCase(Locale.ROOT);

    record Event(int id, LocalDateTime since, LocalTime clock) {}

    private static Event event(int id, TestDatabase database) {
        boolean hasSecondsOnly = database.name().equals("Derby");
        return new Event(
                id,
                LocalDateTime.parse("1899-12-31T23:59:59.123456789").truncatedTo(database.precision()),
                LocalTime.parse("02:30:00.987654321")
                        .truncatedTo(hasSecondsOnly ? ChronoUnit.SECONDS : database.precision()));
    }

    /** The same database for an account of its own, which is made. */
    private TestDatabase forWriter(TestDatabase database) throws SQLException {
        String url = switch (database.name()) {
            case "H2" -> {
                database.execute("CREATE USER " + writer + " PASSWORD 'pw'");
                yield database.url().replace(";DB_CLOSE_DELAY=-1", "") + ";USER=" + writer + ";PASSWORD=pw";
            }
            case "HSQLDB" -> {
                database.execute("CREATE USER " + writer + " PASSWORD 'pw'");
                yield database.url() + ";user=" + writer + ";password=pw";
            }
            case "Derby" -> {
                database.execute(
                        "CALL SYSCS_UTIL.SYSCS_SET_DATABASE_PROPERTY(" + "'derby.database.sqlAuthorization', 'true')");
                restart(database);
                database.execute("CREATE SCHEMA " + writer); // It may do anything in one that it has made.
                yield database.url() + ";user=" + writer;
            }
            case "MariaDB" -> {
                database.execute("CREATE USER " + writer + " IDENTIFIED BY 'pw'");
                yield database.url().replaceAll("[?].*", "?user=" + writer + "&password=pw");
            }
            default -> {
                String schema = database.url().replaceAll(".*currentSchema=", "");
                database.execute("CREATE USER " + writer, "GRANT USAGE ON SCHEMA " + schema + " TO " + writer);
                yield database.url() + "&user=" + writer.toLowerCase(Locale.ROOT);
            }
        };
        return new TestDatabase(database.name(), url, "\"", database.precision(), true, Map.of());
    }

    /** Derby looks at who may do what from the next start on. */
    private static void restart(TestDatabase database) {
        String stop = database.url().replace("create=true", "shutdown=true");
        assertThatThrownBy(() -> DriverManager.getConnection(stop).close()).hasMessageContaining("shutdown");
    }

    @Test
    void anAccountThatMayOnlyInsertWritesWithTheLedgerThatTheErrorSays() throws SQLException {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            for (TestDatabase database : TestDatabase.all(directory)) {
                if (!database.name().equals("SQLite")) { // has no accounts
                    check(cluster.session(), database, forWriter(database));
                }
            }
        }
    }

    private void check(EngineSession session, TestDatabase database, TestDatabase restricted) throws SQLException {
        String table = database.name().equals("Derby") ? "APP.events" : "events";
        database.execute(
                "CREATE TABLE " + table + " (id INTEGER, since " + database.type("TIMESTAMP(9)") + ", clock "
                        + database.type("TIME(9)") + ")",
                "GRANT INSERT ON " + table + " TO " + writer);
        Dataset<Event> first = session.of(List.of(event(1, database), event(2, database)));
        EngineException refused = catchThrowableOfType(
                EngineException.class,
                () -> first.writeJdbc(restricted.connections()).insert(table, Event.class));
        assertThat(refused).as(database.name()).hasMessageContaining("withoutLedger()");
        assertThat(first.writeJdbc(restricted.connections()).withoutLedger().insert(table, Event.class))
                .isEqualTo(2);

        String definition = String.valueOf(refused.getMessage())
                .lines()
                .filter(line -> line.startsWith("    CREATE TABLE"))
                .findFirst()
                .orElseThrow()
                .strip();
        String ledger = definition.split(" ")[2];
        database.execute(definition, "GRANT SELECT, INSERT, DELETE ON " + ledger + " TO " + writer);
        session.of(List.of(event(3, database)))
                .writeJdbc(restricted.connections())
                .insert(table, Event.class);
        assertThat(session.jdbc(database.connections(), "SELECT * FROM " + table + " ORDER BY id")
                        .records(Event.class)
                        .collect())
                .as(database.name())
                .containsExactly(event(1, database), event(2, database), event(3, database));
        assertThat(database.query("SELECT * FROM " + ledger)).isEmpty();
    }
}
