package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.ChildValues;

/** The child vectors of the lists that a scan has read, or a function has collected. */
public interface ListElements extends ChildValues {
    /** Returns the elements of all lists in the current batch. */
    ColumnRows rows();
}
