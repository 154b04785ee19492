package io.evenkeel.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import io.evenkeel.file.SaveMode;
import io.evenkeel.record.ColumnName;
import io.evenkeel.testing.Scale;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of constants, and constants of another type than their column. */
class PredicateConstantsTest {

    record Row(int id, LocalDate day, LocalDateTime at, boolean paid) {}

    record Id(int id) {}

    private static final LocalDate DAY = LocalDate.of(2026, 2, 1);
    private static final List<Row> ROWS = List.of(
            new Row(1, DAY.minusDays(1), DAY.atStartOfDay().minusMinutes(30), true),
            new Row(2, DAY, DAY.atStartOfDay(), false),
            new Row(3, DAY.plusDays(1), DAY.atTime(10, 0), true));

    @TempDir
    private Path directory;

    private final EngineSession session = EngineSession.builder()
            .master("local[1]")
            .config("spark.sql.session.timeZone", "Europe/Berlin")
            .build();

    @AfterEach
    void close() {
        session.close();
    }

    private String table() {
        return directory.resolve("table").toString();
    }

    private void write(String format) {
        Dataset<Row> rows = session.of(ROWS);
        switch (format) {
            case "csv" -> rows.writeCsv(table()).saveRecords(Row.class);
            case "partitioned" ->
                rows.writeCsv(table()).partitionBy("day", "at").saveRecords(Row.class);
            case "json" -> rows.writeJson(table()).saveRecords(Row.class);
            default -> ParquetFiles.write(rows, table()).saveRecords(Row.class);
        }
    }

    private <R> Dataset<R> read(String format, Condition where, Class<R> type) {
        return switch (format) {
            case "csv", "partitioned" ->
                session.csv(table()).skipBadRows().where(where).records(type);
            case "json" -> session.json(table()).skipBadRows().where(where).records(type);
            default -> ParquetFiles.read(session, table()).where(where).records(type);
        };
    }

    private List<Integer> ids(String format, Condition where) {
        return read(format, where, Row.class).collect().stream()
                .map(Row::id)
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet", "partitioned"})
    void listsOfValues(String format) {
        write(format);
        assertThat(ids(format, column("id").in())).isEmpty();
        assertThat(read(format, column("id").in(List.of()), Row.class).count()).isZero();
        assertThat(ids(format, column("id").in().not())).containsExactly(1, 2, 3);
        assertThat(ids(format, column("id").in(Set.of(1, 3)))).containsExactly(1, 3);
        assertThat(ids(format, column("id").in(new int[] {2, 3}))).containsExactly(2, 3);
        Condition chain = IntStream.range(2, 3000)
                .mapToObj(column("id")::equalTo)
                .reduce(Condition::or)
                .orElseThrow();
        assertThat(ids(format, chain)).containsExactly(2, 3);
        assertThatThrownBy(() -> column("id").equalTo(List.of(1))).hasMessageContaining("use in(");
    }

    record Sparse(
            int id,
            @Nullable Short small,
            @Nullable String name,
            @Nullable LocalDate day,
            @Nullable Instant time) {}

    record Wrapped(
            int id, Optional<Short> small, Optional<String> name, Optional<LocalDate> day, Optional<Instant> time) {}

    /** Long lists are hashed, unless a constant has another type than the column. */
    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    @Tag("scaled")
    @Tag("large")
    void longListsSelectTheRowsOfAFilter(String format) {
        List<Sparse> all = IntStream.range(0, 3000)
                .mapToObj(id -> id % 7 == 3
                        ? new Sparse(id, null, null, null, null)
                        : new Sparse(
                                id,
                                (short) (id % 100),
                                "é" + id % 100,
                                DAY.plusDays(id % 100),
                                Instant.ofEpochMilli(id % 100)))
                .toList();
        Dataset<Sparse> rows = session.of(all);
        switch (format) {
            case "csv" -> rows.writeCsv(table()).saveRecords(Sparse.class);
            case "json" -> rows.writeJson(table()).saveRecords(Sparse.class);
            default -> ParquetFiles.write(rows, table()).saveRecords(Sparse.class);
        }
        List<Condition> lists = List.of(
                column("small").in(thirds(i -> i)),
                column("small").in(thirds(i -> (long) i), 1L << 32 | 1, 65_537),
                column("small").in(thirds(i -> i), 1.5),
                column("small").in(thirds(i -> i == 3 ? BigDecimal.valueOf(300, 2) : i)),
                column("name").in(thirds(i -> "é" + i), "É1", "é1 "),
                column("day").in(thirds(DAY::plusDays)),
                column("day").in(thirds(i -> DAY.plusDays(i).toString())),
                column("time").in(thirds(Instant::ofEpochMilli), Instant.ofEpochSecond(0, 1_000_001)));
        Map<Boolean, List<Integer>> idsByMatch = all.stream()
                .filter(row -> row.name() != null)
                .map(Sparse::id)
                .collect(Collectors.partitioningBy(id -> id % 100 % 3 == 0));
        for (int list = 0; list < lists.size(); list++) {
            Condition thirds = lists.get(list);
            for (boolean isIn : Scale.share(List.of(true, false), 2, list + (format.equals("json") ? 1 : 0))) {
                Condition where = isIn ? thirds : thirds.not();
                List<Integer> expected = idsByMatch.get(isIn);
                assertThat(read(format, where, Wrapped.class).map(Wrapped::id).collect())
                        .as("%s", where)
                        .isEqualTo(expected);
                assertThat(read(format, where, Sparse.class).map(Sparse::id).collect())
                        .as("%s", where)
                        .isEqualTo(expected);
                assertThat(read(format, where, Sparse.class).collect())
                        .as("%s", where)
                        .extracting(Sparse::id)
                        .isEqualTo(expected);
            }
        }
    }

    private static List<Object> thirds(IntFunction<Object> constant) {
        return IntStream.range(0, 40).mapToObj(i -> constant.apply(3 * i)).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet", "partitioned"})
    void constantsOfOtherTypes(String format) {
        write(format);
        for (Condition wrong : List.of(
                column("day").atLeast(20260201),
                column("at").atLeast(0L),
                column("paid").equalTo(1))) {
            assertThatThrownBy(() -> ids(format, wrong)).hasMessageContaining("can't be compared with");
        }
        assertThat(ids(format, column("at").atLeast(Instant.parse("2026-01-31T23:00:00Z"))))
                .containsExactly(2, 3);
        assertThat(ids(format, column("day").notEqualTo("2026-02-01 10:00"))).containsExactly(1, 2, 3);
        assertThat(read(format, column("at").greaterThan(DAY), Id.class).collect())
                .containsExactly(new Id(3));
    }

    @Test
    void storedValuesThatAreComparableAndInvalidRows() throws IOException {
        Files.writeString(
                Path.of(table()),
                "id,day,at,paid\n1,20260131,2026-01-31 10:00,1\n2,20260201,2026-02-01 10:00,0\n3,soon,never,?\n");
        assertThat(ids("csv", column("day").atLeast(20260201))).containsExactly(2);
        assertThat(ids("csv", column("paid").equalTo(1))).containsExactly(1);
    }

    record Event(Instant at) {}

    @Test
    void anOffsetWithoutAZoneIsNoBadRow() throws IOException {
        Files.writeString(Path.of(table()), "id,at\n1,2026-02-01T10:00:00Z\n2,2026-02-01 11:00\n");
        try (EngineSession plain = EngineSession.builder().master("local[1]").build()) {
            var reader = plain.csv(table()).skipBadRows().where(column("at").atLeast(DAY));
            assertThatThrownBy(() -> reader.records(Id.class).collect())
                    .hasMessageContaining("use a constant of the column's type");
            assertThat(reader.records(Event.class).count()).isOne();
        }
    }

    record Upper(int id, @ColumnName("DAY") LocalDate day) {}

    @Test
    void parquetFilesThatDifferInTheCaseOfAColumn() {
        write("parquet");
        ParquetFiles.write(session.of(List.of(new Upper(4, DAY))), table())
                .mode(SaveMode.APPEND)
                .saveRecords(Upper.class);
        Condition where = column("day").equalTo(DAY);
        assertThatThrownBy(() -> read("parquet", where, Id.class)).hasMessageContaining("calls 'DAY'");
        assertThat(read("parquet", where, Upper.class).collect())
                .extracting(Upper::id)
                .containsExactlyInAnyOrder(2, 4);
    }
}
