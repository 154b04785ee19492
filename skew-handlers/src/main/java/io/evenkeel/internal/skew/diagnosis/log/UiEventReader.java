package io.evenkeel.internal.skew.diagnosis.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads events into {@link UiDetails}, in a second pass over a line that is known to be valid. The report does not pay for it.
 * Stateless.
 */
final class UiEventReader {

    private static final int MAX_NAME = 300;
    private static final int MAX_TEXT = 33_000;
    private static final int MAX_FRAMES = 200;
    private static final int MAX_UPDATES = 100;

    private UiEventReader() {}

    static void read(String event, JsonCursor json, ApplicationLog application) {
        json.enterObject();
        switch (event) {
            case "SparkListenerTaskEnd" -> taskEnd(json, application);
            case "SparkListenerStageCompleted" ->
                stageEnd(json, application.details().ui());
            case "SparkListenerJobEnd" -> jobEnd(json, application.details().ui());
            default -> {}
        }
    }

    private static void jobEnd(JsonCursor json, UiDetails details) {
        int job = -1;
        boolean failed = false;
        UiError error = UiError.UNKNOWN;
        while (json.nextField()) {
            if (json.name().equals("Job ID")) {
                job = json.count(-1);
            } else if (json.name().equals("Job Result") && json.enterObject()) {
                while (json.nextField()) {
                    if (json.name().equals("Result")) {
                        failed = json.text(MAX_NAME).equals("JobFailed");
                    } else if (json.name().equals("Exception")) {
                        error = error(json).orElse(UiError.UNKNOWN);
                    }
                }
            }
        }
        details.totals().jobEnded(failed);
        if (failed) {
            details.jobFailed(job, error);
        }
    }

    private static void stageEnd(JsonCursor json, UiDetails details) {
        int id = -1;
        int attempt = 0;
        String reason = "";
        while (json.nextField()) {
            if (json.name().equals("Stage Info") && json.enterObject()) {
                while (json.nextField()) {
                    switch (json.name()) {
                        case "Stage ID" -> id = json.count(-1);
                        case "Stage Attempt ID" -> attempt = json.count(0);
                        case "Failure Reason" -> reason = json.text(MAX_TEXT);
                        default -> {}
                    }
                }
            }
        }
        details.totals().stageEnded(!reason.isEmpty());
        if (!reason.isEmpty()) {
            details.stageFailed(new UiDetails.StageKey(id, attempt), reason);
        }
    }

    /** Stops after the task info, which all writers put after the stage and the reason. */
    private static void taskEnd(JsonCursor json, ApplicationLog application) {
        int stage = -1;
        int attempt = 0;
        Optional<UiError> error = Optional.empty();
        while (json.nextField()) {
            switch (json.name()) {
                case "Stage ID" -> stage = json.count(-1);
                case "Stage Attempt ID" -> attempt = json.count(0);
                case "Task End Reason" -> error = error(json);
                case "Task Info" -> {
                    taskInfo(json, new UiDetails.StageKey(stage, attempt), error, application);
                    return;
                }
                default -> {}
            }
        }
    }

    private static void taskInfo(
            JsonCursor json, UiDetails.StageKey stage, Optional<UiError> error, ApplicationLog application) {
        long taskId = -1;
        int index = -1;
        int attempt = 0;
        boolean killed = false;
        List<UiDetails.Update> updates = List.of();
        boolean isObject = json.enterObject();
        while (isObject && json.nextField()) {
            switch (json.name()) {
                case "Task ID" -> taskId = json.number(-1);
                case "Index" -> index = json.count(-1);
                case "Attempt" -> attempt = json.count(0);
                case "Killed" -> killed = json.flag();
                case "Accumulables" -> updates = updates(json);
                default -> {}
            }
        }
        UiDetails details = application.details().ui();
        if (error.isPresent() && !killed) {
            details.taskFailed(stage, new UiDetails.TaskError(taskId, index, attempt, error.get()));
        } else if (error.isEmpty() && !updates.isEmpty()) {
            details.updated(
                    stage, taskId, index, updates, !application.engineVersion().isEmpty());
        }
    }

    /** Returns the updates of the program's accumulators, without Spark's task metrics and SQL metrics. */
    private static List<UiDetails.Update> updates(JsonCursor json) {
        List<UiDetails.Update> updates = new ArrayList<>();
        boolean isArray = json.enterArray();
        while (isArray && json.nextElement()) {
            long id = -1;
            String name = "";
            String update = "";
            String value = "";
            boolean isOwn = json.enterObject();
            while (isOwn && json.nextField()) {
                switch (json.name()) {
                    case "ID" -> id = json.number(-1);
                    case "Name" -> name = json.text(MAX_NAME);
                    case "Update" -> update = json.text(MAX_NAME);
                    case "Value" -> value = json.text(MAX_NAME);
                    case "Internal" -> isOwn = !json.flag();
                    case "Metadata" -> isOwn = !json.text(MAX_NAME).equals("sql");
                    default -> {}
                }
                if (!isOwn || name.startsWith("internal.metrics.")) {
                    isOwn = false;
                    json.leaveObject();
                }
            }
            if (isOwn && id >= 0 && updates.size() < MAX_UPDATES) {
                updates.add(new UiDetails.Update(id, name, update, value));
            }
        }
        return updates;
    }

    /** Reads the end reason of a task or the exception of a job; empty if it is a success. */
    private static Optional<UiError> error(JsonCursor json) {
        String reason = "";
        String className = "";
        String text = "";
        String frames = "";
        String trace = "";
        String row = "";
        boolean isObject = json.enterObject();
        while (isObject && json.nextField()) {
            switch (json.name()) {
                case "Reason" -> reason = json.text(MAX_NAME);
                case "Class Name" -> className = json.text(MAX_NAME);
                case "Description", "Loss Reason", "Kill Reason", "Message" -> text = json.text(MAX_TEXT);
                case "Stack Trace" -> frames = frames(json);
                case "Full Stack Trace" -> trace = json.text(MAX_TEXT);
                case "Input Row" -> row = json.text(MAX_TEXT);
                default -> {}
            }
        }
        if (!isObject || reason.equals("Success")) {
            return Optional.empty();
        }
        String kind = className.isEmpty() ? reason : className;
        String message = text.startsWith(kind) ? text : text.isEmpty() ? kind : kind + ": " + text;
        return Optional.of(new UiError(message, trace.isEmpty() && !frames.isEmpty() ? message + frames : trace, row));
    }

    private static String frames(JsonCursor json) {
        StringBuilder text = new StringBuilder();
        boolean isArray = json.enterArray();
        for (int count = 0; isArray && json.nextElement(); count++) {
            if (count < MAX_FRAMES && json.enterObject()) {
                text.append("\n\tat ").append(frame(json));
            }
        }
        return text.toString();
    }

    private static String frame(JsonCursor json) {
        String type = "";
        String method = "";
        String file = "";
        String line = "";
        while (json.nextField()) {
            switch (json.name()) {
                case "Declaring Class" -> type = json.text(MAX_NAME);
                case "Method Name" -> method = json.text(MAX_NAME);
                case "File Name" -> file = json.text(MAX_NAME);
                case "Line Number" -> line = json.count(-1) < 0 ? "" : ":" + json.count(0);
                default -> {}
            }
        }
        return type + "." + method + "(" + file + line + ")";
    }
}
