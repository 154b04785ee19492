package io.evenkeel.internal.skew.spark.sql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.UnaryOperator;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.GenericInternalRow;
import org.apache.spark.sql.catalyst.expressions.Literal;
import org.apache.spark.sql.catalyst.expressions.aggregate.AggregateExpression;
import org.apache.spark.sql.catalyst.expressions.aggregate.Collect;
import org.apache.spark.sql.catalyst.expressions.aggregate.CollectList;
import org.apache.spark.sql.catalyst.expressions.aggregate.CollectSet;
import org.apache.spark.sql.catalyst.expressions.aggregate.Final$;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.aggregate.BaseAggregateExec;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.jspecify.annotations.Nullable;

/**
 * Computes {@code size(collect_list(x))} and {@code size(collect_set(x))} for hot keys without building the
 * collections. A job counts the elements of the partial collections in the shuffle. The final aggregation then runs on
 * empty collections, with the counts in place of the sizes. Immutable.
 */
final class CollectionSizes {

    /** A collecting function, the column of its partial collections, and the attribute of its result. */
    private record Collected(Collect<?> function, int column, Attribute result) {}

    private final SparkPlan aggregate;
    private final List<Collected> collected = new ArrayList<>();

    CollectionSizes(BaseAggregateExec aggregate) {
        this.aggregate = (SparkPlan) aggregate;
        int column = Aggregates.groupingAttributes(aggregate).size();
        for (AggregateExpression call : Aggregates.calls(aggregate)) {
            if (call.aggregateFunction() instanceof Collect<?> function
                    && (function instanceof CollectList || function instanceof CollectSet)) {
                collected.add(new Collected(function, column, call.resultAttribute()));
            }
            column += Reflection.list(call.aggregateFunction(), "aggBufferAttributes", Object.class)
                    .size();
        }
    }

    /** Returns whether a final aggregation reads a shuffle and uses nothing of its collections but their sizes. */
    static boolean appliesTo(BaseAggregateExec aggregate, Region region) {
        CollectionSizes sizes = new CollectionSizes(aggregate);
        List<AggregateExpression> calls = Aggregates.calls(aggregate);
        long decomposable = calls.stream().filter(Aggregates::isDecomposable).count();
        return !sizes.collected.isEmpty()
                && sizes.collected.size() + decomposable == calls.size()
                && calls.stream().allMatch(call -> call.mode() instanceof Final$ && !call.isDistinct())
                && region.indexOf(Plans.withoutSort(Plans.child(sizes.aggregate))) >= 0
                && !region.isFinerThanKey(sizes.aggregate, "groupingExpressions")
                && sizes.collected.stream().allMatch(sizes::isOnlyCounted);
    }

    private boolean isOnlyCounted(Collected each) {
        DataType type = elementType(each);
        boolean isCountable = each.function() instanceof CollectList
                || (Expressions.isBinaryComparable(type) && !type.equals(DataTypes.BinaryType));
        return isCountable
                && results(Collections.nCopies(collected.size(), 0L)).stream()
                        .noneMatch(result -> result.references().contains(each.result()));
    }

    private static DataType elementType(Collected each) {
        return Expressions.children(each.function()).get(0).dataType();
    }

    HotRows build(HotRows rows) {
        SparkPlan input = Plans.withoutSort(rows.plan());
        RDD<InternalRow> partial = Plans.execute(input);
        List<Map<Integer, Long>> counts = collected.stream()
                .map(each -> count(each, partial, rows.keys()))
                .toList();
        List<Attribute> output = Plans.output(input);
        List<Expression> emptied = new ArrayList<>(output);
        for (Collected each : collected) {
            Object empty = Reflection.call(
                    each.function(), "serialize", each.function().createAggregationBuffer());
            emptied.set(each.column(), new Literal(empty, DataTypes.BinaryType));
        }
        RDD<InternalRow> small = Plans.execute(Plans.project(Plans.scanLike(input, partial), emptied));
        List<Integer> keys = rows.keys().stream().distinct().toList();
        List<SparkPlan> finals = new ArrayList<>();
        for (int key : keys) {
            List<Long> sizes =
                    counts.stream().map(count -> count.getOrDefault(key, 0L)).toList();
            SparkPlan own = Plans.scan(Partitions.select(small, rows.partitionsOf(key)), output, List.of());
            SparkPlan counted =
                    Reflection.copy(aggregate, SparkPlan.class, Map.of("resultExpressions", results(sizes)));
            finals.add(Plans.over(counted, Plans.gathered(own)));
        }
        return new HotRows(Plans.scanLike(aggregate, Plans.unionLike(aggregate, finals)), keys, false);
    }

    /** Returns the result expressions with constants for the sizes. */
    private List<Expression> results(List<Long> sizes) {
        UnaryOperator<Expression> constant = expression -> {
            for (int i = 0; i < collected.size(); i++) {
                if (expression instanceof org.apache.spark.sql.catalyst.expressions.Size size
                        && size.child().semanticEquals(collected.get(i).result())) {
                    return new Literal(Math.toIntExact(sizes.get(i)), DataTypes.IntegerType);
                }
            }
            return expression;
        };
        return Reflection.list(aggregate, "resultExpressions", Expression.class).stream()
                .map(result -> Expressions.replace(result, constant))
                .toList();
    }

    /** Runs a job and returns the number of elements for each key. */
    private static Map<Integer, Long> count(Collected each, RDD<InternalRow> partial, List<Integer> keys) {
        boolean isSet = each.function() instanceof CollectSet;
        RDD<InternalRow> elements = Partitions.map(partial, new Elements(each.function(), each.column(), keys));
        if (isSet) {
            List<Attribute> columns =
                    List.of(Expressions.attribute(DataTypes.IntegerType), Expressions.attribute(elementType(each)));
            elements = Plans.execute(Plans.sorted(
                    Plans.hashed(Plans.scan(elements, columns, List.of()), columns, keys.size()),
                    columns.stream().map(Expressions::ascending).toList()));
        }
        Map<Integer, Long> counts = new HashMap<>();
        Partitions.summarize(elements, new CountByKey(isSet))
                .forEach(part -> part.forEach((key, count) -> counts.merge(key, count, Long::sum)));
        return counts;
    }

    /** Turns partial collections into rows of the key's index and one element. */
    private record Elements(Collect<?> function, int column, List<Integer> keys) implements Partitions.Mapper {
        @Override
        public Iterator<InternalRow> call(Integer partition, Iterator<InternalRow> rows) {
            Integer key = keys.get(partition);
            return new Iterator<>() {
                private scala.collection.@Nullable Iterator<?> elements;

                @Override
                public boolean hasNext() {
                    while ((elements == null || !elements.hasNext()) && rows.hasNext()) {
                        Object collection = Reflection.call(
                                function, "deserialize", (Object) rows.next().getBinary(column));
                        elements = ((scala.collection.Iterable<?>) collection).iterator();
                    }
                    return elements != null && elements.hasNext();
                }

                @Override
                public InternalRow next() {
                    if (!hasNext() || elements == null) {
                        throw new NoSuchElementException();
                    }
                    return new GenericInternalRow(new Object[] {key, elements.next()});
                }
            };
        }
    }

    /** Counts rows by their first column; if they are sorted and {@code isDistinct}, equal rows count once. */
    private record CountByKey(boolean isDistinct) implements Partitions.Summarizer<HashMap<Integer, Long>> {
        @Override
        @SuppressWarnings("NonApiType") // the result must be serializable
        public HashMap<Integer, Long> summarize(Iterator<InternalRow> rows) {
            HashMap<Integer, Long> counts = new HashMap<>();
            InternalRow previous = null;
            while (rows.hasNext()) {
                InternalRow row = rows.next();
                if (!isDistinct || !row.equals(previous)) {
                    counts.merge(row.getInt(0), 1L, Long::sum);
                    previous = isDistinct ? row.copy() : null;
                }
            }
            return counts;
        }
    }
}
