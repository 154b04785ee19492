package io.evenkeel.perf.peers;

import io.evenkeel.perf.workload.Answers;
import io.evenkeel.perf.workload.Correlation;
import io.evenkeel.perf.workload.Digest;
import io.evenkeel.perf.workload.GroupQuestions;
import io.evenkeel.perf.workload.GroupQuestions.Ids;
import io.evenkeel.perf.workload.GroupQuestions.Numbers;
import io.evenkeel.perf.workload.GroupQuestions.Spread;
import io.evenkeel.perf.workload.GroupQuestions.TextAndNumber;
import io.evenkeel.perf.workload.GroupQuestions.Texts;
import io.evenkeel.perf.workload.GroupRow;
import io.evenkeel.perf.workload.RunMeter;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.function.Function;
import org.apache.spark.storage.StorageLevel;
import scala.Tuple2;

/** W9 with Spark's RDDs. Stateless. */
final class GroupRdds {

    private GroupRdds() {}

    /** The sums of the three value columns, and the row count. */
    record Sums(long v1, long v2, double v3, long count) implements Serializable {

        static Sums of(GroupRow row) {
            return new Sums(row.v1(), row.v2(), row.v3(), 1);
        }

        Sums plus(Sums other) {
            return new Sums(v1 + other.v1, v2 + other.v2, v3 + other.v3, count + other.count);
        }
    }

    /** The largest and the smallest number. */
    record Ends(int largest, int smallest) implements Serializable {

        Ends with(Ends other) {
            return new Ends(Math.max(largest, other.largest), Math.min(smallest, other.smallest));
        }
    }

    static Digest run(SparkTables tables, RunMeter meter) throws Exception {
        JavaRDD<GroupRow> rows =
                tables.read(GroupQuestions.TABLE, GroupRow::of).persist(StorageLevel.MEMORY_AND_DISK());
        meter.part("load", rows::count);
        Answers answers = new Answers(meter);
        keep(
                answers,
                "q1",
                keyed(rows, GroupRow::id1, row -> (long) row.v1()).reduceByKey(Long::sum),
                group -> Digest.hashOf(group._1(), group._2()));
        keep(
                answers,
                "q2",
                keyed(rows, row -> new Texts(row.id1(), row.id2()), row -> (long) row.v1())
                        .reduceByKey(Long::sum),
                group -> Digest.hashOf(group._1().id1(), group._1().id2(), group._2()));
        keep(
                answers,
                "q3",
                keyed(rows, GroupRow::id3, Sums::of).reduceByKey(Sums::plus),
                group -> Digest.hashOf(
                        group._1(),
                        group._2().v1(),
                        group._2().v3() / group._2().count()));
        keep(answers, "q4", keyed(rows, GroupRow::id4, Sums::of).reduceByKey(Sums::plus), group -> {
            double count = group._2().count();
            return Digest.hashOf(
                    group._1(),
                    group._2().v1() / count,
                    group._2().v2() / count,
                    group._2().v3() / count);
        });
        keep(
                answers,
                "q5",
                keyed(rows, GroupRow::id6, Sums::of).reduceByKey(Sums::plus),
                group -> Digest.hashOf(
                        group._1(), group._2().v1(), group._2().v2(), group._2().v3()));
        keep(
                answers,
                "q6",
                keyed(rows, row -> new Numbers(row.id4(), row.id5()), GroupRow::v3)
                        .groupByKey()
                        .mapValues(values -> Spread.of(StreamSupport.stream(values.spliterator(), false)
                                .mapToDouble(value -> value)
                                .sorted()
                                .toArray())),
                group -> Digest.hashOf(
                        group._1().id4(),
                        group._1().id5(),
                        group._2().median(),
                        group._2().deviation()));
        keep(
                answers,
                "q7",
                keyed(rows, GroupRow::id3, row -> new Ends(row.v1(), row.v2()))
                        .reduceByKey(Ends::with)
                        .mapValues(ends -> ends.largest() - ends.smallest()),
                group -> Digest.hashOf(group._1(), group._2()));
        keep(
                answers,
                "q8",
                keyed(rows, GroupRow::id6, GroupRow::v3)
                        .aggregateByKey(
                                new ArrayList<Double>(),
                                (largest, v3) -> largest(largest, List.of(v3)),
                                GroupRdds::largest)
                        .flatMapValues(ArrayList::iterator),
                group -> Digest.hashOf(group._1(), group._2()));
        keep(
                answers,
                "q9",
                keyed(rows, row -> new TextAndNumber(row.id2(), row.id4()), row -> Correlation.of(row.v1(), row.v2()))
                        .reduceByKey(Correlation::plus)
                        .mapValues(Correlation::squared),
                group -> Digest.hashOf(group._1().id2(), group._1().id4(), group._2()));
        keep(
                answers,
                "q10",
                keyed(rows, row -> new Ids(row.id1(), row.id2(), row.id3(), row.id4(), row.id5(), row.id6()), Sums::of)
                        .reduceByKey(Sums::plus),
                group -> Digest.hashOf(
                        group._1().id1(),
                        group._1().id2(),
                        group._1().id3(),
                        group._1().id4(),
                        group._1().id5(),
                        group._1().id6(),
                        group._2().v3(),
                        group._2().count()));
        return answers.digest();
    }

    @SuppressWarnings("NonApiType") // the state of an aggregation, which Spark must serialize
    private static ArrayList<Double> largest(List<Double> some, List<Double> others) {
        ArrayList<Double> largest = new ArrayList<>(2);
        Stream.concat(some.stream(), others.stream())
                .sorted(Comparator.reverseOrder())
                .limit(2)
                .forEach(largest::add);
        return largest;
    }

    private static <K, V> JavaPairRDD<K, V> keyed(
            JavaRDD<GroupRow> rows, Function<GroupRow, K> key, Function<GroupRow, V> value) {
        return rows.mapToPair(row -> new Tuple2<>(key.call(row), value.call(row)));
    }

    /** Caches each query result, as if it were a table. */
    private static <K, V> void keep(
            Answers answers, String question, JavaPairRDD<K, V> answer, Function<Tuple2<K, V>, Long> hash)
            throws Exception {
        JavaPairRDD<K, V> kept = answer.persist(StorageLevel.MEMORY_AND_DISK());
        answers.ask(
                question,
                kept::count,
                rows -> SparkRddPeer.digest(kept.map(group -> SparkRddPeer.part(hash.call(group)))));
        kept.unpersist();
    }
}
