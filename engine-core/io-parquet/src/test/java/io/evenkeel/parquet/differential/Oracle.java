package io.evenkeel.parquet.differential;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.function.SerializableToLongFunction;
import io.evenkeel.parquet.differential.Program.Action;
import io.evenkeel.parquet.differential.Program.Kind;
import io.evenkeel.parquet.differential.Program.Step;
import io.evenkeel.record.Groups;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs a program on plain Java collections. Every function runs once for each of its rows. Confined to one thread. */
final class Oracle implements Evaluation {
    private final Compiled code;
    private final List<Object> small;
    private List<Object> rows;

    /** Runs the steps. */
    Oracle(Compiled code, List<Object> large, List<Object> small) throws Exception {
        this.code = code;
        this.small = small;
        this.rows = large;
        for (Step step : code.program().steps()) {
            rows = apply(step.kind(), step.functions());
        }
    }

    @Override
    public String run(Action action) throws Exception {
        List<String> f = action.functions();
        return switch (action.result()) {
            case COLLECT -> Evaluation.digest(rows);
            case COUNT -> String.valueOf(rows.size());
            case WRITE_PARQUET, WRITE_JSON, WRITE_PARTITIONED -> Outputs.expected(rows);
            case SUM_LONG -> String.valueOf(sum(rows, code.function(f, 0)));
            case SUM_DOUBLE -> {
                SerializableToDoubleFunction<Object> measure = code.function(f, 0);
                double sum = 0;
                for (Object row : rows) {
                    sum += measure.applyAsDouble(row);
                }
                yield String.valueOf(sum);
            }
            case COUNT_BY_KEY -> {
                Map<Object, Long> counts = new HashMap<>();
                group(rows, function(f, 0)).forEach((key, group) -> counts.put(key, (long) group.size()));
                yield Evaluation.digest(counts);
            }
            case REUSED_BUFFER -> {
                Object total =
                        fold(code.<SerializableSupplier<Object>>function(f, 2).get(), rows, f);
                yield Evaluation.digest(List.of(function(f, 5).apply(Pair.of(0, total))));
            }
            case REDUCE -> Evaluation.digest(rows.isEmpty() ? rows : List.of(reduce(rows, code.function(f, 0))));
            case TOP ->
                Evaluation.digest(rows.stream()
                        .sorted(Comparator.comparingLong(row -> ~((LongSupplier) row).getAsLong()))
                        .limit(TOP)
                        .toList());
        };
    }

    private List<Object> apply(Kind kind, List<String> f) throws Exception {
        return switch (kind) {
            case MAP, PARTITIONS -> map(rows, function(f, 0));
            case FILTER -> filter(rows, code.function(f, 0));
            case FLAT_MAP ->
                map(rows, function(f, 0)).stream()
                        .<Object>flatMap(list -> ((List<?>) list).stream())
                        .toList();
            case CACHE, CACHE_STATEMENT, SERIALIZED, REPARTITION -> rows;
            case LOOKUP -> map(filter(rows, code.function(f, 0)), function(f, 1));
            case WRAP, LIST -> map(filter(map(rows, function(f, 0)), code.function(f, 1)), function(f, 2));
            case UNION -> filter(Stream.concat(rows.stream(), small.stream()).toList(), code.function(f, 0));
            case KEYS -> {
                map(rows, function(f, 1));
                yield map(map(rows, function(f, 0)), function(f, 2));
            }
            case VALUES, SORT -> {
                map(rows, function(f, 0));
                yield kind == Kind.SORT ? rows : map(rows, function(f, 1));
            }
            case DISTINCT -> new ArrayList<>(new HashSet<>(rows));
            case REDUCE, SORTED_REDUCE ->
                byKey(f, group -> reduce(group, code.function(f, 1)), pair -> ((Pair<?, ?>) pair).value());
            case GROUP -> byKey(f, group -> group, function(f, 1));
            case FOLD ->
                byKey(f, group -> fold(code.<Supplier<Object>>function(f, 2).get(), group, f), function(f, 4));
            case AGGREGATE, REUSED_BUFFER ->
                byKey(
                        f,
                        group -> fold(
                                code.<SerializableSupplier<Object>>function(f, 2)
                                        .get(),
                                group,
                                f),
                        function(f, 5));
            case SUM -> byKey(f, group -> sum(group, code.function(f, 1)), function(f, 2));
            case PAIR_SUM -> reducePairs(f);
            case COGROUP, JOIN, LEFT_JOIN, RIGHT_JOIN, FULL_JOIN, SEMI_JOIN, ANTI_JOIN -> join(kind, f);
        };
    }

    private List<Object> join(Kind kind, List<String> f) throws Exception {
        Map<Object, List<Object>> left = group(rows, function(f, 0));
        Map<Object, List<Object>> right = group(filter(small, code.function(f, 2)), function(f, 1));
        var keys = new HashSet<>(left.keySet());
        keys.addAll(right.keySet());
        SerializableFunction<Object, Object> value = function(f, 3);
        SerializablePredicate<Object> condition = kind == Kind.JOIN ? code.function(f, 4) : row -> true;
        List<Object> joined = new ArrayList<>();
        for (Object key : keys) {
            List<Object> one = left.getOrDefault(key, List.of());
            List<Object> other = map(right.getOrDefault(key, List.of()), value);
            if (kind == Kind.COGROUP) {
                joined.add(new Groups.OfTwo<>(one, other));
            } else if (kind == Kind.SEMI_JOIN || kind == Kind.ANTI_JOIN) {
                joined.addAll(other.isEmpty() == (kind == Kind.ANTI_JOIN) ? one : List.of());
            } else {
                for (Object row : padded(one, kind == Kind.RIGHT_JOIN || kind == Kind.FULL_JOIN)) {
                    for (Object match : padded(other, kind == Kind.LEFT_JOIN || kind == Kind.FULL_JOIN)) {
                        if (condition.test(Pair.of(key, Pair.of(row, match)))) {
                            joined.add(Pair.of(row, match));
                        }
                    }
                }
            }
        }
        return kind == Kind.SEMI_JOIN || kind == Kind.ANTI_JOIN ? joined : map(joined, function(f, 5));
    }

    private List<Object> reducePairs(List<String> f) throws Exception {
        List<Object> reduced = new ArrayList<>();
        for (var group : group(map(rows, function(f, 0)), pair -> ((Pair<?, ?>) pair).key())
                .entrySet()) {
            List<Object> values = map(group.getValue(), pair -> ((Pair<?, ?>) pair).value());
            reduced.add(Pair.of(group.getKey(), reduce(values, code.function(f, 1))));
        }
        return map(reduced, function(f, 2));
    }

    /** The missing side of an outer join is one null. */
    private static List<Object> padded(List<Object> side, boolean isOptional) {
        return side.isEmpty() && isOptional ? Collections.singletonList(null) : side;
    }

    private List<Object> byKey(
            List<String> f,
            SerializableFunction<List<Object>, Object> combine,
            SerializableFunction<Object, Object> finish)
            throws Exception {
        List<Object> results = new ArrayList<>();
        for (Map.Entry<Object, List<Object>> group : group(rows, function(f, 0)).entrySet()) {
            results.add(finish.apply(Pair.of(group.getKey(), combine.apply(group.getValue()))));
        }
        return results;
    }

    /** Adds each value before the next one is computed. */
    private Object fold(Object zero, List<Object> group, List<String> f) throws Exception {
        SerializableFunction<Object, Object> value = function(f, 1);
        SerializableBiFunction<Object, Object, Object> add = code.function(f, 3);
        Object total = zero;
        for (Object row : group) {
            total = add.apply(total, value.apply(row));
        }
        return total;
    }

    private static Object reduce(List<Object> group, SerializableBiFunction<Object, Object, Object> function)
            throws Exception {
        Object reduced = group.get(0);
        for (Object row : group.subList(1, group.size())) {
            reduced = function.apply(reduced, row);
        }
        return reduced;
    }

    private static long sum(List<Object> group, SerializableToLongFunction<Object> measure) throws Exception {
        long sum = 0;
        for (Object row : group) {
            sum += measure.applyAsLong(row);
        }
        return sum;
    }

    private static List<Object> filter(List<Object> input, SerializablePredicate<Object> condition) throws Exception {
        List<Object> kept = new ArrayList<>();
        for (Object row : input) {
            if (condition.test(row)) {
                kept.add(row);
            }
        }
        return kept;
    }

    private static List<Object> map(List<Object> input, SerializableFunction<Object, Object> function)
            throws Exception {
        List<Object> mapped = new ArrayList<>();
        for (Object row : input) {
            mapped.add(function.apply(row));
        }
        return mapped;
    }

    private static Map<Object, List<Object>> group(List<Object> input, SerializableFunction<Object, Object> key)
            throws Exception {
        Map<Object, List<Object>> groups = new HashMap<>();
        for (Object row : input) {
            groups.computeIfAbsent(key.apply(row), unused -> new ArrayList<>()).add(row);
        }
        return groups;
    }

    private SerializableFunction<Object, Object> function(List<String> names, int index) {
        return code.function(names, index);
    }
}
