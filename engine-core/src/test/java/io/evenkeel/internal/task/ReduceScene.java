package io.evenkeel.internal.task;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.evenkeel.internal.cache.BlockStore;
import io.evenkeel.internal.cache.BlockTransfer;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.exec.broadcast.DriverBroadcasts;
import io.evenkeel.internal.exec.broadcast.ExecutorBroadcasts;
import io.evenkeel.internal.exec.exchange.PartitionRule;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.merge.InputPartition;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.StorageEvictor;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.shuffle.FileGroups;
import io.evenkeel.internal.shuffle.MapOutput;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.PlainShuffleWriterFactory;
import io.evenkeel.internal.shuffle.RawQuota;
import io.evenkeel.internal.shuffle.ReducerSizes;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriterSelector;
import io.evenkeel.internal.shuffle.read.MapOutputFiles;
import io.evenkeel.internal.shuffle.sketch.SketchSettings;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.spill.SpillSettings;
import io.evenkeel.internal.storage.FaultyBlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.straggler.ExecutorLoad;
import io.evenkeel.internal.straggler.StragglerSettings;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One reducer and the map outputs it reads, on an executor with little memory. */
final class ReduceScene implements AutoCloseable {

    private static final ExecutorId EXECUTOR = new ExecutorId("0");

    /** Stages that write, above the one that reads. */
    private static final int FIRST_STAGE = 100;

    private static final SpillSettings SORT = new SpillSettings(4, new ByteSize(2048), new ByteSize(256), true, 100);

    private final RecordedTask task = new RecordedTask(0, 0);
    private final FaultyBlockFiles files = FaultyBlockFiles.counting();
    private final long memoryBytes;
    private final MemoryManager manager;
    private final TaskMemory memory;
    private final LocalDirectories directories;
    private final ExecutorServices services;
    private final SpillContext spills;
    private final List<List<MapStatus>> inputs = new ArrayList<>();

    ReduceScene(Path root, long memoryBytes) throws IOException {
        this.memoryBytes = memoryBytes;
        manager = new MemoryManager(memoryBytes);
        memory = manager.forTask(task.attempt());
        directories = new LocalDirectories(List.of(root), "scene");
        services = executor(EXECUTOR, new ExecutorLoad(StragglerSettings.from(Configuration.empty()), 1));
        spills = new SpillContext(task.attempt(), memory, directories, files, task.counters(), SORT);
    }

    TaskAttemptId attempt() {
        return task.attempt();
    }

    /** Returns an executor that shares the memory and the directories of this scene. */
    ExecutorServices executor(ExecutorId id, ExecutorLoad load) {
        ShuffleSettings shuffle = ShuffleSettings.from(Configuration.empty());
        return new ExecutorServices(
                id,
                ReduceScene.class.getClassLoader(),
                task.codecs(),
                manager,
                memoryBytes / 2,
                directories,
                files,
                new BlockStore(
                        EXECUTOR,
                        manager,
                        directories,
                        files,
                        task.codecs(),
                        BlockTransfer.alone(),
                        BlockStore.CHUNK_BYTES),
                new ExecutorBroadcasts(
                        new DriverBroadcasts(Configuration.empty()), task.codecs(), manager, StorageEvictor.NONE),
                true,
                new SketchSettings(256, 0, 1),
                new SparePrograms(),
                new HeapShortages(),
                new FileGroups(directories, files),
                shuffle,
                RawQuota.none(),
                SORT,
                ColumnRules.DEFAULT,
                new ShuffleWriterSelector(List.of(new PlainShuffleWriterFactory("sort")), shuffle),
                new MapOutputFiles(executor -> files, shuffle),
                attempt -> true,
                load);
    }

    /** Adds a shuffle to read, each list of pairs the output of one map. */
    @SafeVarargs
    final ReduceScene shuffle(List<? extends Pair<Integer, ?>>... maps) throws Exception {
        ShuffleSpec spec = new ShuffleSpec(new ShuffleId(inputs.size()), 1);
        StageOutput.ToShuffle output = new StageOutput.ToShuffle(
                spec,
                row -> ((Pair<?, ?>) row).key(),
                row -> ((Pair<?, ?>) row).value(),
                new PartitionRule.ByHash(1),
                null);
        List<MapStatus> statuses = new ArrayList<>();
        for (int map = 0; map < maps.length; map++) {
            statuses.add(write(output, new MapIndex(map), List.copyOf(maps[map])));
        }
        inputs.add(statuses);
        return this;
    }

    private MapStatus write(StageOutput.ToShuffle output, MapIndex map, List<Object> rows) throws Exception {
        TaskAttemptId attempt = new TaskAttemptId(
                new StageId(FIRST_STAGE + output.spec().shuffle().value()),
                new StageAttempt(0),
                new PartitionIndex(map.value()),
                new AttemptNumber(0));
        RecordedTask writing = new RecordedTask(map.value(), 0);
        try (TaskMemory ofWriter = manager.forTask(attempt)) {
            SpillContext context = new SpillContext(
                    attempt, ofWriter, directories, files, writing.counters(), services.sortSettings());
            MapOutput written = ShuffleTask.write(
                            new IteratorRecords<>(rows.iterator()),
                            output,
                            writing.partition().value(),
                            writing,
                            services,
                            context)
                    .output();
            return new MapStatus(
                    output.spec().shuffle(),
                    map,
                    written.attempt(),
                    EXECUTOR,
                    written.indexFile(),
                    written.indexChecksum(),
                    written.layouts(),
                    ReducerSizes.of(written.reducerBytes(), 1));
        }
    }

    /** Opens the reduce side anew; the caller closes it. */
    Records<Object> open(ReduceOperator operator) throws Exception {
        ReduceInputs opened =
                new ReduceInputs(task, services.columnRules(), services.chunks(), spills, services.combineBytes());
        for (int shuffle = 0; shuffle < inputs.size(); shuffle++) {
            opened.add(inputs.get(shuffle), new ShuffleId(shuffle), ShufflePartitionSpec.of(0));
        }
        return ReduceOpener.open(operator, opened);
    }

    /** Opens what is made of rows where they lie, each list a part; the caller closes it. */
    Records<Object> merge(MergeOperator operator, List<List<Object>> parts) throws Exception {
        List<InputPartition> opening = new ArrayList<>();
        parts.forEach(rows -> opening.add(() -> new IteratorRecords<>(rows.iterator())));
        return MergeOpener.open(operator, opening, task, services, spills);
    }

    long spills() {
        return task.counted().spills();
    }

    void assertReleased() {
        assertThat(memory.holders()).as("memory held").isEmpty();
        assertThat(files.open()).as("open files").isZero();
    }

    @Override
    public void close() {
        memory.close();
        directories.close();
    }
}
