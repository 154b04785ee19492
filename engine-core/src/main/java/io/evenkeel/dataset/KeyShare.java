package io.evenkeel.dataset;

import java.util.Optional;

/**
 * A key and its share of the rows of a dataset. Immutable.
 *
 * @param hash the structural hash of the key
 * @param key the key; empty if it is null or too long to retain
 * @param text the key as a display string, truncated if long
 * @param rows the estimated number of rows with this key
 * @param share the estimated fraction of rows with this key; {@code shareAtLeast} and {@code shareAtMost} are
 *     guaranteed bounds if all rows were read, and a 95% confidence interval if they were sampled
 */
public record KeyShare<K>(
        long hash, Optional<K> key, String text, long rows, double share, double shareAtLeast, double shareAtMost) {}
