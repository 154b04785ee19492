package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.error.Thrown;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Names that need quotes, and ledger entries that depend on names. */
@Timeout(120)
@Tag("integration")
class JdbcNamesTest {

    private final TestDatabase database =
            TestDatabase.embedded("H2", "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final EngineSession session =
            EngineSession.builder().master("local[2]").build();

    record Row(long n) {}

    @AfterEach
    void close() {
        session.close();
    }

    private long insert(String table) {
        return session.range(0, 10)
                .map(Row::new)
                .writeJdbc(database.connections())
                .runId("r")
                .insert(table, Row.class);
    }

    @Test
    void labelsWithQuotesAndQueriesWithSemicolons() throws SQLException {
        database.execute("CREATE TABLE t (\"n\"\"\" BIGINT)");
        assertThat(insert("t")).isEqualTo(10);
        for (String end : List.of(";", " ; -- done\n", "; /* done */ ;", " WHERE ';--' = ';--'")) {
            assertThat(session.jdbc(database.connections(), "SELECT * FROM t" + end)
                            .cut("n\"", 0, 9, 3)
                            .records(Row.class)
                            .count())
                    .as(end)
                    .isEqualTo(10);
        }
        assertThatThrownBy(() -> session.jdbc(database.connections(), "SELECT * FROM t")
                        .cut("other", 0, 9, 3)
                        .maps()
                        .count())
                .hasMessageContaining("\"OTHER\" not found");
    }

    @Test
    void duplicateLabelsAreRejectedWhereASubqueryRenamesThem() {
        var connections =
                TestDatabase.embedded("SQLite", "jdbc:sqlite::memory:").connections();
        var twice = session.jdbc(connections, "SELECT 1 AS n, 2 AS n, 3 AS k").cut("k", 0, 9, 3);
        assertThatThrownBy(() -> twice.records(Row.class).collect()).hasMessageContaining("several columns named 'n'");
        assertThatThrownBy(() -> twice.maps().collect()).hasMessageContaining("several columns named 'n'");
        assertThat(session.jdbc(connections, "SELECT 1 AS k, 2 AS k, 3 AS n; -- done")
                        .cut("n", 0, 9, 3)
                        .records(Row.class)
                        .collect())
                .containsExactly(new Row(3));
    }

    @Test
    void aRunOfAnotherSchemaThatSharesTheLedgerIsRejected() throws SQLException {
        database.execute("CREATE TABLE t (n BIGINT)", "CREATE SCHEMA other", "CREATE TABLE other.t (n BIGINT)");
        assertThat(insert("t")).isEqualTo(10);
        var writer = session.range(0, 10)
                .map(Row::new)
                .writeJdbc(TestDatabase.embedded("H2", database.url() + ";SCHEMA=other")
                        .connections())
                .ledger("public.evenkeel_commits");
        assertThatThrownBy(() -> writer.runId("r").insert("t", Row.class)).hasMessageContaining("another schema");
        assertThat(writer.runId("s").insert("t", Row.class)).isEqualTo(10);
        assertThat(insert("t")).isZero();
    }

    @Test
    void tablesThatDifferInCaseHaveRunsOfTheirOwn() throws SQLException {
        database.execute(
                "CREATE TABLE \"Orders\" (n BIGINT)",
                "CREATE TABLE \"orders\" (n BIGINT)",
                "CREATE TABLE plain (n BIGINT)");
        assertThat(Stream.of("\"Orders\"", "\"orders\"", "\"orders\"", "\"Orders\"", "plain", "PLAIN")
                        .map(this::insert))
                .containsExactly(10L, 10L, 0L, 0L, 10L, 0L);
    }

    /** The rows are those of a finished run with one partition, as releases without the note of the table wrote them. */
    @Test
    void aRunInAnOldLedgerIsFound() throws SQLException {
        database.execute(
                "CREATE TABLE \"Orders\" (n BIGINT)",
                "CREATE TABLE evenkeel_commits (run VARCHAR(36) NOT NULL, part INTEGER NOT NULL, PRIMARY KEY (run, part))");
        for (int part : new int[] {0, 0x80000000, 0x90000001, 0xA0000007, 0xB0000000}) {
            database.execute("INSERT INTO evenkeel_commits VALUES ('r-492413d598524fb8', " + part + ")");
        }
        assertThat(insert("\"Orders\"")).isZero();
    }

    @Test
    void aPasswordInTheUrlIsNotShown() {
        assertThatThrownBy(() -> session.jdbc(
                                () -> DriverManager.getConnection("jdbc:none:shop?password=" + "x7Tq"), "SELECT 1")
                        .maps()
                        .count())
                .hasMessageContaining("No suitable driver found for jdbc:none:")
                .satisfies(e -> assertThat(Thrown.of(e).stackTrace()).doesNotContain("x7Tq"));
    }
}
