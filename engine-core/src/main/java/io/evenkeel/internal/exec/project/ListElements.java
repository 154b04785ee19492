package io.evenkeel.internal.exec.project;

import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The child vectors of a scan's lists. As a function, it creates the element at a position. */
public interface ListElements extends IntFunction<@Nullable Object> {
    /** Returns the elements of all lists in the current batch. */
    ColumnRows rows();
}
