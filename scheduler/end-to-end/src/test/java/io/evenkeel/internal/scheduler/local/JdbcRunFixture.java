package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JdbcWriter;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Empty tables in each test database, and programs that write numbers to them under a run id. */
@Timeout(300)
abstract class JdbcRunFixture {

    static final int PARTITIONS = 4;
    static final int ROWS = 400;
    static final AtomicInteger COMPUTED = new AtomicInteger();

    @TempDir
    Path directory;

    List<TestDatabase> databases = List.of();

    record Row(long n) {}

    @BeforeEach
    void makeTables() throws SQLException {
        databases = TestDatabase.all(directory);
        for (TestDatabase database : databases) {
            database.execute("CREATE TABLE numbers (n BIGINT)", "CREATE TABLE others (n BIGINT)");
        }
    }

    static Dataset<Long> numbers(EngineSession session) {
        return session.range(0, ROWS).coalesce(PARTITIONS);
    }

    static JdbcWriter<Row> write(Dataset<Long> numbers, TestDatabase database, String run) {
        return numbers.map(Row::new).writeJdbc(database.connections()).runId(run);
    }

    static void assertEachOnce(TestDatabase database) throws SQLException {
        assertThat(database.query("SELECT n FROM numbers ORDER BY n").stream()
                        .map(row -> ((Number) row.get(0)).longValue()))
                .as(database.name())
                .containsExactlyElementsOf(LongStream.range(0, ROWS).boxed().toList());
    }

    /** Writes all partitions but the last, whose rows can't be computed. */
    static void failHalfWay(EngineSession session, TestDatabase database) {
        Dataset<Long> failing = numbers(session).map(n -> {
            if (n == ROWS - 1) {
                throw new EngineException(ErrorCode.MALFORMED_INPUT, "the test's");
            }
            return n;
        });
        String ledger = "SELECT count(*) FROM evenkeel_commits WHERE part >= 0";
        assertThatThrownBy(() -> write(
                                failing.mapPartitionsWithIndex((partition, rows) -> {
                                    if (partition == PARTITIONS - 1) {
                                        awaitOthers(database, ledger);
                                    }
                                    return rows;
                                }),
                                database,
                                "half")
                        .insert("numbers", Row.class))
                .hasMessageContaining("the test's");
    }

    static void awaitOthers(TestDatabase database, String ledger) {
        Awaitility.await()
                .atMost(1, TimeUnit.MINUTES)
                .ignoreExceptions()
                .until(() -> database.number(ledger) == PARTITIONS - 1);
    }
}
