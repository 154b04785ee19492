package io.evenkeel.storage;

import io.evenkeel.id.NodeId;

/**
 * A snapshot of the storage status of a persisted dataset. Immutable.
 *
 * @param name the operation that produced its rows and its call site, such as {@code map at Main.java:12}
 * @param partitions the total number of partitions
 * @param storedPartitions the number of cached partitions
 * @param memoryBytes their size in memory, including replicas
 * @param diskBytes their size on disk, including replicas
 */
public record StoredDataset(
        NodeId id,
        String name,
        StorageLevel level,
        int partitions,
        int storedPartitions,
        long memoryBytes,
        long diskBytes) {}
