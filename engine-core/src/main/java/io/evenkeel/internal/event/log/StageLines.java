package io.evenkeel.internal.event.log;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.OperatorDescription;
import io.evenkeel.event.StageDescription;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.event.EventDetail;
import io.evenkeel.storage.StorageLevel;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Writes the log's job and stage events. Stateless. */
final class StageLines {

    private StageLines() {}

    static void jobStarted(JsonGenerator json, long millis, EngineEvent.JobStarted job, KnownStages stages) {
        json.writeStringProperty("Event", "SparkListenerJobStart");
        json.writeNumberProperty("Job ID", job.job().value());
        json.writeNumberProperty("Submission Time", millis);
        json.writeArrayPropertyStart("Stage Infos");
        Map<NodeId, StorageLevel> levels = stages.levels();
        for (StageDescription stage : job.stages()) {
            json.writeStartObject();
            head(json, stage, stages.listedAttempt(stage.id()), stage.tasks(), levels);
            tail(json);
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayPropertyStart("Stage IDs");
        for (StageDescription stage : job.stages()) {
            json.writeNumber(stage.id().value());
        }
        json.writeEndArray();
        json.writeObjectPropertyStart("Properties");
        json.writeEndObject();
    }

    static void jobEnded(
            JsonGenerator json,
            long millis,
            EngineEvent.JobEnded job,
            EventDetail.@Nullable Failure failure,
            ExtensionLines own) {
        json.writeStringProperty("Event", "SparkListenerJobEnd");
        json.writeNumberProperty("Job ID", job.job().value());
        json.writeNumberProperty("Completion Time", millis);
        json.writeObjectPropertyStart("Job Result");
        if (job.error().isEmpty()) {
            json.writeStringProperty("Result", "JobSucceeded");
        } else {
            json.writeStringProperty("Result", "JobFailed");
            json.writeObjectPropertyStart("Exception");
            String code = job.error().get().name();
            json.writeStringProperty("Message", failure == null ? code : Texts.cut(code + ": " + failure.message()));
            json.writeArrayPropertyStart("Stack Trace");
            json.writeEndArray();
            if (failure != null && !failure.stackTrace().isEmpty()) {
                json.writeStringProperty("Full Stack Trace", Texts.stackTrace(failure.stackTrace()));
            }
            own.inputRow(json, failure);
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    static void started(JsonGenerator json, StageRun run) {
        json.writeStringProperty("Event", "SparkListenerStageSubmitted");
        json.writeObjectPropertyStart("Stage Info");
        head(json, run.description(), run.attempt().value(), run.tasks(), run.levels());
        json.writeNumberProperty("Submission Time", run.submittedMillis());
        tail(json);
        json.writeEndObject();
        json.writeObjectPropertyStart("Properties");
        json.writeEndObject();
    }

    static void ended(JsonGenerator json, StageRun run, long millis, Optional<String> problem) {
        json.writeStringProperty("Event", "SparkListenerStageCompleted");
        json.writeObjectPropertyStart("Stage Info");
        head(json, run.description(), run.attempt().value(), run.tasks(), run.levels());
        json.writeNumberProperty("Submission Time", run.submittedMillis());
        json.writeNumberProperty("Completion Time", millis);
        problem.ifPresent(reason -> json.writeStringProperty("Failure Reason", Texts.cut(reason)));
        json.writeArrayPropertyStart("Accumulables");
        for (EventDetail.Update sum : run.sums()) {
            json.writeStartObject();
            json.writeNumberProperty("ID", sum.id());
            json.writeStringProperty("Name", Texts.cut(sum.name()));
            json.writeStringProperty("Value", sum.amount().toString());
            json.writeBooleanProperty("Internal", false);
            json.writeBooleanProperty("Count Failed Values", false);
            json.writeEndObject();
        }
        json.writeEndArray();
        resources(json);
        json.writeEndObject();
    }

    static void unpersisted(JsonGenerator json, EngineEvent.DatasetUnpersisted unpersisted) {
        json.writeStringProperty("Event", "SparkListenerUnpersistRDD");
        json.writeNumberProperty("RDD ID", unpersisted.dataset().value());
    }

    private static void head(
            JsonGenerator json, StageDescription stage, int attempt, int tasks, Map<NodeId, StorageLevel> levels) {
        json.writeNumberProperty("Stage ID", stage.id().value());
        json.writeNumberProperty("Stage Attempt ID", attempt);
        json.writeStringProperty("Stage Name", Texts.cut(stage.name()));
        json.writeNumberProperty("Number of Tasks", tasks);
        json.writeArrayPropertyStart("RDD Info");
        for (OperatorDescription operator : stage.operators()) {
            operator(json, operator, levels.getOrDefault(operator.id(), StorageLevel.NONE));
        }
        json.writeEndArray();
        json.writeArrayPropertyStart("Parent IDs");
        for (StageId parent : stage.parents()) {
            json.writeNumber(parent.value());
        }
        json.writeEndArray();
        json.writeStringProperty("Details", Texts.cut(stage.name()));
    }

    private static void tail(JsonGenerator json) {
        json.writeArrayPropertyStart("Accumulables");
        json.writeEndArray();
        resources(json);
    }

    private static void resources(JsonGenerator json) {
        json.writeNumberProperty("Resource Profile Id", 0);
        json.writeBooleanProperty("Shuffle Push Enabled", false);
        json.writeNumberProperty("Shuffle Push Mergers Count", 0);
    }

    private static void operator(JsonGenerator json, OperatorDescription operator, StorageLevel level) {
        json.writeStartObject();
        json.writeNumberProperty("RDD ID", operator.id().value());
        json.writeStringProperty("Name", Texts.cut(operator.name()));
        json.writeStringProperty("Scope", scope(operator));
        json.writeStringProperty("Callsite", Texts.cut(operator.callSite()));
        json.writeArrayPropertyStart("Parent IDs");
        for (NodeId input : operator.inputs()) {
            json.writeNumber(input.value());
        }
        json.writeEndArray();
        json.writeObjectPropertyStart("Storage Level");
        json.writeBooleanProperty("Use Disk", level.usesDisk());
        json.writeBooleanProperty("Use Memory", level.usesMemory());
        json.writeBooleanProperty("Use Off Heap", level.usesOffHeap());
        json.writeBooleanProperty("Deserialized", level.isDeserialized());
        json.writeNumberProperty("Replication", level.copies());
        json.writeEndObject();
        json.writeBooleanProperty("Barrier", false);
        json.writeStringProperty("DeterministicLevel", operator.determinism().toUpperCase(Locale.ROOT));
        json.writeNumberProperty("Number of Partitions", operator.partitions());
        json.writeNumberProperty("Number of Cached Partitions", 0);
        json.writeNumberProperty("Memory Size", 0);
        json.writeNumberProperty("Disk Size", 0);
        json.writeEndObject();
    }

    /** JSON inside a string; an operation is a Java identifier, which needs no escapes. */
    private static String scope(OperatorDescription operator) {
        String name = operator.operation().chars().allMatch(Character::isJavaIdentifierPart)
                ? operator.operation()
                : "operation";
        return "{\"id\":\"" + operator.id().value() + "\",\"name\":\"" + name + "\"}";
    }
}
