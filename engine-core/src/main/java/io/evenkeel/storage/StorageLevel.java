package io.evenkeel.storage;

/**
 * The storage level of a persisted dataset: where and in which form its rows are cached. Immutable.
 *
 * <p>{@code _SER} levels store serialized rows, which are smaller but are deserialized on every read. {@code AND_DISK}
 * levels spill partitions that do not fit in memory to disk; memory-only levels recompute them. {@code _2} adds one
 * replica on another executor, and {@code _3} adds two.
 */
public enum StorageLevel {
    /** Not cached. */
    NONE(false, false, false, false, 1),
    DISK_ONLY(true, false, false, false, 1),
    DISK_ONLY_2(true, false, false, false, 2),
    DISK_ONLY_3(true, false, false, false, 3),
    MEMORY_ONLY(false, true, false, true, 1),
    MEMORY_ONLY_2(false, true, false, true, 2),
    MEMORY_ONLY_SER(false, true, false, false, 1),
    MEMORY_ONLY_SER_2(false, true, false, false, 2),
    MEMORY_AND_DISK(true, true, false, true, 1),
    MEMORY_AND_DISK_2(true, true, false, true, 2),
    MEMORY_AND_DISK_SER(true, true, false, false, 1),
    MEMORY_AND_DISK_SER_2(true, true, false, false, 2),
    /** Serialized in off-heap memory, spilling to disk. */
    OFF_HEAP(true, true, true, false, 1);

    private final boolean disk;
    private final boolean memory;
    private final boolean offHeap;
    private final boolean deserialized;
    private final int copies;

    StorageLevel(boolean disk, boolean memory, boolean offHeap, boolean deserialized, int copies) {
        this.disk = disk;
        this.memory = memory;
        this.offHeap = offHeap;
        this.deserialized = deserialized;
        this.copies = copies;
    }

    public boolean usesDisk() {
        return disk;
    }

    public boolean usesMemory() {
        return memory;
    }

    public boolean usesOffHeap() {
        return offHeap;
    }

    /** Returns whether rows are cached in memory as columns or objects instead of in serialized form. */
    public boolean isDeserialized() {
        return deserialized;
    }

    /** Returns the replication factor: the number of executors that store each partition. */
    public int copies() {
        return copies;
    }
}
