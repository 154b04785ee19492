package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.OptionalOf;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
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

    private static final Set<Class<?>> OPTIONALS =
            Set.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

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
        if (name.equals("of") || name.equals("ofNullable")) {
            return wrap(calls, arguments.get(0));
        } else if (name.equals("empty")) {
            return OptionalOf.EMPTY;
        }
        Value content = contentOf(calls, arguments.get(0));
        Value followed = (content == null ? arguments.get(0) : wrap(calls, content)) instanceof OptionalOf known
                ? follow(calls, method, known, arguments)
                : null;
        if (followed != null) {
            return followed;
        }
        if (method.getParameterCount() == 1 && method.getParameterTypes()[0].isInterface()) {
            Method applied = MethodResolver.functionalMethod(method.getParameterTypes()[0]);
            List<Value> operands = new ArrayList<>(List.of(arguments.get(1)));
            operands.addAll(Collections.nCopies(applied.getParameterCount(), Computed.UNKNOWN));
            calls.findings.consume(calls.virtual(applied, operands));
        }
        return calls.values.compute(method.getReturnType(), arguments.toArray(Value[]::new));
    }

    /**
     * Interprets such a method on a path, where it is known whether a value is present. Returns null if it throws, or
     * takes an unknown function.
     */
    static @Nullable Value onPath(Calls calls, ExecutionPath path, Method method, List<Value> arguments) {
        Value first = arguments.isEmpty() ? Value.Special.NULL : arguments.get(0);

        boolean hasReceiver = method.getDeclaringClass() == Optional.class && !Modifier.isStatic(method.getModifiers());
        if ((hasReceiver ? resolve(calls, path, first) : first) instanceof OptionalOf known) {
            boolean isPresent = known.value() != Value.Special.NULL;

            return switch (OPTIONALS.contains(method.getDeclaringClass()) ? method.getName() : "") {
                case "isPresent" -> ComparisonCalls.truth(isPresent);
                case "isEmpty" -> ComparisonCalls.truth(!isPresent);
                case "get", "getAsInt", "getAsLong", "getAsDouble", "orElseThrow" -> isPresent ? known.value() : null;
                case "orElse" -> isPresent ? known.value() : arguments.get(1);
                default ->
                    arguments.size() == 2 && arguments.get(1) instanceof Value.Closure function
                            ? withFunction(calls, path, method, known, function)
                            : null;
            };
        }
        return switch (ExpressionBuilder.nameOf(method)) {
            case "Objects.isNull" -> ComparisonCalls.truth(path.isNull(first));
            case "Objects.nonNull" -> ComparisonCalls.truth(!path.isNull(first));
            case "Optional.empty", "Optional.ofNullable" ->
                new OptionalOf(path.isNull(first) ? Value.Special.NULL : first);
            case "Optional.of" -> path.findings.isNullable(first) ? null : new OptionalOf(first);
            default -> null;
        };
    }

    /** Returns the content of an {@code Optional} of the input if that has columns of its own; otherwise null. */
    private static @Nullable Value contentOf(Calls calls, Value optional) {
        Value.Input content =
                optional instanceof Value.Input input ? input.part(PartsRead.CONTENT, Object.class) : null;
        return content == null || calls.findings.shapeOf(content) == null ? null : calls.findings.typed(content);
    }

    /** Returns what such an {@code Optional} is on a path, and any other value as it is. */
    private static Value resolve(Calls calls, ExecutionPath path, Value optional) {
        Value content = contentOf(calls, optional);
        if (content == null || path.isNull(optional)) {
            return optional;
        }
        return path.isNull(content) ? OptionalOf.EMPTY : new OptionalOf(content);
    }

    private static @Nullable Value withFunction(
            Calls calls, ExecutionPath path, Method method, OptionalOf receiver, Value function) {
        if (receiver.equals(OptionalOf.EMPTY)) {
            return switch (method.getName()) {
                case "map", "flatMap", "filter" -> receiver;
                case "orElseGet" -> supply(calls, function);
                case "or" -> resolve(calls, path, supply(calls, function)) instanceof OptionalOf other ? other : null;
                default -> null;
            };
        }
        return switch (method.getName()) {
            case "map" -> {
                Value result = apply(calls, method, function, receiver);
                yield path.isNull(result) ? OptionalOf.EMPTY : new OptionalOf(result);
            }
            case "flatMap" ->
                resolve(calls, path, apply(calls, method, function, receiver)) instanceof OptionalOf result
                        ? result
                        : null;
            case "filter" ->
                path.holds(apply(calls, method, function, receiver), sign -> sign != 0) ? receiver : OptionalOf.EMPTY;
            case "orElseGet", "orElseThrow" -> receiver.value();
            case "or" -> receiver;
            default -> null;
        };
    }

    private static Value supply(Calls calls, Value supplier) {
        return calls.virtual(MethodResolver.functionalMethod(Supplier.class), List.of(supplier));
    }

    private static Value wrap(Calls calls, Value value) {
        calls.findings.inspect(value);
        return calls.values.bounded(new OptionalOf(ValueOperations.withoutNull(value)));
    }

    /** Interprets a method that reads only what its function argument does of a known value; returns null for any other. */
    private static @Nullable Value follow(Calls calls, Method method, OptionalOf receiver, List<Value> arguments) {
        return switch (method.getName()) {
            case "isPresent", "isEmpty" -> new Computed(boolean.class);
            case "get", "orElseThrow" -> arguments.size() == 1 ? receiver.value() : null;
            case "orElse" -> {
                calls.findings.branches();
                yield calls.values.merge(receiver.value(), arguments.get(1));
            }
            case "or" -> {
                Value other = supply(calls, arguments.get(1));
                if (!(other instanceof OptionalOf known)) {
                    calls.findings.consume(other);
                    yield null;
                }
                calls.findings.branches();
                yield wrap(calls, calls.values.merge(receiver.value(), known.value()));
            }
            case "map" -> wrap(calls, apply(calls, method, arguments.get(1), receiver));
            case "filter" -> {
                calls.findings.consume(apply(calls, method, arguments.get(1), receiver));
                yield receiver;
            }
            default -> null;
        };
    }

    private static Value apply(Calls calls, Method method, Value function, OptionalOf optional) {
        return calls.apply(method.getParameterTypes()[0], function, List.of(optional.value()));
    }
}
