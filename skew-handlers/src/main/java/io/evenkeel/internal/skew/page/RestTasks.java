package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.ExecutorLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import io.evenkeel.internal.skew.diagnosis.log.UiDetails;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import tools.jackson.core.JsonGenerator;

/** Task responses in the format of Spark's REST API. Stateless. */
final class RestTasks {

    private static final int LENGTH = 20;
    private static final String QUANTILES = "0.05,0.25,0.5,0.75,0.95";

    /** Metrics of push-based shuffle, which logs rarely have. */
    private static final List<String> PUSHED = List.of(
            "corruptMergedBlockChunks",
            "mergedFetchFallbackCount",
            "remoteMergedBlocksFetched",
            "localMergedBlocksFetched",
            "remoteMergedChunksFetched",
            "localMergedChunksFetched",
            "remoteMergedBytesRead",
            "localMergedBytesRead",
            "remoteMergedReqsDuration");

    private RestTasks() {}

    static Answer list(ApplicationLog log, StageLog stage, Request request) {
        TaskTable tasks = stage.tasks();
        Comparator<Integer> order = switch (request.value("sortBy").orElse("ID").toUpperCase(Locale.ROOT)) {
            case "RUNTIME", "+RUNTIME", "INCREASING_RUNTIME" -> Comparator.comparingLong(tasks::durationMillis);
            case "-RUNTIME", "DECREASING_RUNTIME" ->
                Comparator.comparingLong(tasks::durationMillis).reversed();
            default -> Comparator.comparingLong(row -> tasks.get(row, Measure.TASK_ID));
        };
        List<String> states = RestInterface.upper(request.values("status"));
        List<Integer> rows = IntStream.range(0, tasks.rows())
                .boxed()
                .filter(row -> states.isEmpty() || states.contains(status(tasks.outcome(row))))
                .sorted(order)
                .skip(request.number("offset", 0))
                .limit(request.number("length", LENGTH))
                .toList();
        return RestInterface.json(json -> {
            json.writeStartArray();
            rows.forEach(row -> task(json, log, stage, row));
            json.writeEndArray();
        });
    }

    private static String status(TaskOutcome outcome) {
        return outcome == TaskOutcome.SUCCEEDED ? "SUCCESS" : outcome.name();
    }

    static void task(JsonGenerator json, ApplicationLog log, StageLog stage, int row) {
        TaskTable tasks = stage.tasks();
        ExecutorLog executor = log.executors().get(tasks.executor(row));
        json.writeStartObject();
        json.writeNumberProperty("taskId", tasks.get(row, Measure.TASK_ID));
        json.writeNumberProperty("index", tasks.index(row));
        json.writeNumberProperty("attempt", tasks.attempt(row));
        json.writeNumberProperty("partitionId", tasks.index(row));
        RestParts.time(json, "launchTime", tasks.get(row, Measure.LAUNCHED));
        RestParts.timeIfKnown(json, "resultFetchStart", tasks.get(row, Measure.RESULT_FETCHED));
        json.writeNumberProperty("duration", tasks.durationMillis(row));
        json.writeStringProperty("executorId", executor.id());
        json.writeStringProperty("host", executor.host());
        json.writeStringProperty("status", status(tasks.outcome(row)));
        json.writeStringProperty("taskLocality", tasks.locality(row).name());
        json.writeBooleanProperty("speculative", tasks.speculative(row));
        json.writeArrayPropertyStart("accumulatorUpdates");
        for (UiDetails.Update update : TaskList.updates(log, stage, row)) {
            json.writeStartObject();
            json.writeNumberProperty("id", update.id());
            json.writeStringProperty("name", update.name());
            json.writeStringProperty("update", update.update());
            json.writeStringProperty("value", update.value());
            json.writeEndObject();
        }
        json.writeEndArray();
        TaskList.error(log, stage, row).ifPresent(error -> {
            boolean traceHasMessage = error.stackTrace().contains(error.message());
            json.writeStringProperty(
                    "errorMessage",
                    traceHasMessage ? error.stackTrace() : (error.message() + "\n" + error.stackTrace()).strip());
            if (!error.inputRow().isEmpty()) {
                json.writeStringProperty("inputRow", error.inputRow());
            }
        });
        metrics(json, tasks, row);
        RestParts.empty(json, "executorLogs");
        json.writeNumberProperty("schedulerDelay", schedulerDelay(tasks, row));
        json.writeNumberProperty("gettingResultTime", gettingResult(tasks, row));
        json.writeEndObject();
    }

    private static long gettingResult(TaskTable tasks, int row) {
        long began = tasks.get(row, Measure.RESULT_FETCHED);
        return began == 0 ? 0 : Math.max(0, tasks.get(row, Measure.FINISHED) - began);
    }

    /** Returns the part of a task's time that it spent neither running, nor deserialising, nor sending its result. */
    private static long schedulerDelay(TaskTable tasks, int row) {
        if (tasks.outcome(row) == TaskOutcome.RUNNING) {
            return 0;
        }
        return Math.max(
                0,
                tasks.durationMillis(row)
                        - tasks.get(row, Measure.RUN_MILLIS)
                        - tasks.get(row, Measure.LOAD_MILLIS)
                        - tasks.get(row, Measure.RESULT_MILLIS)
                        - gettingResult(tasks, row));
    }

    private static void metrics(JsonGenerator json, TaskTable tasks, int row) {
        json.writeObjectPropertyStart("taskMetrics");
        json.writeNumberProperty("executorDeserializeTime", tasks.get(row, Measure.LOAD_MILLIS));
        json.writeNumberProperty("executorDeserializeCpuTime", tasks.get(row, Measure.LOAD_CPU_NANOS));
        json.writeNumberProperty("executorRunTime", tasks.get(row, Measure.RUN_MILLIS));
        json.writeNumberProperty("executorCpuTime", tasks.get(row, Measure.CPU_NANOS));
        json.writeNumberProperty("resultSize", tasks.get(row, Measure.RESULT_BYTES));
        json.writeNumberProperty("jvmGcTime", tasks.get(row, Measure.GC_MILLIS));
        json.writeNumberProperty("resultSerializationTime", tasks.get(row, Measure.RESULT_MILLIS));
        json.writeNumberProperty("memoryBytesSpilled", tasks.get(row, Measure.MEMORY_SPILL_BYTES));
        json.writeNumberProperty("diskBytesSpilled", tasks.get(row, Measure.DISK_SPILL_BYTES));
        json.writeNumberProperty("peakExecutionMemory", tasks.get(row, Measure.PEAK_MEMORY_BYTES));
        json.writeObjectPropertyStart("inputMetrics");
        json.writeNumberProperty("bytesRead", tasks.get(row, Measure.INPUT_BYTES));
        json.writeNumberProperty("recordsRead", tasks.get(row, Measure.INPUT_RECORDS));
        json.writeEndObject();
        json.writeObjectPropertyStart("outputMetrics");
        json.writeNumberProperty("bytesWritten", tasks.get(row, Measure.OUTPUT_BYTES));
        json.writeNumberProperty("recordsWritten", tasks.get(row, Measure.OUTPUT_RECORDS));
        json.writeEndObject();
        json.writeObjectPropertyStart("shuffleReadMetrics");
        long remote = tasks.get(row, Measure.REMOTE_BYTES);
        json.writeNumberProperty("remoteBlocksFetched", tasks.get(row, Measure.REMOTE_BLOCKS));
        json.writeNumberProperty("localBlocksFetched", tasks.get(row, Measure.LOCAL_BLOCKS));
        json.writeNumberProperty("fetchWaitTime", tasks.get(row, Measure.FETCH_WAIT_MILLIS));
        json.writeNumberProperty("remoteBytesRead", remote);
        json.writeNumberProperty("remoteBytesReadToDisk", 0);
        json.writeNumberProperty("localBytesRead", tasks.get(row, Measure.SHUFFLE_READ_BYTES) - remote);
        json.writeNumberProperty("recordsRead", tasks.get(row, Measure.SHUFFLE_READ_RECORDS));
        json.writeNumberProperty("remoteReqsDuration", 0);
        json.writeObjectPropertyStart("shufflePushReadMetrics");
        PUSHED.forEach(name -> json.writeNumberProperty(name, 0));
        json.writeEndObject();
        json.writeEndObject();
        json.writeObjectPropertyStart("shuffleWriteMetrics");
        json.writeNumberProperty("bytesWritten", tasks.get(row, Measure.SHUFFLE_WRITE_BYTES));
        json.writeNumberProperty("writeTime", tasks.get(row, Measure.SHUFFLE_WRITE_NANOS));
        json.writeNumberProperty("recordsWritten", tasks.get(row, Measure.SHUFFLE_WRITE_RECORDS));
        json.writeEndObject();
        json.writeEndObject();
    }

    /** Returns the distribution of each measure over the successful tasks. */
    static Answer summary(StageLog stage, Request request) {
        List<Double> quantiles = new ArrayList<>();
        for (String text : request.value("quantiles").orElse(QUANTILES).split(",", -1)) {
            try {
                quantiles.add(Double.valueOf(text.strip()));
            } catch (NumberFormatException e) {
                return Answer.refusal(
                        400, "Bad value for parameter \"quantiles\".  Expected a double, got \"" + text + "\"");
            }
        }
        TaskTable tasks = stage.tasks();
        int[] rows = IntStream.range(0, tasks.rows())
                .filter(row -> tasks.outcome(row) == TaskOutcome.SUCCEEDED)
                .toArray();
        if (rows.length == 0) {
            return Answer.notFound("No tasks reported metrics for " + stage.id() + " / " + stage.attempt() + " yet.");
        }
        Spread spread = new Spread(tasks, rows, quantiles);
        return RestInterface.json(json -> spread.write(json));
    }

    /** The quantiles of measures. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Spread(TaskTable tasks, int[] rows, List<Double> quantiles) {

        void write(JsonGenerator json) {
            json.writeStartObject();
            json.writeArrayPropertyStart("quantiles");
            quantiles.forEach(json::writeNumber);
            json.writeEndArray();
            write(json, "duration", tasks::durationMillis);
            write(json, "executorDeserializeTime", Measure.LOAD_MILLIS);
            write(json, "executorDeserializeCpuTime", Measure.LOAD_CPU_NANOS);
            write(json, "executorRunTime", Measure.RUN_MILLIS);
            write(json, "executorCpuTime", Measure.CPU_NANOS);
            write(json, "resultSize", Measure.RESULT_BYTES);
            write(json, "jvmGcTime", Measure.GC_MILLIS);
            write(json, "resultSerializationTime", Measure.RESULT_MILLIS);
            write(json, "gettingResultTime", row -> gettingResult(tasks, row));
            write(json, "schedulerDelay", row -> schedulerDelay(tasks, row));
            write(json, "peakExecutionMemory", Measure.PEAK_MEMORY_BYTES);
            write(json, "memoryBytesSpilled", Measure.MEMORY_SPILL_BYTES);
            write(json, "diskBytesSpilled", Measure.DISK_SPILL_BYTES);
            json.writeObjectPropertyStart("inputMetrics");
            write(json, "bytesRead", Measure.INPUT_BYTES);
            write(json, "recordsRead", Measure.INPUT_RECORDS);
            json.writeEndObject();
            json.writeObjectPropertyStart("outputMetrics");
            write(json, "bytesWritten", Measure.OUTPUT_BYTES);
            write(json, "recordsWritten", Measure.OUTPUT_RECORDS);
            json.writeEndObject();
            json.writeObjectPropertyStart("shuffleReadMetrics");
            write(json, "readBytes", Measure.SHUFFLE_READ_BYTES);
            write(json, "readRecords", Measure.SHUFFLE_READ_RECORDS);
            write(json, "remoteBlocksFetched", Measure.REMOTE_BLOCKS);
            write(json, "localBlocksFetched", Measure.LOCAL_BLOCKS);
            write(json, "fetchWaitTime", Measure.FETCH_WAIT_MILLIS);
            write(json, "remoteBytesRead", Measure.REMOTE_BYTES);
            write(json, "remoteBytesReadToDisk", row -> 0);
            write(
                    json,
                    "totalBlocksFetched",
                    row -> tasks.get(row, Measure.REMOTE_BLOCKS) + tasks.get(row, Measure.LOCAL_BLOCKS));
            write(json, "remoteReqsDuration", row -> 0);
            json.writeObjectPropertyStart("shufflePushReadMetricsDist");
            PUSHED.forEach(name -> write(json, name, row -> 0));
            json.writeEndObject();
            json.writeEndObject();
            json.writeObjectPropertyStart("shuffleWriteMetrics");
            write(json, "writeBytes", Measure.SHUFFLE_WRITE_BYTES);
            write(json, "writeRecords", Measure.SHUFFLE_WRITE_RECORDS);
            write(json, "writeTime", Measure.SHUFFLE_WRITE_NANOS);
            json.writeEndObject();
            json.writeEndObject();
        }

        private void write(JsonGenerator json, String name, Measure measure) {
            write(json, name, row -> tasks.get(row, measure));
        }

        private void write(JsonGenerator json, String name, IntToLongFunction value) {
            long[] sorted = Arrays.stream(rows).mapToLong(value).sorted().toArray();
            json.writeArrayPropertyStart(name);
            for (double quantile : quantiles) {
                int place = (int) Math.max(0, Math.min(sorted.length - 1, (long) (quantile * sorted.length)));
                json.writeNumber((double) sorted[place]);
            }
            json.writeEndArray();
        }
    }
}
