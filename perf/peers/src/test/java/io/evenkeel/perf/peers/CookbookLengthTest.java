package io.evenkeel.perf.peers;

import static org.apache.spark.sql.functions.asc;
import static org.apache.spark.sql.functions.avg;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.countDistinct;
import static org.apache.spark.sql.functions.count_if;
import static org.apache.spark.sql.functions.desc;
import static org.apache.spark.sql.functions.desc_nulls_first;
import static org.apache.spark.sql.functions.explode;
import static org.apache.spark.sql.functions.lag;
import static org.apache.spark.sql.functions.max;
import static org.apache.spark.sql.functions.max_by;
import static org.apache.spark.sql.functions.min_by;
import static org.apache.spark.sql.functions.month;
import static org.apache.spark.sql.functions.rank;
import static org.apache.spark.sql.functions.row_number;
import static org.apache.spark.sql.functions.split;
import static org.apache.spark.sql.functions.stddev;
import static org.apache.spark.sql.functions.sum;
import static org.apache.spark.sql.functions.unix_date;
import static org.apache.spark.sql.functions.when;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.expressions.Window;
import org.junit.jupiter.api.Test;

/** Compares the length of the first twenty tasks in {@code docs/cookbook.md} with the same tasks for Spark, which are only compiled. */
final class CookbookLengthTest {

    private static final Path ROOT = Path.of(System.getProperty("evenkeel.root", ""));

    /** The tasks with Spark's Java DataFrame API. */
    record DataFrameTasks(
            Dataset<Row> orders,
            Dataset<Row> customers,
            Dataset<Row> products,
            Dataset<Row> prices,
            Dataset<Row> campaigns) {

        Dataset<Row> task1() {
            return orders.groupBy("product")
                    .agg(
                            count("*").as("orders"),
                            sum("units").as("units"),
                            sum("amount").as("amount"));
        }

        Dataset<Row> task2() {
            return orders.groupBy(col("customer"), month(col("day")).as("month"))
                    .agg(sum("amount").as("amount"))
                    .where(col("amount").gt(25));
        }

        Dataset<Row> task3() {
            return orders.agg(
                    countDistinct("customer").as("customers"),
                    max("day").as("last"),
                    avg("units").as("mean"),
                    stddev("units").as("deviation"));
        }

        Dataset<Row> task4() {
            return orders.groupBy("customer")
                    .agg(
                            count_if(col("units").isNull()).as("withoutUnits"),
                            sum(when(col("product").equalTo("tea"), col("amount")))
                                    .as("forTea"));
        }

        Dataset<Row> task5() {
            return orders.groupBy("customer")
                    .agg(
                            min_by(col("product"), col("day")).as("first"),
                            max_by(col("product"), col("day")).as("last"));
        }

        Dataset<Row> task6() {
            return products.select(explode(split(col("tags"), ",")).as("tag"))
                    .groupBy("tag")
                    .count();
        }

        Dataset<Row> task7() {
            return customers.dropDuplicates("country");
        }

        Dataset<Row> task8() {
            return orders.join(customers, col("customer").equalTo(customers.col("id")))
                    .join(products, col("product").equalTo(col("code")))
                    .groupBy("country", "category")
                    .agg(count("*"), countDistinct("customer"), sum("units"), sum("amount"), max("day"));
        }

        Dataset<Row> task9() {
            return customers
                    .join(orders, customers.col("id").equalTo(col("customer")), "left")
                    .groupBy("name")
                    .agg(count("customer"));
        }

        Dataset<Row> task10() {
            return customers.join(orders, customers.col("id").equalTo(col("customer")), "anti");
        }

        Dataset<Row> task11() {
            return customers.join(
                    orders,
                    customers.col("id").equalTo(col("customer")).and(col("day").lt(col("since"))),
                    "semi");
        }

        Dataset<Row> task12() {
            Column valid = orders.col("product")
                    .equalTo(prices.col("product"))
                    .and(col("from").leq(col("day")));
            return orders.join(prices, valid, "left").groupBy("id").agg(max_by(col("price"), col("from")));
        }

        Dataset<Row> task13() {
            return orders.join(
                            campaigns,
                            col("day").geq(col("from")).and(col("day").lt(col("until"))))
                    .select("id", "name");
        }

        Dataset<Row> task14() {
            return orders.orderBy(desc_nulls_first("units"), asc("day"));
        }

        Dataset<Row> task15() {
            return orders.orderBy(desc("amount")).limit(2);
        }

        Dataset<Row> task16() {
            var window = Window.partitionBy("customer").orderBy(desc("amount"));
            return orders.withColumn("rank", row_number().over(window))
                    .where(col("rank").leq(1));
        }

        Dataset<Row> task17() {
            var window = Window.partitionBy("customer").orderBy("day");
            return orders.select(
                    col("id"),
                    rank().over(window).as("rank"),
                    sum("amount").over(window).as("total"));
        }

        Dataset<Row> task18() {
            var window = Window.partitionBy("customer").orderBy(unix_date(col("day")));
            return orders.withColumn("previous", lag("amount", 1).over(window))
                    .withColumn("weekly", avg("amount").over(window.rangeBetween(-6, 0)));
        }

        Dataset<Row> task19() {
            return orders.groupBy("customer").pivot("product").agg(sum("amount"));
        }

        Dataset<Row> task20() {
            return task19().unpivot(new Column[] {col("customer")}, "product", "amount");
        }
    }

    /** Returns the lines, except record declarations, of the first twenty matches of a pattern in a file. */
    private static long lines(String file, String pattern) throws IOException {
        List<Long> lines = Pattern.compile(pattern, Pattern.DOTALL)
                .matcher(Files.readString(ROOT.resolve(file)))
                .results()
                .map(task -> task.group(1)
                        .lines()
                        .filter(line -> !line.startsWith("record "))
                        .count())
                .toList();
        return lines.subList(0, 20).stream().mapToLong(Long::longValue).sum();
    }

    @Test
    void theTasksTakeAtMostHalfAsManyLinesMoreThanDataFrames() throws IOException {
        long spark = lines(
                "perf/peers/src/test/java/io/evenkeel/perf/peers/CookbookLengthTest.java",
                " task\\d+\\(\\) \\{\n(.*?)\n        }\n");
        assertThat(2 * lines("docs/cookbook.md", "```java\n(?!import)(.*?)```")).isLessThanOrEqualTo(3 * spark);
    }
}
