package io.evenkeel.perf;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.MapIndex;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.shuffle.FileGroups;
import io.evenkeel.internal.shuffle.MapOutput;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.RawQuota;
import io.evenkeel.internal.shuffle.ReducerSizes;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.ShuffleWriter;
import io.evenkeel.internal.shuffle.ShuffleWriterFactory;
import io.evenkeel.internal.shuffle.format.ShuffleFiles;
import io.evenkeel.internal.shuffle.read.Chunk;
import io.evenkeel.internal.shuffle.read.KnownIndexes;
import io.evenkeel.internal.shuffle.read.ShuffleBlockReader;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.stats.TaskCounters;
import java.io.IOException;
import java.util.List;
import java.util.ServiceLoader;

/** The executor services needed to write and read map outputs of {@link ShuffleRows}. Confined to one thread. */
final class ShuffleExecutor implements AutoCloseable {

    /** The hash writer, whose tasks share files. */
    static final String CONSOLIDATED = "consolidated-hash";

    private static final ShuffleId SHUFFLE = new ShuffleId(0);
    private static final MapIndex MAP = new MapIndex(0);
    private static final RecordLayout LAYOUT = new RecordLayout("bytes", "none");
    private static final TaskAttemptId ATTEMPT =
            new TaskAttemptId(new StageId(0), new StageAttempt(0), new PartitionIndex(0), new AttemptNumber(0));

    private final ShuffleRows rows = new ShuffleRows(1);
    private final BlockFiles files = new LocalBlockFiles();
    private final ShuffleWriterFactory writers;
    private final ShuffleSettings settings;
    private final MemoryManager memory;
    private final LocalDirectories directories;
    private final FileGroups groups;

    /**
     * Starts the executor.
     *
     * @param writer the name of a writer, or {@link #CONSOLIDATED}
     * @param codec the compression codec for chunks
     * @param memory a task's execution memory; a small value makes the writer spill
     */
    ShuffleExecutor(String writer, String codec, String memory) throws IOException {
        Configuration configuration = Configuration.empty()
                .with(ShuffleSettings.COMPRESSION.key(), codec)
                .with(ShuffleSettings.CONSOLIDATE_FILES.key(), Boolean.toString(writer.equals(CONSOLIDATED)));
        this.writers = factory(writer.equals(CONSOLIDATED) ? "hash" : writer);
        this.settings = ShuffleSettings.from(configuration);
        this.memory = new MemoryManager(ByteSize.parse(memory, "m").bytes());
        this.directories = new LocalDirectories(LocalDirectories.roots(configuration), "benchmark");
        this.groups = new FileGroups(directories, files);
    }

    private static ShuffleWriterFactory factory(String name) {
        return ServiceLoader.load(ShuffleWriterFactory.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(factory -> factory.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Writes {@code count} rows, each to a random reducer. */
    MapStatus write(int count, int reducers) throws IOException {
        try (TaskMemory task = memory.forTask(ATTEMPT)) {
            ShuffleWriter out = writers.open(
                    new ShuffleSpec(SHUFFLE, reducers),
                    MAP,
                    new ShuffleWriteContext(
                            ATTEMPT, directories, files, groups, task, settings, RawQuota.none(), new TaskCounters()));
            out.layout(LAYOUT);
            for (int i = 0; i < count; i++) {
                out.write(rows.reducer(i, reducers), rows.bytes(), rows.offset(i), ShuffleRows.BYTES, 1);
            }
            MapOutput output = out.commit();
            return new MapStatus(
                    SHUFFLE,
                    MAP,
                    ATTEMPT,
                    new ExecutorId("benchmark"),
                    output.indexFile(),
                    output.indexChecksum(),
                    output.layouts(),
                    ReducerSizes.of(output.reducerBytes(), 1));
        }
    }

    /** Reads a map output, reducer by reducer, and returns the record count. */
    long read(MapStatus written, int reducers) {
        return read(written, reducers, files, settings);
    }

    /** Reads a map output from the given files and returns the record count. */
    static long read(MapStatus written, int reducers, BlockFiles files, ShuffleSettings settings) {
        long records = 0;
        for (int reducer = 0; reducer < reducers; reducer++) {
            try (ShuffleBlockReader reader = new ShuffleBlockReader(
                    written.shuffle(),
                    ShufflePartitionSpec.of(reducer),
                    List.of(written),
                    executor -> files,
                    new KnownIndexes(),
                    settings,
                    new TaskCounters())) {
                for (Chunk chunk = reader.next(); chunk != null; chunk = reader.next()) {
                    records += chunk.records();
                }
            }
        }
        return records;
    }

    /** Deletes a map output. */
    void delete(MapStatus written) throws IOException {
        ShuffleFiles.delete(written, files, groups);
    }

    /** Removes its directories. */
    @Override
    public void close() {
        directories.close();
    }
}
