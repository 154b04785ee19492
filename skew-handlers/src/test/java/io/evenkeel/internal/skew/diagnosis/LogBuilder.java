package io.evenkeel.internal.skew.diagnosis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Writes small event logs in Spark's format for tests. */
final class LogBuilder {

    private static final long START = 1_700_000_000_000L;

    private final List<String> lines = new ArrayList<>();
    private final String name;
    private long taskId;
    private String storage = "";

    LogBuilder(String name) {
        this(name, "4.2.0");
    }

    LogBuilder(String name, String sparkVersion) {
        this.name = name;
        lines.add("{\"Event\":\"SparkListenerLogStart\",\"Spark Version\":\"" + sparkVersion + "\"}");
        lines.add("{\"Event\":\"SparkListenerApplicationStart\",\"App Name\":\"" + name + "\",\"App ID\":\"app-" + name
                + "\",\"Timestamp\":" + START + "}");
        lines.add("{\"Event\":\"SparkListenerEnvironmentUpdate\",\"Spark Properties\":{\"spark.master\":\"yarn\"}}");
    }

    LogBuilder executor(String id, String host, int cores) {
        lines.add("{\"Event\":\"SparkListenerExecutorAdded\",\"Timestamp\":" + START + ",\"Executor ID\":\"" + id
                + "\",\"Executor Info\":{\"Host\":\"" + host + "\",\"Total Cores\":" + cores + "}}");
        return this;
    }

    /** An executor that came later. */
    LogBuilder executor(String id, int cores, long added) {
        lines.add("{\"Event\":\"SparkListenerExecutorAdded\",\"Timestamp\":" + (START + added) + ",\"Executor ID\":\""
                + id + "\",\"Executor Info\":{\"Host\":\"host" + id + "\",\"Total Cores\":" + cores + "}}");
        return this;
    }

    LogBuilder setting(String key, String value) {
        return line("{\"Event\":\"SparkListenerEnvironmentUpdate\",\"Spark Properties\":{\"" + key + "\":\"" + value
                + "\"}}");
    }

    /** A SQL query whose single job has these stages. */
    LogBuilder query(int id, PlanText plan, int... stages) {
        line("{\"Event\":\"org.apache.spark.sql.execution.ui.SparkListenerSQLExecutionStart\",\"executionId\":" + id
                + ",\"description\":\"query " + id + "\",\"sparkPlanInfo\":" + plan.json() + "}");
        return line("{\"Event\":\"SparkListenerJobStart\",\"Job ID\":" + id + ",\"Submission Time\":" + START
                + ",\"Stage IDs\":" + Arrays.toString(stages) + ",\"Properties\":{\"spark.sql.execution.id\":\"" + id
                + "\"}}");
    }

    LogBuilder job(int id, long submitted, int... stages) {
        return line("{\"Event\":\"SparkListenerJobStart\",\"Job ID\":" + id + ",\"Submission Time\":"
                + (START + submitted) + ",\"Stage IDs\":" + Arrays.toString(stages) + "}");
    }

    /** The end of a job, which failed unless the error is empty. */
    LogBuilder jobEnd(int id, long ended, String error) {
        String result =
                error.isEmpty() ? "\"JobSucceeded\"" : "\"JobFailed\",\"Exception\":{\"Message\":\"" + error + "\"}";
        return line("{\"Event\":\"SparkListenerJobEnd\",\"Job ID\":" + id + ",\"Completion Time\":" + (START + ended)
                + ",\"Job Result\":{\"Result\":" + result + "}}");
    }

    /** The end of a stage of a SQL query, which reported these accumulators. */
    LogBuilder sqlStage(int id, int tasks, long submitted, long completed, String parents, int... accumulators) {
        String[] ones =
                Arrays.stream(accumulators).mapToObj(each -> each + "=1").toArray(String[]::new);
        return countedStage(id, tasks, submitted, completed, parents, ones);
    }

    /** The same with what each accumulator summed up, such as {@code 7=1200}, in the order of their ids. */
    LogBuilder countedStage(int id, int tasks, long submitted, long completed, String parents, String... counted) {
        StringBuilder reported = new StringBuilder();
        for (String each : counted) {
            int equals = each.indexOf('=');
            reported.append(reported.isEmpty() ? "" : ",")
                    .append("{\"ID\":" + each.substring(0, equals) + ",\"Value\":\"" + each.substring(equals + 1)
                            + "\",\"Metadata\":\"sql\"}");
        }
        return line("{\"Event\":\"SparkListenerStageCompleted\",\"Stage Info\":{\"Stage ID\":" + id
                + ",\"Stage Name\":\"collect at Job.scala:12\",\"Number of Tasks\":" + tasks
                + ",\"RDD Info\":[],\"Parent IDs\":" + parents + ",\"Submission Time\":" + (START + submitted)
                + ",\"Completion Time\":" + (START + completed) + ",\"Accumulables\":[" + reported + "]}}");
    }

    /** A task that starts and is not heard of again. */
    LogBuilder started(int stage, int index, long launch) {
        return started(stage, index, "1", launch);
    }

    LogBuilder started(int stage, int index, String executor, long launch) {
        return line("{\"Event\":\"SparkListenerTaskStart\",\"Stage ID\":" + stage
                + ",\"Stage Attempt ID\":0,\"Task Info\":{\"Task ID\":" + taskId++ + ",\"Index\":" + index
                + ",\"Attempt\":0,\"Launch Time\":" + (START + launch)
                + ",\"Executor ID\":\"" + executor + "\",\"Host\":\"host" + executor + "\",\"Locality\":\"ANY\"}}");
    }

    /** The stages that end from now on work on persisted rows. */
    LogBuilder persisted() {
        storage = ",\"Storage Level\":{\"Use Disk\":false,\"Use Memory\":true}";
        return this;
    }

    LogBuilder stage(int id, String operator, int tasks, long completed) {
        String scope = operator.isEmpty()
                ? ""
                : ",\"Scope\":\"{\\\"id\\\":\\\"" + id + "\\\",\\\"name\\\":\\\"" + operator + "\\\"}\"";
        lines.add("{\"Event\":\"SparkListenerStageCompleted\",\"Stage Info\":{\"Stage ID\":" + id
                + ",\"Stage Attempt ID\":0,\"Stage Name\":\"" + (operator.isEmpty() ? "count" : operator)
                + " at Job.scala:12\",\"Number of Tasks\":" + tasks + ",\"RDD Info\":[{\"RDD ID\":" + (100 + id)
                + ",\"Name\":\"ShuffledRDD\"" + scope + ",\"Parent IDs\":[]" + storage
                + "}],\"Parent IDs\":[],\"Submission Time\":"
                + START + ",\"Completion Time\":" + (START + completed) + "}}");
        return this;
    }

    /** The end of a stage with a chain of RDDs, each given as its class, operator and call site with bars between. */
    LogBuilder rddStage(int id, String stageName, int tasks, long completed, String... rdds) {
        List<String> infos = new ArrayList<>();
        for (int i = 0; i < rdds.length; i++) {
            String[] parts = rdds[i].split("\\|", -1);
            infos.add("{\"RDD ID\":" + i + ",\"Name\":\"" + parts[0] + "\",\"Scope\":\"{\\\"name\\\":\\\"" + parts[1]
                    + "\\\"}\",\"Callsite\":\"" + parts[2] + "\",\"Parent IDs\":[" + (i == 0 ? "" : i - 1) + "]}");
        }
        return line("{\"Event\":\"SparkListenerStageCompleted\",\"Stage Info\":{\"Stage ID\":" + id
                + ",\"Stage Name\":\"" + stageName + "\",\"Number of Tasks\":" + tasks + ",\"RDD Info\":["
                + String.join(",", infos) + "],\"Parent IDs\":[],\"Submission Time\":" + START
                + ",\"Completion Time\":" + (START + completed) + "}}");
    }

    Task task(int stage, int index) {
        return new Task(this, stage, index);
    }

    LogBuilder line(String line) {
        lines.add(line);
        return this;
    }

    LogBuilder end(long millis) {
        lines.add("{\"Event\":\"SparkListenerApplicationEnd\",\"Timestamp\":" + (START + millis) + "}");
        return this;
    }

    String name() {
        return name;
    }

    String text() {
        return String.join("\n", lines) + "\n";
    }

    byte[] bytes() {
        return text().getBytes(StandardCharsets.UTF_8);
    }

    /** A task end; {@link #add} puts it into the log. */
    static final class Task {

        private final LogBuilder log;
        private final int stage;
        private final int index;
        private long launch;
        private long millis = 1_000;
        private long gc;
        private long cpu;
        private long records;
        private long bytes;
        private long spill;
        private long overhead;
        private long loading;
        private long written;
        private long output;
        private String made = "";
        private String locality = "ANY";
        private int attempt;
        private boolean speculative;
        private String executor = "1";
        private String reason = "{\"Reason\":\"Success\"}";

        Task(LogBuilder log, int stage, int index) {
            this.log = log;
            this.stage = stage;
            this.index = index;
        }

        Task at(long launchMillis) {
            launch = launchMillis;
            return this;
        }

        Task took(long duration) {
            millis = duration;
            return this;
        }

        Task read(long recordCount, long byteCount) {
            records = recordCount;
            bytes = byteCount;
            return this;
        }

        Task collected(long gcMillis) {
            gc = gcMillis;
            return this;
        }

        Task computed(long cpuMillis) {
            cpu = cpuMillis;
            return this;
        }

        Task waited(long overheadMillis) {
            overhead = overheadMillis;
            return this;
        }

        Task spilled(long spillBytes) {
            spill = spillBytes;
            return this;
        }

        /** Time to load the program, beside the work. */
        Task loaded(long millis) {
            loading = millis;
            return this;
        }

        Task wrote(long shuffleRecords) {
            written = shuffleRecords;
            return this;
        }

        Task saved(long outputRecords) {
            output = outputRecords;
            return this;
        }

        /** What an operator of the plan counted. */
        Task counted(int accumulator, long value) {
            made += (made.isEmpty() ? "" : ",") + "{\"ID\":" + accumulator + ",\"Name\":\"rows\",\"Update\":\"" + value
                    + "\"}";
            return this;
        }

        Task near() {
            locality = "PROCESS_LOCAL";
            return this;
        }

        Task on(String executorId) {
            executor = executorId;
            return this;
        }

        Task attempt(int number) {
            attempt = number;
            return this;
        }

        Task copy() {
            speculative = true;
            return this;
        }

        Task ended(String json) {
            reason = json;
            return this;
        }

        LogBuilder add() {
            log.lines.add("{\"Event\":\"SparkListenerTaskEnd\",\"Stage ID\":" + stage
                    + ",\"Stage Attempt ID\":0,\"Task Type\":\"ResultTask\",\"Task End Reason\":" + reason
                    + ",\"Task Info\":{\"Task ID\":" + log.taskId++ + ",\"Index\":" + index + ",\"Attempt\":" + attempt
                    + ",\"Launch Time\":" + (START + launch) + ",\"Executor ID\":\"" + executor + "\",\"Host\":\"host"
                    + executor + "\",\"Locality\":\"" + locality + "\",\"Speculative\":" + speculative
                    + ",\"Finish Time\":"
                    + (START + launch + millis) + ",\"Accumulables\":[" + made
                    + "]},\"Task Metrics\":{\"Executor Deserialize Time\":" + loading + ",\"Executor Run Time\":"
                    + (millis - overhead - loading)
                    + ",\"JVM GC Time\":" + gc + ",\"Executor CPU Time\":" + cpu * 1_000_000
                    + ",\"Memory Bytes Spilled\":" + spill + ",\"Disk Bytes Spilled\":"
                    + spill + ",\"Shuffle Read Metrics\":{\"Remote Bytes Read\":" + bytes
                    + ",\"Local Bytes Read\":0,\"Total Records Read\":" + records
                    + "},\"Shuffle Write Metrics\":{\"Shuffle Records Written\":" + written
                    + "},\"Output Metrics\":{\"Records Written\":" + output + "}}}");
            return log;
        }
    }
}
