package io.evenkeel.internal.spill;

import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.vector.BlockEncoder;
import io.evenkeel.internal.vector.RowContainer;
import io.evenkeel.stats.TaskCounters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The resources of operators that spill: the task's memory and the executor's disks. All operators of a task attempt share one, so
 * that their file names are unique. Confined to the task's thread.
 */
public final class SpillContext {

    private final TaskAttemptId attempt;
    private final TaskMemory memory;
    private final LocalDirectories directories;
    private final BlockFiles files;
    private final TaskCounters counters;
    private final SpillSettings settings;

    private final AtomicInteger nextFile = new AtomicInteger();
    private final ByteWriter compressed = new ByteWriter(0);

    public SpillContext(
            TaskAttemptId attempt,
            TaskMemory memory,
            LocalDirectories directories,
            BlockFiles files,
            TaskCounters counters,
            SpillSettings settings) {
        this.attempt = attempt;
        this.memory = memory;
        this.directories = directories;
        this.files = files;
        this.counters = counters;
        this.settings = settings;
    }

    public TaskMemory memory() {
        return memory;
    }

    public SpillSettings settings() {
        return settings;
    }

    BlockFiles files() {
        return files;
    }

    TaskCounters counters() {
        return counters;
    }

    /** Returns whether a {@link BatchList} keeps its rows off-heap. */
    public boolean hasOffHeapMemory() {
        return memory.hasOffHeap();
    }

    /** Returns an empty row container. Its pages are reused by later tasks. */
    public RowContainer newContainer(RowType rowType) {
        return new RowContainer(rowType, memory::newBytes, settings.maxPageBytes());
    }

    /** Returns the buffer for a compressed block. All spillers of the task share it, each for one call. */
    ByteWriter compressionBuffer() {
        compressed.reset();
        return compressed;
    }

    /** Returns a path that no other spill file of this attempt has. */
    Path newFile() throws IOException {
        return directories.fileFor("spill-" + attempt.fileToken() + "-" + nextFile.getAndIncrement());
    }

    /** Returns a new encoder for the blocks of spill files. */
    BlockEncoder blockEncoder() {
        return new BlockEncoder(settings().batchSize(), settings().blockBytes());
    }
}
