package io.evenkeel.internal.event.log;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.event.EventDetail;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/** Turns events into lines of JSON. Confined to the log's thread. */
final class EventLines {

    private final JsonFactory factory =
            JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
    private final ApplicationLines application;
    private final ExtensionLines own;
    private final boolean tellsProgress;
    private final ByteArrayOutputStream out;
    private final KnownStages stages = new KnownStages();
    private final Map<TaskAttemptId, RunningTask> tasks = new HashMap<>();
    private final Map<TaskAttemptId, EngineEvent.TaskRowsCounted> rows = new HashMap<>();
    private final SubtaskTotals subtasks = new SubtaskTotals();
    private long nextTask;
    private boolean eventsMissing;

    /**
     * @param tellsProgress whether to write task progress lines
     * @param out the buffer to which lines are appended
     */
    EventLines(ApplicationLines application, ExtensionLines own, boolean tellsProgress, ByteArrayOutputStream out) {
        this.application = application;
        this.own = own;
        this.tellsProgress = tellsProgress;
        this.out = out;
    }

    /** Writes the opening lines of a log. */
    void begin(String version) {
        line(ApplicationLines::logStart);
        line(json -> ExtensionLines.logStart(json, version));
        line(application::applicationStart);
        line(application::environment);
    }

    void end(long millis) {
        line(json -> ApplicationLines.applicationEnd(json, millis));
    }

    /** Records the number of dropped events. */
    void missing(long millis, long events) {
        eventsMissing = true;
        line(json -> ExtensionLines.missing(json, millis, events));
    }

    void event(long millis, EngineEvent event, @Nullable EventDetail detail) {
        if (subtasks.absorb(event)) {
            return;
        }
        if (event instanceof EngineEvent.TaskStarted started) {
            taskStarted(millis, started);
        } else if (event instanceof EngineEvent.TaskEnded ended) {
            taskEnded(millis, subtasks.addTo(ended), detail);
        } else if (event instanceof EngineEvent.TaskRowsCounted counted) {
            rows.put(counted.task(), subtasks.addTo(counted));
        } else if (event instanceof EngineEvent.TaskProgressed progressed) {
            taskProgressed(progressed);
        } else if (event instanceof EngineEvent.StageStarted started) {
            StageRun run = stages.started(started, millis);
            line(json -> StageLines.started(json, run));
        } else if (event instanceof EngineEvent.StageEnded ended) {
            stages.ended(ended.stage(), ended.attempt())
                    .ifPresent(run -> line(json -> StageLines.ended(json, run, millis, ended.problem())));
        } else if (event instanceof EngineEvent.JobStarted job) {
            stages.add(job);
            line(json -> StageLines.jobStarted(json, millis, job, stages));
        } else if (event instanceof EngineEvent.JobEnded job) {
            jobEnded(millis, job, detail instanceof EventDetail.Failure failure ? failure : null);
        } else {
            rareEvent(millis, event);
        }
    }

    private void jobEnded(long millis, EngineEvent.JobEnded job, EventDetail.@Nullable Failure failure) {
        Optional<String> reason = Optional.of(failure == null ? "its job ended" : failure.message());
        for (StageRun open : stages.remove(job.job())) {
            line(json -> StageLines.ended(json, open, millis, reason));
        }
        line(json -> StageLines.jobEnded(json, millis, job, failure, own));
        if (eventsMissing && stages.isIdle()) {
            tasks.clear(); // their end events may be among the dropped ones
            rows.clear();
        }
    }

    private void rareEvent(long millis, EngineEvent event) {
        if (event instanceof EngineEvent.ExecutorAdded added) {
            line(json -> ExecutorLines.added(json, millis, added));
            line(json -> ExecutorLines.blocksAdded(json, millis, added));
        } else if (event instanceof EngineEvent.ExecutorLost lost) {
            line(json -> ExecutorLines.blocksLost(json, millis, lost));
            line(json -> ExecutorLines.lost(json, millis, lost));
        } else if (event instanceof EngineEvent.DatasetPersisted persisted) {
            stages.persisted(persisted);
        } else if (event instanceof EngineEvent.DatasetUnpersisted unpersisted) {
            stages.unpersisted(unpersisted);
            line(json -> StageLines.unpersisted(json, unpersisted));
        } else if (event instanceof EngineEvent.DatasetStored stored) {
            line(json -> ExtensionLines.stored(json, millis, stored.dataset()));
        } else if (event instanceof EngineEvent.WriterChosen chosen) {
            line(json -> ExtensionLines.writerChosen(json, millis, chosen));
        } else if (event instanceof EngineEvent.HotKeysFound found) {
            line(json -> own.hotKeys(json, millis, found));
        } else if (event instanceof EngineEvent.PlanAdapted adapted) {
            line(json -> ExtensionLines.adapted(json, millis, adapted));
        } else if (event instanceof EngineEvent.SkewRemains remains) {
            line(json -> ExtensionLines.skewRemains(json, millis, remains));
        } else if (event instanceof EngineEvent.MapOutputLost lost) {
            line(json -> ExtensionLines.outputLost(json, millis, lost));
        }
    }

    private void taskStarted(long millis, EngineEvent.TaskStarted started) {
        RunningTask task =
                new RunningTask(nextTask++, started.task(), started.executor(), started.speculative(), millis);
        tasks.put(started.task(), task);
        line(json -> TaskLines.started(json, task));
    }

    private void taskProgressed(EngineEvent.TaskProgressed progressed) {
        RunningTask task = tasks.get(progressed.task());
        if (tellsProgress && task != null) {
            line(json -> TaskLines.progressed(json, task, progressed.metrics()));
        }
    }

    private void taskEnded(long millis, EngineEvent.TaskEnded ended, @Nullable EventDetail detail) {
        EndedTask end = new EndedTask(ended, detail);
        RunningTask known = tasks.remove(ended.task());
        RunningTask task = known != null ? known : unseen(millis, ended);
        Optional<StageRun> run = stages.run(ended.task().stage(), ended.task().stageAttempt());
        if (ended.problem().isEmpty()) {
            run.ifPresent(found -> found.add(ended.task().partition().value(), end.updates()));
        }
        boolean isMapTask = stages.description(ended.task().stage())
                .flatMap(stage -> stage.output())
                .isPresent();
        Optional<EngineEvent.TaskRowsCounted> counted = Optional.ofNullable(rows.remove(ended.task()));
        line(json -> {
            TaskLines.ended(json, task, isMapTask, run.orElse(null), millis, end, own);
            counted.ifPresent(found -> TaskLines.rows(json, found));
        });
    }

    /** Returns an attempt whose start event was dropped. */
    private RunningTask unseen(long millis, EngineEvent.TaskEnded ended) {
        long launched = millis - ended.metrics().runNanos() / 1_000_000;
        return new RunningTask(nextTask++, ended.task(), ended.executor(), false, launched);
    }

    private void line(Consumer<JsonGenerator> content) {
        try (JsonGenerator json = factory.createGenerator(ObjectWriteContext.empty(), out)) {
            json.writeStartObject();
            content.accept(json);
            json.writeEndObject();
        }
        out.write('\n');
    }
}
