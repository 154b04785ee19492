package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.stats.Accumulator;
import io.evenkeel.stats.LongAccumulator;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;

/**
 * Calls a function, and returns what it adds to an accumulator instead of adding it. That makes a function pure whose
 * only effects are such additions, so it may be memoised, vectorised or repeated. The caller adds the amounts of the
 * rows that it consumes. No function can notice the delay, since the accumulator is write-only. Confined to the task's
 * thread.
 */
public record DeferredAdds(SerializableFunction<Object, Object> function, LongAccumulator accumulator)
        implements SerializableFunction<Object, Object> {
    private static final int MAX_ACCUMULATORS = 6;

    /** These members are no part of the public API. */
    private static final VarHandle IS_WRITE_ONLY;

    private static final MethodHandle ADDED_BY_THREAD;

    static {
        try {
            MethodHandles.Lookup members = MethodHandles.privateLookupIn(LongAccumulator.class, MethodHandles.lookup());
            IS_WRITE_ONLY = members.findVarHandle(LongAccumulator.class, "isWriteOnly", boolean.class);
            ADDED_BY_THREAD =
                    members.findVirtual(LongAccumulator.class, "addedByThread", MethodType.methodType(long.class));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("an accumulator lacks a member", e);
        }
    }

    /** The result of the function, and the sum of its additions. */
    public record Result(Object value, long amount) {}

    /** Returns the copy of an accumulator for a stage in which no code reads it. */
    static LongAccumulator writeOnlyCopy(LongAccumulator original) {
        LongAccumulator copy = new LongAccumulator(original.identity(), original.name());
        IS_WRITE_ONLY.set(copy, true);
        return copy;
    }

    /** Returns the write-only accumulators that a function captures. */
    public static List<LongAccumulator> accumulatorsOf(Object function) {
        List<LongAccumulator> found = new ArrayList<>();
        for (Accumulator held : FunctionKey.accumulatorsOf(function)) {
            if (held instanceof LongAccumulator sum
                    && (boolean) IS_WRITE_ONLY.get(sum)
                    && !found.contains(sum)
                    && found.size() < MAX_ACCUMULATORS) {
                found.add(sum);
            }
        }
        return found;
    }

    /** Returns a function with a nested {@link Result} for each accumulator, of which the first is the outermost. */
    public static SerializableFunction<Object, Object> around(
            SerializableFunction<Object, Object> function, List<LongAccumulator> accumulators) {
        SerializableFunction<Object, Object> deferring = function;
        for (int i = accumulators.size() - 1; i >= 0; i--) {
            deferring = new DeferredAdds(deferring, accumulators.get(i));
        }
        return deferring;
    }

    @Override
    public Object apply(Object row) throws Exception {
        long before = added();
        try {
            return new Result(function.apply(row), added() - before);
        } finally {
            accumulator.add(before - added());
        }
    }

    /**
     * Other threads may add meanwhile, as those of {@code mapBlocking} do. A failure makes the caller go on row by row.
     */
    private long added() {
        try {
            return (long) ADDED_BY_THREAD.invokeExact(accumulator);
        } catch (Throwable e) {
            throw new IllegalStateException("the additions cannot be deferred", e);
        }
    }
}
