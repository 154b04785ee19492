package io.evenkeel.internal.skew.diagnosis.log;

import java.util.ArrayList;
import java.util.List;

/** Reads Spark SQL's query events. Stateless. */
final class SqlEventReader {

    private static final String NAMES = "org.apache.spark.sql.execution.ui.SparkListener";
    private static final int MAX_TEXT = 1_000;
    private static final int MAX_UPDATES = 10_000;

    private SqlEventReader() {}

    static boolean reads(String event) {
        return event.startsWith(NAMES);
    }

    /** Reads the fields of an event whose object was entered; the change takes effect when it is run. */
    static Runnable read(String event, JsonCursor json, ApplicationLog application, SharedTexts texts) {
        return switch (event.substring(NAMES.length())) {
            case "SQLExecutionStart" -> plan(json, application, texts, false);
            case "SQLAdaptiveExecutionUpdate" -> plan(json, application, texts, true);
            case "SQLExecutionEnd" -> end(json, application);
            case "DriverAccumUpdates" -> driverMetrics(json, application);
            default -> () -> {};
        };
    }

    private static Runnable plan(JsonCursor json, ApplicationLog application, SharedTexts texts, boolean adaptive) {
        long id = -1;
        long time = 0;
        String description = "";
        List<PlanNode> nodes = List.of();
        while (json.nextField()) {
            switch (json.name()) {
                case "executionId" -> id = json.number(-1);
                case "time" -> time = json.number();
                case "description" -> description = json.text(MAX_TEXT);
                case "sparkPlanInfo" -> nodes = PlanReader.read(json, texts);
                default -> {}
            }
        }
        long execution = id;
        long started = time;
        String text = description;
        List<PlanNode> plan = nodes;
        return () -> {
            application.endings().queryStarted(execution, started);
            String known = application
                    .sqlExecution(execution)
                    .map(SqlExecution::description)
                    .orElse(text);
            application.put(new SqlExecution(execution, known.isEmpty() ? text : known, plan, adaptive));
        };
    }

    private static Runnable end(JsonCursor json, ApplicationLog application) {
        long id = -1;
        long time = 0;
        String message = "";
        while (json.nextField()) {
            switch (json.name()) {
                case "executionId" -> id = json.number(-1);
                case "time" -> time = json.number();
                case "errorMessage" -> message = json.text(ErrorText.MAX_TEXT);
                default -> {}
            }
        }
        long execution = id;
        long ended = time;
        ErrorText error = ErrorText.of(message);
        return () -> application.endings().queryEnded(execution, ended, error);
    }

    /** Reads pairs of accumulator id and value for driver-side metrics, such as file counts. */
    private static Runnable driverMetrics(JsonCursor json, ApplicationLog application) {
        List<long[]> updates = new ArrayList<>();
        while (json.nextField()) {
            if (json.name().equals("accumUpdates") && json.enterArray()) {
                while (json.nextElement()) {
                    if (json.enterArray()) {
                        long[] pair = {-1, 0};
                        for (int i = 0; json.nextElement(); i++) {
                            if (i < pair.length) {
                                pair[i] = json.number(-1);
                            }
                        }
                        if (pair[0] >= 0 && pair[1] > 0 && updates.size() < MAX_UPDATES) {
                            updates.add(pair);
                        }
                    }
                }
            }
        }
        return () -> updates.forEach(pair -> application.driverMetric(pair[0], pair[1]));
    }
}
