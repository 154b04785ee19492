package io.evenkeel.internal.lambda;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.lambda.Value.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds a {@link Fold} to a traced path: declares its variables, and reads them afterwards. Confined to one thread. */
final class FoldBuilder {
    /** The variable that ends the fold unless it is 0. */
    static final int STATUS = 0;

    private final ExecutionPath path;
    private final Input list;
    private final List<Class<?>> types = new ArrayList<>();
    private final List<Value> initial = new ArrayList<>();
    private Value firstIndex = new Value.Constant(0, int.class);
    private @Nullable Fold fold;

    FoldBuilder(ExecutionPath path, Input list) {
        this.path = path;
        this.list = list;
        declare(int.class, new Value.Constant(0, int.class));
    }

    /** Makes the fold skip the elements before an index. */
    void startAt(Value index) {
        firstIndex = index;
    }

    /** Adds a variable, and returns its index. */
    @CanIgnoreReturnValue
    int declare(Class<?> type, Value first) {
        types.add(type);
        initial.add(first);
        return types.size() - 1;
    }

    /**
     * Returns what a value of the function is within the step. An expression is computed once, into a variable. A local object
     * becomes unknown, so no step that is understood reads or changes one.
     */
    Value capture(Value value) {
        if (value instanceof Input input) {
            return new Input(
                    Stream.concat(Fold.ROW.path().stream(), input.path().stream())
                            .toList(),
                    input.type(),
                    input.isBoxed());
        } else if (value instanceof Value.Widened widened) {
            return new Value.Widened((Input) capture(widened.source()), widened.type());
        } else if (value instanceof Value.Expression && LogicalType.isSingleValue(value.type())) {
            return Fold.variable(declare(value.type(), value), value.type());
        } else if (value instanceof Value.Struct struct) {
            return new Value.Struct(struct.type(), captureAll(struct.parts()));
        } else if (value instanceof Value.Closure closure) {
            return new Value.Closure(
                    closure.type(), closure.method(), closure.target(), captureAll(closure.captured()));
        }
        boolean isConstant = value instanceof Value.Constant
                || value instanceof Value.Captured
                || value == Value.Special.NULL
                || ComparatorCalls.isModel(value);
        return isConstant ? value : new Value.Computed(value.type());
    }

    private List<Value> captureAll(List<Value> values) {
        return values.stream().map(this::capture).toList();
    }

    /** Completes the fold. It is evaluated even if no result is used, since a step may fail. */
    void finish(Fold.Step step, @Nullable ElementCollector collector) {
        ExpressionBuilder expressions = Objects.requireNonNull(path.expressions);
        fold = new Fold(expressions.nextFold(), list, firstIndex, types, initial, step, collector);
        expressions.addRoot(fold.result(STATUS));
    }

    /** Returns the final value of a variable, with a test for null unless it is a primitive. */
    Value result(int variable) {
        Fold finished = Objects.requireNonNull(fold);
        Value value = finished.result(variable);
        return !value.type().isPrimitive() && path.holds(finished.presence(variable), sign -> sign == 0)
                ? Value.Special.NULL
                : value;
    }

    /** Returns whether the fold has ended with a status. */
    boolean hasStatus(int status) {
        return path.areEqual(result(STATUS), new Value.Constant(status, int.class));
    }
}
