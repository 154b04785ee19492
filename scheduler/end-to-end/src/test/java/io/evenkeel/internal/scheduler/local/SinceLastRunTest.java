package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.scheduler.local.NumbersSinceLastRun.End;
import io.evenkeel.storage.StorageLevel;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Outputs of what is read since the last run have each row once, wherever programs end. */
@Timeout(120)
class SinceLastRunTest {

    private static final int STARTS = 12;
    private static final List<End> ENDS = List.of(End.values());

    @TempDir
    private Path directory;

    private EngineSession session = EngineSession.builder().master("local[2]").build();

    record Row(long n) {}

    @BeforeEach
    void open() {
        session.close();
        session = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.local.dirs", directory.toString())
                .build();
    }

    @AfterEach
    void close() {
        session.close();
    }

    /** What a start writes. */
    private interface Output {
        void write(Dataset<Long> rows, int start) throws Exception;
    }

    /** Starts programs until one ends well behind the last number. */
    private void startUntilAllIsWritten(NumbersSinceLastRun numbers, long seed, Output output) {
        Random random = new Random(seed);
        for (int start = 0; start < STARTS; start++) {
            End end = ENDS.get(random.nextInt(ENDS.size()));
            try {
                output.write(session.read(numbers.start(random.nextInt(50), end)), start);
            } catch (Exception e) {
                assertThat(e).hasMessageContaining("died " + end);
            }
        }
        for (int start = STARTS; start < STARTS + 2; start++) { // the first may do an earlier run again
            try {
                output.write(session.read(numbers.start(0, End.WELL)), start);
            } catch (Exception e) {
                throw new AssertionError("a start that nothing ends", e);
            }
        }
    }

    private static void assertEachOnce(List<Long> written, NumbersSinceLastRun numbers) {
        assertThat(written)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.range(0, numbers.numbers()).boxed().toList());
    }

    @Test
    void filesHaveEachRowOnce() {
        Seeds.each("SinceLastRunTest#filesHaveEachRowOnce", 4, seed -> {
            NumbersSinceLastRun numbers = new NumbersSinceLastRun("report");
            Path out = directory.resolve("files-" + seed);
            startUntilAllIsWritten(
                    numbers,
                    seed,
                    (rows, start) ->
                            rows.saveAsTextFile(out.resolve("day-" + start).toString()));
            assertEachOnce(session.textFile(out + "/day-*").map(Long::parseLong).collect(), numbers);
        });
    }

    @Test
    void anAppendedTableHasEachRowOnce() {
        Seeds.each("SinceLastRunTest#anAppendedTableHasEachRowOnce", 2, seed -> {
            NumbersSinceLastRun numbers = new NumbersSinceLastRun("report");
            String table = directory.resolve("table-" + seed).toString();
            startUntilAllIsWritten(
                    numbers,
                    seed,
                    (rows, start) -> rows.map(Row::new)
                            .writeJson(table)
                            .mode(SaveMode.APPEND)
                            .save());
            assertEachOnce(session.json(table).records(Row.class).map(Row::n).collect(), numbers);
        });
    }

    @Test
    void dynamicPartitionOverwriteIsRejected() {
        Path table = directory.resolve("table");
        Dataset<Row> rows = session.read(new NumbersSinceLastRun("report").start(3, End.WELL))
                .map(Row::new);
        assertThatThrownBy(() -> rows.writeJson(table.toString())
                        .partitionBy("n")
                        .mode(SaveMode.OVERWRITE_PARTITIONS)
                        .save())
                .hasMessageContaining("use SaveMode.APPEND");
        assertThat(table).doesNotExist();
    }

    @Test
    void objectFilesBehindACheckpointHaveEachRowOnce() {
        Seeds.each("SinceLastRunTest#objectFilesBehindACheckpointHaveEachRowOnce", 2, seed -> {
            NumbersSinceLastRun numbers = new NumbersSinceLastRun("report");
            Path out = directory.resolve("objects-" + seed);
            List<String> outputs = new ArrayList<>();
            startUntilAllIsWritten(numbers, seed, (rows, start) -> {
                Dataset<Long> kept = start % 2 == 0
                        ? rows.checkpoint(out.resolve("kept-" + start).toString())
                        : rows.localCheckpoint(StorageLevel.MEMORY_AND_DISK);
                String place = out.resolve("day-" + start).toString();
                outputs.add(place);
                kept.saveAsObjectFile(place);
            });
            List<Long> written = new ArrayList<>();
            for (String output : outputs) {
                if (java.nio.file.Files.exists(Path.of(output))) {
                    written.addAll(session.<Long>objectFile(output).collect());
                }
            }
            assertEachOnce(written, numbers);
        });
    }

    @Test
    @Tag("scaled")
    @Tag("integration")
    void databasesHaveEachRowOnce() throws SQLException {
        for (TestDatabase database : TestDatabase.all(directory)) {
            database.execute("CREATE TABLE numbers (n BIGINT)");
            Seeds.each("SinceLastRunTest#databasesHaveEachRowOnce", Scale.of(1, 2), seed -> {
                database.execute("DELETE FROM numbers");
                NumbersSinceLastRun numbers = new NumbersSinceLastRun("report");
                startUntilAllIsWritten(
                        numbers,
                        seed,
                        (rows, start) -> rows.map(Row::new)
                                .writeJdbc(database.connections())
                                .insert("numbers", Row.class));
                assertEachOnce(
                        database.query("SELECT n FROM numbers").stream()
                                .map(row -> ((Number) row.get(0)).longValue())
                                .toList(),
                        numbers);
                assertThat(database.query("SELECT * FROM evenkeel_commits")).isEmpty();
            });
        }
    }

    @Test
    void rowsOfSeveralSourcesMoveOnTogether() throws SQLException {
        TestDatabase database = TestDatabase.all(directory).get(0);
        database.execute("CREATE TABLE numbers (n BIGINT)");
        NumbersSinceLastRun orders = new NumbersSinceLastRun("orders");
        NumbersSinceLastRun returns = new NumbersSinceLastRun("returns");
        Dataset<Long> both =
                session.read(orders.start(10, End.BEFORE_IT_MOVES_ON)).union(session.read(returns.start(20, End.WELL)));
        assertThat(both.map(Row::new).writeJdbc(database.connections()).insert("numbers", Row.class))
                .isEqualTo(30);
        Dataset<Long> again = session.read(orders.start(0, End.WELL)).union(session.read(returns.start(5, End.WELL)));
        assertThatThrownBy(() ->
                        again.map(Row::new).writeJdbc(database.connections()).insert("numbers", Row.class))
                .hasMessageContaining("written in part by an earlier attempt")
                .hasMessageContaining("start the program again");
        Dataset<Long> third = session.read(orders.start(0, End.WELL)).union(session.read(returns.start(0, End.WELL)));
        assertThat(third.map(Row::new).writeJdbc(database.connections()).insert("numbers", Row.class))
                .isEqualTo(5);
    }

    /** The second program repeats the first one's run, finishes it and clears the ledger while the first is still computing. */
    @Test
    void aSlowProgramDoesNotRepeatARunThatAnotherHasFinished() throws Exception {
        TestDatabase database = TestDatabase.all(directory).get(0);
        database.execute("CREATE TABLE numbers (n BIGINT)");
        NumbersSinceLastRun numbers = new NumbersSinceLastRun("report");
        Path started = directory.resolve("started");
        String[] flags = {started.toString(), directory.resolve("released").toString()};
        Dataset<Row> slow = session.read(numbers.start(10, End.WELL)).map(n -> {
            if (n == 0) {
                Files.createFile(Path.of(flags[0]));
                Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(Path.of(flags[1])));
            }
            return new Row(n);
        });
        CompletableFuture<Long> first = CompletableFuture.supplyAsync(
                () -> slow.writeJdbc(database.connections()).insert("numbers", Row.class));
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(started));
        assertThat(session.read(numbers.start(0, End.WELL))
                        .map(Row::new)
                        .writeJdbc(database.connections())
                        .insert("numbers", Row.class))
                .isEqualTo(10);
        Files.createFile(Path.of(flags[1]));
        assertThatThrownBy(first::get).hasMessageContaining("another run of the same name has written");
        assertThat(database.number("SELECT count(*) FROM numbers")).isEqualTo(10);
        assertThat(database.query("SELECT * FROM evenkeel_commits")).isEmpty();
    }

    @Test
    void databasesNeedTheirLedger() throws SQLException {
        TestDatabase database = TestDatabase.all(directory).get(0);
        NumbersSinceLastRun numbers = new NumbersSinceLastRun("report");
        assertThatThrownBy(() -> session.read(numbers.start(1, End.WELL))
                        .map(Row::new)
                        .writeJdbc(database.connections())
                        .withoutLedger()
                        .insert("numbers", Row.class))
                .hasMessageContaining("since the last run of 'report' is written with a ledger");
    }
}
