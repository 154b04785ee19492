package io.evenkeel.perf.peers;

import io.evenkeel.perf.workload.Answers;
import io.evenkeel.perf.workload.Digest;
import io.evenkeel.perf.workload.RunMeter;
import io.evenkeel.perf.workload.RunRequest;
import java.util.Map;
import org.apache.spark.SparkConf;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/** The table queries on Spark SQL, with default settings except for the partition count. Stateless. */
final class SparkQuestions {

    private SparkQuestions() {}

    static SparkConf settings(RunRequest request) {
        return SparkSettings.of(request)
                .set("spark.sql.shuffle.partitions", String.valueOf(SparkSettings.PARTITIONS))
                .set("spark.sql.ansi.enabled", "false") // else corr fails where all values are the same
                .set("spark.sql.datetime.java8API.enabled", "true")
                .set(
                        "spark.sql.warehouse.dir",
                        request.directory().resolve("spark").toString());
    }

    static Digest answer(SparkSession spark, RunRequest request, RunMeter meter) throws Exception {
        TableQueries queries = TableQueries.of(request);
        if (queries.kept()) {
            meter.part("load", () -> {
                long rows = 0;
                for (Map.Entry<String, String> table : queries.tables().entrySet()) {
                    Dataset<Row> kept = read(spark, request, table.getKey(), table.getValue())
                            .cache();
                    kept.createOrReplaceTempView(table.getKey());
                    rows += kept.count();
                }
                return rows;
            });
        } else {
            queries.tables()
                    .forEach((table, columns) ->
                            read(spark, request, table, columns).createOrReplaceTempView(table));
        }
        Answers answers = new Answers(meter);
        for (Map.Entry<String, String> question : queries.questions().entrySet()) {
            if (queries.large()) {
                Dataset<Row> answer = spark.sql(question.getValue()).cache();
                answers.ask(
                        question.getKey(),
                        answer::count,
                        rows -> SparkRddPeer.digest(answer.javaRDD().map(row -> SparkRddPeer.part(hash(row)))));
                answer.unpersist(true);
            } else {
                answers.rows(
                        question.getKey(), () -> spark.sql(question.getValue()).collectAsList(), SparkQuestions::hash);
            }
        }
        return answers.digest();
    }

    private static Dataset<Row> read(SparkSession spark, RunRequest request, String table, String columns) {
        String path = request.table(table).toString();
        return request.variant().equals("parquet")
                ? spark.read().parquet(path)
                : spark.read()
                        .option("header", TableQueries.hasHeader(request))
                        .option("sep", TableQueries.separator(request))
                        .schema(columns.replace("VARCHAR", "STRING"))
                        .csv(path);
    }

    private static long hash(Row row) {
        Object[] values = new Object[row.length()];
        for (int column = 0; column < values.length; column++) {
            values[column] = row.get(column);
        }
        return Digest.hashOf(values);
    }
}
