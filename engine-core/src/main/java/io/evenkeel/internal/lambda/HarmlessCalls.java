package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.record.Primitives;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Recognises the impure calls that a {@linkplain Effects#isStateless stateless} function may make. Confined to one thread. */
final class HarmlessCalls {

    private static final Set<String> WAITS = Set.of(
            "java.lang.Thread.sleep",
            "java.util.concurrent.TimeUnit.sleep",
            LockSupport.class.getName() + ".parkNanos");

    private static final Set<String> UNORDERED = Set.of(
            "io.evenkeel.stats.LongAccumulator.add",
            "io.evenkeel.stats.DoubleAccumulator.add",
            "io.evenkeel.stats.CollectionAccumulator.add",
            "java.lang.Math.random",
            "java.util.UUID.randomUUID");

    private static final Set<String> LIST_FACTORIES =
            Set.of("java.util.List.of", "java.util.Collections.emptyList", "java.util.Collections.singletonList");

    /** Methods of lists that call no method of an element. */
    private static final Set<String> OPAQUE_TO_ELEMENTS = Set.of("add", "get", "size", "isEmpty");

    private static final Set<Class<?>> ROUNDED = Set.of(double.class, float.class, BigDecimal.class);

    /** The result of {@code Thread.currentThread}, which may only be interrupted, as handlers of an interrupt do. */
    private static final Value CURRENT_THREAD = new Value.Instance(Thread.class, false);

    private final boolean emitsToConsumer;
    private boolean waits;
    private boolean rounds;
    private boolean hasEffects;
    private boolean storesObjects;
    private boolean inspectsElements;
    private int threadsRead;
    private int threadsInterrupted;

    /** @param emitsToConsumer whether the function is that of {@code mapMulti}, whose second argument takes its rows */
    HarmlessCalls(boolean emitsToConsumer) {
        this.emitsToConsumer = emitsToConsumer;
    }

    /** Returns the result of a harmless call, or null if the call is to be analysed as usual. */
    @Nullable
    Value call(Method method, List<Value> arguments) {
        Class<?> owner = method.getDeclaringClass();
        String name = owner.getName() + '.' + method.getName();
        Value receiver = arguments.isEmpty() ? Value.Special.NULL : arguments.get(0);
        computes(method.getReturnType());
        waits |= WAITS.contains(name);
        boolean isInterrupt = name.equals("java.lang.Thread.interrupt") && receiver.equals(CURRENT_THREAD);
        threadsInterrupted += isInterrupt ? 1 : 0;
        if (WAITS.contains(name)
                || UNORDERED.contains(name)
                || isInterrupt
                || (emitsToConsumer && owner == Consumer.class && isArgument(receiver))) {
            hasEffects = true;
            return new Value.Computed(method.getReturnType());
        } else if (name.equals("java.lang.Thread.currentThread")) {
            threadsRead++;
            return CURRENT_THREAD;
        } else if (name.equals("java.util.ArrayList.add") && JdkCalls.isLocalContainer(receiver)) {
            storesObjects |= !arguments.stream().allMatch(JdkCalls::isInert);
            return new Value.Computed(method.getReturnType());
        } else if (LIST_FACTORIES.contains(name)) {
            storesObjects |= !arguments.stream().allMatch(JdkCalls::isInert);
            return JdkCalls.IMMUTABLE_COLLECTION;
        }
        if (ClassFiles.isJdk(owner) && !OPAQUE_TO_ELEMENTS.contains(method.getName())) {
            passes(arguments);
        }
        return null;
    }

    private static boolean isArgument(Value value) {
        return value instanceof Value.Input input && input.path().isEmpty();
    }

    /** Records the arguments of JDK code, which may call methods of the elements of a container among them. */
    void passes(List<Value> arguments) {
        inspectsElements |= arguments.stream().anyMatch(HarmlessCalls::mayHoldObjects);
    }

    private static boolean mayHoldObjects(Value value) {
        return value instanceof Value.Choice choice
                ? choice.alternatives().stream().anyMatch(HarmlessCalls::mayHoldObjects)
                : isList(value) || Object[].class.isAssignableFrom(value.type());
    }

    /** Records the type of a computed value. */
    void computes(Class<?> type) {
        rounds |= ROUNDED.contains(Primitives.unbox(type));
    }

    Effects finish(Analysis analysis) {
        boolean isStateless =
                analysis.isPure() && threadsRead <= threadsInterrupted && !(storesObjects && inspectsElements);
        return new Effects(isStateless, isStateless && !hasEffects, waits, rounds, isList(analysis.result()));
    }

    /** Returns the effects of a function that an analysis without harmless calls has proven pure; otherwise empty. */
    static Optional<Effects> ofPure(Analysis analysis) {
        return analysis.isPure()
                ? Optional.of(new Effects(true, true, false, true, isList(analysis.result())))
                : Optional.empty();
    }

    private static boolean isList(Value value) {
        return value instanceof Value.Choice choice
                ? choice.alternatives().stream().allMatch(HarmlessCalls::isList)
                : value.equals(JdkCalls.IMMUTABLE_COLLECTION)
                        || (value instanceof Value.Instance && value.type() == ArrayList.class);
    }
}
