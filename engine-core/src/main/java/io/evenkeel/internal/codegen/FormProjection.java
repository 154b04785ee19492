package io.evenkeel.internal.codegen;

import java.util.Optional;

/** A function of the engine whose bytecode cannot be analysed, but which knows for some rows that it only rearranges their columns. */
public interface FormProjection {
    /** Returns the form of its results for rows of a form; empty if it has to be called. */
    Optional<RowForm> project(RowForm rows);
}
