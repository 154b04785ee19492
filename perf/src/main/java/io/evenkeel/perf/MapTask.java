package io.evenkeel.perf;

import io.evenkeel.config.Configuration;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockStore;
import io.evenkeel.internal.cache.BlockTransfer;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.exec.broadcast.DriverBroadcasts;
import io.evenkeel.internal.exec.broadcast.ExecutorBroadcasts;
import io.evenkeel.internal.exec.exchange.PartitionRule;
import io.evenkeel.internal.exec.operator.RangeSource;
import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.shuffle.FileGroups;
import io.evenkeel.internal.shuffle.RawQuota;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriterFactory;
import io.evenkeel.internal.shuffle.ShuffleWriterSelector;
import io.evenkeel.internal.shuffle.format.ShuffleFiles;
import io.evenkeel.internal.shuffle.read.MapOutputFiles;
import io.evenkeel.internal.shuffle.sketch.SketchSettings;
import io.evenkeel.internal.spill.SpillSettings;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.straggler.ExecutorLoad;
import io.evenkeel.internal.straggler.StragglerSettings;
import io.evenkeel.internal.task.ExecutorServices;
import io.evenkeel.internal.task.HeapShortages;
import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.internal.task.SparePrograms;
import io.evenkeel.internal.task.StageOutput;
import io.evenkeel.internal.task.StageProgram;
import io.evenkeel.internal.task.Step;
import io.evenkeel.internal.task.TaskDescription;
import io.evenkeel.internal.task.TaskOutcome;
import io.evenkeel.internal.task.TaskPayload;
import io.evenkeel.internal.task.TaskRun;
import io.evenkeel.perf.workload.GeneratedRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * A complete map task as an executor runs it: reads rows from a source, extracts keys and values, and uses the writer
 * that {@code auto} selects. Confined to one thread.
 */
final class MapTask implements AutoCloseable {

    private static final long MEMORY = 256L << 20;
    private static final int REDUCERS = 200;

    private final ExecutorServices services;
    private final FileGroups groups;
    private final TaskDescription description;

    /** The kind of rows. */
    enum Rows {
        /** A long and a 60-character string, with as many keys as rows. */
        TEXTS,
        /** Two longs to be summed by key, with one key per ten rows. */
        SUMS,
        /** Ninety bytes without a key, distributed round-robin. */
        RECORDS
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the rows are longs
    private static final Combiner<Object, Object> SUM = (Combiner) new LongCombiner<Long>(LongCombiner.Kind.SUM);

    /**
     * Creates the task.
     *
     * @param rows the row count
     * @param sketchKeys keys with more than 1/sketchKeys of the rows are detected as hot; 0 disables detection
     */
    MapTask(Rows kind, long rows, int sketchKeys) throws IOException {
        Configuration configuration = Configuration.empty();
        ExecutorId executor = new ExecutorId("perf");
        BlockFiles files = new LocalBlockFiles();
        CodecRegistry codecs = new CodecRegistry(MapTask.class.getClassLoader(), CodecSettings.from(configuration));
        MemoryManager memory = new MemoryManager(MEMORY);
        LocalDirectories directories = new LocalDirectories(LocalDirectories.roots(configuration), "task");
        BlockStore store = new BlockStore(
                executor, memory, directories, files, codecs, BlockTransfer.alone(), BlockStore.CHUNK_BYTES);
        List<ShuffleWriterFactory> writers = new ArrayList<>();
        ServiceLoader.load(ShuffleWriterFactory.class).forEach(writers::add);
        groups = new FileGroups(directories, files);
        services = new ExecutorServices(
                executor,
                MapTask.class.getClassLoader(),
                codecs,
                memory,
                MEMORY / 2,
                directories,
                files,
                store,
                new ExecutorBroadcasts(new DriverBroadcasts(Configuration.empty()), codecs, memory, store.evictor()),
                true,
                new SketchSettings(sketchKeys, 0, 1),
                new SparePrograms(),
                new HeapShortages(),
                groups,
                ShuffleSettings.from(configuration),
                RawQuota.from(configuration, 1, 1),
                SpillSettings.from(configuration),
                ColumnRules.DEFAULT,
                new ShuffleWriterSelector(writers, ShuffleSettings.from(configuration)),
                new MapOutputFiles(ignored -> files, ShuffleSettings.from(configuration)),
                attempt -> true,
                new ExecutorLoad(StragglerSettings.from(configuration), 1));
        description = description(output(kind), rows);
    }

    @SuppressWarnings("NullAway") // the key of a row without a key is null
    private static StageOutput output(Rows rows) {
        return switch (rows) {
            case TEXTS ->
                toShuffle(
                        row -> mixed(row),
                        row -> "a value of about the size of an ordinary record, number " + row,
                        new PartitionRule.ByHash(REDUCERS),
                        null);
            case SUMS ->
                toShuffle(
                        row -> (mixed(row) >>> 8) % 20_000,
                        row -> GeneratedRows.value((Long) row),
                        new PartitionRule.ByHash(REDUCERS),
                        SUM);
            case RECORDS ->
                toShuffle(
                        row -> null,
                        row -> GeneratedRows.body((Long) row),
                        new PartitionRule.ByOrdinal(REDUCERS, false),
                        null);
        };
    }

    private static long mixed(Object row) {
        return (Long) row * 0x9E3779B97F4A7C15L;
    }

    private static StageOutput toShuffle(
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            PartitionRule rule,
            @Nullable Combiner<Object, Object> combiner) {
        return new StageOutput.ToShuffle(new ShuffleSpec(new ShuffleId(0), REDUCERS), key, value, rule, combiner);
    }

    private static TaskDescription description(StageOutput output, long rows) {
        RangeSource source = new RangeSource(0, rows, 1);
        byte[] program = JavaBytes.write(new StageProgram(List.of(new Step.SourceStep(source)), output));
        TaskAttemptId attempt =
                new TaskAttemptId(new StageId(0), new StageAttempt(0), new PartitionIndex(0), new AttemptNumber(0));
        byte[] split = JavaBytes.write(Objects.requireNonNull(source.split(0)));
        return new TaskDescription(
                new JobId(0),
                attempt,
                TaskPayload.ofBytes(program),
                () -> TaskPayload.ofBytes(split),
                null,
                Map.of(),
                0);
    }

    /** Runs the task, deletes its output, and returns the number of bytes written. */
    long run() throws IOException {
        TaskOutcome outcome = new TaskRun(description, services).run();
        if (outcome instanceof TaskOutcome.Mapped mapped) {
            ShuffleFiles.delete(mapped.status(), services.files(), groups);
            return mapped.metrics().shuffleBytesWritten();
        }
        throw new IllegalStateException(
                "the task failed", ((TaskOutcome.Failed) outcome).thrown().thrown());
    }

    @Override
    public void close() {
        services.blocks().close();
        services.directories().close();
    }
}
