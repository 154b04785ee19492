package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Interprets {@link DeferredAdds}, within which an accumulator is like a local variable. Confined to one thread. */
final class AccumulatorCalls {
    private static final Value NOTHING = new Value.Constant(0L, long.class);
    private static final Value UNKNOWN = new Value.Computed(long.class);

    /** What has been added to each accumulator so far, which only a trace knows. */
    private final Map<Value, Value> amounts = new HashMap<>();

    /** Returns null for any other call. */
    @Nullable
    Value call(Calls calls, Method method, List<Value> arguments) {
        if (arguments.size() != 2
                || Modifier.isStatic(method.getModifiers())
                || !(arguments.get(0) instanceof Value.Captured receiver)) {
            return null;
        }
        ExpressionBuilder expressions = calls.findings.expressions();
        Value argument = arguments.get(1);
        if (receiver.object() instanceof DeferredAdds deferring) {
            Value accumulator = new Value.Captured(deferring.accumulator());
            amounts.put(accumulator, expressions == null ? UNKNOWN : NOTHING);
            Value result = calls.virtual(
                    MethodResolver.functionalMethod(SerializableFunction.class),
                    List.of(new Value.Captured(deferring.function()), argument));
            return calls.values.struct(
                    DeferredAdds.Result.class, List.of(result, Objects.requireNonNull(amounts.remove(accumulator))));
        }
        Value before = amounts.get(receiver);
        if (before == null || !method.getName().equals("add")) {
            return null;
        }
        Value sum = expressions == null ? null : expressions.operator("+", long.class, before, argument);
        amounts.put(receiver, sum == null ? UNKNOWN : sum);
        return calls.values.compute(void.class, argument);
    }
}
