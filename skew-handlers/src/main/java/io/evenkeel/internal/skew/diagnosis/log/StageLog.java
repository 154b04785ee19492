package io.evenkeel.internal.skew.diagnosis.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One attempt of a stage. Confined to one thread; the parser fills it, then it is only read. */
@SuppressWarnings("EnumOrdinal") // compact columns are stored by ordinal, within one run only
public final class StageLog {

    private static final int MAX_FAILED_KEPT = 200;
    private static final int MAX_RUNNING = 100_000;

    private final int id;
    private final int attempt;
    private final TaskTable tasks = new TaskTable();
    private final List<FailedTask> failures = new ArrayList<>();
    private final int[] outcomes = new int[TaskOutcome.values().length];
    private final Map<Long, StartedTask> running = new LinkedHashMap<>();
    private final Map<Long, Long> mostRecordsRead = new HashMap<>();
    private int speculative;
    private int speculativeWins;
    private int repeated;
    private int unmeasured;
    /** The number of rows for ended tasks, while running tasks are shown. */
    private int ended;

    String name = "";
    String details = "";
    int declaredTasks;
    long submitted;
    long completed;
    String failureReason = "";
    List<RddInfo> rdds = List.of();
    List<Integer> parents = List.of();
    List<CounterLog> counters = List.of();
    /** Accumulator ids, ascending, and their values when the stage ended; 0 before that. */
    long[] accumulators = {};

    long[] accumulated = {};

    StageLog(int id, int attempt) {
        this.id = id;
        this.attempt = attempt;
    }

    void start(long taskId, StartedTask task) {
        if (running.size() < MAX_RUNNING) {
            running.put(taskId, task);
        }
    }

    /**
     * Adds tasks whose end the log lacks, with their time until the stage or the log ended, or until another attempt
     * finished their partition. For the other tasks of a successful stage, only the end event was lost.
     */
    void finish(long logEnded) {
        long last = completed > 0 ? completed : logEnded;
        Map<Integer, Long> done = succeeded() && !running.isEmpty() ? tasks.firstSuccesses() : Map.of();
        for (StartedTask task : running.values()) {
            long until = succeeded() ? done.getOrDefault(task.index(), 0L) : Math.max(last, task.launched());
            if (until >= task.launched()) {
                tasks.add(task, until);
            }
        }
        running.clear();
    }

    void progress(long taskId, long[] measures) {
        running.computeIfPresent(taskId, (id, task) -> task.withProgress(measures));
    }

    /** Adds the tasks that run, with the time until now, for a snapshot of the stage. */
    void showRunning(long now) {
        ended = tasks.rows();
        for (StartedTask task : running.values()) {
            tasks.add(task, Math.max(now, task.launched()));
        }
    }

    /** Removes the running tasks again. */
    void hideRunning() {
        tasks.cut(ended);
    }

    void add(TaskEnd task, int executor, boolean measured) {
        running.remove(task.taskId);
        if (accumulators.length == 0) {
            accumulators = task.accumulators();
        }
        task.exchangeRecords.forEach((accumulator, records) -> mostRecordsRead.merge(accumulator, records, Math::max));
        TaskOutcome outcome = task.outcome();
        outcomes[outcome.ordinal()]++;
        speculative += task.speculative ? 1 : 0;
        speculativeWins += task.speculative && outcome == TaskOutcome.SUCCEEDED ? 1 : 0;
        if (outcome == TaskOutcome.FAILED && failures.size() < MAX_FAILED_KEPT) {
            long bytes =
                    task.measures[Measure.INPUT_BYTES.ordinal()] + task.measures[Measure.SHUFFLE_READ_BYTES.ordinal()];
            long records = task.measures[Measure.INPUT_RECORDS.ordinal()]
                    + task.measures[Measure.SHUFFLE_READ_RECORDS.ordinal()];
            failures.add(new FailedTask(
                    task.index,
                    task.attempt,
                    task.problem,
                    bytes,
                    records,
                    task.error.outOfMemory() || MemoryShortage.isNamedIn(task.problem),
                    task.error));
        }
        if (measured) {
            tasks.add(task, executor);
        } else {
            unmeasured++;
        }
    }

    void countRepeated() {
        repeated++;
    }

    public int id() {
        return id;
    }

    public int attempt() {
        return attempt;
    }

    /** Returns the operation and line that made the stage, such as {@code count at Job.scala:20}. */
    public String name() {
        return name;
    }

    /** Returns the call stack of that line, as far as the log has it. */
    public String details() {
        return details;
    }

    /** Returns how many tasks the stage was planned with; 0 if the log lacks it. */
    public int declaredTasks() {
        return declaredTasks;
    }

    /** Returns milliseconds since 1970; 0 if unknown. */
    public long submitted() {
        return submitted;
    }

    /** Returns milliseconds since 1970; 0 if the log lacks the completion. */
    public long completed() {
        return completed;
    }

    /** Returns empty if the stage did not fail. */
    public String failureReason() {
        return failureReason;
    }

    /** Returns whether the log holds the stage's end, and it did not fail. */
    public boolean succeeded() {
        return completed > 0 && failureReason.isEmpty();
    }

    /** Returns whether tasks of the stage reported this accumulator. */
    public boolean reported(long accumulator) {
        return Arrays.binarySearch(accumulators, accumulator) >= 0;
    }

    /** Returns an accumulator's value at the stage's end; 0 if the stage does not have it. */
    public long accumulated(long accumulator) {
        int place = Arrays.binarySearch(accumulators, accumulator);
        return place < 0 || place >= accumulated.length ? 0 : accumulated[place];
    }

    /** Returns the most rows that one task read from an exchange, by its {@link PlanMetric#RECORDS_READ}; 0 if unknown. */
    public long mostRecordsRead(long accumulator) {
        return mostRecordsRead.getOrDefault(accumulator, 0L);
    }

    public List<RddInfo> rdds() {
        return rdds;
    }

    /** Returns the ids of the stages whose shuffle it reads. */
    public List<Integer> parents() {
        return parents;
    }

    public TaskTable tasks() {
        return tasks;
    }

    /** Returns the first failed attempts. */
    public List<FailedTask> failures() {
        return List.copyOf(failures);
    }

    /** Returns the number of attempts with this outcome. */
    public int count(TaskOutcome outcome) {
        return outcomes[outcome.ordinal()];
    }

    /** Returns the number of task ends. */
    public int taskEnds() {
        int sum = 0;
        for (int count : outcomes) {
            sum += count;
        }
        return sum;
    }

    /** Returns how many tasks run now, in a log that is read while it is written. */
    public int runningTasks() {
        return running.size();
    }

    /** Returns the program's accumulators, with their values when the stage ended; only if details are read. */
    public List<CounterLog> counters() {
        return counters;
    }

    /** Speculative copies among the task ends. */
    public int speculative() {
        return speculative;
    }

    /** Speculative copies that succeeded: they ended before the attempt that they were launched against. */
    public int speculativeWins() {
        return speculativeWins;
    }

    /** Task ends that the log holds twice; counted once. */
    public int repeated() {
        return repeated;
    }

    /** Task ends that were counted but whose measures went over the limit. */
    public int unmeasured() {
        return unmeasured;
    }
}
