package io.evenkeel.internal.skew.spark.program;

import java.util.List;
import org.apache.spark.sql.SparkSession;

/** One query for each kind of rewrite. Most inputs come from a shuffle, so their order changes when a task runs again. */
public final class SkewedQueries {

    /** The queries, each of which has one skewed stage. */
    public static final List<String> QUERIES = List.of(
            "select * from hot a full join warm b on a.k = b.k and a.v < b.v - 30",
            // The partial sums differ in their last bits when a task runs again, which Spark 4.2 detects.
            "select a.k, round(sum(a.v / 7 + b.v), 2), count(*) from hot a left join warm b on a.k = b.k group by a.k",
            // Ties may get any of their numbers, but each row and each number must occur once.
            "select t, count(*), sum(id), sum(hash(id)), sum(hash(k, n)), sum(hash(k, s)) from (select *, row_number()"
                    + " over w n, sum(v) over w s from hot window w as (partition by k order by t)) group by t",
            "select * from hot order by k",
            // Spark 4.2 may fail its own plan if the partial lists change their order, so this input is not shuffled.
            "select k, size(collect_set(id)), size(collect_list(md5(string(id)))) from (select id,"
                    + " if(id % 10 < 8, 0, id % 500) k from range(0, 6000, 1, 8)) group by k");

    private SkewedQueries() {}

    /** Prints the rows of each query in sorted order, and for a sort also its keys as they came. */
    public static void main(String[] arguments) {
        SparkSession spark = SparkSession.builder().getOrCreate();
        table(spark, "hot", 6000, "case when h < 700 then 0 when h < 780 then null else h end");
        table(spark, "warm", 600, "if(id % 100 = 0, 0, id * 2 + 1)");
        for (String query : QUERIES) {
            List<String> rows = spark.sql(query).collectAsList().stream()
                    .map(row -> row.mkString("|"))
                    .toList();
            System.out.println("== " + query);
            rows.stream().sorted().forEach(System.out::println);
            if (query.endsWith("order by k")) {
                rows.forEach(row -> System.out.println(row.substring(0, row.indexOf('|'))));
            }
        }
        spark.stop();
    }

    private static void table(SparkSession spark, String name, int rows, String key) {
        spark.sql("select bigint(" + key + ") k, id, pmod(hash(id, 1), 40) t, nullif(pmod(hash(id, 2), 50), 3) v from"
                        + " (select /*+ repartition(4, id) */ id, pmod(hash(id, 3), 1000) h from range(0, " + rows
                        + ", 1, 3))")
                .createOrReplaceTempView(name);
    }
}
