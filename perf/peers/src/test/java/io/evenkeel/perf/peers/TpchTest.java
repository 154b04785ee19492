package io.evenkeel.perf.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.SessionBuilder;
import io.evenkeel.perf.workload.TpchJobs;
import io.trino.tpch.TpchColumn;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.spark.sql.SparkSession;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The 22 queries of TPC-H give the rows of DuckDB on the data of the standard generator, in about as few lines as Spark. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
final class TpchTest {

    /** The smallest round scale factor at which every query selects rows. */
    private static final double SCALE = 0.02;

    private static final Path ROOT = Path.of(System.getProperty("evenkeel.root", ""));

    private Path directory;
    private DuckDbRows duckDb;

    /** Loads the tables into DuckDB with decimals, and has it write them as Parquet with doubles and without prefixes. */
    @BeforeAll
    void generate(@TempDir Path temporary) throws IOException, SQLException {
        directory = temporary;
        duckDb = new DuckDbRows();
        for (TpchTable<?> table : TpchTable.getTables()) {
            Path text = directory.resolve(table.getTableName() + ".tbl");
            try (BufferedWriter out = Files.newBufferedWriter(text)) {
                for (TpchEntity row : table.createGenerator(SCALE, 1, 1)) {
                    String line = row.toLine();
                    out.append(line, 0, line.length() - 1).append('\n');
                }
            }
            String name = table.getTableName();
            duckDb.execute("CREATE TABLE " + name + " ("
                    + columns(table, column -> column.getColumnName() + " " + type(column, "DECIMAL(15, 2)")) + ")");
            duckDb.execute("COPY " + name + " FROM '" + text + "' (DELIMITER '|', HEADER false, AUTO_DETECT false)");
            duckDb.execute("COPY (SELECT "
                    + columns(
                            table,
                            column -> column.getColumnName() + "::" + type(column, "DOUBLE") + " AS \""
                                    + column.getSimplifiedColumnName() + '"')
                    + " FROM " + name + ") TO '"
                    + Files.createDirectory(directory.resolve(name)).resolve("0.parquet") + "'");
        }
    }

    private static String columns(TpchTable<?> table, Function<TpchColumn<?>, String> text) {
        return table.getColumns().stream().map(text).collect(Collectors.joining(", "));
    }

    private static String type(TpchColumn<?> column, String ofMoney) {
        return switch (column.getType().getBase()) {
            case IDENTIFIER, INTEGER -> "INTEGER";
            case DATE -> "DATE";
            case DOUBLE -> ofMoney;
            case VARCHAR -> "VARCHAR";
        };
    }

    @AfterAll
    void close() throws SQLException {
        duckDb.close();
    }

    private void assertAnswer(int number, List<?> rows) throws Exception {
        try (InputStream in = TpchTable.class.getResourceAsStream("queries/q" + number + ".sql")) {
            String[] statements = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceAll("--.*", "")
                    .replaceAll("decimal '([0-9.]+)'", "$1")
                    .strip()
                    .split(";");
            for (int i = 0; i < statements.length - 1; i++) {
                duckDb.execute(statements[i]);
            }
            assertThat(rows).as("query " + number).isNotEmpty().doesNotContainNull();
            duckDb.assertRows(rows, statements[statements.length - 1]);
        }
    }

    private void assertAnswers(SessionBuilder builder) throws Exception {
        try (EngineSession session = builder.master("local[2]")
                .config("evenkeel.local.dirs", directory.toString())
                .build()) {
            TpchJobs jobs = TpchJobs.read(session, directory);
            for (int number = 1; number <= 22; number++) {
                assertAnswer(number, jobs.run(number));
            }
        }
    }

    @Test
    void withShuffleJoins() throws Exception {
        assertAnswers(EngineSession.builder());
    }

    @Test
    void withBroadcastJoins() throws Exception {
        assertAnswers(EngineSession.builder().config("evenkeel.join.broadcast.minOtherFiles", "10k"));
    }

    @Test
    void theQueriesForSparkAreRightToo() throws Exception {
        SparkSession spark = SparkSession.builder()
                .master("local[1]")
                .config("spark.ui.enabled", false)
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.sql.shuffle.partitions", 1)
                .config("spark.sql.codegen.wholeStage", false)
                .getOrCreate();
        try {
            var queries = new SparkTpch(name -> spark.read()
                            .parquet(directory.resolve(name).toString())
                            .toDF(TpchTable.getTable(name).getColumns().stream()
                                    .map(TpchColumn::getColumnName)
                                    .toArray(String[]::new)))
                    .all();
            for (int number = 1; number <= 22; number++) {
                assertAnswer(
                        number,
                        queries.get(number - 1).collectAsList().stream()
                                .map(row -> IntStream.range(0, row.size())
                                        .mapToObj(row::get)
                                        .toList())
                                .toList());
            }
        } finally {
            spark.stop();
        }
    }

    /** Returns the lines in the body of each query, as the formatter has laid them out. */
    private static List<Long> lines(String file) throws IOException {
        Matcher bodies = Pattern.compile(" q\\d+\\(\\) \\{\n(.*?)\n    }\n", Pattern.DOTALL)
                .matcher(Files.readString(ROOT.resolve(file)));
        List<Long> lines =
                bodies.results().map(body -> body.group(1).lines().count()).toList();
        assertThat(lines).hasSize(22);
        return lines;
    }

    @Test
    void eachQueryTakesAtMostHalfAsManyLinesMoreThanDataFrames() throws IOException {
        List<Long> ours = lines("perf/src/main/java/io/evenkeel/perf/workload/TpchJobs.java");
        List<Long> spark = lines("perf/peers/src/test/java/io/evenkeel/perf/peers/SparkTpch.java");
        for (int i = 0; i < ours.size(); i++) {
            assertThat(2 * ours.get(i)).as("query " + (i + 1)).isLessThanOrEqualTo(3 * spark.get(i));
        }
    }
}
