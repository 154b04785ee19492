package io.evenkeel.internal.exec.project;

/** A function of a state and a value that {@link ReducerCode} has compiled to work on {@link WordRows}. Stateless. */
abstract class WordReducer {

    /** Replaces a state with the function's result. If it returns false or throws, it has changed nothing. */
    abstract boolean reduce(long[] states, int state, long[] values, int value);
}
