package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.exec.aggregate.AllNumbers;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.DistinctCount;
import io.evenkeel.internal.exec.aggregate.DistinctSet;
import io.evenkeel.internal.exec.aggregate.StateSplitter;

/** What the state of an aggregate holds, as far as that decides how its frames are computed. */
public enum StateKind {
    /** All numbers, of which the median is read. */
    MEDIAN,
    /** The distinct values, which are counted. */
    DISTINCT,
    /** The distinct values except null. */
    DISTINCT_NOT_NULL,
    /** Quantiles, or several states of which one grows with the values. */
    LARGE,
    OTHER;

    /** Returns the kind of a combiner that has not been serialised, because some are known by their identity. */
    public static StateKind of(Combiner<?, ?> combiner) {
        if (combiner instanceof AllNumbers) {
            return MEDIAN;
        } else if (combiner.equals(DistinctSet.COUNTING)) {
            return DISTINCT;
        } else if (combiner.equals(DistinctCount.COMBINER)) {
            return DISTINCT_NOT_NULL;
        }
        return StateSplitter.of(combiner) == null ? OTHER : LARGE;
    }

    /** Returns whether {@link FrameValues} can remove inputs from it. */
    boolean isRemovable() {
        return this != LARGE && this != OTHER;
    }
}
