package io.evenkeel.tables;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import scala.jdk.javaapi.CollectionConverters;

/** Spark with its connectors, and the engine, for the tests of one class. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the tests
abstract class SparkPeer {

    SparkSession spark;
    EngineSession session;
    Path root;

    @BeforeAll
    void start(@TempDir Path directory) {
        root = directory;
        session = EngineSession.builder().master("local[2]").build();
        spark = SparkSession.builder()
                .master("local[2]")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.driver.bindAddress", "127.0.0.1")
                .config("spark.ui.enabled", "false")
                .config("spark.sql.shuffle.partitions", "2")
                .config("spark.sql.codegen.wholeStage", "false")
                .config("spark.sql.session.timeZone", "Asia/Tokyo")
                .config("spark.sql.datetime.java8API.enabled", "true")
                .config("spark.sql.warehouse.dir", root + "/warehouse")
                .config("spark.databricks.delta.snapshotPartitions", "1")
                .config(
                        "spark.sql.extensions",
                        "org.apache.iceberg.spark.extensions.IcebergSparkSessionExtensions,"
                                + "io.delta.sql.DeltaSparkSessionExtension")
                .config("spark.sql.catalog.spark_catalog", "org.apache.spark.sql.delta.catalog.DeltaCatalog")
                .config("spark.sql.catalog.lake", "org.apache.iceberg.spark.SparkCatalog")
                .config("spark.sql.catalog.lake.type", "hadoop")
                .config("spark.sql.catalog.lake.cache-enabled", "false")
                .config("spark.sql.catalog.lake.warehouse", root + "/lake")
                // For tables that are loaded by path. The default needs Hive, which a distribution of Spark has.
                .config("spark.sql.catalog.default_iceberg", "org.apache.iceberg.spark.SparkCatalog")
                .config("spark.sql.catalog.default_iceberg.type", "hadoop")
                .config("spark.sql.catalog.default_iceberg.warehouse", root + "/lake")
                .getOrCreate();
        spark.sparkContext().setLogLevel("ERROR");
    }

    @AfterAll
    void stop() {
        session.close();
        spark.stop();
    }

    /** Runs statements in which {@code %s} stands for a table. */
    void sql(String table, String... statements) {
        Stream.of(statements)
                .forEach(statement -> spark.sql(statement.replace("%s", table)).collectAsList());
    }

    /** Compares all rows, and those that each predicate selects, which is given in SQL and for the engine. */
    void assertSelectsAsSpark(
            String table, Dataset<?> all, Map<String, Condition> conditions, Function<Condition, Dataset<?>> engine) {
        assertSoftly(softly -> {
            softly.assertThat(rows(all)).as(table).isEqualTo(rows("SELECT * FROM " + table));
            conditions.forEach((sql, condition) -> softly.assertThat(rows(engine.apply(condition)))
                    .as(sql)
                    .isNotEmpty()
                    .isEqualTo(rows("SELECT * FROM " + table + " WHERE " + sql)));
        });
    }

    List<String> rows(String query) {
        return spark.sql(query).collectAsList().stream()
                .map(SparkPeer::text)
                .sorted()
                .toList();
    }

    static List<String> rows(Dataset<?> rows) {
        return rows.collect().stream().map(SparkPeer::text).sorted().toList();
    }

    /** Returns the same text for a value of either engine. */
    private static String text(@Nullable Object value) {
        Map<String, String> entries = new TreeMap<>();
        if (value instanceof Row row) {
            IntStream.range(0, row.size()).forEach(i -> entries.put(row.schema().fieldNames()[i], text(row.get(i))));
        } else if (value instanceof io.evenkeel.record.Row row) {
            row.schema().names().forEach(name -> entries.put(name, text(row.get(name))));
        } else if (value instanceof scala.collection.Map<?, ?> map) {
            return text(CollectionConverters.asJava(map));
        } else if (value instanceof scala.collection.Seq<?> list) {
            return text(CollectionConverters.asJava(list));
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, each) -> entries.put(text(key), text(each)));
        } else {
            return value instanceof List<?> list
                    ? list.stream().map(SparkPeer::text).toList().toString()
                    : String.valueOf(value);
        }
        return entries.toString();
    }
}
