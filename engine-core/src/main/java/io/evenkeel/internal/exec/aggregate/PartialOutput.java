package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.vector.Batch;
import org.jspecify.annotations.Nullable;

/** Receives the keys and states of a partial aggregation, or its {@link RawInputs}, and copies them before it returns. */
interface PartialOutput {
    void write(Batch pairs) throws Exception;

    void write(@Nullable Object key, @Nullable Object state) throws Exception;

    /** Returns the number of partitions among which the keys are divided. */
    int reducers();
}
