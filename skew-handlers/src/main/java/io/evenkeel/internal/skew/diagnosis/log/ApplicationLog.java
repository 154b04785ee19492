package io.evenkeel.internal.skew.diagnosis.log;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** One application as its event log records it. Confined to one thread; the parser fills it, then it is only read. */
public final class ApplicationLog {

    private static final int MAX_SETTINGS = 2_000;
    private static final int MAX_SQL = 20_000;
    private static final int MAX_PLAN_NODES = 50_000;
    private static final int MAX_STAGES = 100_000;
    private static final int MAX_JOBS = 100_000;
    private static final int MAX_EXECUTORS = 100_000;
    private static final int MAX_DRIVER_METRICS = 200_000;

    private final Map<Long, StageLog> stages = new LinkedHashMap<>();
    private final Map<Integer, JobLog> jobs = new LinkedHashMap<>();
    private final Map<Long, SqlExecution> sql = new LinkedHashMap<>();
    private final Map<String, String> settings = new HashMap<>();
    private final List<ExecutorLog> executors = new ArrayList<>();
    private final Map<Integer, ShuffleLog> shuffles = new LinkedHashMap<>();
    private final List<PlanChange> planChanges = new ArrayList<>();
    private final Map<String, Integer> executorNumbers = new HashMap<>();
    private final Map<Long, Long> driverMetrics = new HashMap<>();
    private final RowCounters rowCounters = new RowCounters();
    private final Endings endings = new Endings();
    private final ApplicationDetails details = new ApplicationDetails();

    String id = "";
    String name = "";
    String sparkVersion = "";
    String engineVersion = "";
    long missingEvents;
    long started;
    long ended;
    private long lastSeen;
    boolean startSeen;
    boolean endSeen;
    boolean environmentSeen;
    boolean inProgressName;
    private boolean overLimit;
    private int planNodes;
    List<String> notes = List.of();
    LogQuality quality = new LogQuality(0, 0, 0, 0, 0, 0, false);

    /**
     * Returns a stage attempt, creating it if it is unknown; above the limit, one that is not added to the application.
     */
    StageLog stage(int stageId, int attempt) {
        StageLog known = stages.get(key(stageId, attempt));
        if (known != null) {
            return known;
        }
        StageLog stage = new StageLog(stageId, attempt);
        if (stages.size() < MAX_STAGES) {
            stages.put(key(stageId, attempt), stage);
        } else {
            overLimit = true;
        }
        return stage;
    }

    void put(JobLog job) {
        if (jobs.size() < MAX_JOBS || jobs.containsKey(job.id())) {
            jobs.put(job.id(), job);
        } else {
            overLimit = true;
        }
    }

    void put(SqlExecution execution) {
        SqlExecution known = sql.get(execution.id());
        if (known == null && sql.size() >= MAX_SQL) {
            return;
        }
        planNodes -= known == null ? 0 : known.nodes().size();
        boolean fits = planNodes + execution.nodes().size() <= MAX_PLAN_NODES;
        List<PlanNode> nodes = fits ? execution.nodes() : List.of();
        planNodes += nodes.size();
        nodes.forEach(rowCounters::add);
        sql.put(execution.id(), new SqlExecution(execution.id(), execution.description(), nodes, execution.adaptive()));
    }

    /** Records a driver-side metric of an operator. */
    void driverMetric(long accumulator, long value) {
        if (driverMetrics.size() < MAX_DRIVER_METRICS || driverMetrics.containsKey(accumulator)) {
            driverMetrics.put(accumulator, value);
        }
    }

    RowCounters rowCounters() {
        return rowCounters;
    }

    /** Notes a time at which the application was still alive. */
    void alive(long millis) {
        lastSeen = Math.max(lastSeen, millis);
    }

    /** Sets the run time of tasks that never ended, after the whole log is read. */
    void finish() {
        for (StageLog stage : stages.values()) {
            stage.finish(ended > 0 ? ended : lastSeen);
        }
    }

    /** Adds the tasks that run, for a snapshot of the application while it is written. */
    void showRunning(long now) {
        alive(now);
        stages.values().forEach(stage -> stage.showRunning(now));
    }

    /** Removes the running tasks again. */
    void hideRunning() {
        stages.values().forEach(StageLog::hideRunning);
    }

    /** Evicts stages and jobs that have ended, the oldest first; returns how many tasks are left. */
    int forgetOldest(int mostTasks, int mostStages) {
        int tasks =
                stages.values().stream().mapToInt(stage -> stage.tasks().rows()).sum();
        Iterator<StageLog> oldest = stages.values().iterator();
        while (oldest.hasNext() && (tasks > mostTasks || stages.size() > mostStages)) {
            StageLog stage = oldest.next();
            if (stage.completed() > 0) {
                tasks -= stage.tasks().rows();
                oldest.remove();
                shuffles.remove(stage.id());
            }
        }
        Iterator<JobLog> first = jobs.values().iterator();
        while (first.hasNext() && jobs.size() > mostStages) {
            if (first.next().ended() > 0) {
                first.remove();
            }
        }
        Set<Integer> planned = new HashSet<>();
        jobs.values().forEach(job -> planned.addAll(job.stages()));
        details.keepPlans(planned);
        return tasks;
    }

    /** Updates the facts on the shuffle that a stage writes. */
    void shuffle(int stage, int shuffle, UnaryOperator<ShuffleLog> change) {
        if (stage >= 0 && (shuffles.size() < MAX_STAGES || shuffles.containsKey(stage))) {
            ShuffleLog known = shuffles.getOrDefault(stage, new ShuffleLog(shuffle, "", "", 0, List.of()));
            shuffles.put(stage, change.apply(known));
        }
    }

    void add(PlanChange change) {
        if (planChanges.size() < MAX_JOBS) {
            planChanges.add(change);
        } else {
            overLimit = true;
        }
    }

    void setting(String key, String value) {
        if (settings.size() < MAX_SETTINGS) {
            settings.put(key, value);
        }
    }

    /** Returns an executor's number, assigning one if it is new. */
    int executorNumber(String executor, String host) {
        Integer known = executorNumbers.get(executor);
        if (known != null) {
            executors.set(known, executors.get(known).withHost(host));
            return known;
        }
        if (executors.size() >= MAX_EXECUTORS) {
            overLimit = true;
            return 0;
        }
        executorNumbers.put(executor, executors.size());
        executors.add(new ExecutorLog(executor, host, 0, 0, 0, ""));
        return executors.size() - 1;
    }

    void set(int number, ExecutorLog executor) {
        executors.set(number, executor);
    }

    /** Returns empty if the log lacks it. */
    public String id() {
        return id;
    }

    public String name() {
        return name;
    }

    /** Returns the version of Evenkeel that wrote the log; empty if another engine wrote it. */
    public String engineVersion() {
        return engineVersion;
    }

    /** Returns the number of events that the log's writer reports as dropped. */
    public long missingEvents() {
        return missingEvents;
    }

    /** Returns the facts on the shuffle that a stage writes. */
    public Optional<ShuffleLog> shuffleOf(int stage) {
        return Optional.ofNullable(shuffles.get(stage));
    }

    public List<PlanChange> planChanges() {
        return Collections.unmodifiableList(planChanges);
    }

    /** Returns {@code unknown} if the log lacks it. */
    public String sparkVersion() {
        return sparkVersion.isEmpty() ? "unknown" : sparkVersion;
    }

    /** Returns milliseconds since 1970; 0 if unknown. */
    public long started() {
        return started;
    }

    /** Returns milliseconds since 1970; 0 if the log lacks the end. */
    public long ended() {
        return ended;
    }

    /** Returns the last time at which the log shows the application alive, its end included; 0 if unknown. */
    public long lastSeen() {
        return Math.max(ended, lastSeen);
    }

    /** Returns a driver-side metric of a SQL operator; 0 if there is none. */
    public long driverMetric(long accumulator) {
        return driverMetrics.getOrDefault(accumulator, 0L);
    }

    public boolean startSeen() {
        return startSeen;
    }

    public boolean endSeen() {
        return endSeen;
    }

    public boolean environmentSeen() {
        return environmentSeen;
    }

    /** Returns whether the file's name indicates that the application was still running. */
    public boolean inProgressName() {
        return inProgressName;
    }

    /** Returns whether the log has more stages, jobs or executors than are retained. */
    public boolean overLimit() {
        return overLimit;
    }

    public Endings endings() {
        return endings;
    }

    public LogQuality quality() {
        return quality;
    }

    /** Returns the details for the web UI; empty unless they were requested. */
    public ApplicationDetails details() {
        return details;
    }

    /** Returns notes on the parts of the log that are missing. */
    public List<String> notes() {
        return notes;
    }

    /** Returns the stage attempts in the order of their first events. */
    public Collection<StageLog> stages() {
        return Collections.unmodifiableCollection(stages.values());
    }

    public Collection<JobLog> jobs() {
        return Collections.unmodifiableCollection(jobs.values());
    }

    public Optional<JobLog> job(int jobId) {
        return Optional.ofNullable(jobs.get(jobId));
    }

    public Optional<SqlExecution> sqlExecution(long executionId) {
        return Optional.ofNullable(sql.get(executionId));
    }

    public Collection<SqlExecution> sqlExecutions() {
        return Collections.unmodifiableCollection(sql.values());
    }

    public List<ExecutorLog> executors() {
        return Collections.unmodifiableList(executors);
    }

    public Optional<String> setting(String key) {
        return Optional.ofNullable(settings.get(key));
    }

    /** Returns the total number of task ends. */
    public long taskEnds() {
        long sum = 0;
        for (StageLog stage : stages.values()) {
            sum += stage.taskEnds();
        }
        return sum;
    }

    private static long key(int stageId, int attempt) {
        return ((long) stageId << 32) | (attempt & 0xFFFFFFFFL);
    }
}
