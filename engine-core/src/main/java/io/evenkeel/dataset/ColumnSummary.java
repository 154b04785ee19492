package io.evenkeel.dataset;

import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.codec.SqlKeys;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SelectedParts;
import io.evenkeel.internal.optimizer.Materializations;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.record.TextTable;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The statistics that {@link Dataset#describe} reports for one column. The figures are exact: one aggregation counts
 * every value of the columns of one class, and a second one summarizes the counts. Immutable.
 *
 * @param min null if the values have no order
 * @param frequent the most frequent values with their counts, as strings if they have no order; the smallest among equally frequent ones
 */
record ColumnSummary(
        long count,
        long nulls,
        long distinct,
        @Nullable Object min,
        @Nullable Object max,
        List<Pair<Object, Long>> frequent) {

    private static final int FREQUENT_VALUES = 3;

    private static final ColumnSummary EMPTY = new ColumnSummary(0, 0, 0, null, null, List.of());

    private static final Comparator<Pair<Object, Long>> BY_FREQUENCY = Comparator.<Pair<Object, Long>, Long>comparing(
                    Pair::value)
            .reversed()
            .thenComparing(Pair::key, NaturalOrder.nullsFirst());

    private static final Schema RESULT = Schema.of()
            .with("column", ColumnType.STRING)
            .with("type", ColumnType.STRING)
            .with("count", ColumnType.LONG)
            .with("nulls", ColumnType.LONG)
            .with("distinct", ColumnType.LONG)
            .with("min", ColumnType.STRING)
            .with("max", ColumnType.STRING)
            .with("frequent", ColumnType.map(ColumnType.STRING, ColumnType.LONG));

    static Dataset<Row> describe(Dataset<?> input, CallSite site) {
        Materializations caches = input.session.materializations();
        PlanNode stable = caches.forUnrelatedJobs(site, input.node);
        try {
            Dataset<Row> rows = RowConversions.toRows(new Dataset<>(input.session, stable), site);
            Schema schema = RowConversions.schema(rows, site);
            Map<Integer, ColumnSummary> summaries = new HashMap<>();
            for (List<Integer> columns : columnsByClass(schema)) {
                summaries.putAll(summarize(rows, schema, columns));
            }
            List<Row> result = new ArrayList<>();
            for (Schema.Column column : schema.columns()) {
                result.add(summaries.getOrDefault(result.size(), EMPTY).row(column));
            }
            return RowConversions.toRows(input.session.of(result), RESULT, site);
        } finally {
            if (!stable.equals(input.node)) {
                caches.release(stable);
            }
        }
    }

    /** Keys of one class are compared by their bytes, which is several times faster than comparing objects of mixed classes. */
    private static Collection<List<Integer>> columnsByClass(Schema schema) {
        return IntStream.range(0, schema.size())
                .boxed()
                .collect(Collectors.groupingBy(
                        column -> schema.column(column).type().javaClass(), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** Runs the job for some columns of one class. A second aggregation merges values that only SQL treats as equal, if there can be any. */
    @SuppressWarnings("NullAway") // a pair may hold null
    private static Map<Integer, ColumnSummary> summarize(Dataset<Row> rows, Schema schema, List<Integer> columns) {
        int[] indexes = columns.stream().mapToInt(Integer::intValue).toArray();
        Dataset<Pair<Pair<Integer, Object>, Long>> counts = pruned(rows, schema, columns)
                .<Pair<Integer, Object>>mapMulti((row, cells) -> {
                    for (int index : indexes) {
                        cells.accept(Pair.of(index, row.get(index)));
                    }
                })
                .mapToPair(cell -> Pair.of(cell, 1L))
                .reduceByKey(Long::sum);
        Class<?> type = schema.column(indexes[0]).type().javaClass();
        if (SqlKeys.converts(type)
                && columns.stream()
                        .anyMatch(column -> schema.column(column).type().precision() == 0)) {
            counts = counts.aggregateBy(
                    FieldAggregators.key(Pair::key), FieldAggregators.sumLong(Pair::value), Pair::of);
        }
        boolean isOrdered = Comparable.class.isAssignableFrom(type);
        return counts.mapPartitions((Iterator<Pair<Pair<Integer, Object>, Long>> cells) -> summarize(cells, isOrdered))
                .mapToPair(summary -> summary)
                .reduceByKey(ColumnSummary::merge)
                .collectAsMap();
    }

    /** Returns rows in which the other columns may be null. */
    @SuppressWarnings("unchecked") // the function returns its argument
    private static Dataset<Row> pruned(Dataset<Row> rows, Schema schema, List<Integer> columns) {
        Map<String, PartsRead> read = new HashMap<>();
        columns.forEach(
                column -> read.put(PartsRead.column(schema.column(column).name()), PartsRead.ALL));
        return (Dataset<Row>) (Dataset<?>) rows.map(new SelectedParts(new PartsRead(false, read)));
    }

    /** Returns the summary of each column that occurs in some counts. */
    private static Iterator<Pair<Integer, ColumnSummary>> summarize(
            Iterator<Pair<Pair<Integer, Object>, Long>> cells, boolean isOrdered) {
        Map<Integer, Builder> columns = new TreeMap<>();
        cells.forEachRemaining(cell -> columns.computeIfAbsent(cell.key().key(), column -> new Builder(isOrdered))
                .add(cell.key().value(), cell.value()));
        return columns.entrySet().stream()
                .map(column -> Pair.of(column.getKey(), column.getValue().build()))
                .iterator();
    }

    /** Summarizes distinct values. Confined to one thread. */
    private static final class Builder {
        private final boolean isOrdered;
        private final List<Pair<Object, Long>> frequent = new ArrayList<>();
        private long count;
        private long nulls;
        private long distinct;
        private @Nullable Object min;
        private @Nullable Object max;

        Builder(boolean isOrdered) {
            this.isOrdered = isOrdered;
        }

        void add(@Nullable Object value, long times) {
            if (value == null) {
                nulls += times;
                return;
            }
            count += times;
            distinct++;
            if (isOrdered) {
                min = min == null || NaturalOrder.compare(value, min) < 0 ? value : min;
                max = NaturalOrder.compare(value, max) > 0 ? value : max;
            }
            Pair<Object, Long> last = frequent.size() < FREQUENT_VALUES ? null : frequent.get(FREQUENT_VALUES - 1);
            if (last != null && times < last.value()) {
                return;
            }
            Pair<Object, Long> candidate = Pair.of(isOrdered ? value : TextTable.text(value), times);
            if (last == null || BY_FREQUENCY.compare(candidate, last) < 0) {
                frequent.add(candidate);
                frequent.sort(BY_FREQUENCY);
                frequent.subList(Math.min(FREQUENT_VALUES, frequent.size()), frequent.size())
                        .clear();
            }
        }

        ColumnSummary build() {
            return new ColumnSummary(count, nulls, distinct, min, max, List.copyOf(frequent));
        }
    }

    private ColumnSummary merge(ColumnSummary other) {
        return new ColumnSummary(
                count + other.count,
                nulls + other.nulls,
                distinct + other.distinct,
                min == null || (other.min != null && NaturalOrder.compare(other.min, min) < 0) ? other.min : min,
                NaturalOrder.compare(other.max, max) > 0 ? other.max : max,
                Stream.concat(frequent.stream(), other.frequent.stream())
                        .sorted(BY_FREQUENCY)
                        .limit(FREQUENT_VALUES)
                        .toList());
    }

    private Row row(Schema.Column column) {
        Map<String, Long> counts = new LinkedHashMap<>();
        frequent.forEach(value -> counts.putIfAbsent(TextTable.text(value.key()), value.value()));
        return Row.of(
                RESULT,
                column.name(),
                column.type().toString(),
                count,
                nulls,
                distinct,
                min == null ? null : TextTable.text(min),
                max == null ? null : TextTable.text(max),
                counts);
    }
}
