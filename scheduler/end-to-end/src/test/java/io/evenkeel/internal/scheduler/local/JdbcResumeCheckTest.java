package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run is resumed only if its input and partitions are those that it has partly written. */
@Tag("integration")
class JdbcResumeCheckTest extends JdbcRunFixture {

    @Test
    void whatDoesNotGoWithTheWrittenPartitionsIsRefused() throws SQLException {
        TestDatabase database = databases.get(0);
        try (TestCluster cluster = TestCluster.of(1, PARTITIONS, directory)) {
            EngineSession session = cluster.session();
            failHalfWay(session, database);
            Dataset<Long> same = numbers(session).map(n -> n).mapPartitionsWithIndex((partition, rows) -> rows);
            assertThatThrownBy(() -> write(same.coalesce(3), database, "half").insert("numbers", Row.class))
                    .isInstanceOf(EngineException.class)
                    .hasMessageContaining("the run 'half' was interrupted with 3 of 4 partitions written")
                    .hasMessageContaining("there are 3 now");
            assertThatThrownBy(
                            () -> write(same.indeterminate(), database, "half").insert("numbers", Row.class))
                    .hasMessageContaining("indeterminate at JdbcResumeCheckTest.java");
            Dataset<Long> otherInput = session.range(0, ROWS + 1)
                    .coalesce(PARTITIONS)
                    .map(n -> n)
                    .mapPartitionsWithIndex((partition, rows) -> rows);
            assertThatThrownBy(() -> write(otherInput, database, "half").insert("numbers", Row.class))
                    .hasMessageContaining("from other input")
                    .hasMessageContaining("DELETE FROM evenkeel_commits WHERE run = 'half-");
            assertThat(database.number("SELECT count(*) FROM numbers")).isEqualTo(ROWS - ROWS / PARTITIONS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "csv", "json"})
    void filesThatAreSplitDifferentlyAreRefused(String format) throws Exception {
        TestDatabase database = databases.get(0);
        Path input = Files.createDirectory(directory.resolve("input"));
        for (int n = 0; n < 8; n++) {
            Files.writeString(
                    input.resolve("f" + n),
                    switch (format) {
                        case "csv" -> "n\n" + n + "\n";
                        case "json" -> "{\"n\":" + n + "}\n";
                        default -> n + "\n";
                    });
        }
        // Each file counts 64 KB, so the partitions have 5 and 3 files, or 4 and 4.
        assertThatThrownBy(() -> writeFiles(input, format, "330k", 7, database)).hasMessageContaining("the test's");
        assertThat(database.number("SELECT count(*) FROM numbers")).isEqualTo(5);

        assertThatThrownBy(() -> writeFiles(input, format, "270k", -1, database))
                .hasMessageContaining("its input is split differently now");
        assertThat(writeFiles(input, format, "340k", -1, database)).isEqualTo(3);
        assertThat(database.number("SELECT count(DISTINCT n) FROM numbers")).isEqualTo(8);
    }

    private long writeFiles(Path input, String format, String splitSize, long failing, TestDatabase database) {
        try (EngineSession session = EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.default.parallelism", "1")
                .config("evenkeel.text.maxSplitSize", splitSize)
                .build()) {
            Dataset<Row> rows = switch (format) {
                case "csv" -> session.csv(input.toString()).records(Row.class);
                case "json" -> session.json(input.toString()).records(Row.class);
                default -> session.textFile(input.toString()).map(line -> new Row(Long.parseLong(line)));
            };
            return rows.map(row -> {
                        if (row.n() == failing) {
                            throw new EngineException(ErrorCode.MALFORMED_INPUT, "the test's");
                        }
                        return row;
                    })
                    .writeJdbc(database.connections())
                    .runId("files")
                    .insert("numbers", Row.class);
        }
    }

    /** Fails at the row {@code failing}, after the earlier partitions if the session has one slot. */
    private static long writeUntil(Dataset<Long> rows, long failing, TestDatabase database) {
        Dataset<Long> checked = rows.map(n -> {
            if (n == failing) {
                throw new EngineException(ErrorCode.MALFORMED_INPUT, "the test's");
            }
            return n;
        });
        return write(checked, database, "until").insert("numbers", Row.class);
    }

    @Test
    void aLocalCheckpointIsResumedOnlyWithTheSameRows() throws SQLException {
        TestDatabase database = databases.get(0);
        try (TestCluster cluster = TestCluster.of(1, 1, directory, "evenkeel.default.parallelism", "4")) {
            Dataset<Long> rows = numbers(cluster.session()).indeterminate();
            assertThatThrownBy(() -> writeUntil(rows.localCheckpoint(), ROWS - 1, database))
                    .hasMessageContaining("the test's");
            assertThatThrownBy(() -> writeUntil(rows.map(n -> ROWS - 1 - n).localCheckpoint(), -1, database))
                    .hasMessageContaining("has other rows now");

            // Earlier releases wrote no checksums, which are the notes from -2^28 to -1.
            database.execute("UPDATE evenkeel_commits SET run = UPPER(run) WHERE part BETWEEN -268435456 AND -1");
            assertThatThrownBy(() -> writeUntil(rows.localCheckpoint(), -1, database))
                    .hasMessageContaining("because of localCheckpoint");
            database.execute("UPDATE evenkeel_commits SET run = LOWER(run)");

            assertThat(writeUntil(rows.localCheckpoint(), -1, database)).isEqualTo(ROWS / PARTITIONS);
            assertEachOnce(database);
        }
    }

    /** Fails in the last partition if {@code fails}, after the others if the session has one slot. */
    private static <T> Dataset<T> interrupted(Dataset<T> rows, boolean fails) {
        int last = rows.numPartitions() - 1;
        return rows.mapPartitionsWithIndex((partition, part) -> {
            if (fails && partition == last) {
                throw new EngineException(ErrorCode.MALFORMED_INPUT, "the test's");
            }
            return part;
        });
    }

    @Test
    void aChangedFunctionThatMovesRowsIsRefused() throws SQLException {
        TestDatabase database = databases.get(0);
        try (TestCluster cluster = TestCluster.of(1, 1, directory, "evenkeel.default.parallelism", "4")) {
            Dataset<Long> rows = numbers(cluster.session());
            List<LongFunction<Dataset<Long>>> plans = List.of(
                    change -> {
                        Broadcast<Long> first = cluster.session().broadcast(change);
                        return rows.filter(n -> n >= first.value()).repartition(PARTITIONS);
                    },
                    change -> rows.keyBy(n -> n + change).partitionByHash().values(),
                    change -> rows.filter(n -> n >= change).zipWithIndex().values());
            for (LongFunction<Dataset<Long>> plan : plans) {
                database.execute("DELETE FROM numbers");
                String run = "changed-" + plans.indexOf(plan);
                assertThatThrownBy(() -> write(interrupted(plan.apply(0), true), database, run)
                                .insert("numbers", Row.class))
                        .hasMessageContaining("the test's");
                assertThatThrownBy(() -> write(interrupted(plan.apply(1), false), database, run)
                                .insert("numbers", Row.class))
                        .hasMessageContaining("has other rows now");
                write(interrupted(plan.apply(0), false), database, run).insert("numbers", Row.class);
                assertEachOnce(database);
            }
        }
    }

    record Loaded(long n, Instant at, LocalDateTime local, long millis) {}

    private static long writeLoaded(Dataset<Long> rows, boolean fails, TestDatabase database) {
        return interrupted(rows, fails)
                .map(n -> new Loaded(
                        n, Instant.now(), LocalDateTime.now(ZoneId.systemDefault()), System.currentTimeMillis()))
                .writeJdbc(database.connections())
                .runId("loaded")
                .execute("INSERT INTO numbers VALUES (?)", (row, statement) -> statement.setLong(1, row.n()));
    }

    @Test
    void theCurrentTimeDoesNotPreventResuming() throws SQLException {
        TestDatabase database = databases.get(0);
        try (TestCluster cluster = TestCluster.of(1, 1, directory, "evenkeel.default.parallelism", "4")) {
            Dataset<Long> rows = numbers(cluster.session()).repartition(PARTITIONS);
            assertThatThrownBy(() -> writeLoaded(rows, true, database)).hasMessageContaining("the test's");
            assertThat(writeLoaded(rows, false, database)).isEqualTo(ROWS / PARTITIONS);
            assertEachOnce(database);
        }
    }

    @Test
    void aCheckpointIsResumedOnlyFromTheSameFiles() throws Exception {
        TestDatabase database = databases.get(0);
        Path saved = directory.resolve("saved");
        try (TestCluster cluster = TestCluster.of(1, 1, directory, "evenkeel.default.parallelism", "4")) {
            EngineSession session = cluster.session();
            Dataset<Long> rows = numbers(session);
            assertThatThrownBy(() -> writeUntil(rows.checkpoint(saved.toString()), ROWS - 1, database))
                    .hasMessageContaining("the test's");
            Files.move(saved, directory.resolve("first"));
            assertThatThrownBy(() -> writeUntil(rows.map(n -> n ^ 1).checkpoint(saved.toString()), -1, database))
                    .hasMessageContaining("was saved again");

            Files.move(saved, directory.resolve("second"));
            Files.move(directory.resolve("first"), saved);
            assertThat(writeUntil(session.objectFile(saved.toString()), -1, database))
                    .isEqualTo(ROWS / PARTITIONS);
            assertEachOnce(database);
        }
    }
}
