package io.evenkeel.function;

import java.io.Serializable;

/**
 * Assigns keys to partitions. Equal keys must always get the same partition, in every JVM. Partitioners that are equal
 * by {@link Object#equals} must define the same mapping, because the engine skips the shuffle between them; a record is
 * therefore a good implementation. A partitioner is serializable and may throw.
 *
 * @param <K> the key type; keys may be null
 */
public interface Partitioner<K> extends Serializable {

    /** Returns the number of partitions, which must be constant and at least 1. */
    int partitions();

    /** Returns the partition of a key, from 0 (inclusive) to {@link #partitions} (exclusive). */
    int partition(K key) throws Exception;
}
