package io.evenkeel.internal.skew.diagnosis.log;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads lines of an event log into applications. A line changes the application only once it was read to its end, so a
 * corrupt one leaves no half-read values. Confined to one thread.
 *
 * <p>This file is long because it has a method for each type of event.
 */
@SuppressWarnings("EnumOrdinal") // compact columns are stored by ordinal, within one run only
final class EventReader {

    private static final byte[] USUAL_START = "{\"Event\":\"".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_EVENT_NAME = 200;
    private static final int MAX_TEXT = 1_000;
    private static final long RESUBMITTED = 3;
    private static final long[] NOTHING = {};

    private final FieldNames names = new FieldNames();
    private final ParseLimits limits;
    private final SharedTexts texts = new SharedTexts();
    private final TaskEndReader taskEnds;
    private final boolean detailed;
    private final List<ApplicationLog> applications = new ArrayList<>();
    private ApplicationLog application = new ApplicationLog();
    private LongSet seenEnds = new LongSet();
    private int measuredTasks;
    private String versionOfNext = "";

    private long sparkEvents;
    private long damagedLines;
    private long unknownEvents;
    private long events;

    EventReader(ParseLimits limits, boolean detailed) {
        this.limits = limits;
        this.detailed = detailed;
        this.taskEnds = new TaskEndReader(detailed);
    }

    /** Reads one line; returns false if it is corrupt. */
    boolean read(byte[] buffer, int start, int length) {
        try {
            String event = usualName(buffer, start, length);
            if (event.isEmpty()) {
                event = findName(buffer, start, length);
            }
            if (event.isEmpty()) {
                damagedLines++;
                return false;
            }
            if (!EventNames.isKnown(event)) {
                unknownEvents++;
                return true;
            }
            if (isSkipped(event)) {
                return skip(event, buffer, start, length);
            }
            JsonCursor cursor = new JsonCursor(buffer, start, length, names);
            cursor.enterObject();
            Runnable change = readEvent(event, cursor);
            cursor.finish();
            change.run();
            if (detailed) {
                UiEventReader.read(event, new JsonCursor(buffer, start, length, names), application);
            }
            damagedLines += cursor.damaged() ? 1 : 0;
            count(event);
            return true;
        } catch (DamagedJson e) {
            damagedLines++;
            return false;
        }
    }

    /** Returns the applications read, the last one first being closed; none if no line was an event. */
    List<ApplicationLog> applications() {
        List<ApplicationLog> all = new ArrayList<>(applications);
        all.add(application);
        return all;
    }

    /** Returns whether further task ends of the application would no longer be measured. */
    boolean isFull() {
        return measuredTasks >= limits.maxTasks();
    }

    /** Returns the application that the last lines were about. */
    ApplicationLog latest() {
        return application;
    }

    /** Evicts the oldest data above these limits, for applications that run for days. */
    void keepLatest(int tasks, int stages) {
        if (measuredTasks > tasks || application.stages().size() > stages) {
            measuredTasks = application.forgetOldest(tasks / 2, stages / 2);
            seenEnds = new LongSet();
        }
    }

    /** Returns whether any event of Spark was among the lines. */
    boolean isEventLog() {
        return sparkEvents > 0;
    }

    long damagedLines() {
        return damagedLines;
    }

    long unknownEvents() {
        return unknownEvents;
    }

    long events() {
        return events;
    }

    private void count(String event) {
        events++;
        sparkEvents += EventNames.isSpark(event) ? 1 : 0;
    }

    /** Events that the report does not need are not parsed, only checked for truncation. */
    private boolean skip(String event, byte[] buffer, int start, int length) {
        if (buffer[start + length - 1] != '}') {
            damagedLines++;
            return false;
        }
        count(event);
        return true;
    }

    private static boolean isSkipped(String event) {
        return switch (event) {
            case "SparkListenerTaskGettingResult",
                    "SparkListenerBlockUpdated",
                    "SparkListenerStageExecutorMetrics",
                    "SparkListenerExecutorMetricsUpdate",
                    "SparkListenerSpeculativeTaskSubmitted",
                    "org.apache.spark.sql.execution.ui.SparkListenerSQLAdaptiveSQLMetricUpdates" -> true;
            default -> false;
        };
    }

    /** Returns the event's name where Spark puts it, at the start of the line; empty if it isn't there. */
    private static String usualName(byte[] buffer, int start, int length) {
        if (length < USUAL_START.length) {
            return "";
        }
        for (int i = 0; i < USUAL_START.length; i++) {
            if (buffer[start + i] != USUAL_START[i]) {
                return "";
            }
        }
        int from = start + USUAL_START.length;
        int to = Math.min(start + length, from + MAX_EVENT_NAME);
        for (int i = from; i < to; i++) {
            if (buffer[i] == '"') {
                return new String(buffer, from, i - from, StandardCharsets.ISO_8859_1);
            }
            if (buffer[i] == '\\' || buffer[i] < ' ') {
                return "";
            }
        }
        return "";
    }

    private String findName(byte[] buffer, int start, int length) {
        JsonCursor cursor = new JsonCursor(buffer, start, length, names);
        if (cursor.enterObject()) {
            while (cursor.nextField()) {
                if (cursor.name().equals("Event")) {
                    return cursor.text(MAX_EVENT_NAME);
                }
            }
        }
        return "";
    }

    private Runnable readEvent(String event, JsonCursor cursor) {
        if (detailed && DetailReader.reads(event)) {
            return DetailReader.read(event, cursor, application);
        }
        return switch (event) {
            case "SparkListenerTaskEnd" -> {
                TaskEnd task = taskEnds.read(cursor, application.rowCounters());
                yield () -> add(task);
            }
            case "SparkListenerTaskStart" -> {
                TaskEnd task = taskEnds.read(cursor, application.rowCounters());
                yield () -> start(task);
            }
            case "SparkListenerStageSubmitted", "SparkListenerStageCompleted" -> readStage(cursor);
            case "SparkListenerJobStart" -> readJobStart(cursor);
            case "SparkListenerJobEnd" -> readJobEnd(cursor);
            case "SparkListenerLogStart" -> readLogStart(cursor);
            case "SparkListenerApplicationStart" -> readApplicationStart(cursor);
            case "SparkListenerApplicationEnd" -> readApplicationEnd(cursor);
            case "SparkListenerEnvironmentUpdate" -> readEnvironment(cursor);
            case "SparkListenerExecutorAdded" -> readExecutorAdded(cursor);
            case "SparkListenerExecutorRemoved" -> readExecutorRemoved(cursor);
            default -> readOther(event, cursor);
        };
    }

    private Runnable readOther(String event, JsonCursor cursor) {
        if (event.equals("io.evenkeel.event.TaskProgress")) {
            TaskEnd task = taskEnds.read(cursor, application.rowCounters());
            return () ->
                    application.stage(task.stageId, task.stageAttempt).progress(task.taskId, task.measures.clone());
        }
        if (SqlEventReader.reads(event)) {
            return SqlEventReader.read(event, cursor, application, texts);
        }
        return OwnEventReader.reads(event) ? OwnEventReader.read(event, cursor, application) : () -> {};
    }

    private void start(TaskEnd task) {
        long launched = task.get(Measure.LAUNCHED);
        if (task.stageId < 0 || task.taskId < 0 || launched == 0) {
            return;
        }
        application.alive(launched);
        int executor = application.executorNumber(task.executor, task.host);
        application
                .stage(task.stageId, task.stageAttempt)
                .start(
                        task.taskId,
                        new StartedTask(
                                task.index,
                                task.attempt,
                                executor,
                                task.locality,
                                task.speculative,
                                launched,
                                NOTHING));
    }

    private void add(TaskEnd task) {
        if (task.stageId < 0) {
            damagedLines++;
            return;
        }
        StageLog stage = application.stage(task.stageId, task.stageAttempt);
        if (task.taskId >= 0) {
            long kind = "Resubmitted".equals(task.reason)
                    ? RESUBMITTED
                    : task.outcome().ordinal();
            if (!seenEnds.add(task.taskId << 2 | kind)) {
                stage.countRepeated();
                return;
            }
        }
        application.alive(task.get(Measure.FINISHED));
        if (detailed) {
            application.details().ui().totals().add(task);
        }
        boolean measured = measuredTasks < limits.maxTasks();
        measuredTasks += measured ? 1 : 0;
        stage.add(task, application.executorNumber(task.executor, task.host), measured);
    }

    private Runnable readStage(JsonCursor cursor) {
        StageInfoReader stage = new StageInfoReader(texts, detailed);
        boolean found = false;
        while (cursor.nextField()) {
            if (cursor.name().equals("Stage Info")) {
                found = stage.read(cursor);
            }
        }
        boolean complete = found;
        return () -> {
            if (complete) {
                stage.into(application);
            } else {
                damagedLines++;
            }
        };
    }

    private Runnable readJobStart(JsonCursor cursor) {
        int id = -1;
        long submitted = 0;
        long sql = -1;
        String description = "";
        boolean streaming = false;
        Map<String, String> settings = new HashMap<>();
        List<Integer> stages = List.of();
        List<StageLog> planned = List.of();
        while (cursor.nextField()) {
            switch (cursor.name()) {
                case "Job ID" -> id = cursor.count(-1);
                case "Submission Time" -> submitted = cursor.number();
                case "Stage Infos" -> planned = detailed ? DetailReader.planned(cursor, texts) : List.of();
                case "Stage IDs" -> stages = StageInfoReader.ids(cursor);
                case "Properties" -> {
                    if (cursor.enterObject()) {
                        while (cursor.nextField()) {
                            switch (cursor.name()) {
                                case "spark.sql.execution.id" -> sql = cursor.number(-1);
                                case "spark.job.description" -> description = cursor.text(MAX_TEXT);
                                case "sql.streaming.queryId" -> streaming = true;
                                default -> {
                                    if (JobLog.KEPT_SETTINGS.contains(cursor.name())) {
                                        settings.put(cursor.name(), cursor.text(MAX_TEXT));
                                    }
                                }
                            }
                        }
                    }
                }
                default -> {}
            }
        }
        JobLog job = new JobLog(id, stages, submitted, 0, false, sql, description, streaming, settings);
        List<StageLog> known = planned;
        return () -> {
            application.put(job);
            known.forEach(application.details()::plan);
        };
    }

    private Runnable readJobEnd(JsonCursor cursor) {
        int id = -1;
        long ended = 0;
        boolean failed = false;
        String message = "";
        while (cursor.nextField()) {
            switch (cursor.name()) {
                case "Job ID" -> id = cursor.count(-1);
                case "Completion Time" -> ended = cursor.number();
                case "Job Result" -> {
                    if (cursor.enterObject()) {
                        while (cursor.nextField()) {
                            if (cursor.name().equals("Result")) {
                                failed = cursor.text(MAX_TEXT).equals("JobFailed");
                            } else if (cursor.name().equals("Exception")) {
                                message = readMessage(cursor);
                            }
                        }
                    }
                }
                default -> {}
            }
        }
        int job = id;
        long time = ended;
        boolean hasFailed = failed;
        ErrorText error = ErrorText.of(message);
        return () -> {
            application.job(job).ifPresent(started -> application.put(started.withEnd(time, hasFailed)));
            if (hasFailed) {
                application.endings().jobFailed(job, error);
            }
        };
    }

    private static String readMessage(JsonCursor cursor) {
        String message = "";
        if (cursor.enterObject()) {
            while (cursor.nextField()) {
                if (cursor.name().equals("Message")) {
                    message = cursor.text(ErrorText.MAX_TEXT);
                }
            }
        }
        return message;
    }

    /** A log begins; after the end of an application this is the log of another one. */
    private Runnable readLogStart(JsonCursor cursor) {
        String version = "";
        while (cursor.nextField()) {
            if (cursor.name().equals("Spark Version")) {
                version = cursor.text(MAX_TEXT);
            }
        }
        String found = version;
        return () -> {
            if (application.endSeen) {
                begin();
            }
            versionOfNext = found;
            if (application.sparkVersion.isEmpty()) {
                application.sparkVersion = found;
            }
        };
    }

    private Runnable readApplicationStart(JsonCursor cursor) {
        String id = "";
        String attempt = "";
        String name = "";
        String user = "";
        long time = 0;
        while (cursor.nextField()) {
            switch (cursor.name()) {
                case "App ID" -> id = cursor.text(MAX_TEXT);
                case "App Attempt ID" -> attempt = cursor.text(MAX_TEXT);
                case "App Name" -> name = cursor.text(MAX_TEXT);
                case "User" -> user = cursor.text(MAX_TEXT);
                case "Timestamp" -> time = cursor.number();
                default -> {}
            }
        }
        String newId = attempt.isEmpty() ? id : id + "_" + attempt;
        String newName = name;
        String newUser = user;
        long started = time;
        return () -> {
            if (application.startSeen && !application.id.equals(newId)) {
                begin();
                application.sparkVersion = versionOfNext;
            }
            application.startSeen = true;
            application.id = newId;
            application.name = newName;
            application.details().user = newUser;
            application.started = started;
        };
    }

    private Runnable readApplicationEnd(JsonCursor cursor) {
        long time = 0;
        int code = 0;
        while (cursor.nextField()) {
            switch (cursor.name()) {
                case "Timestamp" -> time = cursor.number();
                case "ExitCode" -> code = (int) cursor.number();
                default -> {}
            }
        }
        long ended = time;
        int exitCode = code;
        return () -> {
            application.endings().exitCode = exitCode;
            application.ended = ended;
            application.endSeen = true;
        };
    }

    private Runnable readEnvironment(JsonCursor cursor) {
        List<String> pairs = new ArrayList<>();
        while (cursor.nextField()) {
            if (cursor.name().equals("Spark Properties") && cursor.enterObject()) {
                while (cursor.nextField()) {
                    if (cursor.name().startsWith("spark.")) {
                        pairs.add(cursor.name());
                        pairs.add(cursor.text(MAX_TEXT));
                    }
                }
            }
        }
        return () -> {
            application.environmentSeen = true;
            for (int i = 0; i < pairs.size(); i += 2) {
                application.setting(pairs.get(i), pairs.get(i + 1));
            }
        };
    }

    private Runnable readExecutorAdded(JsonCursor cursor) {
        String id = "";
        String host = "";
        int cores = 0;
        long time = 0;
        while (cursor.nextField()) {
            switch (cursor.name()) {
                case "Executor ID" -> id = cursor.text(MAX_TEXT);
                case "Timestamp" -> time = cursor.number();
                case "Executor Info" -> {
                    if (cursor.enterObject()) {
                        while (cursor.nextField()) {
                            switch (cursor.name()) {
                                case "Host" -> host = cursor.text(MAX_TEXT);
                                case "Total Cores" -> cores = cursor.count(0);
                                default -> {}
                            }
                        }
                    }
                }
                default -> {}
            }
        }
        String executor = id;
        String onHost = host;
        int withCores = cores;
        long added = time;
        return () -> {
            if (!executor.isEmpty()) {
                int number = application.executorNumber(executor, onHost);
                ExecutorLog known = application.executors().get(number);
                application.set(number, known.withCores(withCores, added));
            }
        };
    }

    private Runnable readExecutorRemoved(JsonCursor cursor) {
        String id = "";
        String reason = "";
        long time = 0;
        while (cursor.nextField()) {
            switch (cursor.name()) {
                case "Executor ID" -> id = cursor.text(MAX_TEXT);
                case "Timestamp" -> time = cursor.number();
                case "Removed Reason" -> reason = cursor.text(MAX_TEXT);
                default -> {}
            }
        }
        String executor = id;
        String why = reason;
        long removed = time;
        return () -> {
            if (!executor.isEmpty()) {
                int number = application.executorNumber(executor, "");
                ExecutorLog known = application.executors().get(number);
                application.set(number, known.withRemoval(removed, why));
            }
        };
    }

    private void begin() {
        applications.add(application);
        application = new ApplicationLog();
        seenEnds = new LongSet();
        measuredTasks = 0;
    }
}
