package io.evenkeel.internal.record;

/**
 * Finds columns by the identity of their interned names. Its generated code is a chain of comparisons, which the JIT
 * folds for a string literal. A row that does not escape then needs no array of values. Stateless.
 */
public abstract class ColumnIndex {

    protected ColumnIndex() {}

    /** Returns the index of a column, or -1 if it has to be looked up in the schema. */
    public abstract int of(String name);
}
