package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.JobId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.adapt.AdaptiveRules;
import io.evenkeel.internal.plan.adapt.ShuffleVolume;
import io.evenkeel.internal.scheduler.dag.ShuffleMapStage;
import io.evenkeel.internal.scheduler.dag.StageSpec;
import io.evenkeel.internal.scheduler.job.Accumulations;
import io.evenkeel.internal.scheduler.job.DecidedReads;
import io.evenkeel.internal.scheduler.job.RunningJob;
import io.evenkeel.internal.scheduler.job.ShuffleCounts;
import io.evenkeel.internal.scheduler.job.StageBytes;
import io.evenkeel.internal.scheduler.job.TaskEnds;
import io.evenkeel.internal.scheduler.task.ReadPlanner;
import io.evenkeel.internal.scheduler.task.StageReads;
import io.evenkeel.internal.shuffle.MapStatistics;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShuffleStatistics;
import io.evenkeel.internal.shuffle.sketch.SketchSettings;
import io.evenkeel.internal.task.AccumulatorUpdates;
import io.evenkeel.stats.Accumulator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;
import org.apache.spark.shuffle.ShuffleHandle;
import org.slf4j.LoggerFactory;

/**
 * The reports of a session's tasks, and the state derived from them: sums, hot keys, and how later stages read.
 * Thread-safe: a dedicated thread does all the work.
 */
final class ReportedTasks implements AutoCloseable {

    private static final int MAX_QUEUED_REPORTS = 256;

    private final Semaphore queueRoom = new Semaphore(MAX_QUEUED_REPORTS);
    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
        Thread made = new Thread(task, "evenkeel-driver");
        made.setDaemon(true);
        return made;
    });

    private final EventBus events;
    private final TaskEnds ends;
    private final CodecRegistry codecs;
    private final ClassLoader loader;
    private final DecidedReads readings;

    /** Confined to that thread, as are all fields below. */
    private final Accumulations accumulations;

    private final ShuffleCounts counts;
    private final ReadPlanner planner;
    private final Map<JobId, RunningJob> jobs = new HashMap<>();
    private final Map<ShuffleId, WrittenShuffle> shuffles = new HashMap<>();

    /** The input shuffles of each stage that Spark may still run. */
    private final Map<StageId, List<ShuffleId>> stageInputs = new HashMap<>();

    private final ShuffleVersions versions = new ShuffleVersions();
    private final CheckpointCopies checkpoints = new CheckpointCopies();

    /**
     * @param slots returns how many tasks run at a time
     */
    ReportedTasks(
            EventBus events,
            StageBytes stages,
            CodecRegistry codecs,
            ClassLoader loader,
            SketchSettings sketches,
            AdaptiveRules rules,
            DecidedReads readings,
            IntSupplier slots) {
        this.events = events;
        this.ends = new TaskEnds(events, stages);
        this.codecs = codecs;
        this.loader = loader;
        this.readings = readings;
        this.accumulations = new Accumulations(stages);
        this.counts = new ShuffleCounts(events, sketches);
        this.planner = new ReadPlanner(rules, this::volume, slots, readings::decided);
    }

    private <T> T ask(Callable<T> question) {
        try {
            return thread.submit(question).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException(ErrorCode.JOB_CANCELLED, "the thread of the job was interrupted", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new EngineException(ErrorCode.INTERNAL, "the driver failed, please report this", e.getCause());
        } catch (RejectedExecutionException e) {
            throw new EngineException(ErrorCode.SESSION_CLOSED, "the session is closed", e);
        }
    }

    /** Starts forwarding the accumulator updates of a job's tasks to it. */
    void begin(RunningJob job) {
        ask(() -> jobs.put(job.id(), job));
    }

    void end(RunningJob job) {
        ask(() -> {
            forgetStage(job.resultStage());
            return jobs.remove(job.id());
        });
    }

    /** Queues a report. Blocks Spark's scheduler while too many are waiting, which bounds their memory. */
    void take(byte[] report) {
        queueRoom.acquireUninterruptibly();
        boolean isQueued = post(() -> {
            try {
                count(TaskReport.fromBytes(report, loader));
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(ReportedTasks.class).error("Cannot process the report of a task", e);
            } finally {
                queueRoom.release();
            }
        });
        if (!isQueued) {
            queueRoom.release();
        }
    }

    /** Queues work; returns false if the session is closed. */
    private boolean post(Runnable work) {
        try {
            thread.execute(work);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** Counts accumulator updates, unless another attempt or an earlier report of this one has counted. */
    private void accumulate(JobId id, TaskAttemptId attempt, Map<AccumulatorId, Object> added) {
        accumulations.ended(attempt, added);
        List<Accumulator> unsettled = accumulations.accepted(attempt);
        RunningJob job = jobs.get(id);
        if (!unsettled.isEmpty() && job != null) {
            job.tell(new RunningJob.Counted(unsettled));
        }
        accumulations.forget(attempt);
    }

    private long resolve(TaskAttemptId task, long version) {
        List<ShuffleId> inputs = stageInputs.get(task.stage());
        return inputs == null ? version : versions.resolve(task, version, inputs);
    }

    private void count(TaskReport report) {
        long inputVersion = resolve(report.attempt(), report.inputVersion());
        List<CachedOrigin> origins = report.cachedInputs().stream()
                .map(origin -> origin.withInputVersion(resolve(origin.attempt(), origin.inputVersion())))
                .toList();
        for (CachedOrigin origin : origins) {
            if (stageInputs.containsKey(origin.attempt().stage())) {
                accumulate(report.job(), origin.attempt(), AccumulatorUpdates.decode(origin.added(), codecs));
                versions.read(origin.attempt(), origin.inputVersion());
                versions.read(origin.attempt(), origin.cachedVersions());
                if (origin.isCheckpoint()) {
                    checkpoints.read(origin.attempt());
                }
            }
        }
        Map<AccumulatorId, Object> added = AccumulatorUpdates.decode(report.added(), codecs);
        accumulate(report.job(), report.attempt(), added);
        Set<CachedVersion> cachedVersions = CachedVersion.of(origins);
        versions.read(report.attempt(), inputVersion);
        versions.read(report.attempt(), cachedVersions);
        MapStatus status = report.status();
        MapStatistics statistics = report.statistics();
        WrittenShuffle shuffle = status == null ? null : shuffles.get(status.shuffle());
        if (status != null && statistics != null && shuffle != null) {
            if (shuffle.replace(status.map(), inputVersion, cachedVersions, statistics.routingChecksum())) {
                versions.changed(status.shuffle());
            }
            shuffle.layouts().addAll(status.layouts());
            counts.ended(report.attempt(), statistics);
            counts.accepted(status);
            counts.forget(report.attempt());
        }
        events.publish(new EngineEvent.TaskStarted(report.attempt(), report.executor(), false));
        ends.succeeded(report.attempt(), report.executor(), report.metrics(), report.rows(), added, report.split());
    }

    /** Decides what the tasks of a stage read. Its inputs must be written. */
    StageReads decide(StageSpec spec) {
        return ask(() -> {
            StageReads reads = planner.decide(spec);
            stageInputs.put(spec.id(), spec.inputs());
            if (spec instanceof ShuffleMapStage map) {
                shuffles.computeIfAbsent(
                        map.output(), id -> new WrittenShuffle(map, reads.tasks(), new KnownLayouts(this::await)));
            }
            return reads;
        });
    }

    /** Decides on the stage that computes a cached dataset. */
    StageReads decide(NodeId dataset, StageSpec spec) {
        return ask(() -> {
            stageInputs.put(spec.id(), spec.inputs());
            return planner.decideStored(dataset, spec);
        });
    }

    private WrittenShuffle shuffle(ShuffleId id) {
        return Objects.requireNonNull(shuffles.get(id), id::toString);
    }

    private ShuffleStatistics statistics(ShuffleId id) {
        return counts.find(id)
                .orElseGet(() -> new ShuffleStatistics(shuffle(id).writer().reducers()));
    }

    private ShuffleVolume volume(ShuffleId id) {
        ShuffleStatistics written = statistics(id);
        return new ShuffleVolume(
                written.maps(),
                written.reducerBytes(),
                written.reducerRecords(),
                written.keys(),
                (first, end) -> MapRanges.maxParts(written.recordsByMap(first, end)));
    }

    /** Describes a written shuffle for the tasks that read it. */
    ShuffleInput input(ShuffleId id, ShuffleHandle handle, Set<ShuffleInput.Split> splits) {
        return ask(() -> shuffle(id).input(handle, statistics(id), splits));
    }

    /** Records that all map tasks of a shuffle have finished. Idempotent. */
    void written(ShuffleId id) {
        ask(() -> {
            WrittenShuffle shuffle = shuffles.get(id);
            if (shuffle != null && !shuffle.isComplete()) {
                shuffle.complete(statistics(id));
                counts.written(shuffle.writer().id());
            }
            return id;
        });
    }

    boolean isWritten(ShuffleId id) {
        return ask(() -> shuffles.containsKey(id) && shuffle(id).isComplete());
    }

    /** Returns the current {@link ShuffleVersions version} of shuffles. */
    long version(List<ShuffleId> inputs) {
        return ask(() -> versions.current(inputs));
    }

    /** Returns whether a shuffle was computed from rows that have been replaced since. The caller must then discard it. */
    boolean takeIfStale(ShuffleId id) {
        return ask(() -> {
            WrittenShuffle shuffle = shuffles.get(id);
            if (shuffle == null
                    || !(versions.isStale(
                                    shuffle.writer().id(), shuffle.writer().inputs())
                            || shuffle.takeIfMixed(versions))) {
                return false;
            }
            versions.forget(shuffle.writer().id());
            return true;
        });
    }

    /** Returns whether a stage is the last of a running job, and has results from input that has been replaced since. */
    boolean hasStaleResults(JobId id, StageSpec stage) {
        return ask(() -> {
            RunningJob job = jobs.get(id);
            return job != null && job.resultStage().equals(stage.id()) && versions.isStale(stage.id(), stage.inputs());
        });
    }

    /** Returns whether the tasks of a stage have read different versions of an indeterminate shuffle. */
    boolean isMixed(StageId stage) {
        return ask(() -> versions.isMixed(stage));
    }

    /** Returns whether tasks have read two computations of a partition of the checkpoint that this stage has stored. */
    boolean hasConflictingCopies(StageId stage) {
        return ask(() -> checkpoints.conflict(stage));
    }

    /** Records that a dataset is no longer cached. If it was mixed, only determinate shuffles cannot have its rows. */
    void unpersisted(StageId stage, NodeId dataset) {
        post(() -> {
            planner.forget(dataset);
            if (versions.isMixed(stage)) {
                shuffles.values().stream()
                        .filter(shuffle -> statistics(shuffle.writer().output()).maps() > 0)
                        .map(WrittenShuffle::writer)
                        .filter(writer -> writer.determinism() != Determinism.DETERMINATE)
                        .forEach(writer -> versions.invalidate(writer.id()));
            }
        });
    }

    /** Forgets the stage of an unpersisted dataset that Spark cannot run any more. */
    void forget(StageId stage) {
        post(() -> forgetStage(stage));
    }

    private void forgetStage(StageId stage) {
        stageInputs.remove(stage);
        checkpoints.forget(stage);
        accumulations.stageEnded(stage);
        versions.forget(stage);
    }

    /** Waits until all reports received so far are processed. */
    void await() {
        ask(() -> null);
    }

    /** Releases a shuffle that is no longer read. */
    void release(ShuffleId shuffle) {
        post(() -> {
            counts.released(shuffle);
            planner.forget(shuffle);
            WrittenShuffle released = shuffles.remove(shuffle);
            if (released != null) {
                forgetStage(released.writer().id());
            }
            if (!shuffle
                    .isOfParts()) { // an unpersisted dataset releases these, but Spark may still recompute it from them
                versions.forget(shuffle);
            }
            readings.forget(shuffle);
        });
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
