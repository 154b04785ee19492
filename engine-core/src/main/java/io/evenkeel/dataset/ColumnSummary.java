package io.evenkeel.dataset;

import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.codec.SqlKeys;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.record.TextTable;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The statistics that {@link Dataset#describe} reports for one column. The figures are exact: one aggregation counts
 * every value of every column, and a second one summarizes the counts. Immutable.
 *
 * @param min null if the values have no order
 * @param frequent the most frequent values as strings, with their counts
 */
record ColumnSummary(
        long count,
        long nulls,
        long distinct,
        @Nullable Object min,
        @Nullable Object max,
        List<Pair<String, Long>> frequent) {

    private static final int FREQUENT_VALUES = 3;

    private static final ColumnSummary EMPTY = new ColumnSummary(0, 0, 0, null, null, List.of());

    private static final Comparator<Pair<String, Long>> BY_FREQUENCY = Comparator.<Pair<String, Long>, Long>comparing(
                    Pair::value)
            .reversed()
            .thenComparing(Pair::key);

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
        Dataset<Row> rows = RowConversions.toRows(input, site);
        Schema schema = RowConversions.schema(rows, site);
        Map<Integer, ColumnSummary> summaries = counts(rows, schema)
                .mapToPair(cell -> Pair.of(
                        cell.key().key(),
                        of(
                                cell.key().value(),
                                cell.value(),
                                schema.column(cell.key().key()).type())))
                .reduceByKey(ColumnSummary::merge)
                .collectAsMap();
        List<Row> result = new ArrayList<>();
        for (Schema.Column column : schema.columns()) {
            result.add(summaries.getOrDefault(result.size(), EMPTY).row(column));
        }
        return RowConversions.toRows(input.session.of(result), RESULT, site);
    }

    /** Counts the values by column. A second aggregation merges those that only SQL treats as equal, if there can be any. */
    private static Dataset<Pair<Pair<Integer, Object>, Long>> counts(Dataset<Row> rows, Schema schema) {
        Dataset<Pair<Pair<Integer, Object>, Long>> counts = rows.<Pair<Integer, Object>>mapMulti(ColumnSummary::split)
                .mapToPair(cell -> Pair.of(cell, 1L))
                .reduceByKey(Long::sum);
        boolean areFinal = schema.columns().stream()
                .map(Schema.Column::type)
                .noneMatch(type -> SqlKeys.converts(type.javaClass()) && type.precision() == 0);
        return areFinal
                ? counts
                : counts.aggregateBy(FieldAggregators.key(Pair::key), FieldAggregators.sumLong(Pair::value), Pair::of);
    }

    @SuppressWarnings("NullAway") // a pair may hold null
    private static void split(Row row, Consumer<Pair<Integer, Object>> cells) {
        for (int i = 0; i < row.schema().size(); i++) {
            cells.accept(Pair.of(i, row.get(i)));
        }
    }

    private static ColumnSummary of(@Nullable Object value, long count, ColumnType type) {
        if (value == null) {
            return new ColumnSummary(0, count, 0, null, null, List.of());
        }
        Object bound = Comparable.class.isAssignableFrom(type.javaClass()) ? value : null;
        return new ColumnSummary(count, 0, 1, bound, bound, List.of(Pair.of(TextTable.text(value), count)));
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
        frequent.forEach(value -> counts.putIfAbsent(value.key(), value.value()));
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
