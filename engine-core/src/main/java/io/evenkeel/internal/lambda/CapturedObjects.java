package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.LookupTable;
import io.evenkeel.stats.Accumulator;
import io.evenkeel.stats.LongAccumulator;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces mutable objects that lambdas capture while a stage's program is serialised. A task has its own copy of the
 * program, so the references in the stream are all that there are. If each belongs to a lambda that {@linkplain
 * ObjectUses only looks values up}, a map, set or list becomes a constant {@link LookupTable}. If they only add to an
 * accumulator, it is marked for {@link DeferredAdds}. Confined to one thread.
 */
public final class CapturedObjects {
    private final ClassLoader loader;
    private final IdentityHashMap<Object, Optional<?>> copies = new IdentityHashMap<>();

    /** The candidates and arrays that were written as they are, with which code may therefore do anything. */
    private final Set<Object> written = Collections.newSetFromMap(new IdentityHashMap<>());

    /** @param loader finds the classes of the lambdas, as it does for tasks */
    public CapturedObjects(ClassLoader loader) {
        this.loader = loader;
    }

    /**
     * Returns a lambda as a task gets it, and any other function as it is.
     *
     * @param stageCode the functions and operators of its stage, which may share what it captures
     */
    public static Object asInTask(Object function, List<Object> stageCode) {
        SerializedLambda lambda = SerializedLambdas.of(function).orElse(null);
        ClassLoader loader = function.getClass().getClassLoader();
        CapturedObjects captured = new CapturedObjects(loader);
        if (lambda == null || lambda.equals(captured.replace(lambda))) {
            return function;
        }
        try {
            do {
                captured.visit(stageCode);
            } while (captured.excludeShared());
            Object replaced = captured.replace(lambda);
            Method factory = hostOf(lambda, loader).getDeclaredMethod("$deserializeLambda$", SerializedLambda.class);
            return factory.trySetAccessible() ? factory.invoke(null, replaced) : function;
        } catch (ReflectiveOperationException | IOException e) {
            return function;
        }
    }

    /** Serialises some objects, and discards the bytes. */
    private void visit(List<Object> roots) throws IOException {
        try (ObjectOutputStream out = new ObjectOutputStream(OutputStream.nullOutputStream()) {
            {
                enableReplaceObject(true);
            }

            @Override
            protected Object replaceObject(Object value) {
                return replace(value);
            }
        }) {
            for (Object root : roots) {
                out.writeObject(root);
            }
        }
    }

    /** Returns what to write for an object of the stream. */
    public Object replace(Object value) {
        if (value instanceof SerializedLambda lambda) {
            try {
                return withCopies(lambda);
            } catch (ClassNotFoundException | TypeNotPresentException | LinkageError e) {
                return lambda; // nothing is proven about it
            }
        } else if (value instanceof Object[] || isCandidate(value)) {
            written.add(value);
        }
        return value;
    }

    private static boolean isCandidate(Object value) {
        return value instanceof LongAccumulator || ConstantClasses.isPlainTable(value.getClass());
    }

    private static Optional<?> copyOf(Object candidate) {
        return candidate instanceof LongAccumulator sum
                ? Optional.of(DeferredAdds.writeOnlyCopy(sum))
                : LookupTable.copyOf(candidate);
    }

    /** Returns the driver's accumulator for one that is being written. */
    public Accumulator originalOf(Accumulator accumulator) {
        for (Map.Entry<Object, Optional<?>> copy : copies.entrySet()) {
            if (accumulator.equals(copy.getValue().orElse(null))) {
                return (Accumulator) copy.getKey();
            }
        }
        return accumulator;
    }

    /**
     * Stops replacing the objects that other parts of the stream refer to. If it returns true, the stream must be
     * written again.
     */
    public boolean excludeShared() {
        List<Object> shared = copies.entrySet().stream()
                .filter(copy -> copy.getValue().isPresent())
                .map(Map.Entry::getKey)
                .filter(this::isShared)
                .toList();
        shared.forEach(table -> copies.put(table, Optional.empty()));
        written.clear();
        return !shared.isEmpty();
    }

    /** The array behind {@code Arrays.asList} can only be recognised by its content. */
    private boolean isShared(Object table) {
        return written.contains(table)
                || (table instanceof List<?>
                        && written.stream()
                                .anyMatch(other ->
                                        other instanceof Object[] array && table.equals(Arrays.asList(array))));
    }

    private SerializedLambda withCopies(SerializedLambda lambda) throws ClassNotFoundException {
        Object[] captured = new Object[lambda.getCapturedArgCount()];
        Arrays.setAll(captured, lambda::getCapturedArg);
        Class<?> host = null;
        for (int i = 0; i < captured.length; i++) {
            Object value = captured[i];
            if (value != null && isCandidate(value)) {
                host = hostOf(lambda, loader);
                if (ObjectUses.onlyCalls(
                        LambdaTarget.of(lambda, host),
                        i,
                        value instanceof LongAccumulator ? Set.of("add") : JdkCalls.LOOKUPS)) {
                    captured[i] = copies.computeIfAbsent(value, CapturedObjects::copyOf)
                            .map(Object.class::cast)
                            .orElse(value);
                }
            }
        }
        return host == null
                ? lambda
                : new SerializedLambda(
                        host,
                        lambda.getFunctionalInterfaceClass(),
                        lambda.getFunctionalInterfaceMethodName(),
                        lambda.getFunctionalInterfaceMethodSignature(),
                        lambda.getImplMethodKind(),
                        lambda.getImplClass(),
                        lambda.getImplMethodName(),
                        lambda.getImplMethodSignature(),
                        lambda.getInstantiatedMethodType(),
                        captured);
    }

    private static Class<?> hostOf(SerializedLambda lambda, ClassLoader loader) throws ClassNotFoundException {
        return Class.forName(lambda.getCapturingClass().replace('/', '.'), false, loader);
    }
}
