package io.evenkeel.internal.skew.diagnosis.log;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Reads an event's description of a stage attempt into its {@link StageLog}. */
final class StageInfoReader {

    private static final int MAX_NAME = 300;
    private static final int MAX_DETAILS = 1_000;
    private static final int MAX_RDDS = 500;
    private static final int MAX_PARENTS = 1_000;
    private static final int MAX_ACCUMULATORS = 2_000;

    private final SharedTexts texts;
    private final boolean detailed;
    private final List<CounterLog> counters = new ArrayList<>();
    private final List<RddInfo> rdds = new ArrayList<>();
    private List<Integer> parents = List.of();
    private int id = -1;
    private int attempt;
    private String name = "";
    private String details = "";
    private String failure = "";
    private int declared;
    private long submitted;
    private long completed;
    private final TreeMap<Long, Long> accumulators = new TreeMap<>();

    /**
     * Creates a reader for one stage.
     *
     * @param detailed whether the program's accumulators are read
     */
    StageInfoReader(SharedTexts texts, boolean detailed) {
        this.texts = texts;
        this.detailed = detailed;
    }

    /** Reads the cursor's current value; returns false if it is not a stage. */
    boolean read(JsonCursor json) {
        if (!json.enterObject()) {
            return false;
        }
        while (json.nextField()) {
            switch (json.name()) {
                case "Stage ID" -> id = json.count(-1);
                case "Stage Attempt ID" -> attempt = json.count(0);
                case "Stage Name" -> name = texts.share(json.text(MAX_NAME));
                case "Number of Tasks" -> declared = json.count(0);
                case "RDD Info" -> readRdds(json);
                case "Parent IDs" -> parents = ids(json);
                case "Details" -> details = texts.share(json.text(MAX_DETAILS));
                case "Submission Time" -> submitted = json.number();
                case "Completion Time" -> completed = json.number();
                case "Accumulables" -> readAccumulables(json);
                case "Failure Reason" -> failure = json.text(MAX_NAME);
                default -> {}
            }
        }
        return id >= 0;
    }

    /** Stores the parsed stage in the application. */
    void into(ApplicationLog application) {
        into(application.stage(id, attempt));
    }

    /** Returns the parsed stage, without adding it to an application. */
    StageLog alone() {
        StageLog stage = new StageLog(id, attempt);
        into(stage);
        return stage;
    }

    private void into(StageLog stage) {
        stage.name = name.isEmpty() ? stage.name : name;
        stage.details = details.isEmpty() ? stage.details : details;
        stage.failureReason = failure.isEmpty() ? stage.failureReason : failure;
        stage.declaredTasks = declared == 0 ? stage.declaredTasks : declared;
        stage.submitted = submitted == 0 ? stage.submitted : submitted;
        stage.completed = completed == 0 ? stage.completed : completed;
        stage.rdds = rdds.isEmpty() ? stage.rdds : List.copyOf(rdds);
        stage.parents = parents.isEmpty() ? stage.parents : parents;
        stage.counters = counters.isEmpty() ? stage.counters : List.copyOf(counters);
        if (!accumulators.isEmpty()) {
            stage.accumulators =
                    accumulators.keySet().stream().mapToLong(Long::longValue).toArray();
            stage.accumulated =
                    accumulators.values().stream().mapToLong(Long::longValue).toArray();
        }
    }

    /** Reads the accumulators of SQL operators and, if details are requested, those of the program. */
    private void readAccumulables(JsonCursor json) {
        if (!json.enterArray()) {
            return;
        }
        while (json.nextElement()) {
            long accumulator = -1;
            long value = 0;
            boolean sql = false;
            boolean own = false;
            String counter = "";
            String text = "";
            if (json.enterObject()) {
                while (json.nextField()) {
                    switch (json.name()) {
                        case "ID" -> accumulator = json.number(-1);
                        case "Name" -> counter = detailed ? json.text(MAX_NAME) : "";
                        case "Internal" -> own = detailed && !json.flag();
                        case "Value" -> {
                            value = json.number();
                            text = detailed ? json.text(MAX_NAME) : "";
                        }
                        case "Metadata" -> sql = json.text(MAX_NAME).equals("sql");
                        default -> {}
                    }
                }
            }
            if (own && !sql && accumulator >= 0 && counters.size() < MAX_ACCUMULATORS) {
                counters.add(new CounterLog(accumulator, counter, text.isEmpty() ? String.valueOf(value) : text));
            }
            if (sql && accumulator >= 0 && accumulators.size() < MAX_ACCUMULATORS) {
                accumulators.put(accumulator, value);
            }
        }
    }

    /** Returns an array of small numbers; others are left out. */
    static List<Integer> ids(JsonCursor json) {
        List<Integer> ids = new ArrayList<>();
        if (json.enterArray()) {
            while (json.nextElement()) {
                int value = json.count(-1);
                if (value >= 0 && ids.size() < MAX_PARENTS) {
                    ids.add(value);
                }
            }
        }
        return ids;
    }

    private void readRdds(JsonCursor json) {
        if (!json.enterArray()) {
            return;
        }
        while (json.nextElement()) {
            if (json.enterObject()) {
                RddInfo rdd = readRdd(json);
                if (rdd.id() >= 0 && rdds.size() < MAX_RDDS) {
                    rdds.add(rdd);
                }
            }
        }
    }

    private RddInfo readRdd(JsonCursor json) {
        int rddId = -1;
        String rddName = "";
        String operator = "";
        String callSite = "";
        boolean persisted = false;
        int partitions = 0;
        List<Integer> rddParents = List.of();
        while (json.nextField()) {
            switch (json.name()) {
                case "RDD ID" -> rddId = json.count(-1);
                case "Name" -> rddName = texts.share(json.text(MAX_NAME));
                case "Scope" -> operator = texts.share(scopeName(json.text(MAX_DETAILS)));
                case "Callsite" -> callSite = texts.share(json.text(MAX_NAME));
                case "Parent IDs" -> rddParents = ids(json);
                case "Number of Partitions" -> partitions = json.count(0);
                case "Storage Level" -> persisted = readPersisted(json);
                default -> {}
            }
        }
        return new RddInfo(rddId, rddName, operator, callSite, rddParents, persisted, partitions);
    }

    private static boolean readPersisted(JsonCursor json) {
        boolean persisted = false;
        if (json.enterObject()) {
            while (json.nextField()) {
                switch (json.name()) {
                    case "Use Disk", "Use Memory", "Use Off Heap", "Use ExternalBlockStore", "Use Tachyon" ->
                        persisted |= json.flag();
                    default -> {}
                }
            }
        }
        return persisted;
    }

    /** Returns the name in a scope, which is JSON inside a string: {@code {"id":"3","name":"reduceByKey"}}. */
    private static String scopeName(String scope) {
        String mark = "\"name\":\"";
        int from = scope.indexOf(mark);
        if (from < 0) {
            return "";
        }
        int start = from + mark.length();
        int end = scope.indexOf('"', start);
        return end < 0 ? "" : scope.substring(start, Math.min(end, start + MAX_NAME));
    }
}
