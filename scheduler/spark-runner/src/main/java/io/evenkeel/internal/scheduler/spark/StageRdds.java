package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.JobId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.scheduler.dag.PlannedStage;
import io.evenkeel.internal.scheduler.dag.StageSpec;
import io.evenkeel.internal.scheduler.job.StageBytes;
import io.evenkeel.internal.scheduler.task.StageReads;
import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.internal.task.Step;
import io.evenkeel.internal.task.TaskInput;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.spark.MapOutputTrackerMaster;
import org.apache.spark.Partition;
import org.apache.spark.ShuffleDependency;
import org.apache.spark.SparkEnv;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.rdd.RDD;
import org.apache.spark.shuffle.ShuffleWriteProcessor;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.Tuple2;
import scala.reflect.ClassTag$;

/**
 * Builds the RDDs and shuffle dependencies of stages. Immutable.
 *
 * @param session returns the current state of the session
 * @param reports carries the reports of tasks to the driver
 * @param shuffles returns the dependency of a shuffle
 * @param cached returns the RDD of a cached dataset
 */
record StageRdds(
        JavaSparkContext context,
        StageBytes stages,
        Supplier<SessionSide> session,
        TaskReports reports,
        ReportedTasks reported,
        Function<ShuffleId, ShuffleDependency<Integer, Frame, Frame>> shuffles,
        Function<NodeId, RDD<byte[]>> cached) {

    /** Returns the shuffle that a map stage writes. Its tasks are in their own order, because readers rely on map indexes. */
    ShuffleDependency<Integer, Frame, Frame> shuffle(JobId job, PlannedStage stage, StageReads reads, int reducers) {
        RDD<Tuple2<Integer, Frame>> frames =
                new Builder(stage, reads, all(reads.tasks())).build(job, Tuple2.class, task -> task::frames);
        return new ShuffleDependency<>(
                frames,
                new ReducerNumbers(reducers),
                new FrameSerializer(),
                Option.empty(),
                Option.empty(),
                false,
                new ShuffleWriteProcessor(),
                ClassTag$.MODULE$.apply(Integer.class),
                ClassTag$.MODULE$.apply(Frame.class),
                ClassTag$.MODULE$.apply(Frame.class));
    }

    /** Returns the serialised results of the given tasks, one partition each. */
    RDD<byte[]> results(JobId job, PlannedStage stage, StageReads reads, List<PartitionIndex> tasks) {
        return new Builder(stage, reads, tasks).build(job, byte[].class, task -> task::result);
    }

    /** Returns the encoded rows of a dataset that Spark is to cache. */
    RDD<byte[]> rowsToCache(JobId job, PlannedStage stage, StageReads reads, boolean isCheckpoint) {
        return new Builder(stage, reads, all(reads.tasks()))
                .build(job, byte[].class, task -> isCheckpoint ? task::rowsToCheckpoint : task::rowsToCache);
    }

    /** Makes Spark write shuffles concurrently, by a job with one task that depends on them and reads nothing. */
    void write(List<ShuffleId> wanted) {
        List<ShuffleDependency<Integer, Frame, Frame>> dependencies = wanted.stream()
                .map(shuffles)
                .filter(shuffle -> shuffle.rdd().getNumPartitions() > 0)
                .toList();
        if (!dependencies.isEmpty()) {
            StagePartition only = new StagePartition(0, new PartitionIndex(0), 0, null, null, List.of(), List.of());
            new StageRdd<Object>(
                            context,
                            Object.class,
                            List.of(only),
                            new StageRdd.Inputs(dependencies, List.of()),
                            (partition, inputs, task) -> Collections.emptyIterator(),
                            false)
                    .count();
        }
    }

    /** Returns the tasks of a stage in their own order. */
    static List<PartitionIndex> all(int tasks) {
        return IntStream.range(0, tasks).mapToObj(PartitionIndex::new).toList();
    }

    /**
     * Returns a supplier of the version of a stage's inputs. It discards stale ones first: the tasks then fail to fetch
     * them, and Spark recomputes them completely.
     */
    private static LongSupplier inputVersion(
            ReportedTasks reported, JobId job, StageSpec stage, Map<ShuffleId, ShuffleInput> fetched) {
        return () -> {
            if (reported.hasStaleResults(job, stage)) {
                // The remaining tasks must not commit rows of the new version.
                throw new EngineException(ErrorCode.JOB_FAILED, job + " failed: " + SparkJob.LOST_INDETERMINATE_ROWS);
            }
            MapOutputTrackerMaster tracker =
                    (MapOutputTrackerMaster) SparkEnv.get().mapOutputTracker();
            fetched.forEach((shuffle, input) -> {
                if (reported.takeIfStale(shuffle)) {
                    tracker.unregisterAllMapAndMergeOutput(input.handle().shuffleId());
                }
            });
            return reported.version(stage.inputs());
        };
    }

    /** Collects the partitions of one RDD and everything that they read. */
    private final class Builder {

        private final PlannedStage stage;
        private final List<StagePartition> partitions = new ArrayList<>();
        private final List<byte[]> programs = new ArrayList<>();
        private final IdentityHashMap<byte[], Integer> programNumbers = new IdentityHashMap<>();
        private final Map<ShuffleId, Set<ShuffleInput.Split>> splits = new LinkedHashMap<>();
        private final List<RDD<byte[]>> cachedInputs = new ArrayList<>();
        private final Set<NodeId> cachedDatasets = new HashSet<>();
        private final Map<BlockId, StagePartition.Cached> cachedBlocks = new HashMap<>();

        Builder(PlannedStage stage, StageReads reads, List<PartitionIndex> tasks) {
            this.stage = stage;
            tasks.forEach(task -> add(task, reads.slice(task).orElse(null)));
        }

        private void add(PartitionIndex task, @Nullable TaskReadSpec slice) {
            int planned = slice == null ? task.value() : slice.partition();
            int program = programNumbers.computeIfAbsent(
                    stages.program(stage.spec().id(), planned).bytes(), bytes -> {
                        programs.add(bytes);
                        return programs.size() - 1;
                    });
            List<StagePartition.Cached> cachedReads = new ArrayList<>();
            for (TaskInput input :
                    TaskInput.all(stage.program(), slice == null ? new TaskReadSpec(planned, List.of()) : slice)) {
                Step step = stage.program().steps().get(input.place().step());
                addShuffles(step, input);
                if (step instanceof Step.SourceStep read && read.source() instanceof CachedSource source) {
                    cachedReads.add(cachedPartition(input.block(source.dataset())));
                }
            }
            List<FilePiece> pieces = new ArrayList<>();
            Serializable split = stage.program().split(planned);
            byte[] splitBytes = split == null
                    ? null
                    : JavaBytes.writeWatching(split, part -> {
                        if (part instanceof FilePiece piece) {
                            pieces.add(piece);
                        }
                    });
            partitions.add(new StagePartition(
                    partitions.size(),
                    task,
                    program,
                    splitBytes,
                    slice,
                    cachedReads.stream().distinct().toList(),
                    InputLocations.hosts(pieces)));
        }

        private void addShuffles(Step step, TaskInput read) {
            List<ShuffleId> inputs = read.shuffles(step);
            for (int input = 0; input < inputs.size(); input++) {
                Set<ShuffleInput.Split> ofShuffle = splits.computeIfAbsent(inputs.get(input), id -> new HashSet<>());
                if (!read.share(input).isWhole()) {
                    ofShuffle.add(ShuffleInput.Split.of(read.share(input)));
                }
            }
        }

        private StagePartition.Cached cachedPartition(BlockId.DatasetBlock block) {
            if (cachedDatasets.add(block.dataset())) {
                RDD<byte[]> rows = cached.apply(block.dataset());
                Partition[] current = rows.partitions(); // after a local checkpoint Spark's own, without lineage
                boolean isCheckpoint = rows.isCheckpointed();
                for (Partition partition : rows.getPartitions()) {
                    StagePartition writer = (StagePartition) partition;
                    BlockId.DatasetBlock stored = writer.block(block.dataset());
                    cachedBlocks.put(
                            stored,
                            new StagePartition.Cached(
                                    stored, writer.task(), cachedInputs.size(), current[writer.index()], isCheckpoint));
                }
                cachedInputs.add(rows);
            }
            return Objects.requireNonNull(cachedBlocks.get(block), block::name);
        }

        <T> RDD<T> build(JobId job, Class<? super T> elements, Function<StageTask, StageRdd.Computation<T>> output) {
            List<ShuffleDependency<Integer, Frame, Frame>> dependencies = new ArrayList<>();
            HashMap<ShuffleId, ShuffleInput> inputs = new HashMap<>();
            splits.forEach((shuffle, ofShuffle) -> {
                ShuffleDependency<Integer, Frame, Frame> dependency = shuffles.apply(shuffle);
                dependencies.add(dependency);
                inputs.put(shuffle, reported.input(shuffle, dependency.shuffleHandle(), ofShuffle));
            });
            StageId id = stage.spec().id();
            StageTask task = new StageTask(
                    session.get(),
                    job,
                    id,
                    programs.toArray(byte[][]::new),
                    inputs,
                    new InputVersion(inputVersion(reported, job, stage.spec(), inputs)),
                    stage.program().steps().stream().noneMatch(step -> step instanceof Step.MergeStep),
                    stages.stackBytes(id),
                    reports);
            return new StageRdd<>(
                            context,
                            elements,
                            partitions,
                            new StageRdd.Inputs(dependencies, cachedInputs),
                            output.apply(task),
                            stage.spec().determinism() == Determinism.INDETERMINATE)
                    .setName(stage.spec().name());
        }
    }
}
