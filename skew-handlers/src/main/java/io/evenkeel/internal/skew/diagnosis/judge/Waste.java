package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.ExecutorLog;
import io.evenkeel.internal.skew.diagnosis.log.PlanMetric;
import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.log.SqlExecution;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.plan.FileWrite;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import io.evenkeel.internal.skew.diagnosis.replay.Replay;
import io.evenkeel.internal.skew.diagnosis.replay.TimePart;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds time and files that are wasted without any skew: small files, garbage, large broadcasts, Python. Stateless. */
final class Waste {

    private static final long MIN_MILLIS = 5_000;
    private static final long IDLE_MILLIS = 60_000;
    private static final double GARBAGE_SHARE = 0.2;
    private static final int MANY_FILES = 100;
    private static final long SMALL_FILE = 4 << 20;
    private static final long LARGE_BROADCAST = 512L << 20;
    private static final long SLOW_BROADCAST_MILLIS = 10_000;
    private static final double PYTHON_SHARE = 0.5;
    private static final double NANOS = 1e6;

    private Waste() {}

    static List<Observation> of(ApplicationLog application, List<JudgedStage> judged, Replay replay, Cluster cluster) {
        List<Observation> found = new ArrayList<>();
        List<StageVerdict> stages = judged.stream().map(JudgedStage::verdict).toList();
        for (JudgedStage stage : judged) {
            addGarbage(stage, replay, found);
            addSmallFiles(stage.verdict(), found);
        }
        for (SqlExecution query : application.sqlExecutions()) {
            for (PlanNode node : query.nodes()) {
                if (node.name().contains("BroadcastExchange")) {
                    addBroadcast(application, node, found);
                } else if (node.text().contains("Location: ")) {
                    addSmallInput(application, node, found);
                }
            }
        }
        addPython(application, stages, found);
        addIdleExecutors(stages, cluster, found);
        return found;
    }

    /** Idle executors are not reported if tasks wait for locality or are too few: they should be used, not removed. */
    private static void addIdleExecutors(List<StageVerdict> stages, Cluster cluster, List<Observation> found) {
        List<ExecutorLog> idle = cluster.neverUsed(IDLE_MILLIS);
        boolean wanted = stages.stream()
                .map(StageVerdict::stageClass)
                .anyMatch(each -> each == StageClass.LOCALITY_WAIT
                        || each == StageClass.TOO_FEW_TASKS
                        || each == StageClass.SINGLE_MERGE);
        if (!idle.isEmpty() && !wanted) {
            int cores = idle.stream().mapToInt(ExecutorLog::cores).sum();
            String text = Words.plural(idle.size(), "executor") + " with " + Words.plural(cores, "core")
                    + " ran for a minute or more without a task; request fewer (--num-executors,"
                    + " spark.dynamicAllocation.maxExecutors)";
            found.add(new Observation(ObservationKind.IDLE_EXECUTORS, text, 0, List.of()));
        }
    }

    private static void addGarbage(JudgedStage judged, Replay replay, List<Observation> found) {
        StageVerdict stage = judged.verdict();
        double work = stage.durations().sum();
        if (stage.gcMillis() < Math.max(MIN_MILLIS, GARBAGE_SHARE * work)) {
            return;
        }
        long cost = replay.saving(Map.of(judged.load(), judged.load().without(TimePart.GARBAGE_COLLECTION)));
        if (cost >= MIN_MILLIS) {
            String text = "stage " + stage.label() + " spends " + Words.percent(stage.gcMillis() / work)
                    + " of its task time in GC; give executors more memory, or fewer cores each";
            found.add(new Observation(ObservationKind.GARBAGE_COLLECTION, text, cost, List.of(stage.stageId())));
        }
    }

    private static void addSmallFiles(StageVerdict stage, List<Observation> found) {
        FileWrite write = stage.plan().write().orElse(new FileWrite("", List.of(), 0, 0));
        if (write.files() < MANY_FILES || write.bytes() / write.files() >= SMALL_FILE) {
            return;
        }
        String text = "stage " + stage.label() + " writes " + Words.count(write.files()) + " files of "
                + Words.bytes(write.bytes() / write.files()) + " on average; " + fewerFiles(stage, write);
        found.add(new Observation(ObservationKind.SMALL_FILES_WRITTEN, text, 0, List.of(stage.stageId())));
    }

    /** A task writes one file per directory, or more for buckets and for maxRecordsPerFile. */
    private static String fewerFiles(StageVerdict stage, FileWrite write) {
        List<String> columns = write.partitionColumns();
        int tasks = stage.tasks().measured();
        if (write.files() <= tasks) {
            return "repartition to fewer before the write";
        }
        if (columns.isEmpty()) {
            return "each task writes several, so raise maxRecordsPerFile, or use fewer buckets or partition directories";
        }
        List<String> keys = stage.plan().partitioning().keys();
        boolean oneTaskPerDirectory = tasks == 1 || (!keys.isEmpty() && columns.containsAll(keys));
        return oneTaskPerDirectory
                ? "one task writes each directory already, so partition by columns with fewer values than "
                        + String.join(", ", columns)
                : "repartition by " + String.join(", ", columns)
                        + " first, so that not every task writes to each directory";
    }

    private static void addSmallInput(ApplicationLog application, PlanNode scan, List<Observation> found) {
        long files = counted(application, scan, "number of files read");
        long bytes = counted(application, scan, "size of files read");
        if (files >= MANY_FILES && bytes / files < SMALL_FILE) {
            String text = "the " + Words.count(files) + " files that " + scan.name() + " reads have "
                    + Words.bytes(bytes / files) + " on average; compact them into fewer large files";
            boolean isNew = found.stream().noneMatch(each -> each.text().equals(text));
            if (isNew) {
                found.add(new Observation(ObservationKind.SMALL_FILES_READ, text, 0, List.of()));
            }
        }
    }

    private static void addBroadcast(ApplicationLog application, PlanNode node, List<Observation> found) {
        long bytes = counted(application, node, "data size");
        // The time to collect the side is that of its own stages, which a shuffle join also runs.
        long millis = counted(application, node, "time to build") + counted(application, node, "time to broadcast");
        if (bytes >= LARGE_BROADCAST || (bytes >= SMALL_FILE && millis >= SLOW_BROADCAST_MILLIS)) {
            String text = "a join's broadcast side has " + Words.bytes(bytes) + " and took " + Words.time(millis)
                    + " to build and send; a lower spark.sql.autoBroadcastJoinThreshold, or no BROADCAST hint,"
                    + " lets Spark use a shuffle join";
            found.add(new Observation(ObservationKind.LARGE_BROADCAST, text, 0, List.of()));
        }
    }

    private static void addPython(ApplicationLog application, List<StageVerdict> stages, List<Observation> found) {
        Map<String, List<PythonTime>> byOperator = new LinkedHashMap<>();
        for (StageVerdict verdict : stages) {
            StagePlan plan = verdict.plan();
            double millis = 0;
            String operator = "";
            for (PlanNode node : plan.nodes()) {
                for (PlanMetric metric : node.metrics()) {
                    if (metric.name().startsWith("time to run Python workers")) {
                        millis += accumulated(application, verdict, metric);
                        operator = node.name();
                    }
                }
            }
            double work = verdict.durations().sum();
            if (millis >= MIN_MILLIS && millis >= PYTHON_SHARE * work) {
                byOperator
                        .computeIfAbsent(operator, key -> new ArrayList<>())
                        .add(new PythonTime(verdict.stageId(), Math.min(millis, work), work));
            }
        }
        byOperator.forEach((operator, times) -> {
            List<Integer> ids = times.stream().map(PythonTime::stage).distinct().toList();
            double share = times.stream().mapToDouble(PythonTime::millis).sum()
                    / Math.max(
                            1,
                            times.stream().mapToDouble(PythonTime::taskMillis).sum());
            String text = Words.stages(ids) + (ids.size() == 1 ? " spends " : " spend ") + Words.percent(share)
                    + (ids.size() == 1 ? " of its" : " of their") + " task time in Python (" + operator + ")";
            found.add(new Observation(ObservationKind.PYTHON_TIME, text, 0, ids));
        });
    }

    private record PythonTime(int stage, double millis, double taskMillis) {}

    private static double accumulated(ApplicationLog application, StageVerdict verdict, PlanMetric metric) {
        for (StageLog stage : application.stages()) {
            if (stage.id() == verdict.stageId() && stage.attempt() == verdict.attempt()) {
                double value = stage.accumulated(metric.accumulator());
                return metric.type().startsWith("ns") ? value / NANOS : value;
            }
        }
        return 0;
    }

    private static long counted(ApplicationLog application, PlanNode node, String metric) {
        return node.accumulator(metric).stream()
                .map(application::driverMetric)
                .findFirst()
                .orElse(0L);
    }
}
