package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.TemplateClass;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongBinaryOperator;

/** Applies an operation to two arrays of words. Each class of operations has its own copy of the loop, into which the JIT inlines it. Stateless. */
abstract class WordLoop {
    private static final Map<Class<?>, WordLoop> COPIES = new ConcurrentHashMap<>();

    WordLoop() {}

    /** @param operation one of the engine's own kernels */
    static WordLoop of(LongBinaryOperator operation) {
        return COPIES.computeIfAbsent(
                operation.getClass(),
                type -> TemplateClass.instance(MethodHandles.lookup(), Template.class, List.of()));
    }

    abstract void run(long[] left, long[] right, LongBinaryOperator operation, int count, long[] into);

    /** The class that is copied. */
    static final class Template extends WordLoop {
        @Override
        void run(long[] left, long[] right, LongBinaryOperator operation, int count, long[] into) {
            for (int row = 0; row < count; row++) {
                into[row] = operation.applyAsLong(left[row], right[row]);
            }
        }
    }
}
