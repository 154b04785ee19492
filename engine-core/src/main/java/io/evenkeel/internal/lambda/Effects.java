package io.evenkeel.internal.lambda;

/**
 * What is proven about the side effects of a function. Immutable.
 *
 * @param isStateless whether no program can tell in which order, or on which threads, the function is called. It is then
 *     pure, except that it may add to accumulators, draw unseeded random numbers and wait
 * @param isRepeatable whether it is stateless, and has none of those effects either
 * @param waits whether it may sleep
 * @param rounds whether it may use floating-point arithmetic, which is not associative
 * @param returnsList whether its result is a JDK collection, so that iterating over it runs no user code
 */
public record Effects(boolean isStateless, boolean isRepeatable, boolean waits, boolean rounds, boolean returnsList) {

    static final Effects UNKNOWN = new Effects(false, false, true, true, false);
}
