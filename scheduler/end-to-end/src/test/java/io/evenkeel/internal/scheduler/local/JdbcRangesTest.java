package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JdbcReader;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ranges of numbers, dates and times hold each row of a random table once, whatever bounds were said. */
@Timeout(120)
@Tag("integration")
class JdbcRangesTest {

    private static final LocalDate DAY = LocalDate.of(2026, 3, 1);
    private static final int ROWS = 60;

    record Row(int id) {}

    @TempDir
    private Path directory;

    @Test
    @Tag("scaled")
    void holdEachRowOnce() throws Exception {
        for (TestDatabase database : TestDatabase.all(directory)) {
            if (database.name().equals("SQLite")) {
                continue; // has no dates
            }
            database.execute(
                    "CREATE TABLE r (id INTEGER, num DECIMAL(9, 2), d DATE, t " + database.type("TIMESTAMP(9)") + ")");
            try (EngineSession session =
                    EngineSession.builder().master("local[2]").build()) {
                Seeds.each("JdbcRangesTest", Scale.of(2, 6), seed -> check(session, database, new Random(seed)));
            }
        }
    }

    private static void check(EngineSession session, TestDatabase database, Random random) throws Exception {
        List<String> statements = new ArrayList<>(List.of("DELETE FROM r"));
        List<Integer> ids = new ArrayList<>();
        for (int id = 0; id < ROWS; id++) {
            int place = random.nextInt(40) - 20;
            boolean isNull = random.nextInt(8) == 0;
            String day = DAY.plusDays(place).toString();
            statements.add("INSERT INTO r VALUES (" + id + ", "
                    + (isNull
                            ? "NULL, NULL, NULL)"
                            : place + "." + random.nextInt(10) + ", '" + day + "', '" + day + " 0" + random.nextInt(10)
                                    + ":30:00')"));
            ids.add(id);
        }
        database.execute(statements.toArray(String[]::new));
        int lower = random.nextInt(40) - 20;
        int upper = lower + random.nextInt(30);
        int parts = 1 + random.nextInt(7);
        LocalDateTime noon = DAY.atTime(12, 0);
        JdbcReader reader = session.jdbc(database.connections(), "SELECT id, num, d, t FROM r");
        List<JdbcReader> cuts = List.of(
                reader.cut("num", lower, upper, parts),
                reader.cut("d", DAY.plusDays(lower), DAY.plusDays(upper), parts),
                reader.cut("t", noon.plusDays(lower), noon.plusDays(upper), parts));
        for (JdbcReader cut : cuts) {
            assertThat(cut.records(Row.class).map(Row::id).collect())
                    .as("%s, %d to %d in %d", database, lower, upper, parts)
                    .containsExactlyInAnyOrderElementsOf(ids);
        }
    }
}
