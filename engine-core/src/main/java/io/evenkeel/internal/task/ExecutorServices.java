package io.evenkeel.internal.task;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.internal.cache.BlockStore;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.exec.broadcast.ExecutorBroadcasts;
import io.evenkeel.internal.memory.MemoryLayout;
import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.MemorySettings;
import io.evenkeel.internal.shuffle.FileGroups;
import io.evenkeel.internal.shuffle.RawQuota;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleWriterSelector;
import io.evenkeel.internal.shuffle.read.ChunkSource;
import io.evenkeel.internal.shuffle.sketch.SketchSettings;
import io.evenkeel.internal.spill.SpillSettings;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.straggler.ExecutorLoad;
import io.evenkeel.internal.straggler.StragglerSettings;
import java.io.IOException;

/**
 * The services that the tasks of one executor share. Thread-safe, as its parts are.
 *
 * @param executor its name
 * @param loader finds the application's classes
 * @param combineBytes how much of its memory a map task may use to combine rows; the rest is the writer's
 * @param blocks stores partitions of persisted datasets
 * @param broadcasts its copies of broadcast values
 * @param leaksFail whether a task that ends with memory still held fails, instead of logging a warning
 * @param sketches how map tasks detect hot keys
 * @param programs the reusable programs of finished tasks
 * @param shortages where its heap ran out
 * @param groups the files that its map tasks share
 * @param raw how much its map tasks leave uncompressed
 * @param writers chooses the writer of an exchange
 * @param chunks where its tasks read shuffles
 * @param commits decides which attempt may commit
 * @param load its idle slots, which stragglers may use
 */
public record ExecutorServices(
        ExecutorId executor,
        ClassLoader loader,
        CodecRegistry codecs,
        MemoryManager memory,
        long combineBytes,
        LocalDirectories directories,
        BlockFiles files,
        BlockStore blocks,
        ExecutorBroadcasts broadcasts,
        boolean leaksFail,
        SketchSettings sketches,
        SparePrograms programs,
        HeapShortages shortages,
        FileGroups groups,
        ShuffleSettings shuffleSettings,
        RawQuota raw,
        SpillSettings sortSettings,
        ColumnRules columnRules,
        ShuffleWriterSelector writers,
        ChunkSource chunks,
        CommitAuthority commits,
        ExecutorLoad load) {

    /**
     * Starts an executor: creates its memory manager, directories and block store.
     *
     * @param executor its name, which its directories carry
     * @param loader finds the application's classes
     * @param writers chooses the writer of an exchange
     * @param files provides access to its files
     * @param taskFiles provides access to shuffle and spill files
     * @throws EngineException with {@link ErrorCode#DISK_FAILED} if no local directory works
     */
    public static ExecutorServices start(
            ExecutorId executor,
            ExecutorSize size,
            Configuration configuration,
            ClassLoader loader,
            CodecRegistry codecs,
            ShuffleWriterSelector writers,
            BlockFiles files,
            BlockFiles taskFiles,
            ExecutorLinks links) {
        MemorySettings settings = MemorySettings.from(configuration);
        MemoryLayout heap = MemoryLayout.of(size.heap(), settings);
        MemoryManager memory = new MemoryManager(heap.pool(), settings.offHeapPool());
        memory.forceSpills(configuration.get(MemorySettings.FORCED_SPILL_INTERVAL));
        try {
            LocalDirectories directories =
                    new LocalDirectories(LocalDirectories.roots(configuration), executor.value());
            BlockStore blocks = new BlockStore(
                    executor, memory, directories, files, codecs, links.blocks(), BlockStore.CHUNK_BYTES);
            return new ExecutorServices(
                    executor,
                    loader,
                    codecs,
                    memory,
                    heap.executionLimit().bytes() / size.slots() / 2,
                    directories,
                    taskFiles,
                    blocks,
                    new ExecutorBroadcasts(links.broadcasts(), codecs, memory, blocks.evictor()),
                    configuration.get(MemorySettings.FAIL_ON_LEAK),
                    SketchSettings.from(configuration),
                    new SparePrograms(),
                    new HeapShortages(),
                    new FileGroups(directories, taskFiles),
                    ShuffleSettings.from(configuration),
                    RawQuota.from(configuration, size.executors(), size.slots()),
                    SpillSettings.from(configuration),
                    ColumnRules.from(configuration),
                    writers,
                    links.chunks(),
                    links.commits(),
                    new ExecutorLoad(StragglerSettings.from(configuration), size.slots(), links.slots()));
        } catch (IOException e) {
            throw new EngineException(ErrorCode.DISK_FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the same services for a task that reads and writes shuffles through another engine. */
    public ExecutorServices withShuffles(ChunkSource source, ShuffleWriterSelector selector) {
        return new ExecutorServices(
                executor,
                loader,
                codecs,
                memory,
                combineBytes,
                directories,
                files,
                blocks,
                broadcasts,
                leaksFail,
                sketches,
                programs,
                shortages,
                groups,
                shuffleSettings,
                raw,
                sortSettings,
                columnRules,
                selector,
                source,
                commits,
                load);
    }
}
