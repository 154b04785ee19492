package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationDetails;
import io.evenkeel.internal.skew.diagnosis.log.DatasetLog;
import io.evenkeel.internal.skew.diagnosis.log.ExecutorLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;

/** Writes applications, jobs, executors, datasets and the environment as Spark's interface does. Stateless. */
final class RestParts {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSS'GMT'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final List<String[]> ENVIRONMENT = List.of(
            new String[] {"sparkProperties", "Spark Properties"},
            new String[] {"hadoopProperties", "Hadoop Properties"},
            new String[] {"systemProperties", "System Properties"},
            new String[] {"metricsProperties", "Metrics Properties"},
            new String[] {"classpathEntries", "Classpath Entries"});

    private RestParts() {}

    static void time(JsonGenerator json, String name, long millis) {
        json.writeStringProperty(name, TIME.format(Instant.ofEpochMilli(millis)));
    }

    /** Writes a time, unless it is unknown. */
    static void timeIfKnown(JsonGenerator json, String name, long millis) {
        if (millis > 0) {
            time(json, name, millis);
        }
    }

    static void empty(JsonGenerator json, String name) {
        json.writeObjectPropertyStart(name);
        json.writeEndObject();
    }

    static void emptyList(JsonGenerator json, String name) {
        json.writeArrayPropertyStart(name);
        json.writeEndArray();
    }

    static void application(JsonGenerator json, Applications.Entry entry) {
        json.writeStartObject();
        json.writeStringProperty("id", entry.id());
        json.writeStringProperty("name", entry.name());
        json.writeArrayPropertyStart("attempts");
        json.writeStartObject();
        long end = entry.isRunning() ? -1 : entry.ended();
        long updated = entry.isRunning() ? System.currentTimeMillis() : end;
        time(json, "startTime", entry.started());
        time(json, "endTime", end);
        time(json, "lastUpdated", updated);
        json.writeNumberProperty("duration", Math.max(0, updated - entry.started()));
        json.writeStringProperty("sparkUser", entry.user());
        json.writeBooleanProperty("completed", !entry.isRunning());
        json.writeStringProperty("appSparkVersion", entry.version());
        json.writeNumberProperty("startTimeEpoch", entry.started());
        json.writeNumberProperty("endTimeEpoch", end);
        json.writeNumberProperty("lastUpdatedEpoch", updated);
        json.writeEndObject();
        json.writeEndArray();
        json.writeEndObject();
    }

    static void job(JsonGenerator json, JobState state) {
        json.writeStartObject();
        json.writeNumberProperty("jobId", state.job().id());
        json.writeStringProperty("name", state.name());
        if (!state.job().description().isEmpty()) {
            json.writeStringProperty("description", state.job().description());
        }
        timeIfKnown(json, "submissionTime", state.job().submitted());
        timeIfKnown(json, "completionTime", state.job().ended());
        json.writeArrayPropertyStart("stageIds");
        state.job().stages().forEach(json::writeNumber);
        json.writeEndArray();
        emptyList(json, "jobTags");
        json.writeStringProperty("status", state.status());
        json.writeNumberProperty("numTasks", state.tasks());
        json.writeNumberProperty("numActiveTasks", state.active());
        json.writeNumberProperty("numCompletedTasks", state.succeeded());
        json.writeNumberProperty("numSkippedTasks", state.skipped());
        json.writeNumberProperty("numFailedTasks", state.failed());
        json.writeNumberProperty("numKilledTasks", state.killed());
        json.writeNumberProperty("numCompletedIndices", state.succeeded());
        json.writeNumberProperty("numActiveStages", state.count(StageState.ACTIVE));
        json.writeNumberProperty("numCompletedStages", state.count(StageState.COMPLETE));
        json.writeNumberProperty("numSkippedStages", state.count(StageState.SKIPPED));
        json.writeNumberProperty("numFailedStages", state.count(StageState.FAILED));
        empty(json, "killedTasksSummary");
        json.writeEndObject();
    }

    static void executor(JsonGenerator json, ExecutorLog executor, ExecutorSums sums, ApplicationDetails details) {
        ApplicationDetails.ExecutorPlace place =
                details.executor(executor.id()).orElse(new ApplicationDetails.ExecutorPlace(executor.host(), 0));
        int ended = sums.count() - sums.count(TaskOutcome.RUNNING);
        json.writeStartObject();
        json.writeStringProperty("id", executor.id());
        json.writeStringProperty("hostPort", place.address());
        json.writeBooleanProperty("isActive", executor.removed() == 0);
        json.writeNumberProperty("rddBlocks", 0);
        json.writeNumberProperty("memoryUsed", 0);
        json.writeNumberProperty("diskUsed", 0);
        json.writeNumberProperty("totalCores", executor.cores());
        json.writeNumberProperty("maxTasks", executor.cores());
        json.writeNumberProperty("activeTasks", sums.count(TaskOutcome.RUNNING));
        json.writeNumberProperty("failedTasks", sums.count(TaskOutcome.FAILED));
        json.writeNumberProperty("completedTasks", sums.count(TaskOutcome.SUCCEEDED));
        json.writeNumberProperty("totalTasks", ended + sums.count(TaskOutcome.RUNNING));
        json.writeNumberProperty("totalDuration", sums.millis());
        json.writeNumberProperty("totalGCTime", sums.sum(Measure.GC_MILLIS));
        json.writeNumberProperty("totalInputBytes", sums.sum(Measure.INPUT_BYTES));
        json.writeNumberProperty("totalShuffleRead", sums.sum(Measure.SHUFFLE_READ_BYTES));
        json.writeNumberProperty("totalShuffleWrite", sums.sum(Measure.SHUFFLE_WRITE_BYTES));
        json.writeBooleanProperty("isBlacklisted", false);
        json.writeNumberProperty("maxMemory", place.memoryBytes());
        time(json, "addTime", executor.added());
        if (executor.removed() > 0) {
            time(json, "removeTime", executor.removed());
            json.writeStringProperty("removeReason", executor.removedReason());
        }
        empty(json, "executorLogs");
        emptyList(json, "blacklistedInStages");
        empty(json, "attributes");
        empty(json, "resources");
        json.writeNumberProperty("resourceProfileId", 0);
        json.writeBooleanProperty("isExcluded", false);
        emptyList(json, "excludedInStages");
        json.writeEndObject();
    }

    static void dataset(JsonGenerator json, DatasetLog dataset) {
        json.writeStartObject();
        json.writeNumberProperty("id", dataset.id());
        json.writeStringProperty("name", dataset.name());
        json.writeNumberProperty("numPartitions", dataset.partitions());
        json.writeNumberProperty("numCachedPartitions", dataset.cached());
        json.writeStringProperty("storageLevel", dataset.level());
        json.writeNumberProperty("memoryUsed", dataset.memoryBytes());
        json.writeNumberProperty("diskUsed", dataset.diskBytes());
        json.writeEndObject();
    }

    static void environment(JsonGenerator json, ApplicationDetails details) {
        var java = details.environment("JVM Information");
        json.writeStartObject();
        json.writeObjectPropertyStart("runtime");
        json.writeStringProperty("javaVersion", java.getOrDefault("Java Version", ""));
        json.writeStringProperty("javaHome", java.getOrDefault("Java Home", ""));
        json.writeStringProperty("scalaVersion", java.getOrDefault("Scala Version", ""));
        json.writeEndObject();
        for (String[] part : ENVIRONMENT) {
            json.writeArrayPropertyStart(part[0]);
            new TreeMap<>(details.environment(part[1])).forEach((name, value) -> {
                json.writeStartArray();
                json.writeString(name);
                json.writeString(value);
                json.writeEndArray();
            });
            json.writeEndArray();
        }
        emptyList(json, "resourceProfiles");
        json.writeEndObject();
    }
}
