package io.evenkeel.internal.shuffle.sort;

import io.evenkeel.internal.shuffle.format.ReducerWriter;
import java.io.IOException;

/** Records in the order of their reducers, from memory or from a spill. Confined to one thread. */
interface ReducerSource {

    /** The value of {@link #reducer} after the last reducer. */
    int END = Integer.MAX_VALUE;

    /** Returns the reducer whose records come next; larger after every {@link #write}. */
    int reducer();

    /** Writes all records of that reducer, and moves on to the next. */
    void write(ReducerWriter out) throws IOException;
}
