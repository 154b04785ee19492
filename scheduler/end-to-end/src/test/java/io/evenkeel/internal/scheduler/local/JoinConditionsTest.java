package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.JoinCondition;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Joins by key functions, for every type and kind of condition and on every path, against nested loops. */
@SuppressWarnings("NullAway") // keys and bounds are nullable
@Tag("large")
final class JoinConditionsTest {

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    record Event(
            int id,
            @Nullable Integer key,
            @Nullable Long from,
            @Nullable Long to,
            String text) {}

    private enum Type {
        INNER,
        LEFT,
        RIGHT,
        FULL,
        SEMI,
        ANTI
    }

    /** @param naive the same condition as a plain predicate, for rows with equal keys */
    private record Case(
            String name, @Nullable JoinCondition<Event, Event> condition, BiPredicate<Event, Event> naive) {}

    private static boolean inOrder(@Nullable Long low, @Nullable Long high, int gap) {
        return low != null && high != null && low + gap <= high;
    }

    private static boolean sameParity(Event left, Event right) {
        return (left.id() + right.id()) % 2 == 0;
    }

    private static boolean near(Event left, Event right) {
        return inOrder(right.from(), left.from(), 0) && inOrder(left.from(), right.to(), 1);
    }

    private static List<Case> cases() {
        JoinCondition<Event, Event> parity = JoinConditionsTest::sameParity;
        JoinCondition<Event, Event> asOf = JoinCondition.asOf(Event::from, Event::from);
        JoinCondition<Event, Event> within = JoinCondition.within(Event::from, Event::from, Event::to);
        return List.of(
                new Case("predicate", JoinConditionsTest::near, JoinConditionsTest::near),
                new Case("within", within, JoinConditionsTest::near),
                new Case("as-of", asOf, (l, r) -> inOrder(r.from(), l.from(), 0)),
                new Case("as-of and", parity.and(asOf), (l, r) -> inOrder(r.from(), l.from(), 0) && sameParity(l, r)),
                new Case("within and", within.and(parity), (l, r) -> near(l, r) && sameParity(l, r)),
                new Case(
                        "between",
                        JoinCondition.between(Event::from, Event::from, Event::to),
                        (l, r) -> inOrder(r.from(), l.from(), 0) && inOrder(l.from(), r.to(), 0)),
                new Case(
                        "overlaps",
                        JoinCondition.overlaps(Event::from, Event::to, Event::from, Event::to),
                        (l, r) -> inOrder(r.from(), l.to(), 0) && inOrder(l.from(), r.to(), 0)),
                new Case("keys", null, (l, r) -> true));
    }

    /** Returns rows of which a share has the key 0. The others have few keys, or none. */
    private static List<Event> events(Random random, int count, double hot, int keys, int times, int textLength) {
        List<Event> events = new ArrayList<>();
        for (int id = 0; id < count; id++) {
            Integer key =
                    random.nextDouble() < hot ? (Integer) 0 : random.nextInt(10) == 0 ? null : random.nextInt(keys);
            long from = random.nextInt(times);
            events.add(new Event(
                    id,
                    key,
                    random.nextInt(15) == 0 ? null : from,
                    random.nextInt(15) == 0 ? null : from + random.nextInt(8) - 1,
                    id + "x".repeat(textLength)));
        }
        return events;
    }

    private static String label(@Nullable Event left, @Nullable Event right) {
        return (left == null ? "none" : left.id()) + " "
                + (right == null ? "none" : right.text().replace("x", ""));
    }

    private static Dataset<String> joined(
            Type type, Dataset<Event> left, Dataset<Event> right, @Nullable JoinCondition<Event, Event> on) {
        SerializableFunction<Event, Integer> key = Event::key;
        SerializableBiFunction<Event, Event, String> label = JoinConditionsTest::label;
        return switch (type) {
            case INNER -> on == null ? left.join(right, key, key, label) : left.join(right, key, key, on, label);
            case LEFT ->
                on == null
                        ? left.leftOuterJoin(right, key, key, label)
                        : left.leftOuterJoin(right, key, key, on, label);
            case RIGHT ->
                on == null
                        ? left.rightOuterJoin(right, key, key, label)
                        : left.rightOuterJoin(right, key, key, on, label);
            case FULL ->
                on == null
                        ? left.fullOuterJoin(right, key, key, label)
                        : left.fullOuterJoin(right, key, key, on, label);
            case SEMI ->
                (on == null ? left.semiJoin(right, key, key) : left.semiJoin(right, key, key, on))
                        .map(row -> label(row, null));
            case ANTI ->
                (on == null ? left.antiJoin(right, key, key) : left.antiJoin(right, key, key, on))
                        .map(row -> label(row, null));
        };
    }

    /** Returns the matches of each left row. */
    private static List<List<Event>> matches(Case on, List<Event> lefts, List<Event> rights) {
        Map<Object, List<Event>> byKey =
                rights.stream().filter(row -> row.key() != null).collect(Collectors.groupingBy(Event::key));
        return lefts.stream()
                .map(row -> matchesOfRow(on, row, byKey.getOrDefault(row.key(), List.of())))
                .toList();
    }

    private static List<Event> matchesOfRow(Case on, Event left, List<Event> rightsOfItsKey) {
        List<Event> matches = new ArrayList<>();
        for (Event right : rightsOfItsKey) {
            if (on.naive().test(left, right)) {
                if (!on.name().startsWith("as-of") || matches.isEmpty()) {
                    matches.add(right);
                } else if (inOrder(matches.get(0).from(), right.from(), 1)) {
                    matches.set(0, right);
                }
            }
        }
        return matches;
    }

    private static List<String> expected(Type type, List<Event> lefts, List<Event> rights, List<List<Event>> matches) {
        List<String> rows = new ArrayList<>();
        BitSet matchedRights = new BitSet();
        for (Event left : lefts) {
            List<Event> found = matches.get(left.id());
            if (type != Type.SEMI && type != Type.ANTI) {
                found.forEach(right -> rows.add(label(left, right)));
            }
            found.forEach(right -> matchedRights.set(right.id()));
            if (found.isEmpty() ? type == Type.LEFT || type == Type.FULL || type == Type.ANTI : type == Type.SEMI) {
                rows.add(label(left, null));
            }
        }
        if (type == Type.RIGHT || type == Type.FULL) {
            rights.stream()
                    .filter(right -> !matchedRights.get(right.id()))
                    .forEach(right -> rows.add(label(null, right)));
        }
        return rows.stream().sorted().toList();
    }

    /** Checks all join types for some cases. Each join is also passed to {@code after}. */
    private static void check(
            List<Case> cases,
            Function<List<Event>, Dataset<Event>> source,
            List<Event> lefts,
            List<Event> rights,
            java.util.function.BiConsumer<Type, Dataset<String>> after) {
        Dataset<Event> left = source.apply(lefts);
        Dataset<Event> right = source.apply(rights);
        for (Case on : cases) {
            List<List<Event>> matches = matches(on, lefts, rights);
            for (Type type : Type.values()) {
                Dataset<String> joined = joined(type, left, right, on.condition());
                assertThat(joined.collect().stream().sorted().toList())
                        .as(type + " " + on.name())
                        .isEqualTo(expected(type, lefts, rights, matches));
                after.accept(type, joined);
            }
        }
    }

    private void inMemory(int seeds) {
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "2")) {
            Seeds.each("JoinConditionsTest", seeds, seed -> {
                Random random = new Random(seed);
                int keys = 1 + random.nextInt(30);
                List<Event> lefts = events(random, random.nextInt(300), 0.1, keys, 40, 0);
                check(
                        cases(),
                        cluster.session()::of,
                        lefts,
                        events(random, random.nextInt(300), 0.1, keys, 40, 0),
                        (type, rows) -> {});
            });
        }
    }

    @Test
    void inMemory() {
        inMemory(1);
    }

    @Test
    @Tag("fuzz")
    void inMemoryWithManySeeds() {
        inMemory(25);
    }

    /** Both sides have several batches, so that the conditions run on vectors, unless that rule is off. */
    @ParameterizedTest
    @ValueSource(strings = {"", "EliminatePureCalls"})
    void inSeveralBatches(String excluded) {
        try (TestCluster cluster = TestCluster.of(
                1, 2, directory, "evenkeel.default.parallelism", "1", "evenkeel.optimizer.excludedRules", excluded)) {
            Random random = new Random(49);
            List<Event> more = events(random, 5_000, 0.02, 600, 40, 0);
            List<Event> fewer = events(random, 1_200, 0.02, 600, 40, 0);
            check(
                    cases().subList(0, excluded.isEmpty() ? 7 : 1),
                    cluster.session()::of,
                    more,
                    fewer,
                    (type, rows) -> {});
            check(cases().subList(0, 1), cluster.session()::of, fewer, more, (type, rows) -> {});
        }
    }

    private void withHotKeyBeyondMemory(List<Case> cases) {
        try (TestCluster cluster = TestCluster.of(
                new ExecutorSize(1, 1, ByteSize.ofMib(64)),
                directory,
                "evenkeel.memory.fraction",
                "0.03",
                "evenkeel.spill.blockSize",
                "4k",
                "evenkeel.adaptive.enabled",
                "false",
                "evenkeel.default.parallelism",
                "1")) {
            Random random = new Random(50);
            long[] spills = {0};
            check(
                    cases,
                    cluster.session()::of,
                    events(random, 300, 0.5, 50, 20_000, 20),
                    events(random, 12_000, 0.9, 50, 20_000, 20),
                    (type, rows) -> {
                        assertThat(cluster.spills()).as("spills of " + type).isGreaterThan(spills[0]);
                        spills[0] = cluster.spills();
                    });
        }
    }

    @Test
    void anAsOfJoinWhoseHotKeyExceedsMemory() {
        withHotKeyBeyondMemory(cases().subList(2, 3));
    }

    @Test
    @Tag("fuzz")
    void indexedConditionsWhoseHotKeyExceedsMemory() {
        withHotKeyBeyondMemory(cases().subList(1, 7));
    }

    @Test
    @Tag("fuzz")
    void aPredicateWhoseHotKeyExceedsMemoryOnBothSides() {
        try (TestCluster cluster = TestCluster.of(
                new ExecutorSize(1, 1, ByteSize.ofMib(64)),
                directory,
                "evenkeel.memory.fraction",
                "0.03",
                "evenkeel.spill.blockSize",
                "4k",
                "evenkeel.adaptive.enabled",
                "false",
                "evenkeel.default.parallelism",
                "1")) {
            Random random = new Random(51);
            check(
                    cases().subList(0, 1),
                    cluster.session()::of,
                    events(random, 1_500, 0.9, 50, 3_000, 600),
                    events(random, 1_600, 0.9, 50, 3_000, 600),
                    (type, rows) -> {});
            assertThat(cluster.spills()).isGreaterThan(5);
        }
    }

    @Test
    @Tag("scaled")
    void splitPartitionsKeepOuterRowsRight() {
        try (TestCluster cluster = TestCluster.of(
                1,
                2,
                directory,
                "evenkeel.adaptive.split.minRecords",
                "100",
                "evenkeel.adaptive.split.maxReplication",
                "10",
                "evenkeel.shuffle.chunkSize",
                "1k",
                "evenkeel.default.parallelism",
                "8")) {
            Random random = new Random(52);
            List<Event> hot = events(random, 1_500, 0.8, 60, 500, 0);
            List<Event> small = events(random, 200, 0.2, 60, 500, 0);
            for (boolean isLeftHot : new boolean[] {true, false}) {
                cluster.forgetEvents();
                check(
                        Scale.share(cases().subList(1, 3), 2, isLeftHot ? 0 : 1),
                        cluster.session()::of,
                        isLeftHot ? hot : small,
                        isLeftHot ? small : hot,
                        (type, rows) -> {});
                assertThat(cluster.events(EngineEvent.PlanAdapted.class))
                        .anyMatch(event -> !event.rule().equals("coalesce"));
            }
        }
    }

    @Test
    void aSmallRightSideIsBroadcastAndPruned() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.join.broadcast.minOtherFiles", "10k")) {
            Random random = new Random(53);
            check(
                    cases().subList(0, 4),
                    rows -> inFile(cluster, rows),
                    events(random, 2_000, 0.1, 9, 40, 5),
                    events(random, 60, 0.1, 9, 40, 0),
                    (type, rows) -> {
                        assertThat(rows.explain().contains("right side broadcast"))
                                .as(rows.explain())
                                .isEqualTo(type != Type.RIGHT && type != Type.FULL);
                    });
        }
    }

    @Test
    void aBatchOfProbeRowsMayHaveSeveralBatchesOfMatches() {
        try (TestCluster cluster = TestCluster.of(1, 1, directory, "evenkeel.join.broadcast.minOtherFiles", "10k")) {
            Random random = new Random(54);
            Dataset<Event> left = inFile(cluster, events(random, 3_000, 0.7, 9, 6, 5));
            Dataset<Event> right = inFile(cluster, events(random, 50, 0.7, 9, 6, 0));
            List<Event> lefts = left.collect();
            List<Event> rights = right.collect();
            Case within = cases().get(1);
            List<List<Event>> matches = matches(within, lefts, rights);
            Dataset<String> joined = joined(Type.LEFT, left, right, within.condition());
            assertThat(joined.explain()).contains("right side broadcast").doesNotContain("Row by row");
            List<String> rows = joined.collect();
            assertThat(rows.stream().sorted().toList())
                    .hasSizeGreaterThan(10_000)
                    .isEqualTo(expected(Type.LEFT, lefts, rights, matches));
            assertThat(joined.take(5_000)).isEqualTo(rows.subList(0, 5_000));
        }
    }

    private Dataset<Event> inFile(TestCluster cluster, List<Event> rows) {
        String path = directory.resolve("events" + rows.size()).toString();
        cluster.session().of(rows).coalesce(1).writeCsv(path).saveRecords(Event.class);
        return cluster.session().csv(path).records(Event.class);
    }

    record Box<A, B>(A first, B second) {}

    @Test
    void oneMethodReferenceServesJoinsOfDifferentTypes() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Long> numbers = cluster.session().range(1, 2);
            Dataset<String> words = cluster.session().of(List.of("a"));
            assertThat(numbers.join(words, n -> n, String::length, Box::new).collect())
                    .containsExactly(new Box<>(1L, "a"));
            assertThat(words.join(numbers, String::length, n -> n, Box::new).collect())
                    .containsExactly(new Box<>("a", 1L));
        }
    }

    @Test
    void keysOfDifferentClassesAreWidenedOrRejected() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Event> events =
                    cluster.session().of(List.of(new Event(1, 7, 7L, 9L, "a"), new Event(2, null, null, 9L, "b")));
            assertThat(events.join(events, Event::key, Event::from, JoinConditionsTest::label)
                            .collect())
                    .containsExactly("1 a");
            assertThat(events.semiJoin(events, left -> left.id() + 6, right -> right.from())
                            .count())
                    .isEqualTo(1);
            assertThatThrownBy(() -> events.semiJoin(events, Event::id, Event::text))
                    .hasMessageContaining("Integer")
                    .hasMessageContaining("String")
                    .hasMessageContaining("never equal");
            assertThat(events.leftOuterJoin(
                                    events,
                                    JoinCondition.between(Event::to, Event::from, Event::to),
                                    JoinConditionsTest::label)
                            .collect())
                    .containsExactlyInAnyOrder("1 a", "2 a");
        }
    }
}
