package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.ExecutorLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The executors of an application over time: which lived when, and how busy they were. Confined to one thread. */
final class Cluster {

    private static final long MAX_CORES = 100_000;
    private static final double BUSY_IDLE_SHARE = 0.2;
    private static final long COLD_START_FACTOR = 6;

    private final ApplicationLog application;
    private final int coresPerTask;
    private final Map<String, Long> loopMillis = new HashMap<>();
    private final List<ExecutorLog> byArrival;
    /** When the first task started on each executor. */
    private final long[] firstLaunch;
    /** The tasks of each stage. */
    private final List<Busy> busy = new ArrayList<>();

    Cluster(ApplicationLog application) {
        this.application = application;
        this.byArrival = application.executors().stream()
                .sorted(Comparator.comparingLong(ExecutorLog::added))
                .toList();
        this.coresPerTask = coresPerTask(application);
        this.firstLaunch = new long[application.executors().size()];
        Arrays.fill(firstLaunch, Long.MAX_VALUE);
        for (StageLog stage : application.stages()) {
            TaskTable tasks = stage.tasks();
            long from = Long.MAX_VALUE;
            long to = 0;
            for (int row = 0; row < tasks.rows(); row++) {
                int executor = tasks.executor(row);
                long launched = tasks.get(row, Measure.LAUNCHED);
                firstLaunch[executor] = Math.min(firstLaunch[executor], launched);
                from = Math.min(from, launched);
                to = Math.max(to, launched + tasks.durationMillis(row));
            }
            busy.add(new Busy(tasks, from, to));
            loopMillis.merge(stage.declaredTasks() + " " + stage.name(), tasks.rows() == 0 ? 0 : to - from, Long::sum);
        }
    }

    /** Returns how long the application ran, as far as the log shows. */
    long lifeMillis() {
        return application.lastSeen() - application.started();
    }

    /** Returns whether tasks, of whatever stage, kept nearly all cores busy between two times. */
    boolean isBusy(long from, long to) {
        return cores(from, to) > 0 && idleShare(from, to) < BUSY_IDLE_SHARE;
    }

    /** Returns how long no executor lived between two times; 0 if the log has no executors. */
    long withoutExecutors(long from, long to) {
        long covered = from;
        long missing = 0;
        for (ExecutorLog executor : byArrival) {
            if (covered >= to) {
                break;
            }
            missing += Math.max(0, Math.min(to, executor.added()) - covered);
            covered = Math.max(covered, executor.removed() == 0 ? to : Math.max(executor.added(), executor.removed()));
        }
        return byArrival.isEmpty() ? 0 : missing + Math.max(0, to - covered);
    }

    /**
     * Returns a generous bound on a cold start, of Spark SQL or of Python workers, on this machine. The time that the first executor
     * took to register is the log's only measure of the machine's speed.
     */
    long coldStartMillis() {
        return byArrival.isEmpty() || application.started() == 0
                ? 0
                : COLD_START_FACTOR * Math.max(0, firstExecutor() - application.started());
    }

    boolean isLocal() {
        return byArrival.size() == 1 && byArrival.get(0).id().equals("driver");
    }

    /** Returns how long all stages with the name and the number of tasks of this one took, as those of a loop have. */
    long loopMillis(StageLog stage) {
        return loopMillis.getOrDefault(stage.declaredTasks() + " " + stage.name(), 0L);
    }

    /** Returns when the first executor was added; 0 if the log lacks it. */
    long firstExecutor() {
        return byArrival.isEmpty() ? 0 : byArrival.get(0).added();
    }

    /** Returns whether no task ran on an executor before a time. */
    boolean isNew(int executor, long time) {
        return firstLaunch[executor] >= time;
    }

    /** Returns the executors that were alive for at least {@code leastMillis} and never got a task. */
    List<ExecutorLog> neverUsed(long leastMillis) {
        List<ExecutorLog> found = new ArrayList<>();
        for (int i = 0; i < firstLaunch.length; i++) {
            ExecutorLog executor = application.executors().get(i);
            long end = executor.removed() > 0 ? executor.removed() : application.lastSeen();
            boolean lived = executor.added() > 0 && end - executor.added() >= leastMillis;
            if (lived
                    && executor.cores() > 0
                    && firstLaunch[i] == Long.MAX_VALUE
                    && !executor.id().equals("driver")) {
                found.add(executor);
            }
        }
        return found;
    }

    /**
     * Returns how many tasks could run at once between two times: each executor counts with the part of the time that
     * it lived; 0 if the log doesn't hold the executors.
     */
    int cores(long from, long to) {
        double sum = 0;
        List<ExecutorLog> executors = application.executors();
        for (ExecutorLog executor : executors) {
            sum += (double) slots(executor) * lived(executor, from, to);
        }
        return (int) Math.min(MAX_CORES, sum > 0 ? Math.max(1, Math.round(sum)) : 0);
    }

    /** Returns the share of the cores that ran no task of any stage between two times, from 0 to 1. */
    double idleShare(long from, long to) {
        double slots = 0;
        for (ExecutorLog executor : application.executors()) {
            slots += (double) slots(executor) * lived(executor, from, to);
        }
        double worked = 0;
        for (Busy stage : busy) {
            if (stage.from < to && stage.to > from) {
                worked += stage.millis(from, to);
            }
        }
        return slots <= 0 || to <= from ? 0 : Math.max(0, 1 - worked / (slots * (to - from)));
    }

    private int slots(ExecutorLog executor) {
        return executor.cores() / coresPerTask;
    }

    /** Returns the fraction of an interval in which an executor was alive; 0 or 1 for an instant. */
    private static double lived(ExecutorLog executor, long from, long to) {
        long begin = Math.max(from, executor.added());
        long end = executor.removed() == 0 ? to : Math.min(to, executor.removed());
        if (to <= from) {
            return executor.added() <= to && (executor.removed() == 0 || executor.removed() >= from) ? 1 : 0;
        }
        return Math.max(0, end - begin) / (double) (to - from);
    }

    private static int coresPerTask(ApplicationLog application) {
        String text = application.setting("spark.task.cpus").orElse("1");
        try {
            return Math.max(1, Integer.parseInt(text.strip()));
        } catch (NumberFormatException e) {
            return 1;
        }
    }

    /** Tasks with the time in which any of them ran. */
    private record Busy(TaskTable tasks, long from, long to) {

        /** Returns their total task time between two times. */
        double millis(long begin, long end) {
            double sum = 0;
            for (int row = 0; row < tasks.rows(); row++) {
                long launched = tasks.get(row, Measure.LAUNCHED);
                long ended = launched + tasks.durationMillis(row);
                sum += Math.max(0, Math.min(ended, end) - Math.max(launched, begin));
            }
            return sum;
        }
    }
}
