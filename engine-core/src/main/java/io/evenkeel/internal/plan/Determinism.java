package io.evenkeel.internal.plan;

/** The guarantee that a plan node makes about its output on recomputation. */
public enum Determinism {
    /** The same rows in the same order. */
    DETERMINATE,
    /** The same rows, maybe in another order. */
    UNORDERED,
    /** Possibly different rows: everything derived from them must be recomputed from a single version. */
    INDETERMINATE;

    /** Returns the weaker of the two guarantees. */
    public Determinism and(Determinism other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
