package io.evenkeel.perf.workload;

import static io.evenkeel.aggregate.Aggregators.both;
import static io.evenkeel.aggregate.Aggregators.sumDouble;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.perf.workload.JoinTables.Big;
import io.evenkeel.perf.workload.JoinTables.Fact;
import io.evenkeel.perf.workload.JoinTables.Medium;
import io.evenkeel.perf.workload.JoinTables.Small;
import io.evenkeel.record.Pair;
import io.evenkeel.storage.StorageLevel;
import java.io.IOException;
import java.util.List;

/**
 * W10: the five join queries of h2o.ai's db-benchmark, on cached tables. The result is what that benchmark checks: the
 * sum of one value column from each side. Stateless.
 */
final class JoinQuestions implements TableQuestions {

    @Override
    public String name() {
        return "W10";
    }

    @Override
    public String title() {
        return "h2o join";
    }

    @Override
    public String summary() {
        return "h2o's five joins of 10,000,000 cached rows with 10, 10,000 and 10,000,000 rows";
    }

    @Override
    public void prepare(RunRequest request) throws IOException {
        long facts = request.records();
        TableFiles.make(
                request, "facts", Fact.class, session -> session.range(0, facts).map(row -> Fact.of(row, facts)));
        TableFiles.make(
                request,
                "small",
                Small.class,
                session -> session.range(0, JoinTables.small(facts)).map(row -> Small.of(row, facts)));
        TableFiles.make(
                request,
                "medium",
                Medium.class,
                session -> session.range(0, JoinTables.medium(facts)).map(row -> Medium.of(row, facts)));
        TableFiles.make(
                request, "big", Big.class, session -> session.range(0, facts).map(row -> Big.of(row, facts)));
    }

    @Override
    public Digest run(EngineSession session, RunRequest request, RunMeter meter) throws Exception {
        Dataset<Fact> facts =
                TableFiles.read(session, request, "facts", Fact.class).persist(StorageLevel.MEMORY_AND_DISK);
        Dataset<Small> small =
                TableFiles.read(session, request, "small", Small.class).persist(StorageLevel.MEMORY_AND_DISK);
        Dataset<Medium> medium =
                TableFiles.read(session, request, "medium", Medium.class).persist(StorageLevel.MEMORY_AND_DISK);
        Dataset<Big> big = TableFiles.read(session, request, "big", Big.class).persist(StorageLevel.MEMORY_AND_DISK);
        meter.part("load", () -> facts.count() + small.count() + medium.count() + big.count());
        Answers answers = new Answers(meter);
        ask(answers, "q1", facts.keyBy(Fact::id1).join(small.keyBy(Small::id1).mapValues(Small::v2)));
        ask(answers, "q2", facts.keyBy(Fact::id2).join(medium.keyBy(Medium::id2).mapValues(Medium::v2)));
        ask(
                answers,
                "q3",
                facts.keyBy(Fact::id2)
                        .leftOuterJoin(medium.keyBy(Medium::id2).mapValues(Medium::v2))
                        .mapValues(row -> row.right() == null ? Pair.of(row.left(), 0.0) : row));
        ask(answers, "q4", facts.keyBy(Fact::id5).join(medium.keyBy(Medium::id5).mapValues(Medium::v2)));
        ask(answers, "q5", facts.keyBy(Fact::id3).join(big.keyBy(Big::id3).mapValues(Big::v2)));
        return answers.digest();
    }

    private static <K> void ask(Answers answers, String question, KeyedDataset<K, Pair<Fact, Double>> joined)
            throws Exception {
        answers.rows(
                question,
                () -> List.of(joined.values()
                        .summarize(both(sumDouble(row -> row.left().v1()), sumDouble(row -> row.right())))
                        .orElseThrow()),
                sums -> Digest.hashOf(sums.left(), sums.right()));
    }
}
