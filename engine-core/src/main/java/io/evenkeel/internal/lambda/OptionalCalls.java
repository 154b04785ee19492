package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Value.Computed;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Models the JDK's methods for values that may be absent: those of {@link Optional}, and the null tests of {@link Objects}. They
 * call no method of the value, so they are as pure as their function arguments. Stateless.
 */
final class OptionalCalls {
    private static final Set<String> OF_OPTIONAL = Set.of(
            "empty",
            "of",
            "ofNullable",
            "isPresent",
            "isEmpty",
            "get",
            "orElse",
            "orElseGet",
            "orElseThrow",
            "or",
            "filter",
            "map",
            "flatMap");

    private OptionalCalls() {}

    /** Interprets such a method; returns null for any other. */
    static @Nullable Value call(Calls calls, Method method, List<Value> arguments) {
        String name = method.getName();
        if (method.getDeclaringClass() == Objects.class && (name.equals("isNull") || name.equals("nonNull"))) {
            calls.findings.inspect(arguments.get(0));
            return new Computed(boolean.class);
        } else if (method.getDeclaringClass() != Optional.class || !OF_OPTIONAL.contains(name)) {
            return null;
        }
        calls.findings.mayThrow();
        if (method.getParameterCount() == 1 && method.getParameterTypes()[0].isInterface()) {
            Method applied = MethodResolver.functionalMethod(method.getParameterTypes()[0]);
            List<Value> operands = new ArrayList<>(List.of(arguments.get(1)));
            operands.addAll(Collections.nCopies(applied.getParameterCount(), Computed.UNKNOWN));
            calls.findings.consume(calls.virtual(applied, operands));
        }
        return calls.values.compute(method.getReturnType(), arguments.toArray(Value[]::new));
    }
}
