package io.evenkeel.parquet.differential;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.function.SerializableToLongFunction;
import io.evenkeel.parquet.differential.Program.Action;
import io.evenkeel.parquet.differential.Program.Kind;
import io.evenkeel.parquet.differential.Program.Step;
import io.evenkeel.parquet.differential.Tables.Table;
import io.evenkeel.record.Pair;
import io.evenkeel.storage.StorageLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs a program on the engine. Confined to one thread. */
final class EnginePlan implements Evaluation {
    private final Compiled code;
    private final Function<Table, Dataset<Object>> tables;
    private final List<Dataset<Object>> cached = new ArrayList<>();
    private final Outputs outputs;
    private final Consumer<String> explained;
    private Dataset<Object> rows;

    /** @param explained gets the result of {@code explain()} before each {@code collect()} */
    EnginePlan(Compiled code, Function<Table, Dataset<Object>> tables, Outputs outputs, Consumer<String> explained) {
        this.outputs = outputs;
        this.explained = explained;
        this.code = code;

        this.tables = tables;
        this.rows = tables.apply(code.program().table());
        try {
            for (Step step : code.program().steps()) {
                rows = apply(step, step.functions());
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public String run(Action action) throws Exception {
        List<String> f = action.functions();
        return switch (action.result()) {
            case COLLECT -> collect();
            case COUNT -> String.valueOf(rows.count());
            case WRITE_PARQUET, WRITE_JSON, WRITE_PARTITIONED -> outputs.written(rows, code.row(), action.result());
            case SUM_LONG ->
                String.valueOf(
                        rows.summarize(Aggregators.sumLong(measure(f, 0))).orElse(0L));
            case SUM_DOUBLE ->
                String.valueOf(
                        rows.summarize(Aggregators.sumDouble(code.<SerializableToDoubleFunction<Object>>function(f, 0)))
                                .orElse(0.0));
            case COUNT_BY_KEY -> Evaluation.digest(keyed(f).countByKey());
            case REUSED_BUFFER -> {
                Object total = rows.map(function(f, 1)).aggregate(code.function(f, 2), binary(f, 3), binary(f, 4));
                yield Evaluation.digest(List.of(function(f, 5).apply(Pair.of(0, total))));
            }
            case REDUCE -> Evaluation.digest(rows.reduce(binary(f, 0)).stream().toList());
            case TOP -> Evaluation.digest(rows.top(TOP, code.<SerializableFunction<Object, Long>>function(f, 0)));
        };
    }

    @Override
    public void close() {
        cached.forEach(Dataset::unpersist);
    }

    private String collect() throws Exception {
        explained.accept(rows.explain());
        List<Object> all = rows.collect();
        List<Step> steps = code.program().steps();
        if (!steps.isEmpty() && steps.get(steps.size() - 1).kind() == Kind.SORT) {
            List<Comparable<Object>> keys =
                    code.applyUncounted(steps.get(steps.size() - 1).functions(), all);
            if (!keys.equals(keys.stream().sorted().toList())) {
                return "rows out of order";
            }
        }
        return Evaluation.digest(all);
    }

    private Dataset<Object> apply(Step step, List<String> f) {
        return switch (step.kind()) {
            case MAP -> rows.map(function(f, 0));
            case FILTER -> rows.filter(predicate(f, 0));
            case FLAT_MAP -> rows.flatMap(code.<SerializableFunction<Object, List<Object>>>function(f, 0));
            case CACHE, SERIALIZED -> {
                Dataset<Object> kept =
                        step.kind() == Kind.CACHE ? rows.cache() : rows.persist(StorageLevel.MEMORY_ONLY_SER);
                cached.add(kept);
                yield kept;
            }
            case CACHE_STATEMENT -> {
                rows.cache();
                cached.add(rows);
                yield rows;
            }
            case WRAP -> rows.map(function(f, 0)).filter(predicate(f, 1)).map(function(f, 2));
            case LIST ->
                moved(step, rows.map(function(f, 0))).filter(predicate(f, 1)).map(function(f, 2));
            case LOOKUP -> moved(step, rows.filter(predicate(f, 0))).map(function(f, 1));
            case PARTITIONS -> mapPartitions(rows, function(f, 0));
            case UNION -> rows.union(tables.apply(code.program().side())).filter(predicate(f, 0));
            case KEYS -> keyed(f).mapValues(function(f, 1)).keys().map(function(f, 2));
            case VALUES -> keyed(f).mapValues(function(f, 1)).values();
            case REPARTITION -> rows.repartition(Math.max(1, step.partitions()));
            case SORT -> rows.sortBy(code.<SerializableFunction<Object, Comparable<Object>>>function(f, 0));
            case DISTINCT -> rows.distinct();
            case REDUCE -> sized(step, keyed(f).reduceByKey(binary(f, 1))).values();
            case SORTED_REDUCE ->
                keyed(f).repartitionAndSortWithinPartitions()
                        .reduceByKey(binary(f, 1))
                        .values();
            case GROUP -> sized(step, keyed(f).groupByKey()).map(function(f, 1));
            case FOLD ->
                sized(
                                step,
                                keyed(f).mapValues(function(f, 1))
                                        .foldByKey(
                                                code.<Supplier<Object>>function(f, 2)
                                                        .get(),
                                                binary(f, 3)))
                        .map(function(f, 4));
            case AGGREGATE, REUSED_BUFFER ->
                sized(
                                step,
                                keyed(f).mapValues(function(f, 1))
                                        .aggregateByKey(code.function(f, 2), binary(f, 3), binary(f, 4)))
                        .map(function(f, 5));
            case SUM ->
                sized(step, keyed(f).aggregate(Aggregators.sumLong(measure(f, 1))))
                        .map(function(f, 2));
            case PAIR_SUM ->
                sized(
                                step,
                                rows.mapToPair(code.<SerializableFunction<Object, Pair<Object, Object>>>function(f, 0))
                                        .reduceByKey(binary(f, 1)))
                        .map(function(f, 2));
            case COGROUP, JOIN, LEFT_JOIN, RIGHT_JOIN, FULL_JOIN, SEMI_JOIN, ANTI_JOIN -> join(step, f);
        };
    }

    private Dataset<Object> join(Step step, List<String> f) {
        KeyedDataset<Object, Object> left = keyed(f);
        KeyedDataset<Object, Object> right = tables.apply(code.program().side())
                .filter(predicate(f, 2))
                .keyBy(function(f, 1))
                .mapValues(function(f, 3));
        Kind kind = step.kind();
        if (kind == Kind.SEMI_JOIN || kind == Kind.ANTI_JOIN) {
            return (kind == Kind.SEMI_JOIN ? left.semiJoin(right) : left.antiJoin(right)).values();
        } else if (kind == Kind.COGROUP) {
            return sized(step, left.cogroup(right)).mapValues(function(f, 5)).values();
        } else if (kind == Kind.JOIN) {
            return sized(step, left.join(right))
                    .filter(predicate(f, 4))
                    .mapValues(function(f, 5))
                    .values();
        }
        return sized(
                        step,
                        kind == Kind.LEFT_JOIN
                                ? left.leftOuterJoin(right)
                                : kind == Kind.RIGHT_JOIN ? left.rightOuterJoin(right) : left.fullOuterJoin(right))
                .values()
                .map(function(f, 5));
    }

    private static Dataset<Object> mapPartitions(Dataset<Object> input, SerializableFunction<Object, Object> function) {
        return input.mapPartitions(partition -> {
            List<Object> mapped = new ArrayList<>();
            while (partition.hasNext()) {
                mapped.add(function.apply(partition.next()));
            }
            return mapped.iterator();
        });
    }

    private static Dataset<Object> moved(Step step, Dataset<Object> input) {
        return step.partitions() == 0 ? input : input.repartition(step.partitions());
    }

    private static <V> KeyedDataset<Object, V> sized(Step step, KeyedDataset<Object, V> shuffled) {
        return step.partitions() == 0 ? shuffled : shuffled.withPartitions(step.partitions());
    }

    private KeyedDataset<Object, Object> keyed(List<String> names) {
        return rows.keyBy(function(names, 0));
    }

    private SerializableFunction<Object, Object> function(List<String> names, int index) {
        return code.function(names, index);
    }

    private SerializablePredicate<Object> predicate(List<String> names, int index) {
        return code.function(names, index);
    }

    private SerializableBiFunction<Object, Object, Object> binary(List<String> names, int index) {
        return code.function(names, index);
    }

    private SerializableToLongFunction<Object> measure(List<String> names, int index) {
        return code.function(names, index);
    }
}
