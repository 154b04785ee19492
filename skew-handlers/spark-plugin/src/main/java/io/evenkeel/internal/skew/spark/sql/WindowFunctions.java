package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.skew.spark.sql.WindowColumn.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.spark.sql.catalyst.expressions.Add;
import org.apache.spark.sql.catalyst.expressions.Alias;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.BoundReference;
import org.apache.spark.sql.catalyst.expressions.CumeDist;
import org.apache.spark.sql.catalyst.expressions.CurrentRow$;
import org.apache.spark.sql.catalyst.expressions.DecimalAddNoOverflowCheck;
import org.apache.spark.sql.catalyst.expressions.DenseRank;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.FrameLessOffsetWindowFunction;
import org.apache.spark.sql.catalyst.expressions.Greatest;
import org.apache.spark.sql.catalyst.expressions.Least;
import org.apache.spark.sql.catalyst.expressions.NTile;
import org.apache.spark.sql.catalyst.expressions.PercentRank;
import org.apache.spark.sql.catalyst.expressions.RangeFrame$;
import org.apache.spark.sql.catalyst.expressions.Rank;
import org.apache.spark.sql.catalyst.expressions.RowNumber;
import org.apache.spark.sql.catalyst.expressions.RowOrdering;
import org.apache.spark.sql.catalyst.expressions.SpecifiedWindowFrame;
import org.apache.spark.sql.catalyst.expressions.UnboundedPreceding$;
import org.apache.spark.sql.catalyst.expressions.WindowExpression;
import org.apache.spark.sql.catalyst.expressions.WindowSpecDefinition;
import org.apache.spark.sql.catalyst.expressions.aggregate.AggregateExpression;
import org.apache.spark.sql.catalyst.expressions.aggregate.AggregateFunction;
import org.apache.spark.sql.catalyst.expressions.aggregate.Average;
import org.apache.spark.sql.catalyst.expressions.aggregate.Count;
import org.apache.spark.sql.catalyst.expressions.aggregate.Max;
import org.apache.spark.sql.catalyst.expressions.aggregate.Min;
import org.apache.spark.sql.catalyst.expressions.aggregate.Sum;
import org.apache.spark.sql.execution.window.WindowExec;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.DecimalType;
import org.jspecify.annotations.Nullable;

/** The functions of a window operator, decomposed into {@link WindowColumn}s. Confined to the planning thread. */
final class WindowFunctions {

    /** The driver holds this many rows from both ends of each chunk, at most. */
    private static final int MAX_OFFSET = 100;

    /** A sum has ten more digits than its input, up to 38. With fewer, a partial sum could overflow to null. */
    private static final int MAX_SUMMED_PRECISION = 28;

    /**
     * One column.
     *
     * @param local its evaluation within a chunk
     * @param summarized what the other chunks need of a row
     * @param corrected the attribute of its corrected value
     */
    record Part(WindowColumn column, Alias local, Expression summarized, Attribute corrected) {}

    private final boolean isOrdered;
    private final List<Part> parts = new ArrayList<>();
    private final List<Expression> results;
    private boolean needsPeers;

    /** Declines if a function cannot be computed in chunks. */
    WindowFunctions(WindowExec window) {
        Expressions.requireBinaryKeys(Reflection.list(window, "partitionSpec", Expression.class));
        this.isOrdered = !Reflection.list(window, "orderSpec", Object.class).isEmpty();
        this.results = Reflection.list(window, "windowExpression", Expression.class).stream()
                .map(column -> Expressions.replace(
                        column, part -> part instanceof WindowExpression call ? decomposed(call) : part))
                .toList();
    }

    /** Declines if a window cannot be computed in chunks. */
    static void check(WindowExec window) {
        if (new WindowFunctions(window).isOrdered) {
            Declined.unless(
                    Plans.output(window.child()).stream()
                            .allMatch(column -> RowOrdering.isOrderable(column.dataType())),
                    "the window's rows have a column that cannot be sorted");
        }
    }

    boolean isOrdered() {
        return isOrdered;
    }

    List<Part> parts() {
        return Collections.unmodifiableList(parts);
    }

    /** Returns the operator's own columns as expressions of the corrected values. */
    List<Expression> results() {
        return results;
    }

    /** Returns whether rows that tie in the window's order must be in one chunk. */
    boolean needsPeers() {
        return needsPeers;
    }

    private Expression decomposed(WindowExpression call) {
        Expression function = call.windowFunction();
        if (function instanceof AggregateExpression aggregate) {
            Declined.unless(!aggregate.isDistinct() && aggregate.filter().isEmpty(), "a window aggregate has a filter");
            return aggregate(aggregate.aggregateFunction(), call.windowSpec());
        }
        Declined.unless(isOrdered, "the window has no order");
        if (function instanceof FrameLessOffsetWindowFunction shift) {
            int offset = (Integer) shift.offset().eval(null);
            Declined.unless(
                    !shift.ignoreNulls() && Math.abs((long) offset) <= MAX_OFFSET,
                    "lag or lead ignores nulls or has an offset above " + MAX_OFFSET);
            Alias local = Expressions.alias(call);
            return add(new WindowColumn(Kind.SHIFT, call.dataType(), null, offset), local, shift.input());
        } else if (function instanceof RowNumber) {
            return add(Kind.POSITION, call, null, 0);
        } else if (function instanceof NTile tiles) {
            return add(Kind.NTILE, call, null, (Integer) tiles.buckets().eval(null));
        }
        needsPeers = true;
        if (function instanceof Rank) {
            return add(Kind.POSITION, call, null, 0);
        } else if (function instanceof DenseRank) {
            return add(Kind.RUNNING, call, Reflection.create(Add.class, operand(0, call), operand(1, call)), 0);
        } else if (function instanceof PercentRank) {
            return add(Kind.PERCENT_RANK, call, null, 0);
        }
        Declined.unless(function instanceof CumeDist, "the window has " + function.prettyName());
        return add(Kind.CUME_DIST, call, null, 0);
    }

    private Expression aggregate(AggregateFunction function, WindowSpecDefinition spec) {
        Declined.unless(!function.prettyName().startsWith("try_"), "the window has " + function.prettyName());
        if (function instanceof Average average) {
            List<Attribute> buffer = Reflection.list(average, "aggBufferAttributes", Attribute.class);
            DataType sumType = buffer.get(0).dataType();
            Expression summed =
                    sumType instanceof DecimalType ? average.child() : Expressions.cast(average.child(), sumType);
            Expression sum = aggregate(Reflection.create(Sum.class, summed), spec);
            Expression count = aggregate(Reflection.create(Count.class, List.of(average.child())), spec);
            return Expressions.replace(
                    average.evaluateExpression(),
                    part -> part.semanticEquals(buffer.get(0))
                            ? sum
                            : part.semanticEquals(buffer.get(1)) ? count : part);
        }
        SpecifiedWindowFrame frame = (SpecifiedWindowFrame) spec.frameSpecification();
        boolean isRunning =
                isOrdered && frame.lower() instanceof UnboundedPreceding$ && frame.upper() instanceof CurrentRow$;
        Declined.unless(isRunning || frame.isUnbounded(), "the window has a moving frame");
        needsPeers |= isRunning && frame.frameType() instanceof RangeFrame$;
        WindowExpression call = new WindowExpression(function.toAggregateExpression(), spec);
        return add(isRunning ? Kind.RUNNING : Kind.WHOLE, call, merge(function), 0);
    }

    private Expression merge(AggregateFunction function) {
        Expression earlier = operand(0, function);
        Expression later = operand(1, function);
        if (function instanceof Min) {
            return Reflection.create(Least.class, List.of(earlier, later));
        } else if (function instanceof Max) {
            return Reflection.create(Greatest.class, List.of(earlier, later));
        } else if (function instanceof Count) {
            return Reflection.create(Add.class, earlier, later);
        }
        Declined.unless(function instanceof Sum, "the window has " + function.prettyName());
        if (((Sum) function).child().dataType() instanceof DecimalType decimal) {
            Declined.unless(decimal.precision() <= MAX_SUMMED_PRECISION, "a sum of decimals could overflow");
            return new DecimalAddNoOverflowCheck(earlier, later, function.dataType());
        }
        Declined.unless(
                function.dataType().equals(DataTypes.LongType)
                        || (!isOrdered && function.dataType().equals(DataTypes.DoubleType)),
                "the window sums values of type " + function.dataType().simpleString() + " in a fixed order");
        // The second field of Sum is its overflow mode.
        return Reflection.create(Add.class, earlier, later, function.productElement(1));
    }

    private static Expression operand(int index, Expression like) {
        return new BoundReference(index, like.dataType(), false);
    }

    private Expression add(Kind kind, WindowExpression call, @Nullable Expression merge, int argument) {
        Alias local = Expressions.alias(call);
        return add(new WindowColumn(kind, call.dataType(), merge, argument), local, local.toAttribute());
    }

    private Expression add(WindowColumn column, Alias local, Expression summarized) {
        Attribute corrected = Expressions.attribute(column.type()).withNullability(local.nullable());
        parts.add(new Part(column, local, summarized, corrected));
        return corrected;
    }
}
