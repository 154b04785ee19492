package io.evenkeel.internal.scheduler.fuzz;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import io.evenkeel.storage.StorageLevel;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A plan on tables of records that are large enough to lie in columns, as a function of a seed. Sums are of numbers that nothing
 * is rounded off, so results don't depend on any order. Confined to one thread.
 */
@SuppressWarnings("NullAway") // components, keys and values may be null
public final class RandomTablePlan {
    private static final LocalDate FIRST = LocalDate.of(2020, 1, 1);

    enum Colour {
        RED,
        GREEN
    }

    record Row(
            int id,
            long large,
            short small,
            double ratio,
            float part,
            String word,
            Integer boxed,
            LocalDate day,
            Colour colour,
            Two inner) {
        long twice() {
            return 2 * large;
        }
    }

    record Two(String word, int id) {
        /** Not the canonical one. */
        Two(int id, String word) {
            this(word, id / 2);
        }

        static Two of(Row row) {
            return new Two(row.word(), row.small());
        }
    }

    record Changed(int id) {
        Changed {
            id = Math.abs(id);
        }
    }

    record Hidden(int id) {
        @Override
        public int id() {
            return id % 5;
        }
    }

    record Sums(long large, double small, int count) {
        Sums plus(Sums other) {
            return new Sums(large + other.large, small + other.small, count + other.count);
        }
    }

    /** Keys that compare as equal where they are not. */
    record ByWord(String word, int id) implements Comparable<ByWord> {
        @Override
        public int compareTo(ByWord other) {
            return String.valueOf(word).compareTo(String.valueOf(other.word));
        }
    }

    private static final List<SerializableFunction<Row, Comparable<?>>> ORDERS = List.of(
            Row::id,
            Row::large,
            Row::small,
            Row::ratio,
            Row::part,
            Row::word,
            Row::boxed,
            Row::day,
            Row::colour,
            row -> -row.ratio(),
            row -> row.id() > 5,
            row -> "a long beginning " + row.word(),
            row -> new ByWord(row.word(), row.id()));

    private static final List<SerializableFunction<Row, Object>> KEYS = List.of(
            Row::id,
            Row::large,
            Row::small,
            Row::word,
            Row::boxed,
            Row::day,
            Row::colour,
            Row::inner,
            Row::twice,
            Two::of,
            row -> (long) row.id(),
            row -> (int) row.small(),
            row -> row.ratio() + 0.0,
            row -> new Two(row.word(), row.id()),
            row -> new Two(row.id(), row.word()),
            row -> new Two(row.word(), row.id() / 3),
            row -> new Changed(row.id()),
            row -> new Hidden(row.id()).id(),
            row -> Pair.of(row.boxed(), row.day()),
            row -> Pair.of(row.large(), Pair.of(row.word(), row.id() > 5)),
            row -> row.word() + row.small(),
            row -> row.day().getYear(),
            row -> row.id() % 100 == 99 ? null : (Object) row.id(),
            row -> row.id() % 2 == 0 ? (Object) row.id() : (Object) row.large(),
            row -> row.inner() == null ? row.word() : row.inner().word(),
            row -> List.of(row.id()));

    private static final List<SerializableFunction<Row, Object>> VALUES = List.of(
            row -> row,
            Row::ratio,
            Row::part,
            Row::word,
            Row::boxed,
            Row::inner,
            row -> 1,
            row -> Pair.of(row.inner(), row.ratio() * row.id()),
            row -> new Hidden(row.id()),
            row -> Arrays.asList(row.word(), row.id()));

    private static final List<Aggregator<? super Row, ?>> AGGREGATORS = List.of(
            Aggregators.count(),
            Aggregators.sumLong(Row::large),
            Aggregators.sumDouble(Row::ratio),
            Aggregators.median(Row::ratio),
            Aggregators.both(
                    Aggregators.minLong(Row::large),
                    Aggregators.both(Aggregators.maxLong(Row::twice), Aggregators.sumDouble(Row::part))),
            Aggregators.<Row>statistics(Row::small).mapped(all -> Pair.of(all.min(), all.max() + all.sum())),
            Aggregators.<Row>allOf(
                    List.of(Aggregators.count(), Aggregators.sumLong(row -> row.boxed() == null ? 1 : row.boxed()))),
            Aggregators.top(3, Double::compare).on(Row::ratio),
            Aggregators.countDistinct().on(Row::boxed),
            Aggregators.<Row, Long>top(2, Row::large)
                    .mapped(rows -> rows.stream().map(Row::id).toList()),
            Aggregators.<Long>top(12, Long::compare).on(Row::large),
            Aggregators.both(Aggregators.<Row, Long>max(Row::large).mapped(Row::id), Aggregators.count()),
            Aggregator.<Row, Sums, Sums>of(
                    RandomTablePlan::sums, (sums, row) -> sums.plus(sums(row)), Sums::plus, sums -> sums));

    private final EngineSession session;
    private final SplittableRandom random;
    private final boolean broadcasts;
    private final List<Dataset<?>> kept = new ArrayList<>();

    private RandomTablePlan(EngineSession session, long seed, boolean broadcasts) {
        this.broadcasts = broadcasts;
        this.session = session;
        this.random = new SplittableRandom(seed);
    }

    /** How often each row stands in the result of what the seed says, which is the same with broadcasts and without. */
    public static Map<Object, Integer> counted(EngineSession session, long seed, boolean broadcasts) {
        RandomTablePlan plan = new RandomTablePlan(session, seed, broadcasts);
        Map<Object, Integer> counts = new HashMap<>();
        try {
            plan.behind(plan.byKey()).collect().forEach(row -> counts.merge(row, 1, Integer::sum));
        } finally {
            plan.kept.forEach(Dataset::unpersist);
        }
        return counts;
    }

    private static Sums sums(Row row) {
        return new Sums(row.large(), row.small(), 1);
    }

    private static Row row(long seed, int different, int hot, int nulls) {
        SplittableRandom random = new SplittableRandom(seed);
        int id = random.nextInt(100) < hot ? 7 : random.nextInt(different) - 3;
        double ratio = random.nextInt(20) > 0
                ? random.nextInt(64) / 4.0
                : List.of(-0.0, Double.NaN, Double.POSITIVE_INFINITY).get(random.nextInt(3));
        String word = random.nextInt(nulls) == 0 ? null : id == 0 ? "" : (id % 9 == 0 ? "\ud83d" : "word ") + id;
        return new Row(
                id,
                id * 0x1234_5678_9ABC_DEF1L,
                (short) (id % 300),
                ratio,
                (float) ratio,
                word,
                random.nextInt(nulls) == 0 ? null : (Integer) id,
                FIRST.plusDays(id),
                id % 3 == 0 ? Colour.RED : Colour.GREEN,
                random.nextInt(nulls) == 0 ? null : new Two(word, id));
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private <T> Dataset<T> kept(Dataset<T> rows) {
        return kept(
                rows,
                any(List.of(
                        StorageLevel.MEMORY_ONLY,
                        StorageLevel.MEMORY_ONLY_SER,
                        StorageLevel.MEMORY_AND_DISK_SER,
                        StorageLevel.DISK_ONLY)));
    }

    private <T> Dataset<T> kept(Dataset<T> rows, StorageLevel level) {
        Dataset<T> persisted = rows.persist(level);
        kept.add(persisted);
        return persisted;
    }

    private Dataset<Row> table() {
        long first = random.nextInt(1 << 30);
        int different = any(List.of(3, 200, 5_000, 100_000));
        int hot = any(List.of(0, 0, 60));
        int nulls = any(List.of(3, 4_000, Integer.MAX_VALUE));
        Dataset<Row> rows = kept(
                session.range(first, first + any(List.of(600, 3_000, 8_000, 30_000)))
                        .map(seed -> row(seed, different, hot, nulls)),
                StorageLevel.MEMORY_AND_DISK);
        for (int steps = random.nextInt(random.nextInt(4) == 0 ? 9 : 4); steps > 0; steps--) {
            int bound = 2 + random.nextInt(4);
            rows = switch (random.nextInt(5)) {
                case 0 -> rows.filter(row -> row.id() % bound != 0);
                case 1 -> rows.filter(row -> row.day().isAfter(FIRST));
                case 2 ->
                    rows.map(row -> new Row(
                            row.id() / bound,
                            row.twice(),
                            row.small(),
                            row.id() > 9 ? row.ratio() : 1,
                            row.part(),
                            row.word(),
                            row.boxed(),
                            row.day(),
                            row.colour(),
                            row.inner()));
                case 3 ->
                    rows.map(row -> new Row(
                            row.small(),
                            row.id(),
                            row.small(),
                            row.part(),
                            row.part(),
                            row.word(),
                            row.id(),
                            row.day(),
                            row.colour(),
                            Two.of(row)));
                default -> kept(rows.keyBy(Row::id).values());
            };
        }
        return rows;
    }

    private KeyedDataset<Object, ?> byKey() {
        SerializableFunction<Row, Object> key = any(KEYS);
        KeyedDataset<Object, Row> rows = table().keyBy(key);
        return switch (random.nextInt(14)) {
            case 0, 1 -> rows.aggregate(any(AGGREGATORS).<Object>mapped(result -> result));
            case 2 -> rows.mapValues(RandomTablePlan::sums).reduceByKey(Sums::plus);
            case 3 -> rows.mapValues(any(VALUES)).groupByKey().mapValues(RandomTablePlan::inOrder);
            case 4 -> rows.mapValues(Row::small).distinct();
            case 5, 6 -> byFunctions(rows);
            case 7, 8 -> sorted(rows.values());
            case 9 ->
                rows.sortedGroups(Row::small).mapValues(group -> {
                    long hash = 0;
                    for (Row row : group) {
                        hash = 31 * hash + row.id();
                    }
                    return hash;
                });
            default -> joined(rows.mapValues(any(VALUES)), table().keyBy(key));
        };
    }

    /** Results that are words, objects, or first the one and then the other. */
    private KeyedDataset<Object, ?> byFunctions(KeyedDataset<Object, Row> rows) {
        return switch (random.nextInt(6)) {
            case 0 -> rows.mapValues(Row::ratio).reduceByKey(Double::sum);
            case 1 -> rows.mapValues(Row::id).reduceByKey((one, other) -> Math.max(one, other));
            case 2 ->
                rows.mapValues(Row::boxed)
                        .reduceByKey((one, other) -> one == null || other == null ? null : (Integer) (one + other));
            case 3 ->
                rows.<Number>mapValues(row -> 1)
                        .reduceByKey((one, other) -> count(one.longValue() + other.longValue()));
            case 4 -> rows.aggregateByKey(() -> new Sums(0, 0, 0), (sums, row) -> sums.plus(sums(row)), Sums::plus);
            default ->
                rows.aggregateByKey(
                                () -> new long[2],
                                (sums, row) -> {
                                    sums[row.id() & 1] += row.large();
                                    return sums;
                                },
                                (sums, more) -> new long[] {sums[0] + more[0], sums[1] + more[1]})
                        .mapValues(sums -> Pair.of(sums[0], sums[1]));
        };
    }

    private static Number count(long count) {
        return count < 40 ? (Number) (int) count : (Number) count;
    }

    /** Each row with its place. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the keys of one function are of one class
    private KeyedDataset<Object, ?> sorted(Dataset<Row> rows) {
        SerializableFunction key = any(ORDERS);
        Dataset<?> sorted = switch (random.nextInt(4)) {
            case 0 -> rows.sortBy(key);
            case 1 -> rows.sortByDescending(key);
            case 2 -> rows.keyBy(key).mapValues(any(VALUES)).sortByKeyDescending();
            default -> rows.map(key).sortBy(value -> (Comparable) value);
        };
        return sorted.zipWithIndex().mapToPair(row -> Pair.<Object, Object>of(row.value(), row.key()));
    }

    private static long inOrder(Iterable<Object> values) {
        long hash = 0;
        for (Object value : values) {
            hash = 31 * hash + String.valueOf(value).hashCode();
        }
        return hash;
    }

    /** The other side has a few rows for each key, so that results stay small. */
    private KeyedDataset<Object, ?> joined(KeyedDataset<Object, Object> rows, KeyedDataset<Object, Row> other) {
        KeyedDataset<Object, ?> few = random.nextBoolean()
                ? other.aggregate(any(AGGREGATORS).<Object>mapped(result -> result))
                : other.mapValues(row -> row.ratio() > 8 ? null : row.colour()).distinct();
        if (random.nextInt(3) > 0) {
            few = few.mapToPair(pair -> pair); // nobody knows any more how they lie
        }
        KeyedDataset<Object, Object> left =
                random.nextInt(3) == 0 && broadcasts ? rows.withSkew(Skew.broadcast()) : rows;
        return switch (random.nextInt(8)) {
            case 0 -> left.join(few);
            case 1 -> left.leftOuterJoin(few);
            case 2 -> rows.rightOuterJoin(few);
            case 3 -> few.fullOuterJoin(rows);
            case 4 -> left.semiJoin(other);
            case 5 -> left.antiJoin(other);
            case 6 -> few.subtractByKey(rows);
            default ->
                left.leftOuterJoin(few).mapValues(both -> both.right() == null ? 0 : both.left() == null ? 1 : 2);
        };
    }

    private <V> Dataset<?> behind(KeyedDataset<Object, V> rows) {
        return switch (random.nextInt(6)) {
            case 0 -> kept(rows);
            case 1 -> kept(rows.values());
            case 2 -> rows.keyBy(pair -> pair.key()).aggregate(Aggregators.count());
            case 3 -> rows.mapToPair(pair -> pair).partitionByHash();
            case 4 -> rows.map(String::valueOf).sortBy(String::length);
            default -> rows;
        };
    }
}
