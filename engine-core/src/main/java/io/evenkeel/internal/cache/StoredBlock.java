package io.evenkeel.internal.cache;

import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.storage.StorageLevel;
import org.jspecify.annotations.Nullable;

/**
 * A cached block: the attempt that created it, and its current copies in memory and on disk. Guarded by the lock of the
 * {@link BlockTable}.
 */
final class StoredBlock {

    private final BlockId id;
    private final StorageLevel level;
    private final TaskAttemptId producer;
    private boolean published;
    private @Nullable MemoryBlock memory;
    private @Nullable DiskBlock disk;

    StoredBlock(
            BlockId id,
            StorageLevel level,
            TaskAttemptId producer,
            @Nullable MemoryBlock memory,
            @Nullable DiskBlock disk) {
        this.id = id;
        this.level = level;
        this.producer = producer;
        this.memory = memory;
        this.disk = disk;
    }

    BlockId id() {
        return id;
    }

    StorageLevel level() {
        return level;
    }

    /** Returns the attempt that created it, which alone sees it until it is published. */
    TaskAttemptId producer() {
        return producer;
    }

    boolean isPublished() {
        return published;
    }

    void publish() {
        published = true;
    }

    @Nullable
    MemoryBlock memory() {
        return memory;
    }

    void setMemory(@Nullable MemoryBlock form) {
        memory = form;
    }

    @Nullable
    DiskBlock disk() {
        return disk;
    }

    void setDisk(@Nullable DiskBlock form) {
        disk = form;
    }
}
