package io.evenkeel.internal.skew.diagnosis.log;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads events into {@link ApplicationDetails}. Stateless. */
final class DetailReader {

    private static final int MAX_TEXT = 4_000;
    private static final int MAX_VALUES = 5_000;

    private DetailReader() {}

    static boolean reads(String event) {
        return switch (event) {
            case "SparkListenerBlockManagerAdded",
                    "SparkListenerUnpersistRDD",
                    "SparkListenerEnvironmentUpdate",
                    "io.evenkeel.event.DatasetStored" -> true;
            default -> false;
        };
    }

    /** Reads the fields of an event whose object was entered; the change takes effect when it is run. */
    static Runnable read(String event, JsonCursor json, ApplicationLog application) {
        return switch (event) {
            case "SparkListenerBlockManagerAdded" -> executor(json, application.details());
            case "SparkListenerUnpersistRDD" -> unpersisted(json, application.details());
            case "SparkListenerEnvironmentUpdate" -> environment(json, application);
            default -> dataset(json, application.details());
        };
    }

    /** Returns the stages of a job as it plans them. */
    static List<StageLog> planned(JsonCursor json, SharedTexts texts) {
        List<StageLog> stages = new ArrayList<>();
        if (json.enterArray()) {
            while (json.nextElement()) {
                StageInfoReader stage = new StageInfoReader(texts, false);
                if (stage.read(json)) {
                    stages.add(stage.alone());
                }
            }
        }
        return stages;
    }

    private static Runnable executor(JsonCursor json, ApplicationDetails details) {
        String id = "";
        String host = "";
        int port = 0;
        long memory = 0;
        while (json.nextField()) {
            switch (json.name()) {
                case "Block Manager ID" -> {
                    if (json.enterObject()) {
                        while (json.nextField()) {
                            switch (json.name()) {
                                case "Executor ID" -> id = json.text(MAX_TEXT);
                                case "Host" -> host = json.text(MAX_TEXT);
                                case "Port" -> port = json.count(0);
                                default -> {}
                            }
                        }
                    }
                }
                case "Maximum Memory" -> memory = json.number();
                default -> {}
            }
        }
        String executor = id;
        ApplicationDetails.ExecutorPlace place = new ApplicationDetails.ExecutorPlace(host + ":" + port, memory);
        return () -> details.executor(executor, place);
    }

    private static Runnable unpersisted(JsonCursor json, ApplicationDetails details) {
        int id = -1;
        while (json.nextField()) {
            if (json.name().equals("RDD ID")) {
                id = json.count(-1);
            }
        }
        int dataset = id;
        return () -> details.unpersisted(dataset);
    }

    private static Runnable environment(JsonCursor json, ApplicationLog application) {
        Map<String, Map<String, String>> parts = new LinkedHashMap<>();
        while (json.nextField()) {
            Map<String, String> values = new LinkedHashMap<>();
            String part = json.name();
            if (json.enterObject()) {
                while (json.nextField()) {
                    if (values.size() < MAX_VALUES) {
                        values.put(json.name(), json.text(MAX_TEXT));
                    }
                }
                parts.put(part, values);
            }
        }
        return () -> {
            application.environmentSeen = true;
            parts.forEach(application.details()::environment);
            parts.getOrDefault("Spark Properties", Map.of()).forEach((key, value) -> {
                if (key.startsWith("spark.")) {
                    application.setting(key, value);
                }
            });
        };
    }

    private static Runnable dataset(JsonCursor json, ApplicationDetails details) {
        int id = -1;
        String name = "";
        String level = "";
        int partitions = 0;
        int cached = 0;
        long memory = 0;
        long disk = 0;
        while (json.nextField()) {
            switch (json.name()) {
                case "RDD ID" -> id = json.count(-1);
                case "Name" -> name = json.text(MAX_TEXT);
                case "Storage Level" -> level = json.text(MAX_TEXT);
                case "Number of Partitions" -> partitions = json.count(0);
                case "Number of Cached Partitions" -> cached = json.count(0);
                case "Memory Size" -> memory = json.number();
                case "Disk Size" -> disk = json.number();
                default -> {}
            }
        }
        DatasetLog dataset = new DatasetLog(id, name, level, partitions, cached, memory, disk);
        return () -> details.dataset(dataset);
    }
}
