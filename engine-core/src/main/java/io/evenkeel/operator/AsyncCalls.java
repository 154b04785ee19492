package io.evenkeel.operator;

import java.io.Serializable;
import java.time.Duration;

/**
 * The options of an asynchronous map operation. Immutable.
 *
 * @param maxConcurrency the maximum number of outstanding calls per task; with 1, each call happens before the next
 * @param ordered whether the results preserve the order of the rows
 * @param timeout the timeout of each call
 */
public record AsyncCalls(int maxConcurrency, boolean ordered, Duration timeout) implements Serializable {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    /** Rejects a concurrency below 1 and a timeout that is not positive. */
    public AsyncCalls {
        if (maxConcurrency < 1) {
            throw new IllegalArgumentException("the concurrency must be at least 1: " + maxConcurrency);
        }
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the timeout must be positive: " + timeout);
        }
    }

    /** Returns options that emit results in input order, with a timeout of one minute per call. */
    public static AsyncCalls ordered(int maxConcurrency) {
        return new AsyncCalls(maxConcurrency, true, DEFAULT_TIMEOUT);
    }

    /** Returns options that emit results in completion order, with a timeout of one minute per call. */
    public static AsyncCalls unordered(int maxConcurrency) {
        return new AsyncCalls(maxConcurrency, false, DEFAULT_TIMEOUT);
    }

    /** Returns a copy with another timeout per call. */
    public AsyncCalls withTimeout(Duration changed) {
        return new AsyncCalls(maxConcurrency, ordered, changed);
    }
}
