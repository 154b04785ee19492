package io.evenkeel.internal.scheduler.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;

/**
 * A random chain of operations on one key, over tables with hot keys, together with the rows that plain Java computes for it.
 * Immutable.
 *
 * @param steps the operations, for messages
 */
@SuppressWarnings("NullAway") // keys and the values of outer joins may be null
public record SkewedPlan(KeyedDataset<Object, Long> dataset, List<Pair<Object, Long>> rows, String steps) {

    /** The rules that many plans must trigger between them. */
    public static final List<String> RULES = List.of("split", "count", "by-key", "reshuffle", "split-state");

    private static final int MAX_ROWS = 6_000;

    private record Account(String region, int number) {}

    /** Returns the plan of a seed. Some of its caches are filled already. */
    public static SkewedPlan of(EngineSession session, Random random) {
        int keyType = random.nextInt(4);
        SkewedPlan plan = table(session, random, keyType, 600);
        for (int step = 1 + random.nextInt(4); step > 0; step--) {
            int kind = plan.steps.contains("join") ? random.nextInt(12) : random.nextInt(6);
            plan = switch (kind) {
                case 0, 1, 2, 3 -> {
                    int size = Math.min(600, 8 * MAX_ROWS / Math.max(1, plan.rows.size()));
                    SkewedPlan other = table(session, random, keyType, random.nextBoolean() ? size : size / 3);
                    other = random.nextInt(4) == 0 ? other.aggregated(random) : other;
                    JoinType type = random.nextBoolean()
                            ? JoinType.INNER
                            : List.of(JoinType.values()).get(random.nextInt(6));
                    yield random.nextBoolean() ? plan.joined(type, other) : other.joined(type, plan);
                }
                case 4, 5, 6, 7 -> plan.aggregated(random);
                case 8 -> plan.filtered();
                default -> plan.cached(random);
            };
        }
        return plan;
    }

    private static SkewedPlan table(EngineSession session, Random random, int keyType, int size) {
        double hotShare = size > 100 && random.nextBoolean() ? random.nextDouble() * 0.7 : random.nextDouble() * 0.04;
        int hotKeys = 1 + random.nextInt(3);
        double nullShare = random.nextInt(4) == 0 ? random.nextDouble() * 0.4 : 0;
        int values = random.nextBoolean() ? 5 : 100_000;
        List<Pair<Object, Long>> rows = new ArrayList<>();
        for (int row = 0; row < size; row++) {
            int key = random.nextDouble() < hotShare ? random.nextInt(hotKeys) : 1 + random.nextInt(150);
            rows.add(
                    Pair.of(random.nextDouble() < nullShare ? null : key(keyType, key), (long) random.nextInt(values)));
        }
        Dataset<Pair<Object, Long>> source = session.of(rows);
        boolean isUnordered = random.nextInt(3) == 0;
        if (isUnordered) {
            // The filter keeps this an aggregation. A plain list is planned as a grouping.
            source = source.keyBy(Pair::value)
                    .aggregate(Aggregators.<Pair<Object, Long>>collectToList().where(row -> true))
                    .flatMap(Pair::value);
        }
        return new SkewedPlan(source.mapToPair(row -> row), rows, isUnordered ? "unordered" : "table");
    }

    private static Object key(int keyType, int number) {
        return switch (keyType) {
            case 0 -> (long) number;
            case 1 -> "key " + number;
            case 2 -> new Account("north", number);
            default -> number % 2 == 0 ? "x".repeat(number == 2 ? 2_100 : 300) + number : (Object) number;
        };
    }

    private Map<Object, List<Long>> groups() {
        Map<Object, List<Long>> groups = new HashMap<>();
        rows.forEach(row ->
                groups.computeIfAbsent(row.key(), key -> new ArrayList<>()).add(row.value()));
        return groups;
    }

    private static long both(Long left, Long right) {
        return (31 * (left == null ? -1 : left) + (right == null ? -2 : right)) % 1_000_003;
    }

    private SkewedPlan joined(JoinType type, SkewedPlan right) {
        Map<Object, List<Long>> lefts = groups();
        Map<Object, List<Long>> rights = right.groups();
        List<Pair<Object, Long>> joined = new ArrayList<>();
        for (Pair<Object, Long> row : rows) {
            List<Long> matches = row.key() == null ? List.of() : rights.getOrDefault(row.key(), List.of());
            if (type.emitsPairs()) {
                matches.forEach(match -> joined.add(Pair.of(row.key(), both(row.value(), match))));
            }
            if (matches.isEmpty() ? type.keepsLeft() : type == JoinType.SEMI) {
                joined.add(type.emitsPairs() ? Pair.of(row.key(), both(row.value(), null)) : row);
            }
        }
        right.rows.stream()
                .filter(row -> type.keepsRight() && (row.key() == null || !lefts.containsKey(row.key())))
                .forEach(row -> joined.add(Pair.of(row.key(), both(null, row.value()))));
        if (joined.size() > 5 * MAX_ROWS) {
            return this;
        }
        SerializableFunction<Pair<Long, Long>, Long> merge = pair -> both(pair.left(), pair.right());
        KeyedDataset<Object, Long> result = switch (type) {
            case INNER -> dataset.join(right.dataset).mapValues(merge);
            case LEFT_OUTER -> dataset.leftOuterJoin(right.dataset).mapValues(merge);
            case RIGHT_OUTER -> dataset.rightOuterJoin(right.dataset).mapValues(merge);
            case FULL_OUTER -> dataset.fullOuterJoin(right.dataset).mapValues(merge);
            case SEMI -> dataset.semiJoin(right.dataset);
            case ANTI, SUBTRACT -> dataset.antiJoin(right.dataset);
            case INTERSECT -> throw new IllegalArgumentException("keyed datasets have no such join");
        };
        return new SkewedPlan(result, joined, "(" + steps + ") " + type.describe() + " (" + right.steps + ")");
    }

    private SkewedPlan aggregated(Random random) {
        Aggregator<Long, Long> twiceMedian =
                Aggregators.median((Long value) -> value).mapped(median -> Math.round(2 * median));
        Aggregator<Long, Long> sum = Aggregators.sumLong((Long value) -> value);
        return switch (random.nextInt(5)) {
            case 0 -> reduced("sum", dataset.reduceByKey(Long::sum), SkewedPlan::sum);
            case 1 -> reduced("distinct", dataset.aggregate(Aggregators.countDistinct()), SkewedPlan::distinct);
            case 2 -> reduced("median", dataset.aggregate(twiceMedian), SkewedPlan::twiceMedian);
            case 3 -> reduced("group", dataset.groupByKey().mapValues(SkewedPlan::sum), SkewedPlan::sum);
            default ->
                reduced(
                        "three",
                        dataset.aggregate(
                                        Aggregators.<Long>allOf(List.of(sum, twiceMedian, Aggregators.countDistinct())))
                                .mapValues(all -> both((Long) all.get(0), both((Long) all.get(1), (Long) all.get(2)))),
                        values -> both(sum(values), both(twiceMedian(values), distinct(values))));
        };
    }

    private static long sum(Iterable<Long> values) {
        long sum = 0;
        for (long value : values) {
            sum += value;
        }
        return sum;
    }

    private static long distinct(List<Long> values) {
        return values.stream().distinct().count();
    }

    private static long twiceMedian(List<Long> values) {
        List<Long> sorted = values.stream().sorted().toList();
        return sorted.get(sorted.size() / 2) + sorted.get((sorted.size() - 1) / 2);
    }

    private SkewedPlan reduced(String name, KeyedDataset<Object, Long> result, Function<List<Long>, Long> oracle) {
        List<Pair<Object, Long>> reduced = new ArrayList<>();
        groups().forEach((key, values) -> reduced.add(Pair.of(key, oracle.apply(values))));
        return new SkewedPlan(result, reduced, steps + " " + name);
    }

    private SkewedPlan filtered() {
        return new SkewedPlan(
                dataset.filter(row -> row.value() % 3 != 0),
                rows.stream().filter(row -> row.value() % 3 != 0).toList(),
                steps + " filter");
    }

    private SkewedPlan cached(Random random) {
        KeyedDataset<Object, Long> cached = dataset.cache();
        int filling = random.nextInt(3);
        if (filling == 1) {
            assertThat(cached.take(1)).as(steps).hasSize(Math.min(1, rows.size()));
        } else if (filling == 2) {
            assertThat(cached.count()).as(steps).isEqualTo(rows.size());
        }
        return new SkewedPlan(cached, rows, steps + " cache" + filling);
    }

    /** Returns the dataset after an operation that may depend on its partitions. */
    public Dataset<Pair<Object, Long>> ending(Random random) {
        return switch (random.nextInt(8)) {
            case 0 -> dataset.coalesce(2);
            case 1 -> dataset.mapPartitions(all -> all);
            case 2 -> dataset.repartition(3);
            default -> dataset;
        };
    }

    /** Asserts that these are the plan's rows, in any order. */
    public void verify(List<Pair<Object, Long>> actual) {
        assertThat(counted(actual).equals(counted(rows)))
                .as("%s: %d rows, expected %d", steps, actual.size(), rows.size())
                .isTrue();
    }

    private static Map<Pair<Object, Long>, Integer> counted(List<Pair<Object, Long>> rows) {
        Map<Pair<Object, Long>, Integer> counts = new HashMap<>();
        rows.forEach(row -> counts.merge(row, 1, Integer::sum));
        return counts;
    }
}
