package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.vector.BatchSource;
import org.jspecify.annotations.Nullable;

/**
 * The values of one key in one input. They can be read any number of times, also by several readers at once, and readers need no
 * closing. Iterators throw read errors as {@link java.io.UncheckedIOException}. Confined to the task's thread.
 */
public interface ValueList extends Iterable<@Nullable Object> {

    long count();

    /** Returns the number of values that one batch may hold, given the longest. */
    int rowsAtATime();

    BatchSource batches();
}
