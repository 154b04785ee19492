package io.evenkeel.internal.event;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.stats.TaskMetrics;
import java.util.HashMap;
import java.util.Map;

/** The progress of a stage attempt. Confined to the event bus. */
final class StageProgress {

    /** A task that runs this many times as long as the finished ones is reported. */
    private static final int LONG = 2;

    private static final long TELLING_NANOS = 1_000_000_000;

    /** A running task attempt and its metrics so far. */
    private record Running(long startNanos, TaskMetrics metrics) {}

    private final StageId stage;
    private final String name;
    private final int tasks;
    private final long startNanos;
    private final Map<TaskAttemptId, Running> running = new HashMap<>();
    private TaskMetrics ended = TaskMetrics.none();
    private int done;
    private long doneNanos;
    private long longestNanos;

    StageProgress(EngineEvent.StageStarted started, long now) {
        this.stage = started.stage();
        this.name = PlainText.line(started.name());
        this.tasks = started.tasks();
        this.startNanos = now;
    }

    void started(TaskAttemptId task, long now) {
        running.put(task, new Running(now, TaskMetrics.none()));
    }

    void progressed(EngineEvent.TaskProgressed progress) {
        running.computeIfPresent(progress.task(), (task, known) -> new Running(known.startNanos(), progress.metrics()));
    }

    void ended(EngineEvent.TaskEnded end, long now) {
        Running known = running.remove(end.task());
        ended = ended.plus(end.metrics());
        if (end.problem().isEmpty() && !end.task().attempt().isSubtask()) {
            done++;
            long nanos = known == null ? end.metrics().runNanos() : now - known.startNanos();
            doneNanos += nanos;
            longestNanos = Math.max(longestNanos, nanos);
        }
    }

    /** Returns the stage and its call site, such as {@code stage 3, reduceByKey at Main.java:12}. */
    String label() {
        return stage + ", " + name;
    }

    StageId stage() {
        return stage;
    }

    String name() {
        return name;
    }

    /** Returns the fraction of its tasks that are done. */
    double share() {
        return tasks == 0 ? 1 : Math.min(1, done / (double) tasks);
    }

    long nanos(long now) {
        return now - startNanos;
    }

    /** Returns how much longer its longest task took than evenly sized tasks would have taken on this many slots. */
    long unevenNanos(int slots) {
        int atOnce = Math.max(1, Math.min(slots, done));
        return Math.max(0, longestNanos - doneNanos / atOnce);
    }

    /** Returns its progress without rows and bytes, for a narrow terminal. */
    String shortText(long now) {
        return done + "/" + tasks + " tasks" + left(now);
    }

    /** Returns its progress as text. */
    String text(long now) {
        TaskMetrics sum = ended;
        for (Running task : running.values()) {
            sum = sum.plus(task.metrics());
        }
        StringBuilder text = new StringBuilder();
        text.append(done).append('/').append(tasks).append(" tasks, ");
        text.append(running.size()).append(" running");
        long rows = sum.recordsRead() + sum.shuffleRecordsRead();
        text.append(rows == 0 ? "" : ", " + Amounts.count(rows) + " rows");
        long bytes = sum.bytesRead() + sum.shuffleBytesRead();
        text.append(bytes == 0 ? "" : ", " + Amounts.size(bytes));
        text.append(sum.spills() == 0 ? "" : ", " + Amounts.counted(sum.spills(), "spill"));
        text.append(", ").append(Amounts.time(nanos(now)));
        return text.append(left(now)).toString();
    }

    /** Returns the remaining time, estimated from the finished tasks, or names the straggler. */
    private String left(long now) {
        if (done == 0 || running.isEmpty()) {
            return "";
        }
        long usual = doneNanos / done;
        long left = usual * Math.max(0, tasks - done - running.size());
        long oldest = 0;
        TaskAttemptId slowest = null;
        for (Map.Entry<TaskAttemptId, Running> task : running.entrySet()) {
            long age = now - task.getValue().startNanos();
            left += Math.max(0, usual - age);
            if (age > oldest) {
                oldest = age;
                slowest = task.getKey();
            }
        }
        if (slowest != null && oldest >= Math.max(TELLING_NANOS, LONG * usual)) {
            return "; task " + slowest.partition().value() + " running for " + Amounts.time(oldest) + " (mean "
                    + Amounts.time(usual) + ")";
        }
        long estimate = left / running.size();
        return estimate < TELLING_NANOS ? "" : ", about " + Amounts.time(estimate) + " left";
    }
}
