package io.evenkeel.perf.peers;

import io.evenkeel.perf.workload.Digest;
import io.evenkeel.perf.workload.Fields;
import io.evenkeel.perf.workload.Reading;
import io.evenkeel.perf.workload.RunRequest;
import java.io.Serializable;
import java.time.LocalDate;
import java.util.regex.Pattern;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.api.java.function.Function;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import scala.Tuple2;

/**
 * The tables of a run as RDDs of records. Spark uses Java serialization for them, since its Kryo does not support
 * records. Immutable.
 */
record SparkTables(JavaSparkContext spark, RunRequest request) {

    static void prepare(SparkConf settings) {
        settings.set("spark.serializer", "org.apache.spark.serializer.JavaSerializer")
                .set("spark.sql.datetime.java8API.enabled", "true");
    }

    <R> JavaRDD<R> read(String table, Function<Fields, R> row) {
        String path = request.table(table).toString();
        if (request.variant().equals("parquet")) {
            return SparkSession.builder()
                    .getOrCreate()
                    .read()
                    .parquet(path)
                    .javaRDD()
                    .map(each -> row.call(new RowFields(each)));
        }
        String separator = Pattern.quote(TableQueries.separator(request));
        JavaRDD<String> lines = spark.textFile(path);
        String header = TableQueries.hasHeader(request) ? lines.first() : "";
        return lines.filter(line -> !line.equals(header)).map(line -> row.call(Fields.ofTexts(line.split(separator))));
    }

    /** A row of a Parquet file. */
    private record RowFields(Row row) implements Fields {

        @Override
        public String text(int field) {
            return row.getString(field);
        }

        @Override
        public int whole(int field) {
            return row.getInt(field);
        }

        @Override
        public double number(int field) {
            return row.getDouble(field);
        }

        @Override
        public LocalDate date(int field) {
            return row.getAs(field);
        }
    }

    /** The aggregates that W11 computes for a station. */
    record Climate(double least, double sum, long count, double most) implements Serializable {

        Climate with(Climate other) {
            return new Climate(
                    Math.min(least, other.least), sum + other.sum, count + other.count, Math.max(most, other.most));
        }
    }

    static Digest stations(SparkTables tables) {
        return Digest.ofRows(
                tables.read("stations", fields -> new Reading(fields.text(0), fields.number(1)))
                        .mapToPair(reading -> new Tuple2<>(
                                reading.station(),
                                new Climate(reading.temperature(), reading.temperature(), 1, reading.temperature())))
                        .reduceByKey(Climate::with)
                        .collect(),
                station -> Digest.hashOf(
                        station._1(),
                        station._2().least(),
                        station._2().sum() / station._2().count(),
                        station._2().most()));
    }
}
