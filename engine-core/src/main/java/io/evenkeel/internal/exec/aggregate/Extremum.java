package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableBiFunction;

/** Returns the larger or the smaller of two values, and the first of equal ones. It skips null, as SQL does. Immutable. */
public record Extremum(boolean isMax) implements SerializableBiFunction<Object, Object, Object> {

    /** Returns the combiner of SQL's {@code max} or {@code min}. */
    public Combiner<Object, Object> combiner() {
        return new ObjectCombiner<>(first -> first, this, this);
    }

    @Override
    public Object apply(Object best, Object next) {
        if (best == null || next == null) {
            return best == null ? next : best;
        }
        return isBetter(isMax, next, best) ? next : best;
    }

    /** Returns whether a value replaces an earlier one. Neither is null. */
    @SuppressWarnings("unchecked") // both are values of one field
    static boolean isBetter(boolean isMax, Object next, Object best) {
        int order = ((Comparable<Object>) next).compareTo(best);
        return isMax ? order > 0 : order < 0;
    }
}
