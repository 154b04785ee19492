package io.evenkeel.internal.parquet;

import org.jspecify.annotations.Nullable;

/** Receives a value that was read. */
@FunctionalInterface
interface Slot {

    void put(@Nullable Object value);
}
