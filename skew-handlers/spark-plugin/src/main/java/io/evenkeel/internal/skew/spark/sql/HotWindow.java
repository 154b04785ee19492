package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.skew.spark.sql.WindowColumn.Kind;
import io.evenkeel.internal.skew.spark.sql.WindowSegments.Context;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Alias;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.BoundReference;
import org.apache.spark.sql.catalyst.expressions.CurrentRow$;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.GenericInternalRow;
import org.apache.spark.sql.catalyst.expressions.JoinedRow;
import org.apache.spark.sql.catalyst.expressions.RowFrame$;
import org.apache.spark.sql.catalyst.expressions.RowNumber;
import org.apache.spark.sql.catalyst.expressions.RowOrdering;
import org.apache.spark.sql.catalyst.expressions.SortOrder;
import org.apache.spark.sql.catalyst.expressions.SpecifiedWindowFrame;
import org.apache.spark.sql.catalyst.expressions.UnboundedPreceding$;
import org.apache.spark.sql.catalyst.expressions.WindowExpression;
import org.apache.spark.sql.catalyst.expressions.WindowSpecDefinition;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.window.WindowExec;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.UserDefinedType;

/**
 * Evaluates a window over hot keys as a parallel prefix scan. The rows are shuffled into chunks by ranges of the
 * window's order, and Spark's own operator runs on each chunk. A first job reports the edges of the chunks to the
 * driver; the rewritten stage evaluates the chunks again and corrects each value by what the other chunks hold.
 *
 * <p>Both passes must see the same rows in the same order, so ties are broken by all other columns. Confined to the
 * planning thread.
 */
final class HotWindow {

    private final WindowExec window;
    private final Region region;
    private final WindowFunctions functions;
    private final List<SortOrder> required;

    HotWindow(WindowExec window, Region region) {
        this.window = window;
        this.region = region;
        this.functions = new WindowFunctions(window);
        this.required = Plans.requiredOrdering(window, 0);
    }

    HotRows build(HotRows rows) {
        Declined.unless(rows.isExact(), "the input of the window may differ when it is computed again");
        // Aggregates over a whole key need no order, so the slices of the key can serve as its chunks.
        boolean keepsSlices =
                !functions.isOrdered() && !rows.isMixed() && !region.isFinerThanKey(window, "partitionSpec");
        boolean isChunked = isChunked(rows);
        SparkPlan chunks = keepsSlices ? Plans.sorted(rows.plan(), required) : isChunked ? rows.plan() : chunked(rows);

        List<WindowFunctions.Part> parts = functions.parts();
        List<WindowColumn> columns =
                parts.stream().map(WindowFunctions.Part::column).toList();
        Alias rowNumber = Expressions.alias(rowNumber());
        List<Alias> calls = Expressions.concat(
                List.of(rowNumber),
                parts.stream().map(WindowFunctions.Part::local).toList());
        SparkPlan local = Reflection.copy(window, SparkPlan.class, Map.of("windowExpression", calls, "child", chunks));
        RDD<InternalRow> evaluated = Plans.execute(local);

        List<WindowSegments.Edges> edges = edges(Plans.scanLike(local, evaluated), rowNumber.toAttribute(), columns);
        Declined.unless(
                !keepsSlices
                        || edges.stream().allMatch(chunk -> chunk.segments().size() <= 1),
                "the window has a finer key than the shuffle");
        List<Expression> keyFields = new ArrayList<>();
        for (Expression key : partitionSpec()) {
            keyFields.add(new BoundReference(1 + columns.size() + keyFields.size(), key.dataType(), true));
        }
        List<List<Context>> contexts = WindowSegments.connect(edges, columns, Expressions.projection(keyFields));
        requireBalance(contexts);

        List<Attribute> input = Plans.output(chunks);
        SparkPlan corrected = Plans.scan(
                Partitions.map(evaluated, new Correct(input.size(), columns, contexts)),
                Expressions.concat(
                        Plans.output(local),
                        parts.stream().map(WindowFunctions.Part::corrected).toList()),
                Plans.ordering(local));
        SparkPlan result = Plans.project(corrected, Expressions.concat(input, functions.results()));
        boolean isExact = parts.stream()
                .allMatch(part -> functions.isOrdered()
                        || Expressions.isBinaryComparable(part.column().type()));
        return keepsSlices
                ? new HotRows(result, rows.keys(), isExact)
                : new HotRows(
                        result,
                        Collections.nCopies(evaluated.getNumPartitions(), HotRows.ANY_KEY),
                        isExact,
                        isChunked ? rows.chunkOrder() : required);
    }

    private List<Expression> partitionSpec() {
        return Reflection.list(window, "partitionSpec", Expression.class);
    }

    /** Returns whether an earlier window has left chunks that suit this one. */
    private boolean isChunked(HotRows rows) {
        List<SortOrder> order = rows.chunkOrder();
        int compared = functions.isOrdered() ? order.size() : Math.min(order.size(), required.size());
        return Expressions.same(order.subList(0, compared), required);
    }

    private SparkPlan chunked(HotRows rows) {
        List<SortOrder> original = Plans.ordering(window.child());
        List<SortOrder> total = new ArrayList<>(original.size() > required.size() ? original : required);
        for (Attribute column : Plans.output(rows.plan())) {
            DataType type = column.dataType();
            Declined.unless(RowOrdering.isOrderable(type), "the window's rows have a column that cannot be sorted");
            total.add(Expressions.ascending(column));
            if (!Expressions.isBinaryComparable(type) && !(type instanceof UserDefinedType)) {
                // Distinguishes values that compare as equal, such as -0.0 and 0.0, or strings under a collation.
                total.add(Expressions.ascending(Expressions.cast(column, DataTypes.StringType)));
            }
        }
        // A window without an order needs no peers itself, but its chunks for (k, t) also suit "by k order by t".
        boolean needsPeers = region.operators(Operator.WINDOW).stream().anyMatch(this::needsPeers);
        return Plans.sorted(RangeShuffle.of(rows.plan(), needsPeers ? required : total), total);
    }

    /** Returns whether a window of the region could reuse this one's chunks and needs ties in one chunk. */
    private boolean needsPeers(SparkPlan other) {
        return Expressions.same(Plans.requiredOrdering(other, 0), required)
                && new WindowFunctions((WindowExec) other).needsPeers();
    }

    private Expression rowNumber() {
        WindowSpecDefinition spec = Reflection.create(
                WindowSpecDefinition.class,
                partitionSpec(),
                Reflection.list(window, "orderSpec", SortOrder.class),
                new SpecifiedWindowFrame(RowFrame$.MODULE$, UnboundedPreceding$.MODULE$, CurrentRow$.MODULE$));
        return new WindowExpression(new RowNumber(), spec);
    }

    /** Runs the first job. If a function fails on a chunk, the job fails, and Spark's own plan decides. */
    private List<WindowSegments.Edges> edges(SparkPlan evaluated, Attribute rowNumber, List<WindowColumn> columns) {
        List<Expression> summary = new ArrayList<>(List.of(rowNumber));
        functions.parts().forEach(part -> summary.add(part.summarized()));
        partitionSpec().forEach(key -> summary.add(Expressions.normalized(key)));
        int depth = columns.stream()
                .filter(column -> column.kind() == Kind.SHIFT)
                .mapToInt(column -> Math.abs(column.argument()))
                .reduce(1, Math::max);
        return Partitions.summarize(
                Plans.execute(Plans.project(evaluated, summary)), new WindowSegments.FindEdges(depth));
    }

    /** Declines if ties have kept most rows of the largest window partition in one chunk. */
    private void requireBalance(List<List<Context>> contexts) {
        if (region.keyedOperators().size() == 1) {
            List<Context> all = contexts.stream().flatMap(List::stream).toList();
            int before = all.stream().mapToInt(Context::totalRows).max().orElse(0);
            int after = all.stream().mapToInt(Context::rows).max().orElse(0);
            Declined.unless(
                    after <= Load.REQUIRED_RATIO * before, "most rows of the hot key tie in the window's order");
        }
    }

    /** Appends the corrected values to rows that have the input's columns, a row number and the local values. */
    private record Correct(int inputColumns, List<WindowColumn> columns, List<List<Context>> contexts)
            implements Partitions.Mapper {
        @Override
        public Iterator<InternalRow> call(Integer chunk, Iterator<InternalRow> rows) {
            List<Context> edges = contexts.get(chunk);
            Object[] values = new Object[columns.size()];
            GenericInternalRow corrected = new GenericInternalRow(values);
            JoinedRow joined = new JoinedRow();
            long[] next = {0};
            return Partitions.transform(rows, row -> {
                long index = next[0]++;
                Context first = edges.get(0);
                Context last = edges.get(edges.size() - 1);
                Context context = index < first.rows() ? first : index >= last.start() ? last : null;
                int rowNumber = row.getInt(inputColumns);
                for (int i = 0; i < values.length; i++) {
                    WindowColumn column = columns.get(i);
                    Object local = WindowSegments.value(row, inputColumns + 1 + i, column);
                    values[i] = context == null
                            ? local
                            : column.corrected(
                                    local, rowNumber, context, context.carried().get(i));
                }
                return joined.apply(row, corrected);
            });
        }
    }
}
