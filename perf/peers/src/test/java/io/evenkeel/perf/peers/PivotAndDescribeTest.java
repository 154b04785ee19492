package io.evenkeel.perf.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.testing.Scale;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares pivot, unpivot and describe with DuckDB, on random tables with nulls, ties and empty cells. */
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PivotAndDescribeTest {

    private static final Schema SALES = Schema.of()
            .with("shop", ColumnType.STRING)
            .with("day", ColumnType.DATE)
            .with("size", ColumnType.INT)
            .with("n", ColumnType.LONG)
            .with("price", ColumnType.decimal(9, 2))
            .with("weight", ColumnType.DOUBLE);

    private static final String URL = "jdbc:duckdb:memory:pivot";
    private static final ConnectionFactory DUCKDB = () -> DriverManager.getConnection(URL);

    private final EngineSession session =
            EngineSession.builder().master("local[2]").build();

    @TempDir
    Path directory;

    /** Keeps the database open, which each query would otherwise start again. */
    private final Connection database;

    PivotAndDescribeTest() throws SQLException {
        database = DriverManager.getConnection(URL);
    }

    @AfterAll
    void close() throws SQLException {
        session.close();
        database.close();
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Scale.of(2, 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("scaled")
    void randomTables(long seed) {
        String path = directory.resolve("sales" + seed).toString();
        ParquetFiles.write(session.of(randomSales(new Random(seed))), path).saveRecords();
        Dataset<Row> sales = ParquetFiles.read(session, path).records();
        assertThat(query("FROM " + files(path)).schema()).isEqualTo(SALES);
        comparePivot(sales, path);
        compareDescribe(sales, files(path));
    }

    private static List<Row> randomSales(Random random) {
        int values = 2 + random.nextInt(12);
        return Stream.generate(() -> {
                    Object[] row = {
                        "s" + random.nextInt(values),
                        LocalDate.ofEpochDay(random.nextInt(values)),
                        random.nextInt(values) - 1,
                        random.nextInt(100) - 50,
                        BigDecimal.valueOf(random.nextInt(values * 5) - 9, 1),
                        random.nextInt(20) == 0 ? Double.NaN : random.nextInt(values) / 4.0
                    };
                    int missing = random.nextInt(2 * row.length);
                    Row sale = Row.of(SALES, row);
                    return missing < row.length && missing != 3
                            ? sale.with(SALES.column(missing).name(), null)
                            : sale;
                })
                .limit(20 + random.nextInt(600))
                .toList();
    }

    private static String files(String path) {
        return "'" + path + "/*.parquet'";
    }

    private Dataset<Row> query(String sql) {
        return session.jdbc(DUCKDB, sql).records();
    }

    @SuppressWarnings("NullAway") // a pivot value may be null
    private void comparePivot(Dataset<Row> sales, String path) {
        Dataset<Row> wide = sales.pivot(
                row -> row.select("shop", "day"), row -> row.get("size"), Aggregators.sumLong(row -> row.getLong("n")));
        List<String> names = wide.schema().drop("shop", "day").names();
        assertThat(names)
                .isEqualTo(
                        query("SELECT DISTINCT size FROM " + files(path) + " ORDER BY size NULLS FIRST")
                                .collect()
                                .stream()
                                .map(row -> String.valueOf(row.get(0)))
                                .toList());
        String quoted = "'" + String.join("', '", names) + "'";
        assertThat(wide.collect())
                .containsExactlyInAnyOrderElementsOf(
                        query("PIVOT (SELECT shop, day, n, coalesce(size::VARCHAR, 'null') AS s FROM " + files(path)
                                        + ") ON s IN (" + quoted + ") USING sum(n)::BIGINT GROUP BY shop, day")
                                .collect());

        ParquetFiles.write(wide, path + "-wide").saveRecords();
        assertThat(wide.unpivot(names, "size", "n").collect())
                .containsExactlyInAnyOrderElementsOf(query("UNPIVOT " + files(path + "-wide")
                                + " ON COLUMNS(* EXCLUDE (shop, day)) INTO NAME size VALUE n")
                        .collect());
    }

    private void compareDescribe(Dataset<Row> sales, String files) {
        List<List<?>> expected = new ArrayList<>();
        for (String column : SALES.names()) {
            String from = " FROM (SELECT " + column + " AS v FROM " + files + ")";
            Row figures = query(
                            "SELECT count(v) a, count(*) - count(v) b, count(DISTINCT v) c, min(v) d, max(v) e" + from)
                    .first();
            Map<String, Long> frequent = new LinkedHashMap<>();
            query("SELECT v, count(*) AS c" + from + " WHERE v IS NOT NULL GROUP BY v ORDER BY c DESC, v LIMIT 3")
                    .collect()
                    .forEach(row -> frequent.put(String.valueOf(row.get("v")), row.getLong("c")));
            expected.add(Stream.concat(figures.values().stream(), Stream.of(frequent))
                    .map(String::valueOf)
                    .toList());
        }
        assertThat(sales.describe().collect().stream()
                        .<List<?>>map(row -> row.drop("column", "type").values().stream()
                                .map(String::valueOf)
                                .toList()))
                .isEqualTo(expected);
    }
}
