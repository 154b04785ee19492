package io.evenkeel.internal.flat;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Flat rows, some at a time. Confined to the task's thread; whoever opened it closes it, which may be done twice. */
public interface FlatInput extends Closeable {
    /** The next rows, from 1 to {@value FlatRows#MOST_ROWS}, which are good until the next call; null from the end on. */
    @Nullable
    FlatRows next() throws IOException;

    @Override
    default void close() throws IOException {}
}
