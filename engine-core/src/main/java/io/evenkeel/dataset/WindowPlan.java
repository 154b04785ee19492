package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.window.FrameBound;
import io.evenkeel.internal.exec.window.RowOrder;
import io.evenkeel.internal.exec.window.WindowCall;
import io.evenkeel.internal.exec.window.WindowSpec;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.Purity;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.record.Pair;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans a window. The operator reads a row several times, so each use of an impure field is computed once before the
 * shuffle and travels with its row, as in {@code Pair(second field, Pair(first field, row))}. Confined to one thread.
 */
final class WindowPlan {
    private final Side side;
    private final @Nullable SortKey order;
    private final List<WindowCall> calls;

    /** The sort key, and then the field of each call that has one. */
    private final List<SerializableFunction<Object, Object>> fields;

    /** The indexes of the impure fields. */
    private final List<Integer> impure;

    /** @param order null if the rows have none */
    WindowPlan(Side side, @Nullable SortKey order, List<WindowCall> calls) {
        this.side = side;
        this.order = order;
        this.calls = calls;
        this.fields = Stream.concat(
                        Stream.ofNullable(order).map(SortKey::function),
                        calls.stream().flatMap(WindowPlan::fieldOf))
                .toList();
        this.impure = IntStream.range(0, fields.size())
                .filter(field -> !Purity.isPure(fields.get(field)))
                .boxed()
                .toList();
    }

    /** Returns the pairs of a side with the start of their session added to the key. */
    static <K, V> KeyedDataset<Pair<K, Instant>, V> sessions(
            EngineSession session,
            CallSite site,
            Side side,
            SerializableFunction<? super V, Instant> time,
            Duration gap) {
        WindowPlan window = new WindowPlan(
                side,
                new SortKey(Projections.untyped(time), KeyOrder.ASCENDING),
                List.of(new WindowCall.SessionStart(gap)));
        SerializableFunction<Object, Object> rowOf = window.rowOf();
        SerializableFunction<Pair<Object, Pair<Object, Object[]>>, Object> inSession = output -> new Pair<>(
                new Pair<>(output.key(), output.value().value()[0]),
                rowOf.apply(output.value().key()));
        return KeyedDataset.ofPairs(session, window.plan(session, site, inSession));
    }

    private static Stream<SerializableFunction<Object, Object>> fieldOf(WindowCall call) {
        if (call instanceof WindowCall.Shift shift) {
            return Stream.of(shift.field());
        }
        return call instanceof WindowCall.Aggregation aggregation ? Stream.of(aggregation.input()) : Stream.empty();
    }

    /** Returns everything of the user's that tasks will get. */
    Object functions() {
        return List.of(side.key(), order == null ? List.of() : order.function(), calls);
    }

    /** Returns the function from a shuffled value to its row. */
    SerializableFunction<Object, Object> rowOf() {
        return afterFields(impure.size(), SameValue.function());
    }

    /** Returns the function from a shuffled value to a field of its row. */
    private SerializableFunction<Object, Object> shuffled(int field) {
        int index = impure.indexOf(field);
        return index < 0
                ? afterFields(impure.size(), fields.get(field))
                : afterFields(impure.size() - 1 - index, Projections.untyped(new Projections.PairKey<>()));
    }

    private static SerializableFunction<Object, Object> afterFields(
            int fields, SerializableFunction<Object, Object> function) {
        SerializableFunction<Object, Object> rest = Projections.untyped(new Projections.PairValue<>());
        return fields == 0 ? function : afterFields(fields - 1, Projections.inTurn(rest, function));
    }

    /** Returns the calls on shuffled values. */
    private List<WindowCall> shuffledCalls() {
        List<WindowCall> changed = new ArrayList<>();
        int field = order == null ? 0 : 1;
        for (WindowCall call : calls) {
            if (call instanceof WindowCall.Shift shift) {
                changed.add(new WindowCall.Shift(shuffled(field++), shift.offset(), shift.fallback()));
            } else if (call instanceof WindowCall.Aggregation aggregation) {
                changed.add(aggregation.withInput(shuffled(field++)));
            } else {
                changed.add(call);
            }
        }
        return changed;
    }

    /** Returns the plan of a function of the operator's rows, which are {@code Pair(key, Pair(value, results))}. */
    PlanNode plan(EngineSession session, CallSite site, SerializableFunction<?, ?> ofOutput) {
        calls.forEach(call -> requireOrder(site, call));
        SerializableFunction<Object, Object> withFields = SameValue.function();
        for (int field : impure) {
            withFields = Projections.untyped(new Projections.ToPair<>(fields.get(field), withFields));
        }
        WindowSpec spec = new WindowSpec(
                order == null ? RowOrder.NONE : new RowOrder(shuffled(0), order.order()),
                shuffledCalls(),
                side.rows().determinism() == Determinism.UNORDERED,
                null);
        Side input = new Side(side.rows(), side.key(), Projections.inTurn(side.value(), withFields), Optional.empty());
        PlanNode window = Reductions.plan(session, site, new ReduceOperator.Window(spec, false), List.of(input));
        return new PipeNode(
                session.newNode(),
                site,
                window,
                new MapOperator<>(site.operation(), ofOutput),
                Determinism.DETERMINATE);
    }

    private void requireOrder(CallSite site, WindowCall call) {
        if (!(call instanceof WindowCall.Aggregation aggregation)) {
            if (order == null) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        site + ": " + call.describe() + " needs an ordered window; pass an ordering to window(…)");
            }
        } else if (aggregation.start() instanceof FrameBound.Distance
                || aggregation.end() instanceof FrameBound.Distance) {
            int fields = order == null ? 0 : order.order().fields().size();
            if (fields != 1) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        site + ": a range frame with an offset needs an order by one field, not by " + fields);
            }
        }
    }
}
