package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JdbcWriter;
import io.evenkeel.internal.format.jdbc.JdbcWrite;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The table of commits: found, made by one of many, or said how to make. */
@Timeout(120)
@Tag("integration")
class JdbcLedgerTest {

    private static final int WRITERS = 30;

    private static final int SESSIONS = 12;
    private static final int ROWS = 100;

    record Row(int n) {}

    @TempDir
    private Path directory;

    @Test
    void manyFirstWritesAtOnceMakeOneLedger() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        try {
            for (TestDatabase database : TestDatabase.all(directory)) {
                database.execute("CREATE TABLE t (n INTEGER)"); // The database itself is there.
                CyclicBarrier start = new CyclicBarrier(WRITERS);
                List<Future<?>> writes = new ArrayList<>();
                for (int i = 0; i < WRITERS; i++) {
                    writes.add(threads.submit(() -> {
                        start.await();
                        return JdbcWrite.once(database.connections(), "commits");
                    }));
                }
                for (Future<?> write : writes) {
                    write.get();
                }
                assertThat(database.query("SELECT run, part FROM commits"))
                        .as(database.name())
                        .isEmpty();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void sessionsThatWriteForTheFirstTimeAtOnceWriteEachRowOnce() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(SESSIONS);
        try {
            for (TestDatabase database : TestDatabase.all(directory)) {
                database.execute("CREATE TABLE rows_of_all (n INTEGER)");
                CyclicBarrier start = new CyclicBarrier(SESSIONS);
                List<Future<Long>> writes = new ArrayList<>();
                for (int i = 0; i < SESSIONS; i++) {
                    int from = i * ROWS;
                    writes.add(threads.submit(() -> write(database, from, start)));
                }
                for (Future<Long> write : writes) {
                    assertThat(write.get()).as(database.name()).isEqualTo(ROWS);
                }
                assertThat(database.query("SELECT n FROM rows_of_all ORDER BY n").stream()
                                .map(row -> ((Number) row.get(0)).intValue()))
                        .as(database.name())
                        .containsExactlyElementsOf(
                                IntStream.range(0, SESSIONS * ROWS).boxed().toList());
                assertThat(database.query("SELECT * FROM evenkeel_commits"))
                        .as(database.name())
                        .isEmpty();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static long write(TestDatabase database, int from, CyclicBarrier start) throws Exception {
        try (EngineSession session = EngineSession.builder().master("local[2]").build()) {
            List<Row> rows =
                    IntStream.range(from, from + ROWS).mapToObj(Row::new).toList();
            start.await();
            return session.of(rows).writeJdbc(database.connections()).insert("rows_of_all", Row.class);
        }
    }

    /** As an INSERT that is run again; a run id is for programs that are started again. */
    @Test
    void withoutARunIdEachWriteAddsItsRows() throws Exception {
        try (EngineSession session = EngineSession.builder().master("local[2]").build()) {
            for (TestDatabase database : TestDatabase.all(directory)) {
                database.execute("CREATE TABLE twice (n INTEGER)");
                JdbcWriter<Row> writer =
                        session.of(List.of(new Row(1), new Row(2))).writeJdbc(database.connections());
                writer.withoutLedger().insert("twice", Row.class);
                assertThatThrownBy(() -> database.query("SELECT * FROM evenkeel_commits"))
                        .as(database.name())
                        .isInstanceOf(SQLException.class);
                writer.insert("twice", Row.class);
                assertThat(database.number("SELECT count(*) FROM twice WHERE n = 1"))
                        .as(database.name())
                        .isEqualTo(2);
            }
        }
    }
}
