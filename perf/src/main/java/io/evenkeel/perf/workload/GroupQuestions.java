package io.evenkeel.perf.workload;

import static io.evenkeel.aggregate.Aggregators.average;
import static io.evenkeel.aggregate.Aggregators.both;
import static io.evenkeel.aggregate.Aggregators.correlation;
import static io.evenkeel.aggregate.Aggregators.count;
import static io.evenkeel.aggregate.Aggregators.maxLong;
import static io.evenkeel.aggregate.Aggregators.median;
import static io.evenkeel.aggregate.Aggregators.minLong;
import static io.evenkeel.aggregate.Aggregators.statistics;
import static io.evenkeel.aggregate.Aggregators.sumDouble;
import static io.evenkeel.aggregate.Aggregators.sumLong;
import static io.evenkeel.aggregate.Aggregators.top;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.storage.StorageLevel;
import java.io.IOException;
import java.io.Serializable;

/** W9: the ten group-by queries of h2o.ai's db-benchmark, on a cached table. Stateless. */
public final class GroupQuestions implements TableQuestions {

    /** The table's name. */
    public static final String TABLE = "groups";

    /** A grouping key of two strings. */
    public record Texts(String id1, String id2) implements Serializable {}

    /** A grouping key of two integers. */
    public record Numbers(int id4, int id5) implements Serializable {}

    /** A grouping key of a string and an integer. */
    public record TextAndNumber(String id2, int id4) implements Serializable {}

    /** A key of all grouping columns: about as many groups as rows. */
    public record Ids(String id1, String id2, String id3, int id4, int id5, int id6) implements Serializable {}

    @Override
    public String name() {
        return "W9";
    }

    @Override
    public String title() {
        return "h2o group-by";
    }

    @Override
    public String summary() {
        return "h2o's ten group-by queries on 10,000,000 cached rows with nine columns";
    }

    @Override
    public void prepare(RunRequest request) throws IOException {
        long rows = request.records();
        TableFiles.make(
                request,
                TABLE,
                GroupRow.class,
                session -> session.range(0, rows).map(row -> GroupRow.of(row, rows)));
    }

    @Override
    public Digest run(EngineSession session, RunRequest request, RunMeter meter) throws Exception {
        Dataset<GroupRow> rows =
                TableFiles.read(session, request, TABLE, GroupRow.class).persist(StorageLevel.MEMORY_AND_DISK);
        meter.part("load", rows::count);
        Answers answers = new Answers(meter);
        keep(
                session,
                answers,
                "q1",
                rows.keyBy(GroupRow::id1).aggregate(sumLong(GroupRow::v1)),
                group -> Digest.hashOf(group.key(), group.value()));
        keep(
                session,
                answers,
                "q2",
                rows.keyBy(row -> new Texts(row.id1(), row.id2())).aggregate(sumLong(GroupRow::v1)),
                group -> Digest.hashOf(group.key().id1(), group.key().id2(), group.value()));
        keep(
                session,
                answers,
                "q3",
                rows.keyBy(GroupRow::id3).aggregate(both(sumLong(GroupRow::v1), average(GroupRow::v3))),
                group -> Digest.hashOf(
                        group.key(), group.value().left(), group.value().right()));
        keep(
                session,
                answers,
                "q4",
                rows.keyBy(GroupRow::id4)
                        .aggregate(both(average(GroupRow::v1), both(average(GroupRow::v2), average(GroupRow::v3)))),
                group -> Digest.hashOf(
                        group.key(),
                        group.value().left(),
                        group.value().right().left(),
                        group.value().right().right()));
        keep(
                session,
                answers,
                "q5",
                rows.keyBy(GroupRow::id6)
                        .aggregate(both(sumLong(GroupRow::v1), both(sumLong(GroupRow::v2), sumDouble(GroupRow::v3)))),
                group -> Digest.hashOf(
                        group.key(),
                        group.value().left(),
                        group.value().right().left(),
                        group.value().right().right()));
        keep(
                session,
                answers,
                "q6",
                rows.keyBy(row -> new Numbers(row.id4(), row.id5()))
                        .aggregate(both(median(GroupRow::v3), statistics(GroupRow::v3)))
                        .mapValues(found ->
                                new Spread(found.left(), Math.sqrt(found.right().sampleVariance()))),
                group -> Digest.hashOf(
                        group.key().id4(),
                        group.key().id5(),
                        group.value().median(),
                        group.value().deviation()));
        keep(
                session,
                answers,
                "q7",
                rows.keyBy(GroupRow::id3)
                        .aggregate(both(maxLong(GroupRow::v1), minLong(GroupRow::v2)))
                        .mapValues(ends -> ends.left() - ends.right()),
                group -> Digest.hashOf(group.key(), group.value()));
        keep(
                session,
                answers,
                "q8",
                rows.keyBy(GroupRow::id6)
                        .mapValues(GroupRow::v3)
                        .aggregate(top(2, Double::compare))
                        .flatMapValues(largest -> largest),
                group -> Digest.hashOf(group.key(), group.value()));
        keep(
                session,
                answers,
                "q9",
                rows.keyBy(row -> new TextAndNumber(row.id2(), row.id4()))
                        .aggregate(correlation(GroupRow::v1, GroupRow::v2))
                        .mapValues(correlation -> correlation * correlation),
                group -> Digest.hashOf(group.key().id2(), group.key().id4(), group.value()));
        keep(
                session,
                answers,
                "q10",
                rows.keyBy(row -> new Ids(row.id1(), row.id2(), row.id3(), row.id4(), row.id5(), row.id6()))
                        .aggregate(both(sumDouble(GroupRow::v3), count())),
                group -> Digest.hashOf(
                        group.key().id1(),
                        group.key().id2(),
                        group.key().id3(),
                        group.key().id4(),
                        group.key().id5(),
                        group.key().id6(),
                        group.value().left(),
                        group.value().right()));
        return answers.digest();
    }

    /** Caches each query result, as if it were a table. */
    private static <R> void keep(
            EngineSession session,
            Answers answers,
            String question,
            Dataset<R> answer,
            SerializableFunction<? super R, Long> hash)
            throws Exception {
        Dataset<R> kept = answer.persist(StorageLevel.MEMORY_AND_DISK);
        answers.ask(question, kept::count, rows -> Digest.of(session, kept, hash));
        kept.unpersist();
    }

    /** The median and the standard deviation of a sample. */
    public record Spread(double median, double deviation) implements Serializable {

        public static Spread of(double[] sorted) {
            int half = sorted.length / 2;
            double median = sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
            double sum = 0;
            for (double value : sorted) {
                sum += value;
            }
            double mean = sum / sorted.length;
            double squares = 0;
            for (double value : sorted) {
                squares += (value - mean) * (value - mean);
            }
            return new Spread(median, Math.sqrt(squares / (sorted.length - 1)));
        }
    }
}
