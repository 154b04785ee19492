package io.evenkeel.internal.lambda;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a function does for the rows that take one path through it. Immutable.
 *
 * @param tests the tests on the path, in order; those after the prescribed answers do not hold
 * @param result what the function returns; null if the path continues with code that is not understood
 * @param roots the expressions that are no operand of another one. The result holds only if none of them fails, used or not.
 */
public record Trace(List<Decision.Test> tests, @Nullable Value result, List<Value.Expression> roots) {
    static final Trace UNKNOWN = new Trace(List.of(), null, List.of());

    /** Copies the lists. */
    public Trace {
        tests = List.copyOf(tests);
        roots = List.copyOf(roots);
    }
}
