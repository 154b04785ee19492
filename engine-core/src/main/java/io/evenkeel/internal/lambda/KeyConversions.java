package io.evenkeel.internal.lambda;

/**
 * Marks a class whose lambdas convert the keys of a join. They reject only keys of the wrong class, which match
 * nothing, so they need not be called for a row that is dropped.
 */
public interface KeyConversions {

    /** Returns whether a function is such a conversion. */
    static boolean includes(Object function) {
        Object own = function instanceof StateFunction state ? state.function() : function;
        return own instanceof CompleteKey
                || KeyConversions.class.isAssignableFrom(own.getClass().getNestHost());
    }
}
