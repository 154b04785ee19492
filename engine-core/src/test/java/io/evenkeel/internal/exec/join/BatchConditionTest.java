package io.evenkeel.internal.exec.join;

import static io.evenkeel.internal.hash.GroupByHash.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.plan.JoinMatch.Bounds;
import io.evenkeel.internal.plan.JoinMatch.Kind;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the matches of conditions with those of a nested loop, and checks whether they were found on vectors. */
@SuppressWarnings("NullAway") // times may be null
@Tag("large")
final class BatchConditionTest {

    private static final AtomicInteger CALLS = new AtomicInteger();
    private static final List<JoinType> TYPES = List.of(JoinType.LEFT_OUTER, JoinType.SEMI);

    record Visit(
            int key,
            int number,
            @Nullable Instant time,
            @Nullable Long amount,
            String page) {}

    /** The matches of each probe row as indexes of build rows, followed by the class of an exception if there was one. */
    private record Outcome(List<Object> matches, boolean isVectorized, int batchesOfPairs) {}

    private static List<Visit> visits(Random random, int count, int keys, double hot, boolean hasNulls) {
        return IntStream.range(0, count)
                .mapToObj(row -> new Visit(
                        random.nextDouble() < hot ? 0 : random.nextInt(keys),
                        random.nextInt(200) - 100,
                        hasNulls && random.nextInt(9) == 0
                                ? null
                                : Instant.ofEpochSecond(random.nextInt(200) - 100, random.nextInt(3)),
                        hasNulls && random.nextInt(9) == 0 ? null : (Long) (random.nextInt(200) - 100L),
                        "page " + random.nextInt(20)))
                .toList();
    }

    @SuppressWarnings("unchecked") // the rows are visits
    private static SerializablePredicate<Pair<Object, Object>> untyped(SerializablePredicate<Pair<Visit, Visit>> test) {
        return (SerializablePredicate<Pair<Object, Object>>) (SerializablePredicate<?>) test;
    }

    private static JoinMatch where(SerializablePredicate<Pair<Visit, Visit>> test) {
        return JoinMatch.of(untyped(test));
    }

    private static JoinMatch indexed(
            Kind kind, SerializableFunction<Visit, ?> low, SerializableFunction<Visit, ?> high) {
        Bounds bounds = Bounds.of(low, kind == Kind.AS_OF ? low : high);
        return new JoinMatch(kind, bounds, bounds, null);
    }

    private static boolean follows(Visit left, Visit right) {
        return left.time() != null
                && right.time() != null
                && right.time().isBefore(left.time())
                && !left.time().isAfter(right.time().plusSeconds(5));
    }

    private static LocalDateTime local(Visit visit, int seconds) {
        return LocalDateTime.ofEpochSecond(20_000L * (visit.number() + seconds), visit.key(), ZoneOffset.UTC);
    }

    /** Returns conditions that run on vectors. */
    private static List<JoinMatch> vectorized() {
        List<JoinMatch> all = new ArrayList<>(List.of(
                where(pair -> follows(pair.key(), pair.value())),
                where(pair -> pair.key().number() > pair.value().number() + 150),
                where(pair -> Math.abs(pair.key().number() - pair.value().number()) < 2),
                where(pair -> pair.key().page().equals(pair.value().page())
                        && pair.value().amount() == null)));
        for (Kind kind : List.of(Kind.RANGE, Kind.HALF_OPEN_RANGE, Kind.AS_OF)) {
            JoinMatch times = indexed(
                    kind,
                    Visit::time,
                    visit -> visit.time() == null ? null : visit.time().plusSeconds(3));
            all.add(times);
            all.add(times.and(untyped(pair -> pair.key().number() > pair.value().number() + 80)));
            all.add(indexed(kind, Visit::number, visit -> visit.number() + visit.key() % 5 - 1));
            all.add(indexed(kind, Visit::amount, visit -> visit.number() - 50L));
            all.add(indexed(kind, visit -> LocalDate.ofEpochDay(visit.number()), visit -> LocalDate.ofEpochDay(-90)));
            all.add(indexed(kind, visit -> local(visit, 0), visit -> local(visit, 2)));
        }
        return all;
    }

    /** Returns conditions that are called. */
    private static List<JoinMatch> called() {
        List<JoinMatch> all = new ArrayList<>();
        all.add(where(pair -> CALLS.incrementAndGet() != 0 && follows(pair.key(), pair.value())));
        for (Kind kind : List.of(Kind.RANGE, Kind.AS_OF)) {
            all.add(indexed(kind, Visit::page, visit -> visit.page() + "1"));
            all.add(indexed(kind, visit -> visit.number() / 3.0, visit -> visit.number() / 3.0 + 1));
            all.add(indexed(
                    kind,
                    visit -> BigDecimal.valueOf(visit.number()).setScale(visit.key() == 1 ? 20 : 2),
                    visit -> BigDecimal.valueOf(visit.number() + 1)));
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("scaled")
    void matchesAreThoseOfANestedLoop(boolean isHot) {
        Seeds.each("BatchConditionTest", Scale.of(1, 10), seed -> {
            Random random = new Random(seed);
            int keys = 20 + random.nextInt(300);
            List<Visit> probe = visits(random, isHot ? 30 : 1_500, keys + 5, isHot ? 0.5 : 0, true);
            List<Visit> build = visits(random, 5_000, keys, isHot ? 0.9 : 0, random.nextBoolean());
            for (JoinType type : TYPES) {
                vectorized().forEach(match -> check(type, match, probe, build, true));
                called().forEach(match -> check(type, match, probe, build, false));
            }
        });
    }

    @Test
    void aPairThatALoopDoesNotReachCannotFailTheJoin() {
        List<Visit> probe = visits(new Random(1), 600, 1, 1, false);
        List<Visit> build = List.of(new Visit(0, 1, Instant.MIN, 1L, ""), new Visit(0, 0, Instant.MAX, null, ""));
        for (JoinMatch match : List.of(
                where(pair -> 1 / pair.value().number() > 0),
                where(pair -> pair.value().amount() > 0),
                where(pair ->
                        pair.value().time().plusSeconds(1).isBefore(pair.key().time())),
                where(pair -> isPositive(pair.value().number())))) {
            assertThat(check(JoinType.SEMI, match, probe, build, false)).containsOnly(List.of(0));
            assertThat(check(JoinType.LEFT_OUTER, match, probe, build, false))
                    .singleElement()
                    .isInstanceOf(Class.class);
        }
    }

    private static boolean isPositive(int number) {
        if (number == 0) {
            throw new IllegalArgumentException("zero");
        }
        return number > 0;
    }

    @Test
    void aBoundThatFailsIsReportedAfterTheEarlierRows() {
        Random random = new Random(2);
        List<Visit> probe = new ArrayList<>(visits(random, 1_000, 3, 0, false));
        probe.set(900, new Visit(0, 0, null, 0L, ""));
        JoinMatch match = indexed(Kind.RANGE, Visit::time, visit -> visit.time().plusSeconds(50));

        List<Object> matches = join(JoinType.LEFT_OUTER, match, probe, visits(random, 600, 3, 0, false), true)
                .matches();

        assertThat(matches).hasSizeGreaterThan(800).endsWith(NullPointerException.class);
    }

    @Test
    void aSemiJoinOfAHotKeyStopsAtTheFirstMatches() {
        Random random = new Random(3);
        List<Visit> probe = visits(random, Batch.MAX_ROWS, 1, 1, false);
        List<Visit> build = visits(random, 50_000, 1, 1, false);
        JoinMatch any = where(pair -> pair.value().number() > 0);
        JoinMatch wide = indexed(Kind.RANGE, Visit::number, visit -> visit.number() + 500);

        for (JoinMatch match :
                List.of(any, wide, wide.and(untyped(pair -> pair.value().amount() > 0)))) {
            Outcome outcome = join(JoinType.SEMI, match, probe, build, true);
            assertThat(outcome.isVectorized()).isTrue();
            assertThat(outcome.batchesOfPairs()).isLessThan(100);
        }
    }

    @CanIgnoreReturnValue
    private static List<Object> check(
            JoinType type, JoinMatch match, List<Visit> probe, List<Visit> build, boolean isVectorized) {
        Outcome calls = join(type, match, probe, build, false);
        Outcome vectors = join(type, match, probe, build, true);
        String name = match.describe(type);
        assertThat(calls.isVectorized()).isFalse();
        assertThat(vectors.isVectorized()).as(name).isEqualTo(isVectorized);
        assertThat(vectors.matches()).as(name).isEqualTo(calls.matches());
        assertThat(vectors.matches()).as(name).isEqualTo(nestedLoop(type, match, probe, build));
        return vectors.matches();
    }

    @SuppressWarnings("unchecked") // bounds are comparable
    private static List<Object> nestedLoop(JoinType type, JoinMatch match, List<Visit> probe, List<Visit> build) {
        List<Object> all = new ArrayList<>();
        try {
            List<Pair<Comparable<Object>, Integer>> ordered = new ArrayList<>();
            for (int row = 0; row < build.size(); row++) {
                Object low =
                        match.kind() == Kind.PREDICATE ? 0 : match.right().low().apply(build.get(row));
                ordered.add(new Pair<>((Comparable<Object>) low, row));
            }
            Comparator<Pair<Comparable<Object>, Integer>> order =
                    Comparator.comparing(Pair::key, Comparator.nullsLast(Comparable::compareTo));
            ordered.sort(match.kind() == Kind.AS_OF ? order.reversed() : order);
            Map<Integer, List<Integer>> byKey = ordered.stream()
                    .map(Pair::value)
                    .collect(Collectors.groupingBy(row -> build.get(row).key()));
            for (Visit left : probe) {
                List<Integer> found = new ArrayList<>();
                for (int row : byKey.getOrDefault(left.key(), List.of())) {
                    if ((found.isEmpty() || !match.matchesOnce(type)) && match.accepts(left, build.get(row))) {
                        found.add(row);
                    }
                }
                all.add(found);
            }
        } catch (Exception e) {
            all.add(e.getClass());
        }
        return all;
    }

    private static Outcome join(
            JoinType type, JoinMatch match, List<Visit> probe, List<Visit> build, boolean usesVectors) {
        List<Integer> byKey = IntStream.range(0, build.size())
                .boxed()
                .sorted(Comparator.comparing(row -> build.get(row).key()))
                .toList();
        int[] starts = new int[build.get(byKey.get(byKey.size() - 1)).key() + 2];
        build.forEach(visit -> starts[visit.key() + 1]++);
        Arrays.parallelPrefix(starts, Integer::sum);
        JoinRows rows = rowsOf(byKey.stream().map(build::get).toList());
        int[] groups = probe.stream()
                .mapToInt(visit -> visit.key() < starts.length - 1 ? visit.key() : NONE)
                .toArray();
        AtomicInteger checks = new AtomicInteger();
        BatchCondition condition;
        try {
            MatchIndex index = new MatchIndex(match, rows, starts, build.size(), usesVectors);
            condition =
                    new BatchCondition(new JoinSpec(type, false, true), match, index, rows, checks::incrementAndGet);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
        condition.start(rowsOf(probe), IntStream.range(0, groups.length).toArray(), groups, groups.length, usesVectors);
        List<Object> all = new ArrayList<>();
        try {
            while (all.size() < groups.length) {
                for (int to = condition.narrow(groups, all.size(), 1_000), row = all.size(); row < to; row++) {
                    int[] found = IntStream.range(
                                    condition.starts()[row], condition.starts()[row + 1])
                            .toArray();
                    assertThat(groups[row]).isEqualTo(found.length == 0 ? NONE : row);
                    condition.resolve(found, found.length);
                    all.add(Arrays.stream(found).mapToObj(byKey::get).toList());
                }
            }
        } catch (FailedRowException e) {
            all.add(e.reason().getClass());
        }
        return new Outcome(all, condition.isVectorized(), checks.get());
    }

    private static JoinRows rowsOf(List<Visit> visits) {
        Batch batch = new Batch(RowType.of(new RecordedTask(0, 0).codecs().widened(null, visits.get(0))));
        ByteWriter scratch = new ByteWriter(0);
        visits.forEach(visit -> batch.add(visit, scratch));
        return JoinRows.of(new RowDecoder(batch.rowType()), batch);
    }
}
