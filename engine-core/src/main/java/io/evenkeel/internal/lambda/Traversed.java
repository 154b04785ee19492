package io.evenkeel.internal.lambda;

/**
 * What the function of a {@code flatMap} is expected to go through. The input of its {@link Trace} is a pair of its argument and
 * one element. The result is a pair of 1 and the function's result for that element, or of 0 if there is none. Immutable.
 */
public sealed interface Traversed {
    /**
     * A list in the argument. Its element is paired with its position.
     *
     * @param earlierFolds how often the function reduces the list before it goes through it for its results
     * @param foldsOthers whether it may reduce other lists of the argument
     */
    record ListPart(InputShape list, int earlierFolds, boolean foldsOthers) implements Traversed {}

    /** The array of {@link String#split}, which takes two traces. */
    enum Split implements Traversed {
        /**
         * It reads no element. Its result is instead a pair of the {@linkplain Value.Expression#SPLIT split} and the span, or null
         * if the path has no split. The span is the number of parts at the end that start no iteration, as 1 in a loop over
         * adjacent words.
         */
        STRING,
        /**
         * The element is paired with its position, and is null if there is no iteration. What precedes the split is left to the
         * other trace, unless the result needs it.
         */
        ELEMENTS
    }

    /**
     * No list: the function returns a few results for each row. If that can be more than one, the element is the index
     * of the result.
     */
    record Nothing(int maxResults) implements Traversed {}
}
