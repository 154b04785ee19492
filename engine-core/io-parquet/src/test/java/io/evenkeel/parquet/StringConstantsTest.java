package io.evenkeel.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.CsvReader;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** String constants are compared as values of the component's type, however the file spells them. */
class StringConstantsTest {

    record Row(int id, Instant at, LocalDate day, LocalTime time, double price) {}

    private static final List<Row> ROWS = List.of(
            new Row(1, Instant.parse("2026-02-01T00:00:00Z"), LocalDate.of(2026, 1, 31), LocalTime.of(8, 0), 9.5),
            new Row(2, Instant.parse("2026-02-01T09:30:00Z"), LocalDate.of(2026, 2, 28), LocalTime.of(10, 0), 100),
            new Row(3, Instant.parse("2026-12-01T11:00:00Z"), LocalDate.of(2026, 3, 1), LocalTime.of(11, 0), 2000));

    @TempDir
    private Path directory;

    private final EngineSession session =
            EngineSession.builder().master("local[1]").build();

    @AfterEach
    void close() {
        session.close();
    }

    private static List<Integer> ids(Dataset<Row> rows) {
        return rows.collect().stream().map(Row::id).sorted().toList();
    }

    private static void check(Function<Condition, Dataset<Row>> read) {
        Function<Condition, List<Integer>> ids = read.andThen(StringConstantsTest::ids);
        assertThat(ids.apply(column("at").atLeast("2026-02-01 10:00:00"))).containsExactly(3);
        assertThat(ids.apply(column("at").atLeast("2026-02-01 10:00:00+01"))).containsExactly(2, 3);
        assertThat(ids.apply(column("at").atMost("2026-02-01"))).containsExactly(1);
        assertThat(ids.apply(column("at").lessThan("2026-02-01T10"))).containsExactly(1, 2);
        assertThat(ids.apply(column("at").greaterThan("2026-02-31"))).containsExactly(3);
        assertThat(ids.apply(column("day").between("2026-02", "2026-02-31"))).containsExactly(2);
        assertThat(ids.apply(column("day").atLeast("2026-2-5"))).containsExactly(2, 3);
        assertThat(ids.apply(column("day").atLeast("2026-02-28 00:00:00"))).containsExactly(2, 3);
        assertThat(ids.apply(column("day").atLeast("2026-02-28 10:00:00"))).containsExactly(3);
        assertThat(ids.apply(column("day").equalTo("20260228"))).containsExactly(2);
        assertThat(ids.apply(column("time").atLeast("9:30"))).containsExactly(2, 3);
        assertThat(ids.apply(column("price").atLeast("19,99"))).containsExactly(2, 3);
        assertThat(ids.apply(column("day").equalTo("2026-02-28T00:00:00+01:00")))
                .containsExactly(2);
        assertThat(ids.apply(column("day").notEqualTo("02/28/2026"))).containsExactly(1, 3);
        assertThat(ids.apply(column("day").atLeast("2026-02-28T00:00:00.000Z"))).containsExactly(2, 3);
        assertThat(ids.apply(column("day").atLeast("2026-02-28T06:00:00Z"))).containsExactly(3);
        assertThat(ids.apply(column("day").atMost("28-Feb-2026"))).containsExactly(1, 2);
        assertThat(ids.apply(column("at").atMost("2026-01-31 24:00:00"))).containsExactly(1);
        assertThat(ids.apply(column("at").greaterThan(LocalDate.of(2026, 2, 1))))
                .containsExactly(2, 3);
        assertThat(ids.apply(column("at").equalTo(LocalDateTime.of(2026, 2, 1, 9, 30))))
                .containsExactly(2);
        assertThat(ids.apply(column("day").atMost(LocalDateTime.of(2026, 2, 28, 9, 30))))
                .containsExactly(1, 2);
        assertThat(ids.apply(column("day").equalTo(Instant.parse("2026-02-28T09:30:00Z"))))
                .isEmpty();
        for (Condition unclear :
                List.of(column("price").atLeast("1,000"), column("day").atMost("1/2/2026"))) {
            assertThatThrownBy(() -> read.apply(unclear)).hasMessageContaining("use a constant of the column's type");
        }
    }

    @Test
    void inCsvWithPatterns() {
        String path = directory.resolve("csv").toString();
        session.of(ROWS)
                .writeCsv(path)
                .dateFormat("dd.MM.yyyy")
                .timestampFormat("M/d/yyyy H:mm")
                .saveRecords(Row.class);
        CsvReader reader = session.csv(path).dateFormat("dd.MM.yyyy").timestampFormat("M/d/yyyy H:mm");
        check(where -> reader.where(where).records(Row.class));
        assertThat(ids(reader.where(column("day").atLeast("01.02.2026")).records(Row.class)))
                .containsExactly(2, 3);
    }

    @Test
    void inPartitionedJsonWithEpochNumbers() {
        String path = directory.resolve("json").toString();
        session.of(ROWS)
                .writeJson(path)
                .epochUnit(ChronoUnit.MILLIS)
                .partitionBy("day")
                .saveRecords(Row.class);
        check(where ->
                session.json(path).epochUnit(ChronoUnit.MILLIS).where(where).records(Row.class));
        assertThat(ids(session.json(path)
                        .epochUnit(ChronoUnit.MILLIS)
                        .timeZone(ZoneId.of("Europe/Paris"))
                        .where(column("at").atLeast("2026-02-01 10:00"))
                        .records(Row.class)))
                .containsExactly(2, 3);
    }

    @Test
    void inParquet() {
        String path = directory.resolve("parquet").toString();
        ParquetFiles.write(session.of(ROWS), path).saveRecords(Row.class);
        check(where -> ParquetFiles.read(session, path).where(where).records(Row.class));
        assertThat(ParquetFiles.read(session, path)
                        .where(column("at").atLeast("2026-02-01 10:00:00+00"))
                        .rows("id")
                        .collect())
                .containsExactly(List.of(3));
        assertThat(ParquetFiles.read(session, path)
                        .where(column("day").between("2026-01-31 10:00", "2026-02-31"))
                        .rows("id")
                        .collect())
                .containsExactly(List.of(2));
    }

    record Day(LocalDate day) {}

    private CsvReader csv(String text) throws IOException {
        return session.csv(Files.writeString(Files.createTempFile(directory, "input", ".csv"), text)
                .toString());
    }

    private static List<String> days(CsvReader reader, Condition where) {
        return reader.where(where).records(Day.class).collect().stream()
                .map(row -> row.day().toString())
                .toList();
    }

    @Test
    void anAmbiguousStringIsReadInTheNotationOfTheColumn() throws IOException {
        Condition where = column("day").equalTo("01/02/2026");
        assertThat(days(csv("day\n1/2/2026\n2/1/2026\n12/24/2026\n"), where)).containsExactly("2026-01-02");
        assertThat(days(csv("day\n1/2/2026\n2/1/2026\n24/12/2026\n"), where)).containsExactly("2026-02-01");
        CsvReader iso = csv("day\n2026-01-02\n2026-02-01\n");
        assertThat(days(iso, column("day").equalTo("01.02.2026"))).containsExactly("2026-02-01");
        assertThatThrownBy(() -> days(iso.skipBadRows(), where)).hasMessageContaining("it can be");
        assertThatThrownBy(() -> days(iso.dateFormat("yyyy-MM-dd").skipBadRows(), where))
                .hasMessageContaining("use a constant of the column's type");
        assertThat(csv("id;price\n1;1000\n2;1\n3;0,5\n")
                        .where(column("price").equalTo("1,000"))
                        .records(Price.class)
                        .collect())
                .containsExactly(new Price(1));
    }

    @Test
    void aPlaceholderInAnotherFormCanBeExcluded() throws IOException {
        String never = "0001-01-01T00:00:00Z";
        assertThat(days(csv("day\n2026-01-02\n" + never + "\n"), column("day").notEqualTo(never)))
                .containsExactly("2026-01-02");
    }

    enum Level {
        INFO,
        WARN,
        ERROR
    }

    record Entry(UUID id, Level level) {}

    @Test
    void enumsAndUuids() throws IOException {
        CsvReader csv = csv(
                "id,level\n181D4FAE-7DEC-11D0-A765-00A0C91E6BF6,INFO\nF81D4FAE-7DEC-11D0-A765-00A0C91E6BF6,ERROR\n");
        List<Entry> entries = csv.records(Entry.class).collect();
        String path = directory.resolve("parquet").toString();
        ParquetFiles.write(session.of(entries), path).saveRecords(Entry.class);
        for (Condition where : List.of(
                column("level").atLeast("WARN"),
                column("id").greaterThan("a"),
                column("id").equalTo("f81d4fae7dec11d0a76500a0c91e6bf6"))) {
            assertThat(csv.where(where).records(Entry.class).collect()).containsExactly(entries.get(1));
            assertThat(ParquetFiles.read(session, path)
                            .where(where)
                            .records(Entry.class)
                            .collect())
                    .containsExactly(entries.get(1));
        }
        assertThatThrownBy(() -> csv.where(column("level").atLeast("WARNING")).records(Entry.class))
                .hasMessageContainingAll("Level", "WARNING");
    }

    record Price(double price) {}

    @Test
    void aWordThatIsNoValueCanBeExcluded() throws IOException {
        Path file = Files.writeString(directory.resolve("a.csv"), "id,price\n1,n/a\n2,1.5\n");
        assertThat(session.csv(file.toString())
                        .where(column("price").notEqualTo("n/a"))
                        .records(Price.class)
                        .collect())
                .containsExactly(new Price(1.5));
    }
}
