package io.evenkeel.tables;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.avro.AvroFiles;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.delta.DeltaTables;
import io.evenkeel.examples.IcebergUpsert;
import io.evenkeel.file.Condition;
import io.evenkeel.file.SaveMode;
import io.evenkeel.iceberg.IcebergInput;
import io.evenkeel.iceberg.IcebergTables;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Random histories that Spark and the engine write in turn. Each snapshot must read in the engine as it did in Spark, and
 * Spark must see exactly the change that the engine made. {@code -Devenkeel.test.histories=N} runs N of each kind.
 */
class SparkPeerTest extends SparkPeer {

    private static final int HISTORIES = Integer.getInteger("evenkeel.test.histories", 1);

    /** What the engine writes to Spark's tables; their other columns are null. */
    record Slim(long id, @Nullable String region, Instant at, LocalDate day) {}

    record Place(@Nullable String city, int zip) {}

    record Mixed(
            long id,
            short small,
            float score,
            double price,
            boolean flag,
            @Nullable String text,
            BigDecimal amount,
            LocalDate day,
            LocalDateTime local,
            Instant at,
            List<Place> places,
            Map<String, Long> counts) {}

    private int tables;

    @Test
    void icebergHistories() {
        Seeds.each("SparkPeerTest#icebergHistories", 2 * HISTORIES, seed -> {
            String name = "lake.db.t" + ++tables;
            String location = root + "/lake/db/t" + tables;
            History history = new History(name, new Random(seed));
            history.create("iceberg PARTITIONED BY (region) TBLPROPERTIES ('format-version'='" + (2 + tables % 2)
                    + "', 'write.delete.mode'='merge-on-read', 'write.merge.mode'='merge-on-read', 'write.update.mode'='"
                    + (seed % 2 == 0 ? "merge-on-read" : "copy-on-write") + "')");
            List<Runnable> steps = history.steps(true);
            steps.add(() -> history.sql(
                    "ALTER TABLE %s ADD PARTITION FIELD " + (seed % 3 == 0 ? "bucket(2, id)" : "days(at)")));
            steps.add(() -> history.sql(
                    "CALL lake.system.rewrite_data_files(table => '%s', options => map('rewrite-all', 'true'))"));
            steps.add(() -> history.write(
                    true,
                    rows -> IcebergTables.write(rows, location).upsertBy("id").saveRecords(Slim.class)));
            Map<Long, List<String>> snapshots = new LinkedHashMap<>();
            history.run(steps, IcebergTables.read(session, location)::maps, () -> {
                long id = spark.sql("SELECT snapshot_id FROM " + name + ".refs")
                        .head()
                        .getLong(0);
                snapshots.computeIfAbsent(id, unused -> rows("SELECT * FROM " + name + " VERSION AS OF " + id));
            });
            snapshots.forEach((id, rows) -> assertThat(rows(
                            IcebergTables.read(session, location).snapshot(id).maps()))
                    .isEqualTo(rows));
            assertThat(rows(IcebergTables.read(session, location)
                            .where(history.condition())
                            .maps()))
                    .isEqualTo(history.selected());
        });
    }

    @Test
    void deltaHistories() {
        Seeds.each("SparkPeerTest#deltaHistories", 2 * HISTORIES, seed -> {
            String location = root + "/delta/t" + ++tables;
            boolean isMapped = tables % 2 == 0;
            History history = new History("delta.`" + location + "`", new Random(seed));
            history.create("delta PARTITIONED BY (region) TBLPROPERTIES ('delta.enableDeletionVectors'='true',"
                    + " 'delta.checkpointInterval'='4', 'delta.enableTypeWidening'='true', 'delta.columnMapping.mode'='"
                    + (isMapped ? seed % 2 == 0 ? "name" : "id" : "none") + "')");
            List<Runnable> steps = history.steps(isMapped);
            steps.add(() -> history.sql("OPTIMIZE %s"));
            steps.add(() -> history.write(
                    false,
                    rows -> DeltaTables.write(rows, location)
                            .mode(SaveMode.APPEND)
                            .saveRecords(Slim.class)));
            Map<Long, List<String>> versions = new LinkedHashMap<>();
            history.run(
                    steps,
                    DeltaTables.read(session, location)::maps,
                    () -> versions.put(latestVersion(location), history.rows));
            versions.forEach((version, rows) -> assertThat(rows(
                            DeltaTables.read(session, location).version(version).maps()))
                    .isEqualTo(rows));
            assertThat(rows(DeltaTables.read(session, location)
                            .where(history.condition())
                            .maps()))
                    .isEqualTo(history.selected());

            DeltaTables.write(session.of(history.slim(0)), location)
                    .mode(SaveMode.OVERWRITE)
                    .saveRecords(Slim.class);
            assertThat(rows("SELECT id, region, at, day FROM " + history.table))
                    .isEqualTo(rows(session.of(history.slim(0)).toRows()));
        });
    }

    private static long latestVersion(String location) {
        try (Stream<Path> log = Files.list(Path.of(location, "_delta_log"))) {
            return log.filter(file -> file.toString().matches(".*/\\d{20}\\.json"))
                            .count()
                    - 1;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void whatTheEngineCreatesReadsEqualInSpark() {
        Dataset<Mixed> rows = session.range(-20, 20)
                .map(id -> new Mixed(
                        id,
                        id.shortValue(),
                        id / 4f,
                        id == 3 ? Double.NaN : id * 0.1,
                        id > 0,
                        id % 5 == 0 ? null : "a/b=%3A ü" + id % 2,
                        BigDecimal.valueOf(id, 18),
                        LocalDate.ofEpochDay(id % 2 * 200_000),
                        LocalDateTime.of(2026, 3, 29, 2, 30, 0, 1000),
                        Instant.ofEpochSecond(id % 2, 1000),
                        List.of(new Place(null, 1)),
                        Map.of("n", id)));
        List<String> expected = rows(rows.toRows());
        IcebergTables.write(rows, root + "/lake/db/own")
                .partitionBy("text", "day", "hour(at)")
                .saveRecords(Mixed.class);
        DeltaTables.write(rows, root + "/delta/own")
                .partitionBy("text", "day", "local", "at")
                .saveRecords(Mixed.class);
        AvroFiles.write(rows, root + "/avro").saveRecords(Mixed.class);
        for (String table : List.of("lake.db.own", "delta.`" + root + "/delta/own`", "avro.`" + root + "/avro`")) {
            assertThat(rows("SELECT * FROM " + table)).as(table).isEqualTo(expected);
            assertThat(spark.sql("SELECT id FROM " + table + " WHERE price > 1.85 OR small = -7")
                            .count())
                    .as(table)
                    .isEqualTo(3);
        }
        spark.table("lake.db.own")
                .write()
                .format("avro")
                .option("datetimeRebaseMode", "CORRECTED")
                .save(root + "/avro-of-spark");
        assertThat(rows(AvroFiles.read(session, root + "/avro-of-spark").maps()))
                .isEqualTo(expected);
    }

    /** The names a and b are swapped, and some numbers get wider types. Nothing is rewritten. */
    private void evolve(String table, String using, String... widened) {
        spark.sql("CREATE TABLE " + table
                + " (id INT, a INT, b INT, f FLOAT, m DECIMAL(5, 1), day DATE, n INT, p INT) USING " + using);
        spark.sql("INSERT INTO " + table
                + " SELECT id, id, 10 - id, id / 10, id / 2, date_from_unix_date(CAST(id AS INT)), id, id % 2"
                + " FROM range(0, 10, 1, 1)");
        spark.sql("DELETE FROM " + table + " WHERE id = 2");
        for (String rename : List.of("a TO c", "b TO a", "c TO b", "p TO q")) {
            spark.sql("ALTER TABLE " + table + " RENAME COLUMN " + rename);
        }
        for (String change : widened) {
            spark.sql("ALTER TABLE " + table + " ALTER COLUMN " + change);
        }
    }

    private void assertSelectsAsSpark(String table, Function<Condition, Dataset<?>> engine) {
        Map<String, Condition> conditions = new TreeMap<>();
        conditions.put(
                "a > 6 AND q = 1", column("a").greaterThan(6).and(column("q").equalTo(1)));
        conditions.put("f > 0.1D", column("f").greaterThan(0.1));
        conditions.put("m <= 1.5", column("m").atMost(new BigDecimal("1.5")));
        assertSelectsAsSpark(table, engine.apply(column("id").isNotNull()), conditions, engine);
    }

    @Test
    void predicatesFollowRenamedAndWidenedColumns() {
        evolve(
                "lake.db.evolved",
                "iceberg PARTITIONED BY (p) TBLPROPERTIES ('write.delete.mode'='merge-on-read')",
                "f TYPE DOUBLE",
                "m TYPE DECIMAL(20, 1)",
                "q TYPE BIGINT");
        IcebergInput iceberg = IcebergTables.read(session, root + "/lake/db/evolved");
        assertSelectsAsSpark("lake.db.evolved", where -> iceberg.where(where).records());

        String location = root + "/delta/a b";
        String table = "delta.`" + location + "`";
        evolve(
                table,
                "delta PARTITIONED BY (p) TBLPROPERTIES ('delta.columnMapping.mode'='name', 'delta.enableTypeWidening'='true',"
                        + " 'delta.enableDeletionVectors'='true', 'delta.checkpointPolicy'='v2', 'delta.checkpointInterval'='9')",
                "f TYPE DOUBLE",
                "m TYPE DECIMAL(20, 3)");
        assertSelectsAsSpark(
                table, where -> DeltaTables.read(session, location).where(where).records());
        List<String> before = rows("SELECT * FROM " + table);
        DeltaTables.write(DeltaTables.read(session, location).records(), location)
                .mode(SaveMode.OVERWRITE)
                .saveRecords();
        assertThat(rows("SELECT * FROM " + table)).isEqualTo(before);
    }

    @Test
    void sparkReadsTheResultOfTheExample() {
        new IcebergUpsert().run(List.of("--orders", "20000", root + "/orders"), System.out);
        spark.read().format("iceberg").load(root + "/orders").createOrReplaceTempView("orders");
        assertThat(rows("SELECT status, count(*) n, count(DISTINCT id) ids FROM orders GROUP BY status"))
                .containsExactly("{ids=2000, n=2000, status=shipped}", "{ids=38000, n=38000, status=placed}");
    }

    /** The statements of one history, and the rows that Spark read after the last. */
    private final class History {
        private final String table;
        private final Random random;
        private final List<String> statements = new ArrayList<>();
        private List<String> rows = List.of();
        private int nextId;

        History(String table, Random random) {
            this.table = table;
            this.random = random;
        }

        void sql(String statement) {
            statements.add(statement);
            spark.sql(statement.replace("%s", table)).collectAsList();
        }

        void create(String using) {
            sql("CREATE TABLE %s (id BIGINT, region STRING, at TIMESTAMP, day DATE, n INT, note STRING,"
                    + " place STRUCT<city: STRING, zip: INT>, amount DECIMAL(20, 2), tags ARRAY<STRING>) USING "
                    + using);
            append();
        }

        private String source(int from) {
            nextId = from + 20 + random.nextInt(60);
            return "SELECT id, element_at(array('eu', 'a b/ü', NULL), CAST(id % 3 AS INT) + 1) region,"
                    + " timestamp_seconds((id - 40) * 4000) at, date_from_unix_date(CAST(id AS INT)) day, CAST(id AS INT) n,"
                    + " CAST(id / 7 AS DECIMAL(20, 2)) amount, array('t', NULL) tags FROM range(" + from + ", " + nextId
                    + ")";
        }

        private void append() {
            sql("INSERT INTO %s (id, region, at, day, n, amount, tags) " + source(nextId));
        }

        /** Returns the steps that both formats have. */
        List<Runnable> steps(boolean canRename) {
            List<Runnable> steps = new ArrayList<>(List.of(
                    this::append,
                    () -> sql("DELETE FROM %s WHERE id % " + (4 + random.nextInt(5)) + " = 1"),
                    () -> sql("UPDATE %s SET n = n + 1, place.zip = 7 WHERE id % 5 = " + random.nextInt(5)),
                    () -> sql("MERGE INTO %s t USING (" + source(nextId - 15) + ") s ON t.id = s.id"
                            + " WHEN MATCHED AND s.id % 2 = 0 THEN DELETE WHEN MATCHED THEN UPDATE SET n = -1"
                            + " WHEN NOT MATCHED THEN INSERT (id, region, at) VALUES (s.id, s.region, s.at)"),
                    () -> sql("ALTER TABLE %s ADD COLUMNS (extra DOUBLE, place.floor INT)"),
                    () -> sql("ALTER TABLE %s ALTER COLUMN n TYPE BIGINT")));
            if (canRename) {
                steps.add(() -> {
                    sql("ALTER TABLE %s DROP COLUMN note");
                    sql("ALTER TABLE %s RENAME COLUMN place.city TO town");
                    sql("ALTER TABLE %s ADD COLUMNS (note INT)");
                });
            }
            return steps;
        }

        List<Slim> slim(int from) {
            return IntStream.range(from, from + 30)
                    .mapToObj(id -> new Slim(
                            id,
                            id % 2 == 0 ? "a b/ü" : null,
                            Instant.ofEpochSecond(-id * 5000L),
                            LocalDate.ofEpochDay(id)))
                    .toList();
        }

        /** Lets the engine write, and checks the change with Spark. */
        void write(boolean isUpsert, Consumer<Dataset<Slim>> writer) {
            int from = isUpsert ? nextId - 20 : nextId;
            String columns = "SELECT id, region, at, day FROM " + table;
            List<String> expected = new ArrayList<>(rows(columns + " WHERE id < " + from));
            expected.addAll(rows(session.of(slim(from)).toRows()));
            statements.add("the engine writes from " + from);
            writer.accept(session.of(slim(from)));
            nextId = from + 30;
            assertThat(rows(columns)).as("%s", statements).containsExactlyInAnyOrderElementsOf(expected);
        }

        void run(List<Runnable> steps, Supplier<Dataset<?>> engine, Runnable afterEach) {
            Collections.shuffle(steps, random);
            for (Runnable step : steps) {
                step.run();
                rows = rows("SELECT * FROM " + table);
                assertThat(rows(engine.get())).as("%s", statements).isEqualTo(rows);
                afterEach.run();
            }
        }

        Condition condition() {
            return column("region")
                    .notEqualTo("eu")
                    .and(column("at").atLeast(Instant.EPOCH))
                    .or(column("n").lessThan(9));
        }

        List<String> selected() {
            return rows("SELECT * FROM " + table + " WHERE region != 'eu' AND at >= timestamp_seconds(0) OR n < 9");
        }
    }
}
