package io.evenkeel.parquet;

import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.sumLong;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows with a schema are read in columns, of which those that no function names are pruned. */
@SuppressWarnings("NullAway") // values may be null
final class RowScansTest {

    private static final int ROWS = 2_200;
    private static final String[] NAMES = {"ratio"};
    private static final Schema POINT = Schema.of().with("x", ColumnType.LONG);
    private static final Schema FLAT = Schema.of()
            .with("id", ColumnType.LONG)
            .with("count", ColumnType.LONG)
            .with("ratio", ColumnType.DOUBLE)
            .with("country", ColumnType.STRING)
            .with("day", ColumnType.DATE)
            .with("flag", ColumnType.BOOLEAN);
    private static final Schema NESTED =
            FLAT.with("tags", ColumnType.list(ColumnType.LONG)).with("point", ColumnType.struct(POINT));
    private static final Schema ALL = NESTED.with("amount", ColumnType.decimal(12, 2));
    private static final List<Row> ALL_ROWS = rows(ALL);

    @TempDir
    private static Path directory;

    private static EngineSession session;

    @BeforeAll
    static void start() {
        session = EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.optimizer.poisonPrunedColumns", "true")
                .config("evenkeel.optimizer.excludedRules", "BroadcastSmallSide")
                .build();
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    private static List<Row> rows(Schema schema) {
        return IntStream.range(0, ROWS)
                .mapToObj(id -> {
                    SplittableRandom random = new SplittableRandom(id);
                    Object[] values = {
                        id,
                        random.nextLong(-500, 500),
                        random.nextInt(1_000) / (id % 5 == 0 ? 7.0 : 8.0),
                        List.of("de", "España", "日本").get(random.nextInt(3)),
                        LocalDate.ofEpochDay(random.nextInt(30_000)),
                        random.nextBoolean(),
                        List.of(id, 1),
                        Row.of(POINT, id),
                        BigDecimal.valueOf(id, 2)
                    };
                    values[1 + random.nextInt(values.length - 1)] = null;
                    return Row.of(schema, Arrays.copyOf(values, schema.size()));
                })
                .toList();
    }

    private static String path(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    void parquet() throws Exception {
        ParquetFiles.write(session.of(rows(ALL)).coalesce(1), path("parquet")).saveRecords();
        Dataset<Row> rows = ParquetFiles.read(session, path("parquet")).records();
        check(rows, rows(ALL));

        Dataset<Pair<Long, String>> joined = rows.join(
                rows.filter(row -> row.getLong("id") % 2 == 0),
                left -> left.getLong("id"),
                right -> right.getLong("id") / 2,
                (left, right) -> Pair.of(left.get("count", Long.class), right.getString("country")));
        assertThat(joined.explain()).contains("reads id, count, country").contains("PruneColumns");
        List<Row> all = rows(ALL);
        assertThat(joined.map(Pair::toString).collect().stream().sorted())
                .containsExactlyElementsOf(IntStream.range(0, ROWS / 2)
                        .mapToObj(id -> Pair.of(
                                        all.get(id).get("count"),
                                        all.get(2 * id).get("country"))
                                .toString())
                        .sorted()
                        .toList());

        String captured = "day";
        checkReads(rows, "reads day", row -> row.get(captured));
        checkReads(rows, "reads ratio, tags", row -> row.select("tags", "ratio"));
        checkReads(rows, "reads all", row -> row.get(row.isNull("flag") ? "day" : "count"));
        checkReads(rows, "reads all", row -> row.select("id,day".split(",")));
        checkReads(rows, "reads all", row -> row.select("id", "flag".substring(0, 4)));
        checkReads(rows, "reads all", row -> row.select(NAMES));
        checkReads(rows, "reads all", row -> row.get(3));
        checkReads(
                rows,
                "reads id, day\n",
                row -> row.with("n", ColumnType.LONG, row.getLong("id")).select("n", "day"));
        checkReads(rows, "reads flag\n", row -> row.with("day", null).select("day", "flag"));
        checkReads(
                rows,
                "reads id\n",
                row -> row.rename("count", "n").rename("id", "count").get("count"));
        checkReads(
                rows, "reads id, count\n", row -> (row.getLong("id") > 9 ? row.with("count", 1L) : row).get("count"));
        checkReads(rows, "reads all", row -> row.with("count", 1L).rename("id", "key"));
        checkReads(rows, "reads country\n", row -> row.drop("id").get("country"));
        checkReads(rows, "reads day\n", row -> row.select("id", "day").select("day"));
        assertThatThrownBy(() -> rows.map(row -> row.get("nothing")).collect())
                .hasMessageContaining("the columns are id, count, ratio");
    }

    @Test
    void decimalsGetTheScaleAndPrecisionOfTheSchemaOnTheirWayToShufflesAndFiles() {
        ParquetFiles.write(session.of(rows(ALL)).coalesce(1), path("stored")).saveRecords();
        ParquetInput stored = ParquetFiles.read(session, path("stored"));
        for (int scale : List.of(2, 3)) {
            Schema schema = ALL.with("amount", ColumnType.decimal(12, scale));
            Dataset<Row> rows = stored.records(schema);
            assertThat(rows.keyBy(row -> row.getLong("id")).sortByKey().values().collect())
                    .isEqualTo(rows(schema));
            ParquetFiles.write(rows, path("copy" + scale)).saveRecords();
            assertThat(ParquetFiles.read(session, path("copy" + scale))
                            .records()
                            .collect())
                    .isEqualTo(rows(schema));
        }
        Dataset<Row> tooNarrow = stored.records(FLAT.with("amount", ColumnType.decimal(3, 2)));
        assertThatThrownBy(() -> tooNarrow.writeCsv(path("narrow")).saveRecords())
                .hasMessageContaining("BigDecimal(3,2)");
        assertThatThrownBy(() -> tooNarrow.repartition(2).collect()).hasMessageContaining("BigDecimal(3,2)");
    }

    private static void checkReads(Dataset<Row> rows, String reads, SerializableFunction<Row, Object> function)
            throws Exception {
        List<Object> expected = new ArrayList<>();
        for (Row row : ALL_ROWS) {
            expected.add(function.apply(row));
        }
        assertThat(rows.map(function).explain()).contains(reads);
        assertThat(rows.map(function).collect()).isEqualTo(expected);
    }

    @Test
    void csv() {
        session.of(rows(FLAT)).coalesce(1).writeCsv(path("csv")).saveRecords();
        check(session.csv(path("csv")).records(), rows(FLAT));
    }

    @Test
    void json() {
        session.of(rows(NESTED)).coalesce(1).writeJson(path("json")).saveRecords();
        check(session.json(path("json")).records(), rows(NESTED));
    }

    private static void checkGetters(Dataset<Row> rows, List<Row> expected) {
        LocalDate limit = LocalDate.ofEpochDay(9_000);
        List<SerializablePredicate<Row>> filters = List.of(
                row -> row.isNull("country") || row.getString("country").startsWith("Es"),
                row -> !row.isNull("day") && row.get("day", LocalDate.class).isBefore(limit),
                row -> !row.isNull("count") && row.getInt("count") > 7 && row.getDouble("count") < 99.5,
                row -> row.get("flag") != null && row.getBoolean("flag") && row.getLong("id") >= 1_000);
        for (SerializablePredicate<Row> filter : filters) {
            assertThat(rows.filter(filter).collect())
                    .isNotEmpty()
                    .isEqualTo(session.of(expected).filter(filter).collect());
        }
        assertThat(rows.map(row -> Pair.of(row.get("id", Integer.class), row.get("count", Number.class)))
                        .collect())
                .isEqualTo(expected.stream()
                        .map(row -> Pair.of(row.getInt("id"), row.get("count")))
                        .toList());
        assertThatThrownBy(rows.filter(row -> row.getLong("count") > 999)::count)
                .hasMessageContaining("'count' is null");
    }

    private static void check(Dataset<Row> rows, List<Row> expected) {
        checkGetters(rows, expected);
        assertThat(rows.collect()).isEqualTo(expected);
        Dataset<Pair<String, Long>> sums = rows.filter(row -> !row.isNull("count") && row.getLong("id") % 4 == 0)
                .aggregateBy(key(row -> row.getString("country")), sumLong(row -> row.getLong("count")), Pair::of);
        assertThat(sums.explain()).contains("reads id, count, country").doesNotContain("Row by row");
        Map<String, Long> wanted = new HashMap<>();
        expected.stream()
                .filter(row -> !row.isNull("count") && row.getLong("id") % 4 == 0)
                .forEach(row -> wanted.merge(row.getString("country"), row.getLong("count"), Long::sum));
        assertThat(sums.mapToPair(pair -> pair).collectAsMap()).isEqualTo(wanted);
        assertThat(rows.cache().count()).isEqualTo(ROWS);
        assertThat(rows.map(row -> row.get("day")).collect())
                .isEqualTo(expected.stream().map(row -> row.get("day")).toList());
        rows.unpersist();
    }

    /** The bad line comes after the sample of 20,000 rows, and no function reads its column. */
    @Test
    void aContradictionOfTheInferredSchemaFailsInAPrunedColumn() throws IOException {
        Path csv = Files.writeString(directory.resolve("late.csv"), "a,b\n" + "1,2\n".repeat(20_100) + "1,007\n");
        assertThatThrownBy(() -> session.csv(csv.toString()).records().count()).hasMessageContaining("007");
        for (String late : List.of("\"b\":\"7\"", "\"b\":2,\"c\":1")) {
            Path json = Files.writeString(
                    directory.resolve(late.length() + ".json"),
                    "{\"a\":1,\"b\":2}\n".repeat(20_100) + "{\"a\":1," + late + "}\n");
            assertThatThrownBy(() -> session.json(json.toString()).records().count())
                    .hasMessageMatching("(?s).*(it is not a valid Long|the field is new).*");
        }
    }
}
