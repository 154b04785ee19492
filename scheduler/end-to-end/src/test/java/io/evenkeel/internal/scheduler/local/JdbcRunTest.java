package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JdbcWriter;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.QuickJvm;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs that are started again with the run id of a run that was finished, failed or killed. */
@Tag("integration")
class JdbcRunTest extends JdbcRunFixture {

    @Test
    void aFinishedRunWritesNothing() throws SQLException {
        try (TestCluster cluster = TestCluster.of(2, 2, directory)) {
            EngineSession session = cluster.session();
            for (TestDatabase database : databases) {
                Dataset<Long> numbers = numbers(session);
                assertThat(write(numbers, database, "a").insert("numbers", Row.class))
                        .isEqualTo(ROWS);
                assertThat(write(numbers, database, "a").insert("numbers", Row.class))
                        .isZero();
                assertThat(write(session.range(0, 5), database, "a").insert("numbers", Row.class))
                        .as("whatever the rows are")
                        .isZero();
                assertEachOnce(database);
                assertThat(write(numbers, database, "a").insert("others", Row.class))
                        .as("another table")
                        .isEqualTo(ROWS);
                assertThat(write(numbers, database, "A").insert("others", Row.class))
                        .as("another run, though some databases take its name for the same")
                        .isEqualTo(ROWS);
            }
        }
    }

    @Test
    void aRunThatFailedWritesWhatIsMissing() throws SQLException {
        try (TestCluster cluster = TestCluster.of(1, PARTITIONS, directory)) {
            EngineSession session = cluster.session();
            for (TestDatabase database : databases) {
                failHalfWay(session, database);
                assertThat(database.number("SELECT count(*) FROM numbers"))
                        .as(database.name())
                        .isEqualTo(ROWS - ROWS / PARTITIONS);
                // The functions are others, which nobody can see; the plan must be as long.
                Dataset<Long> same = numbers(session).map(n -> n).mapPartitionsWithIndex((partition, rows) -> rows);
                assertThat(write(same, database, "half").insert("numbers", Row.class))
                        .isEqualTo(ROWS / PARTITIONS);
                assertEachOnce(database);
            }
        }
    }

    private static Dataset<Long> hotGroups(EngineSession session) {
        return numbers(session).keyBy(n -> n % 4 == 0 ? n : -1).groupByKey().flatMap(Pair::value);
    }

    /** Writes the first partitions of one plan on many slots, and resumes it on few, where no hot key is split. */
    private void resumeOnFewerSlots(TestDatabase database, UnaryOperator<Dataset<Long>> plan) throws SQLException {
        database.execute("DELETE FROM numbers");
        String run = UUID.randomUUID().toString();
        for (int slots : List.of(16, 2)) {
            try (TestCluster cluster = TestCluster.of(
                    1,
                    slots,
                    directory,
                    "evenkeel.default.parallelism",
                    "8",
                    "evenkeel.adaptive.split.minRecords",
                    "10")) {
                Dataset<Long> rows = plan.apply(hotGroups(cluster.session()))
                        .repartition(PARTITIONS)
                        .mapPartitionsWithIndex((partition, numbers) -> {
                            if (slots > 2 && partition == PARTITIONS - 1) {
                                awaitRows(database);
                                throw new EngineException(ErrorCode.MALFORMED_INPUT, "the test's");
                            }
                            return numbers;
                        });
                if (slots > 2) {
                    assertThatThrownBy(() -> write(rows, database, run).insert("numbers", Row.class))
                            .hasMessageContaining("the test's");
                } else {
                    write(rows, database, run).insert("numbers", Row.class);
                }
            }
        }
    }

    private static void awaitRows(TestDatabase database) {
        Awaitility.await()
                .atMost(1, TimeUnit.MINUTES)
                .ignoreExceptions()
                .until(() -> database.number("SELECT count(*) FROM numbers") > 0);
    }

    @Test
    void runsAreResumedHoweverAHotGroupWasSplit() throws SQLException {
        TestDatabase database = databases.get(0);
        List<UnaryOperator<Dataset<Long>>> plans = List.of(
                rows -> rows,
                Dataset::cache,
                rows -> rows.keyBy(n -> n % 3).partitionByHash().values());
        for (UnaryOperator<Dataset<Long>> plan : plans) {
            resumeOnFewerSlots(database, plan);
            assertEachOnce(database);
        }
    }

    @Test
    void eachStatementHasRunsOfItsOwn() throws SQLException {
        TestDatabase database = databases.get(0);
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            JdbcWriter<Long> writer =
                    numbers(cluster.session()).writeJdbc(database.connections()).runId("s");
            String insert = "INSERT INTO numbers VALUES (?)";
            assertThat(writer.execute(insert, (n, statement) -> statement.setLong(1, n)))
                    .isEqualTo(ROWS);
            assertThat(writer.execute(insert, (n, statement) -> statement.setLong(1, n)))
                    .isZero();
            assertEachOnce(database);
            assertThatThrownBy(() ->
                            writer.execute("INSERT INTO others VALUES (?)", (n, statement) -> statement.setLong(1, n)))
                    .hasMessageContaining("the run 's' was written with another statement");
            assertThatThrownBy(() -> writer.withoutLedger().insert("numbers", Long.class))
                    .hasMessageContaining("needs a ledger");
            assertThatThrownBy(() -> writer.runId(" ")).isInstanceOf(EngineException.class);
        }
    }

    /** A run that failed before it wrote anything is as if it had not been: it may go on with other rows. */
    @Test
    void whatHasWrittenNothingIsForgotten() throws SQLException {
        TestDatabase database = databases.get(0);
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Long> numbers = numbers(cluster.session());
            assertThatThrownBy(() -> write(numbers, database, "early").insert("nowhere", Row.class))
                    .hasMessageContaining("NOWHERE");
            assertThat(database.query("SELECT * FROM evenkeel_commits")).isEmpty();
        }
    }

    @Test
    void programsThatRunAtOnceWriteEachRowOnce() throws Exception {
        ExecutorService programs = Executors.newFixedThreadPool(3);
        try (TestCluster cluster = TestCluster.of(2, 3, directory)) {
            for (TestDatabase database : databases) {
                List<Future<Long>> runs = new ArrayList<>();
                for (int i = 0; i < 3; i++) {
                    runs.add(programs.submit(() ->
                            write(numbers(cluster.session()), database, "both").insert("numbers", Row.class)));
                }
                for (Future<Long> run : runs) {
                    run.get();
                }
                assertEachOnce(database);
            }
        } finally {
            programs.shutdownNow();
        }
    }

    /** A program of its own: writes the numbers, and waits in the last partition for a file. */
    public static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            TestDatabase database = TestDatabase.embedded(arguments[0], arguments[1]);
            String gate = arguments[2];
            try (EngineSession session = EngineSession.builder().build()) {
                Dataset<Long> numbers = numbers(session).mapPartitionsWithIndex((partition, rows) -> {
                    if (partition == PARTITIONS - 1) {
                        Awaitility.await().atMost(2, TimeUnit.MINUTES).until(() -> Files.exists(Path.of(gate)));
                    }
                    return rows;
                });
                write(numbers, database, "killed").insert("numbers", Row.class);
            }
        }
    }

    @Test
    void aProgramThatIsKilledAndStartedAgainWritesEachRowOnce() throws Exception {
        TestDatabase database = TestDatabase.embedded(
                "SQLite", "jdbc:sqlite:" + directory.resolve(UUID.randomUUID() + ".db") + "?busy_timeout=60000");
        database.execute("CREATE TABLE numbers (n BIGINT)");
        Path gate = directory.resolve("gate");
        Process first = start(database, gate);
        awaitOthers(database, "SELECT count(*) FROM evenkeel_commits WHERE part >= 0");
        first.destroyForcibly().waitFor();
        assertThat(database.number("SELECT count(*) FROM numbers")).isBetween(1L, ROWS - 1L);
        Files.createFile(gate);
        for (int starts = 0; starts < 2; starts++) {
            Process again = start(database, gate);
            assertThat(again.waitFor())
                    .as(Files.readString(directory.resolve("log")))
                    .isZero();
            assertEachOnce(database);
        }
    }

    private Process start(TestDatabase database, Path gate) throws Exception {
        return new ProcessBuilder(QuickJvm.command(
                        "-Xmx256m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        database.name(),
                        database.url(),
                        gate.toString()))
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(directory.resolve("log").toFile()))
                .start();
    }

    @Test
    @SuppressWarnings("NullAway") // null keys
    void aRunResumesOnAnotherNumberOfCores() throws SQLException {
        TestDatabase database = databases.get(0);
        List<UnaryOperator<Dataset<Long>>> plans = List.of(
                rows -> rows.keyBy(n -> n).reduceByKey(Long::sum).values().repartition(PARTITIONS),
                rows -> rows.sortBy(n -> -n)
                        .keyBy(n -> n % 3 == 0 ? Long.valueOf(n) : null)
                        .leftOuterJoin(rows.keyBy(n -> n))
                        .withPartitions(PARTITIONS)
                        .values()
                        .map(Pair::key));
        for (UnaryOperator<Dataset<Long>> plan : plans) {
            COMPUTED.set(0);
            String run = "cores-" + plans.indexOf(plan);
            database.execute("DELETE FROM numbers");
            assertThatThrownBy(() -> writeOn(1, plan, database, run)).hasMessageContaining("the test's");
            assertThat(database.number("SELECT count(*) FROM numbers")).isBetween(1L, ROWS - 1L);
            writeOn(6, plan, database, run);
            assertEachOnce(database);
        }
    }

    /** On one core, the job fails after half of its rows. */
    private static void writeOn(int cores, UnaryOperator<Dataset<Long>> plan, TestDatabase database, String run) {
        try (EngineSession session = EngineSession.builder()
                .master("local[" + cores + "]")
                .config("evenkeel.default.parallelism", "12")
                .build()) {
            Dataset<Long> rows = plan.apply(session.range(0, ROWS)).map(n -> {
                if (cores == 1 && COMPUTED.incrementAndGet() > ROWS / 2) {
                    throw new EngineException(ErrorCode.MALFORMED_INPUT, "the test's");
                }
                return n;
            });
            write(rows, database, run).insert("numbers", Row.class);
        }
    }
}
