package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.CounterLog;
import io.evenkeel.internal.skew.diagnosis.log.JobLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JsonGenerator;

/** Stage responses in the format of Spark's REST API. Stateless. */
final class RestStages {

    /** The most tasks included with a stage. A task list returns as many as requested. */
    private static final int MOST_TASKS = 10_000;

    /** A sum over the tasks of a stage, with its name in the response. */
    private record Sum(String name, Measure measure) {}

    private static final List<Sum> SUMS = List.of(
            new Sum("executorDeserializeTime", Measure.LOAD_MILLIS),
            new Sum("executorDeserializeCpuTime", Measure.LOAD_CPU_NANOS),
            new Sum("executorRunTime", Measure.RUN_MILLIS),
            new Sum("executorCpuTime", Measure.CPU_NANOS),
            new Sum("resultSize", Measure.RESULT_BYTES),
            new Sum("jvmGcTime", Measure.GC_MILLIS),
            new Sum("resultSerializationTime", Measure.RESULT_MILLIS),
            new Sum("memoryBytesSpilled", Measure.MEMORY_SPILL_BYTES),
            new Sum("diskBytesSpilled", Measure.DISK_SPILL_BYTES),
            new Sum("peakExecutionMemory", Measure.PEAK_MEMORY_BYTES),
            new Sum("inputBytes", Measure.INPUT_BYTES),
            new Sum("inputRecords", Measure.INPUT_RECORDS),
            new Sum("outputBytes", Measure.OUTPUT_BYTES),
            new Sum("outputRecords", Measure.OUTPUT_RECORDS),
            new Sum("shuffleRemoteBlocksFetched", Measure.REMOTE_BLOCKS),
            new Sum("shuffleLocalBlocksFetched", Measure.LOCAL_BLOCKS),
            new Sum("shuffleFetchWaitTime", Measure.FETCH_WAIT_MILLIS),
            new Sum("shuffleRemoteBytesRead", Measure.REMOTE_BYTES),
            new Sum("shuffleReadBytes", Measure.SHUFFLE_READ_BYTES),
            new Sum("shuffleReadRecords", Measure.SHUFFLE_READ_RECORDS),
            new Sum("shuffleWriteBytes", Measure.SHUFFLE_WRITE_BYTES),
            new Sum("shuffleWriteTime", Measure.SHUFFLE_WRITE_NANOS),
            new Sum("shuffleWriteRecords", Measure.SHUFFLE_WRITE_RECORDS));

    /** Metrics that are reported as 0. Most belong to push-based shuffle, which logs rarely have. */
    private static final List<String> NEVER = List.of(
            "shuffleRemoteBytesReadToDisk",
            "shuffleCorruptMergedBlockChunks",
            "shuffleMergedFetchFallbackCount",
            "shuffleMergedRemoteBlocksFetched",
            "shuffleMergedLocalBlocksFetched",
            "shuffleMergedRemoteChunksFetched",
            "shuffleMergedLocalChunksFetched",
            "shuffleMergedRemoteBytesRead",
            "shuffleMergedLocalBytesRead",
            "shuffleRemoteReqsDuration",
            "shuffleMergedRemoteReqsDuration");

    private RestStages() {}

    /** Returns the response for the path after {@code stages}. */
    static Answer answer(ApplicationLog log, Request request) {
        if (request.path().isEmpty()) {
            return RestInterface.json(json -> list(json, log, request));
        }
        int id = Request.count(request.part(0));
        boolean details = !request.value("details").orElse("true").equals("false");
        List<StageLog> attempts =
                log.stages().stream().filter(stage -> stage.id() == id).toList();
        if (attempts.isEmpty()) {
            return Answer.notFound("unknown stage: " + request.part(0));
        }
        if (request.path().size() == 1) {
            return RestInterface.json(json -> {
                json.writeStartArray();
                attempts.forEach(stage -> stage(json, log, stage, StageState.of(stage), details));
                json.writeEndArray();
            });
        }
        int attempt = Request.count(request.part(1));
        Optional<StageLog> found =
                attempts.stream().filter(stage -> stage.attempt() == attempt).findFirst();
        if (found.isEmpty()) {
            return Answer.notFound("unknown attempt for stage " + id + ".  Found attempts: ["
                    + String.join(
                            ",",
                            attempts.stream()
                                    .map(stage -> String.valueOf(stage.attempt()))
                                    .toList())
                    + "]");
        }
        StageLog stage = found.get();
        return switch (request.part(2)) {
            case "" -> RestInterface.json(json -> stage(json, log, stage, StageState.of(stage), details));
            case "taskList" -> RestTasks.list(log, stage, request);
            case "taskSummary" -> RestTasks.summary(stage, request);
            default -> Answer.notFound("HTTP 404 Not Found");
        };
    }

    /** Writes the attempts that ran, then the stages that did not. */
    private static void list(JsonGenerator json, ApplicationLog log, Request request) {
        List<String> states = RestInterface.upper(request.values("status"));
        boolean details = request.value("details").orElse("false").equals("true");
        List<StageLog> stages = new ArrayList<>(log.stages());
        stages.sort(Comparator.comparingInt(StageLog::id)
                .thenComparingInt(StageLog::attempt)
                .reversed());
        json.writeStartArray();
        Set<Integer> ran = new HashSet<>();
        for (StageLog stage : stages) {
            ran.add(stage.id());
            StageState state = StageState.of(stage);
            if (states.isEmpty() || states.contains(state.name())) {
                stage(json, log, stage, state, details);
            }
        }
        for (JobLog job : log.jobs()) {
            StageState state = job.ended() > 0 ? StageState.SKIPPED : StageState.PENDING;
            for (int id : job.stages()) {
                if (ran.add(id) && (states.isEmpty() || states.contains(state.name()))) {
                    log.details().planned(id).ifPresent(stage -> stage(json, log, stage, state, false));
                }
            }
        }
        json.writeEndArray();
    }

    private static void stage(
            JsonGenerator json, ApplicationLog log, StageLog stage, StageState state, boolean details) {
        TaskTable tasks = stage.tasks();
        json.writeStartObject();
        json.writeStringProperty("status", state.name());
        json.writeNumberProperty("stageId", stage.id());
        json.writeNumberProperty("attemptId", stage.attempt());
        json.writeNumberProperty("numTasks", stage.declaredTasks());
        json.writeNumberProperty("numActiveTasks", stage.runningTasks());
        json.writeNumberProperty("numCompleteTasks", stage.count(TaskOutcome.SUCCEEDED));
        json.writeNumberProperty("numFailedTasks", stage.count(TaskOutcome.FAILED));
        json.writeNumberProperty("numKilledTasks", stage.count(TaskOutcome.KILLED));
        json.writeNumberProperty("numCompletedIndices", completedIndices(tasks));
        RestParts.timeIfKnown(json, "submissionTime", stage.submitted());
        RestParts.timeIfKnown(json, "firstTaskLaunchedTime", firstLaunch(tasks));
        RestParts.timeIfKnown(json, "completionTime", stage.completed());
        if (!stage.failureReason().isEmpty()) {
            json.writeStringProperty("failureReason", log.details().ui().failureReason(stage));
        }
        for (Sum sum : SUMS) {
            json.writeNumberProperty(sum.name(), StageState.sum(stage, sum.measure()));
        }
        json.writeNumberProperty(
                "shuffleLocalBytesRead",
                StageState.sum(stage, Measure.SHUFFLE_READ_BYTES) - StageState.sum(stage, Measure.REMOTE_BYTES));
        NEVER.forEach(name -> json.writeNumberProperty(name, 0));
        json.writeStringProperty("name", stage.name());
        json.writeStringProperty("details", stage.details());
        json.writeStringProperty("schedulingPool", "default");
        json.writeArrayPropertyStart("rddIds");
        stage.rdds().stream().map(RddInfo::id).forEach(json::writeNumber);
        json.writeEndArray();
        json.writeArrayPropertyStart("accumulatorUpdates");
        for (CounterLog counter : log.details().ui().accumulators(stage)) {
            json.writeStartObject();
            json.writeNumberProperty("id", counter.id());
            json.writeStringProperty("name", counter.name());
            json.writeStringProperty("value", counter.value());
            json.writeEndObject();
        }
        json.writeEndArray();
        if (details) {
            json.writeObjectPropertyStart("tasks");
            for (int row = 0; row < Math.min(MOST_TASKS, tasks.rows()); row++) {
                json.writeName(String.valueOf(tasks.get(row, Measure.TASK_ID)));
                RestTasks.task(json, log, stage, row);
            }
            json.writeEndObject();
            executors(json, log, tasks);
        }
        RestParts.empty(json, "killedTasksSummary");
        json.writeNumberProperty("resourceProfileId", 0);
        json.writeBooleanProperty("isShufflePushEnabled", false);
        json.writeNumberProperty("shuffleMergersCount", 0);
        json.writeEndObject();
    }

    private static int completedIndices(TaskTable tasks) {
        Set<Integer> done = new HashSet<>();
        for (int row = 0; row < tasks.rows(); row++) {
            if (tasks.outcome(row) == TaskOutcome.SUCCEEDED) {
                done.add(tasks.index(row));
            }
        }
        return done.size();
    }

    private static long firstLaunch(TaskTable tasks) {
        long first = 0;
        for (int row = 0; row < tasks.rows(); row++) {
            long launched = tasks.get(row, Measure.LAUNCHED);
            first = first == 0 ? launched : Math.min(first, launched);
        }
        return first;
    }

    private static void executors(JsonGenerator json, ApplicationLog log, TaskTable tasks) {
        ExecutorSums[] sums = new ExecutorSums[log.executors().size()];
        for (int i = 0; i < sums.length; i++) {
            sums[i] = new ExecutorSums();
        }
        ExecutorSums.add(sums, tasks);
        json.writeObjectPropertyStart("executorSummary");
        for (int i = 0; i < sums.length; i++) {
            if (sums[i].count() > 0) {
                json.writeObjectPropertyStart(log.executors().get(i).id());
                executor(json, sums[i]);
                json.writeEndObject();
            }
        }
        json.writeEndObject();
    }

    private static void executor(JsonGenerator json, ExecutorSums sums) {
        json.writeNumberProperty("taskTime", sums.millis());
        json.writeNumberProperty("failedTasks", sums.count(TaskOutcome.FAILED));
        json.writeNumberProperty("succeededTasks", sums.count(TaskOutcome.SUCCEEDED));
        json.writeNumberProperty("killedTasks", sums.count(TaskOutcome.KILLED));
        json.writeNumberProperty("inputBytes", sums.sum(Measure.INPUT_BYTES));
        json.writeNumberProperty("inputRecords", sums.sum(Measure.INPUT_RECORDS));
        json.writeNumberProperty("outputBytes", sums.sum(Measure.OUTPUT_BYTES));
        json.writeNumberProperty("outputRecords", sums.sum(Measure.OUTPUT_RECORDS));
        json.writeNumberProperty("shuffleRead", sums.sum(Measure.SHUFFLE_READ_BYTES));
        json.writeNumberProperty("shuffleReadRecords", sums.sum(Measure.SHUFFLE_READ_RECORDS));
        json.writeNumberProperty("shuffleWrite", sums.sum(Measure.SHUFFLE_WRITE_BYTES));
        json.writeNumberProperty("shuffleWriteRecords", sums.sum(Measure.SHUFFLE_WRITE_RECORDS));
        json.writeNumberProperty("memoryBytesSpilled", sums.sum(Measure.MEMORY_SPILL_BYTES));
        json.writeNumberProperty("diskBytesSpilled", sums.sum(Measure.DISK_SPILL_BYTES));
        json.writeBooleanProperty("isBlacklistedForStage", false);
        json.writeBooleanProperty("isExcludedForStage", false);
    }
}
