package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Value.Computed;
import org.jspecify.annotations.Nullable;

/**
 * What is proven about one function. Immutable.
 *
 * @param consumed the parts of the input that the function inspects, computes with, or passes to unknown code
 * @param rowType the class to which it casts its input; {@code Object} if it does not
 * @param result what it returns; parts of the input in it are read only as far as the caller reads them
 * @param impurity why the function is not proven deterministic and free of side effects; null if it is
 * @param isPureInTask whether it is pure but for reading broadcast variables. Their values are constant within a task,
 *     but a later job cannot repeat the calls once the program has destroyed one.
 * @param mayThrow whether a call may end in an exception
 * @param branches whether the code that was followed has more than one path
 */
public record Analysis(
        PartsRead consumed,
        Class<?> rowType,
        Value result,
        @Nullable String impurity,
        boolean isPureInTask,
        boolean mayThrow,
        boolean branches) {

    /** Larger read sets become "everything", since they can double with each operator of a plan. */
    private static final int MAX_READ_SIZE = 1_000;

    /** Returns the analysis of a function about which nothing is proven. */
    static Analysis opaque(String reason) {
        return new Analysis(PartsRead.ALL, Object.class, Computed.UNKNOWN, reason, false, true, true);
    }

    /** Returns whether calls may be memoised, reordered or repeated. */
    public boolean isPure() {
        return impurity == null;
    }

    /** Returns whether a call whose result is unused or known may be skipped. */
    public boolean isRemovable() {
        return isPure() && !mayThrow;
    }

    /** Returns the parts of the input that are needed if the given parts of the result are. */
    public PartsRead read(PartsRead ofResult) {
        PartsRead read = consumed.and(result.reads(ofResult));
        return read.isLargerThan(MAX_READ_SIZE) ? PartsRead.ALL : read;
    }
}
