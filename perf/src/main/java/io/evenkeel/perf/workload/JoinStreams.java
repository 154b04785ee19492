package io.evenkeel.perf.workload;

import static java.util.stream.Collectors.summingDouble;
import static java.util.stream.Collectors.teeing;
import static java.util.stream.Collectors.toMap;

import io.evenkeel.perf.workload.JoinTables.Big;
import io.evenkeel.perf.workload.JoinTables.Fact;
import io.evenkeel.perf.workload.JoinTables.Medium;
import io.evenkeel.perf.workload.JoinTables.Small;
import io.evenkeel.record.Pair;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** W10 with Java's streams on lists of records: each join probes a map of the smaller side. Stateless. */
final class JoinStreams {

    private JoinStreams() {}

    /** The lists that are joined. */
    record Lists(List<Fact> facts, List<Small> small, List<Medium> medium, List<Big> big) {}

    static Digest run(StreamTables tables, RunMeter meter) throws Exception {
        Lists lists = meter.part(
                "load",
                () -> new Lists(
                        tables.list("facts", Fact::of),
                        tables.list("small", Small::of),
                        tables.list("medium", Medium::of),
                        tables.list("big", Big::of)));
        Answers answers = new Answers(meter);
        ask(answers, "q1", lists.facts, Fact::id1, lists.small, Small::id1, Small::v2);
        ask(answers, "q2", lists.facts, Fact::id2, lists.medium, Medium::id2, Medium::v2);
        answers.rows(
                "q3",
                () -> {
                    Map<Integer, Double> byId = lists.medium.parallelStream().collect(toMap(Medium::id2, Medium::v2));
                    return sums(lists.facts.parallelStream()
                            .map(fact -> Pair.of(fact.v1(), byId.getOrDefault(fact.id2(), 0.0))));
                },
                sums -> Digest.hashOf(sums.left(), sums.right()));
        ask(answers, "q4", lists.facts, Fact::id5, lists.medium, Medium::id5, Medium::v2);
        ask(answers, "q5", lists.facts, Fact::id3, lists.big, Big::id3, Big::v2);
        return answers.digest();
    }

    private static <K, R> void ask(
            Answers answers,
            String question,
            List<Fact> facts,
            Function<Fact, K> key,
            List<R> others,
            Function<R, K> otherKey,
            Function<R, Double> number)
            throws Exception {
        answers.rows(
                question,
                () -> {
                    Map<K, Double> byKey = others.parallelStream().collect(toMap(otherKey, number));
                    return sums(facts.parallelStream()
                            .filter(fact -> byKey.containsKey(key.apply(fact)))
                            .map(fact -> Pair.of(fact.v1(), byKey.getOrDefault(key.apply(fact), 0.0))));
                },
                sums -> Digest.hashOf(sums.left(), sums.right()));
    }

    private static List<Pair<Double, Double>> sums(Stream<Pair<Double, Double>> rows) {
        Pair<Double, Double> sums =
                rows.collect(teeing(summingDouble(Pair::left), summingDouble(Pair::right), Pair::of));
        return List.of(sums);
    }
}
