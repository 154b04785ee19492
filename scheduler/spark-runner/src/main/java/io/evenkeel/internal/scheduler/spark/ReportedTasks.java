package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.JobId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.plan.adapt.AdaptiveRules;
import io.evenkeel.internal.plan.adapt.ShuffleVolume;
import io.evenkeel.internal.scheduler.dag.ShuffleMapStage;
import io.evenkeel.internal.scheduler.dag.StageSpec;
import io.evenkeel.internal.scheduler.job.Accumulations;
import io.evenkeel.internal.scheduler.job.DecidedReads;
import io.evenkeel.internal.scheduler.job.RunningJob;
import io.evenkeel.internal.scheduler.job.ShuffleCounts;
import io.evenkeel.internal.scheduler.job.StageBytes;
import io.evenkeel.internal.scheduler.task.ReadPlanner;
import io.evenkeel.internal.scheduler.task.StageReads;
import io.evenkeel.internal.shuffle.MapStatistics;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShuffleStatistics;
import io.evenkeel.internal.sketch.SketchSettings;
import io.evenkeel.internal.task.AddedAmounts;
import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.stats.Accumulator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.IntSupplier;
import org.slf4j.LoggerFactory;

/**
 * What the tasks of a session reported, and what follows from it: sums, hot keys, and how later stages read. Thread-safe: one
 * thread of its own does it all.
 */
final class ReportedTasks implements AutoCloseable {

    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
        Thread made = new Thread(task, "evenkeel-driver");
        made.setDaemon(true);
        return made;
    });

    private final EventBus events;
    private final StageBytes stages;
    private final CodecRegistry codecs;
    private final ClassLoader loader;
    private final DecidedReads readings;

    /** Belongs to the thread, as all below. */
    private final Accumulations accumulations;

    private final ShuffleCounts counts;
    private final ReadPlanner planner;
    private final Map<JobId, RunningJob> jobs = new HashMap<>();
    private final Map<ShuffleId, ShuffleMapStage> writers = new HashMap<>();
    private final Set<ShuffleId> whole = new HashSet<>();

    /** @param slots says how many tasks run at a time */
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
        this.stages = stages;
        this.codecs = codecs;
        this.loader = loader;
        this.readings = readings;
        this.accumulations = new Accumulations(stages);
        this.counts = new ShuffleCounts(events, sketches);
        this.planner = new ReadPlanner(
                RepeatableCuts.of(rules.fetchingWholeReducers()), this::volume, slots, readings::decided);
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

    /** From now on the job is told of what its tasks add to accumulators. */
    void begin(RunningJob job) {
        ask(() -> jobs.put(job.id(), job));
    }

    void end(RunningJob job) {
        ask(() -> jobs.remove(job.id()));
    }

    /** A report came; returns at once. */
    void take(byte[] report) {
        if (thread.isShutdown()) {
            return; // a task of a job that was cancelled when the session was closed
        }
        thread.execute(() -> {
            try {
                count((TaskReport) JavaBytes.read(report, loader));
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(ReportedTasks.class).error("What a task reported can't be counted", e);
            }
        });
    }

    private void count(TaskReport report) {
        Map<AccumulatorId, Object> added = AddedAmounts.decode(report.added(), codecs);
        accumulations.ended(report.attempt(), added);
        List<Accumulator> unsettled = accumulations.accepted(report.attempt());
        RunningJob job = jobs.get(report.job());
        if (!unsettled.isEmpty() && job != null) {
            job.tell(new RunningJob.Counted(unsettled));
        }
        accumulations.forget(report.attempt());
        MapStatus status = report.status();
        MapStatistics statistics = report.statistics();
        if (status != null && statistics != null && writers.containsKey(status.shuffle())) {
            counts.ended(report.attempt(), statistics);
            counts.accepted(status);
            counts.forget(report.attempt());
        }
        events.publish(new EngineEvent.TaskStarted(report.attempt(), report.executor(), false));
        report.rows().event(report.attempt()).ifPresent(events::publish);
        events.publish(
                new EngineEvent.TaskEnded(
                        report.attempt(),
                        report.executor(),
                        Optional.empty(),
                        report.metrics(),
                        stages.updates(report.attempt().stage(), added)),
                stages.detail(report.attempt().stage(), added, report.rows()));
    }

    /** Decides what the tasks of a stage read whose inputs are written. */
    StageReads decide(StageSpec spec) {
        return ask(() -> {
            if (spec instanceof ShuffleMapStage map) {
                writers.put(map.output(), map);
            }
            return planner.decide(spec);
        });
    }

    private ShuffleVolume volume(ShuffleId shuffle) {
        ShuffleMapStage writer = Objects.requireNonNull(writers.get(shuffle), shuffle::toString);
        ShuffleStatistics written = counts.find(shuffle).orElseGet(() -> new ShuffleStatistics(writer.reducers()));
        return new ShuffleVolume(written.maps(), written.reducerBytes(), written.reducerRecords(), written.keys());
    }

    /** All tasks of a stage that writes a shuffle have reported. Idempotent. */
    void written(ShuffleId shuffle) {
        ask(() -> {
            ShuffleMapStage writer = writers.get(shuffle);
            if (writer != null && whole.add(shuffle)) {
                counts.written(writer.id());
            }
            return shuffle;
        });
    }

    boolean isWritten(ShuffleId shuffle) {
        return ask(() -> whole.contains(shuffle));
    }

    /** Returns when everything that has come is counted. */
    void await() {
        ask(() -> null);
    }

    /** Nobody reads a shuffle any more. */
    void release(ShuffleId shuffle) {
        thread.execute(() -> {
            counts.released(shuffle);
            planner.forget(shuffle);
            writers.remove(shuffle);
            whole.remove(shuffle);
            readings.forget(shuffle);
        });
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
