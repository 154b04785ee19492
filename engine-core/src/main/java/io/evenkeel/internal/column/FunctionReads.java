package io.evenkeel.internal.column;

import io.evenkeel.internal.codec.MethodCode;
import io.evenkeel.internal.column.Given.Held;
import io.evenkeel.internal.column.Given.Other;
import io.evenkeel.internal.column.Given.Part;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * What the code of a function tells of the value that it gets: which parts it looks at, and which it gives on as they are. Where
 * that can't be told, all is looked at. {@link ComponentReads} is the like for records of a known class. Immutable.
 */
public record FunctionReads(PartsRead read, Given given) {

    static final FunctionReads ALL = new FunctionReads(PartsRead.ALL, new Other());

    /** Functions that hold functions that hold others are followed so far. */
    static final int MOST_DEPTH = 12;

    private static final Set<String> METHODS = Set.of("apply", "test", "applyAsInt", "applyAsLong", "applyAsDouble");

    /** Those of a function that takes one value. */
    public static FunctionReads of(Object function) {
        return of(function, 0);
    }

    /** What is looked at of the value, if so much is of what the function gives. */
    public PartsRead read(PartsRead ofGiven) {
        return read.and(given.read(ofGiven));
    }

    /** Whether that is the one method of a function. */
    static boolean isMethod(String name) {
        return METHODS.contains(name);
    }

    static FunctionReads of(Object function, int depth) {
        if (depth > MOST_DEPTH) {
            return ALL;
        } else if (function instanceof SomeParts some) {
            return new FunctionReads(some.read(), new Other());
        }
        return FunctionKey.lambda(function)
                .map(lambda -> of(lambda, function.getClass().getClassLoader(), depth))
                .orElseGet(() -> ofClass(function, depth));
    }

    private static FunctionReads of(SerializedLambda lambda, @Nullable ClassLoader loader, int depth) {
        List<Type> arguments = List.of(Type.getArgumentTypes(lambda.getImplMethodSignature()));
        int held = lambda.getCapturedArgCount();
        if (lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeVirtual && held == 0 && arguments.isEmpty()) {
            return Part.ALL.accessor(
                    lambda.getImplClass(), lambda.getImplMethodName(), lambda.getImplMethodSignature());
        }
        return of(lambda, loader, depth, List.of(Part.ALL));
    }

    /** What a comparator looks at of the values that it compares. */
    public static PartsRead ofOrder(Object order) {
        return ofOrder(order, 0);
    }

    static PartsRead ofOrder(Object order, int depth) {
        return FunctionKey.lambda(order)
                .filter(lambda -> depth <= MOST_DEPTH)
                .map(lambda -> of(lambda, order.getClass().getClassLoader(), depth, List.of(Part.ALL, Part.ALL)))
                .orElse(ALL)
                .read(PartsRead.ALL);
    }

    /** Those of a lambda, or a static method, that takes such values. */
    static FunctionReads of(SerializedLambda lambda, @Nullable ClassLoader loader, int depth, List<Given> values) {
        List<Type> arguments = new ArrayList<>(List.of(Type.getArgumentTypes(lambda.getImplMethodSignature())));
        int held = lambda.getCapturedArgCount();
        if (lambda.getImplMethodKind() != MethodHandleInfo.REF_invokeStatic) {
            if (!lambda.getImplMethodName().startsWith("lambda$")) {
                return ALL; // a class below may have another method of that name
            }
            arguments.add(0, Type.getObjectType(lambda.getImplClass()));
        }
        if (arguments.size() != held + values.size()) {
            return ALL;
        }
        Map<Integer, Given> variables = new HashMap<>();
        int variable = 0;
        for (int i = 0; i < arguments.size(); i++) {
            variables.put(variable, i < held ? new Held(lambda.getCapturedArg(i)) : values.get(i - held));
            variable += arguments.get(i).getSize();
        }
        return ComponentReads.code(lambda, loader)
                .map(code -> new FunctionCode(code.instructions(), variables, loader, depth).reads())
                .orElse(ALL);
    }

    /** A function that is an object of a class of its own, such as a record that holds others. */
    private static FunctionReads ofClass(Object function, int depth) {
        Map<Integer, Given> variables = Map.of(0, new Held(function), 1, Part.ALL);
        return method(function.getClass())
                .flatMap(method ->
                        MethodCode.of(function.getClass(), method.getName(), Type.getMethodDescriptor(method)))
                .map(found -> new FunctionCode(
                                found.instructions(),
                                variables,
                                function.getClass().getClassLoader(),
                                depth)
                        .reads())
                .orElse(ALL);
    }

    /** The method of a function's class that takes a value, if there is one and no more. */
    static Optional<Method> method(Class<?> type) {
        List<Method> methods = Arrays.stream(type.getDeclaredMethods())
                .filter(method -> METHODS.contains(method.getName())
                        && method.getParameterCount() == 1
                        && !method.isBridge()
                        && !Modifier.isStatic(method.getModifiers()))
                .toList();
        return methods.size() == 1 ? Optional.of(methods.get(0)) : Optional.empty();
    }
}
