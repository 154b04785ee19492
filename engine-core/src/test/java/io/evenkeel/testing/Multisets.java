package io.evenkeel.testing;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Compares many rows in any order in linear time. AssertJ's {@code containsExactlyInAnyOrder} takes quadratic time. */
public final class Multisets {
    private Multisets() {}

    /** Returns how often each row occurs. */
    public static <T> Map<T, Integer> of(Collection<T> rows) {
        Map<T, Integer> counts = new HashMap<>();
        rows.forEach(row -> counts.merge(row, 1, Integer::sum));
        return counts;
    }
}
