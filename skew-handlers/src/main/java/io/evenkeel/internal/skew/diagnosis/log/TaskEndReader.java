package io.evenkeel.internal.skew.diagnosis.log;

/** Reads task ends of all Spark versions into one {@link TaskEnd}. Confined to one thread. */
final class TaskEndReader {

    private static final int MAX_NAME = 200;
    private static final int MAX_LINE = 300;
    private static final int MAX_PROBLEM = 4_000;

    private final boolean detailed;
    private final TaskEnd task = new TaskEnd();
    private RowCounters counters = new RowCounters();

    /**
     * @param detailed whether to read measures that only the web UI shows
     */
    TaskEndReader(boolean detailed) {
        this.detailed = detailed;
    }

    /**
     * Reads the fields of an event whose object was entered, also those of a start; the result is valid until the next call.
     *
     * @param rowCounters accumulators whose counts are wanted
     */
    TaskEnd read(JsonCursor json, RowCounters rowCounters) {
        task.clear();
        counters = rowCounters;
        while (json.nextField()) {
            switch (json.name()) {
                case "Stage ID" -> task.stageId = json.count(-1);
                case "Stage Attempt ID" -> task.stageAttempt = json.count(0);
                case "Task End Reason" -> readReason(json);
                case "Task Info" -> readInfo(json);
                case "Task Metrics" -> readMetrics(json);
                default -> {}
            }
        }
        return task;
    }

    private void readReason(JsonCursor json) {
        String className = "";
        String text = "";
        String trace = "";
        if (!json.enterObject()) {
            return;
        }
        while (json.nextField()) {
            switch (json.name()) {
                case "Reason" -> task.reason = json.text(MAX_NAME);
                case "Class Name" -> className = json.text(MAX_NAME);
                case "Description", "Loss Reason", "Kill Reason", "Message" -> text = json.text(MAX_PROBLEM);
                case "Full Stack Trace" -> trace = json.text(ErrorText.MAX_TEXT);
                case "Metrics" -> readMetrics(json);
                default -> {}
            }
        }
        if (!"Success".equals(task.reason)) {
            String what = className.isEmpty() ? task.reason : className;
            String line = tellingLine(text);
            task.problem = line.isEmpty() ? what : what + ": " + line;
            task.error = ErrorText.of(trace.isEmpty() ? what + (text.isEmpty() ? "" : ": " + text) : trace);
        }
    }

    /** Returns the first line of an error; of a Python error the last, which names it. */
    private static String tellingLine(String text) {
        String line = text.lines().findFirst().orElse("");
        if (line.startsWith("Traceback")) {
            line = text.lines().filter(each -> !each.isBlank()).reduce(line, (first, last) -> last);
        }
        return line.length() <= MAX_LINE ? line : line.substring(0, MAX_LINE);
    }

    private void readInfo(JsonCursor json) {
        if (!json.enterObject()) {
            return;
        }
        while (json.nextField()) {
            switch (json.name()) {
                case "Task ID" -> {
                    task.taskId = json.number(-1);
                    setDetail(Measure.TASK_ID, Math.max(0, task.taskId));
                }
                case "Getting Result Time" -> setDetail(Measure.RESULT_FETCHED, json.number());
                case "Index" -> task.index = json.count(-1);
                case "Attempt" -> task.attempt = json.count(0);
                case "Launch Time" -> task.set(Measure.LAUNCHED, json.number());
                case "Finish Time" -> task.set(Measure.FINISHED, json.number());
                case "Executor ID" -> task.executor = json.text(MAX_NAME);
                case "Host" -> task.host = json.text(MAX_NAME);
                case "Locality" -> task.locality = Locality.of(json.text(MAX_NAME));
                case "Speculative" -> task.speculative = json.flag();
                case "Failed" -> task.failedFlag = json.flag();
                case "Killed" -> task.killedFlag = json.flag();
                case "Accumulables" -> readAccumulables(json);
                default -> {}
            }
        }
    }

    /** Spark writes the id of an accumulator first, and what the task added to it soon after. */
    private void readAccumulables(JsonCursor json) {
        if (!json.enterArray()) {
            return;
        }
        while (json.nextElement()) {
            if (!json.enterObject()) {
                continue;
            }
            long id = -1;
            boolean makes = false;
            boolean keeps = false;
            boolean reads = false;
            while (json.nextField()) {
                if (json.name().equals("ID")) {
                    id = json.number(-1);
                    makes = counters.made().contains(id);
                    keeps = counters.kept().contains(id);
                    reads = counters.read().contains(id);
                    task.addAccumulator(id);
                } else if (json.name().equals("Update") && reads) {
                    task.exchangeRecords.put(id, json.number());
                } else if (json.name().equals("Update") && (makes || keeps)) {
                    Measure measure = makes ? Measure.MADE_RECORDS : Measure.KEPT_RECORDS;
                    task.set(measure, Math.max(task.get(measure), json.number()));
                }
                if (id >= 0 && !makes && !keeps && !reads) {
                    json.leaveObject();
                    break;
                }
            }
        }
    }

    private void readMetrics(JsonCursor json) {
        if (!json.enterObject()) {
            return;
        }
        while (json.nextField()) {
            switch (json.name()) {
                case "Executor Deserialize Time" -> task.set(Measure.LOAD_MILLIS, json.number());
                case "Executor Deserialize CPU Time" -> setDetail(Measure.LOAD_CPU_NANOS, json.number());
                case "Executor CPU Time" -> task.set(Measure.CPU_NANOS, json.number());
                case "Result Size" -> setDetail(Measure.RESULT_BYTES, json.number());
                case "Result Serialization Time" -> setDetail(Measure.RESULT_MILLIS, json.number());
                case "Executor Run Time" -> task.set(Measure.RUN_MILLIS, json.number());
                case "JVM GC Time" -> task.set(Measure.GC_MILLIS, json.number());
                case "Memory Bytes Spilled" -> task.set(Measure.MEMORY_SPILL_BYTES, json.number());
                case "Peak Execution Memory" -> task.set(Measure.PEAK_MEMORY_BYTES, json.number());
                case "Disk Bytes Spilled" -> task.set(Measure.DISK_SPILL_BYTES, json.number());
                case "Input Metrics" -> readInput(json);
                case "Output Metrics" -> readOutput(json);
                case "Shuffle Read Metrics" -> readShuffleRead(json);
                case "Shuffle Write Metrics" -> readShuffleWrite(json);
                default -> {}
            }
        }
    }

    private void setDetail(Measure measure, long value) {
        if (detailed) {
            task.set(measure, value);
        }
    }

    private void readInput(JsonCursor json) {
        if (!json.enterObject()) {
            return;
        }
        while (json.nextField()) {
            switch (json.name()) {
                case "Data Read Method" -> task.readFromMemory = "Memory".equals(json.text(MAX_NAME));
                case "Bytes Read" -> task.set(Measure.INPUT_BYTES, json.number());
                case "Records Read" -> task.set(Measure.INPUT_RECORDS, json.number());
                default -> {}
            }
        }
    }

    private void readOutput(JsonCursor json) {
        if (!json.enterObject()) {
            return;
        }
        while (json.nextField()) {
            switch (json.name()) {
                case "Bytes Written" -> task.set(Measure.OUTPUT_BYTES, json.number());
                case "Records Written" -> task.set(Measure.OUTPUT_RECORDS, json.number());
                default -> {}
            }
        }
    }

    /** Before Spark 1.2 only remote bytes were counted; later the sum of both is what a task reads. */
    private void readShuffleRead(JsonCursor json) {
        if (!json.enterObject()) {
            return;
        }
        task.set(Measure.SHUFFLE_READ_BYTES, 0);
        while (json.nextField()) {
            switch (json.name()) {
                case "Remote Bytes Read" -> {
                    long bytes = json.number();
                    task.add(Measure.SHUFFLE_READ_BYTES, bytes);
                    setDetail(Measure.REMOTE_BYTES, bytes);
                }
                case "Local Bytes Read" -> task.add(Measure.SHUFFLE_READ_BYTES, json.number());
                case "Remote Blocks Fetched" -> setDetail(Measure.REMOTE_BLOCKS, json.number());
                case "Local Blocks Fetched" -> setDetail(Measure.LOCAL_BLOCKS, json.number());
                case "Total Records Read" -> task.set(Measure.SHUFFLE_READ_RECORDS, json.number());
                case "Fetch Wait Time" -> task.set(Measure.FETCH_WAIT_MILLIS, json.number());
                default -> {}
            }
        }
    }

    private void readShuffleWrite(JsonCursor json) {
        if (!json.enterObject()) {
            return;
        }
        while (json.nextField()) {
            switch (json.name()) {
                case "Shuffle Bytes Written" -> task.set(Measure.SHUFFLE_WRITE_BYTES, json.number());
                case "Shuffle Write Time" -> setDetail(Measure.SHUFFLE_WRITE_NANOS, json.number());
                case "Shuffle Records Written" -> task.set(Measure.SHUFFLE_WRITE_RECORDS, json.number());
                default -> {}
            }
        }
    }
}
