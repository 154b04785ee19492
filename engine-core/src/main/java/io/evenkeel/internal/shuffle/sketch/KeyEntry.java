package io.evenkeel.internal.shuffle.sketch;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * A key with bounds on its records and bytes. Immutable.
 *
 * @param hash its 64-bit structural hash: keys that share it are counted as one
 * @param recordsAtLeast the lower bound of its record count
 * @param recordsAtMost the upper bound of its record count
 * @param bytesAtLeast the lower bound of its records' encoded, uncompressed size
 * @param bytesAtMost the upper bound of that size
 * @param sample the key; null if it was too rare to be sampled
 */
public record KeyEntry(
        long hash,
        long recordsAtLeast,
        long recordsAtMost,
        long bytesAtLeast,
        long bytesAtMost,
        @Nullable KeySample sample)
        implements Serializable {}
