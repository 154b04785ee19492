package io.evenkeel.internal.skew.spark.sql;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import scala.Tuple2;
import scala.collection.Iterator;

/**
 * Turns the generated tables of TPC-DS into Parquet tables with skewed join keys. In the tables of sales and returns,
 * each foreign key is replaced in 40 % of the rows by one of two hot values; its nulls stay. A sale and its return get
 * the same item and customer, so they still join. Stateless.
 */
final class TpcdsTables {

    /** The hot dates are in March 2000 and January 2001, which many queries select. */
    private static final List<Integer> HOT_DATES = List.of(2_451_610, 2_451_920);

    private static final List<Integer> HOT_IDS = List.of(1, 2);

    private TpcdsTables() {}

    /** Defines the tables in both sessions. They are written to a directory unless they are there. */
    static void define(TwoSessions sessions, Path generated, Path skewed) throws ReflectiveOperationException {
        Map<String, String> schemas = schemas();
        SparkSession spark = sessions.plain();
        SparkSession.setActiveSession(spark);
        schemas.forEach((table, schema) -> spark.read()
                .schema(schema)
                .option("sep", "|")
                .csv(generated.resolve(table).toString())
                .createOrReplaceTempView("generated_" + table));
        schemas.forEach((table, schema) -> {
            String path = skewed.resolve(table).toString();
            if (!Files.exists(Path.of(path, "_SUCCESS"))) {
                rows(spark, table).write().mode("overwrite").parquet(path);
            }
            sessions.define(table, session -> session.read().schema(schema).parquet(path));
        });
    }

    private static Dataset<Row> rows(SparkSession spark, String table) {
        Dataset<Row> rows = spark.table("generated_" + table);
        if (!table.endsWith("_sales") && !table.endsWith("_returns")) {
            // The demographics have 1,920,800 rows at any scale. The keys that refer to them are folded onto a part.
            return table.equals("customer_demographics")
                    ? rows.where("cd_demo_sk <= 19600").coalesce(1)
                    : rows.selectExpr(Arrays.stream(rows.columns())
                                    .map(column -> folded(column) + " " + column)
                                    .toArray(String[]::new))
                            .coalesce(1);
        }
        String order = column(rows, ".*_(ticket|order)_number");
        String item = column(rows, ".*_item_sk");
        return rows.selectExpr(Arrays.stream(rows.columns())
                        .map(column -> skewed(column, column.equals(item) ? order + ", " + item : order) + " " + column)
                        .toArray(String[]::new))
                .repartition(3);
    }

    private static String folded(String column) {
        return column.endsWith("_cdemo_sk") ? "(" + column + " - 1) % 19600 + 1" : column;
    }

    private static String skewed(String column, String row) {
        if (!column.endsWith("_sk")) {
            return column;
        }
        String kind = column.replaceAll(".*_([a-z]+)_sk", "$1");
        List<Integer> hot = kind.equals("date") ? HOT_DATES : HOT_IDS;
        String draw = "pmod(hash(" + row + ", '" + kind + "'), 100)";
        return "case when %s is null then null when %s < 30 then %d when %s < 40 then %d else %s end"
                .formatted(column, draw, hot.get(0), draw, hot.get(1), folded(column));
    }

    private static String column(Dataset<Row> rows, String pattern) {
        return Arrays.stream(rows.columns())
                .filter(column -> column.matches(pattern))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the columns of each table from Spark's tests, where a Scala trait passes them to its own setter. */
    private static Map<String, String> schemas() throws ReflectiveOperationException {
        Class<?> trait = Class.forName("org.apache.spark.sql.TPCDSSchema");
        Map<String, String> schemas = new TreeMap<>();
        Object instance =
                Proxy.newProxyInstance(trait.getClassLoader(), new Class<?>[] {trait}, (self, method, set) -> {
                    if (method.getName().contains("tableColumns")) {
                        for (Iterator<?> each = ((scala.collection.Iterable<?>) set[0]).iterator(); each.hasNext(); ) {
                            Tuple2<?, ?> table = (Tuple2<?, ?>) each.next();
                            schemas.put(
                                    (String) table._1(),
                                    ((String) table._2()).replaceAll("(VAR)?CHAR\\(\\d+\\)", "STRING"));
                        }
                    }
                    return null;
                });
        trait.getMethod("$init$", trait).invoke(null, instance);
        return schemas;
    }
}
