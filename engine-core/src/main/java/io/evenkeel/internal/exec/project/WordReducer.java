package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.lambda.ClassScopedCache;
import io.evenkeel.internal.lambda.FunctionKey;
import java.util.List;
import java.util.Optional;

/**
 * A reduce function that is compiled to work on {@link WordRows}, so that it creates no objects. Each call depends on
 * the last one of its key, so it runs row by row, but with the kernels of a {@link VectorizedFunction}. Stateless.
 */
public abstract class WordReducer {
    private static final ClassScopedCache<Optional<WordReducer>> COMPILED = new ClassScopedCache<>();

    WordReducer() {}

    /** Returns the code of a function; empty if no path through it is understood. */
    public static Optional<WordReducer> of(SerializableBiFunction<?, ?, ?> function, WordRows rows) {
        return FunctionKey.of(function)
                .flatMap(key -> COMPILED.get(
                        List.of(key, rows.form(), rows.nullableStrings()),
                        () -> new ReducerCompiler(function, rows).compile()));
    }

    /** Replaces a state with the function's result. If it returns false or throws, it has changed nothing. */
    abstract boolean reduce(long[] states, int state, long[] values, int value);

    /**
     * Adds values to the states of their groups, in order.
     *
     * @param groups the group of each value, or its complement if the value is its first
     * @return the first row that needs a call of the function, or {@code count}
     */
    public final int reduceAll(long[] states, int[] groups, long[] values, int count, int width) {
        int row = 0;
        try {
            for (; row < count; row++) {
                if (groups[row] < 0) {
                    System.arraycopy(values, row * width, states, ~groups[row] * width, width);
                } else if (!reduce(states, groups[row] * width, values, row * width)) {
                    break;
                }
            }
            return row;
        } catch (NotVectorizableException | ArithmeticException e) {
            return row;
        }
    }
}
