package io.evenkeel.internal.exec.operator;

/**
 * The structural hashes of some keys of a shuffle, for a runtime filter. Immutable.
 *
 * @param estimatedTotal about how many rows all partitions of the shuffle have together
 */
@SuppressWarnings("ArrayRecordComponent") // never modified
public record KeyHashBatch(long[] hashes, long estimatedTotal) {}
