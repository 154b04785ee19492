package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.ExecutorLog;
import io.evenkeel.internal.skew.diagnosis.log.LogQuality;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlans;
import io.evenkeel.internal.skew.diagnosis.replay.Replay;
import io.evenkeel.internal.skew.diagnosis.replay.StageLoad;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Judges an application from its log. Immutable. */
public final class ApplicationJudge {

    private static final int SLOWEST = 5;

    private static final int MAX_BARS = 200;

    private static final int HISTOGRAM_STEPS = 40;

    private final boolean redactKeys;

    /** Shows keys as the log has them. */
    public ApplicationJudge() {
        this(false);
    }

    /**
     * Creates a judge.
     *
     * @param redactKeys whether hashes replace keys
     */
    public ApplicationJudge(boolean redactKeys) {
        this.redactKeys = redactKeys;
    }

    /** Returns the verdict on an application; its tasks are no longer needed afterwards. */
    public ApplicationVerdict judge(ApplicationLog application, String source) {
        StagePlans plans = new StagePlans(application);
        Remedies remedies = new Remedies(application, plans);
        Cluster cluster = new Cluster(application);
        long start = start(application);
        List<JudgedStage> judged = new ArrayList<>();
        Set<Integer> succeeded = new HashSet<>();
        for (StageLog stage : application.stages()) {
            if (stage.taskEnds() > 0
                    || ranLong(stage.tasks())
                    || (!stage.succeeded() && stage.tasks().rows() > 0 && application.endSeen())) {
                judged.add(judgeStage(
                        application, stage, plans, remedies, cluster, start, succeeded.contains(stage.id())));
            }
            if (stage.succeeded()) {
                succeeded.add(stage.id());
            }
        }
        judged.sort(
                Comparator.comparingInt((JudgedStage stage) -> stage.verdict().stageId())
                        .thenComparingInt(stage -> stage.verdict().attempt()));
        List<StageVerdict> stages = judged.stream().map(JudgedStage::verdict).toList();
        int idle = application.stages().size() - stages.size();

        Replay replay = new Replay(judged.stream().map(JudgedStage::load).toList());
        long end = Math.max(
                start, judged.stream().mapToLong(stage -> stage.load().end()).reduce(end(application), Math::max));
        Timeline timeline = Timeline.of(application, replay, judged, cluster, start, end, Map.of());
        List<Repeat> repeats = Stream.concat(RepeatedWork.find(judged).stream(), RepeatedDatasets.find(judged).stream())
                .toList();
        List<Observation> observations = Observations.of(application, judged, repeats, replay, cluster);
        Conclusion conclusion =
                Conclusion.of(application, judged, plans, replay, timeline, repeats, observations, remedies);
        Map<StageLoad, StageLoad> balanced = judged.stream()
                .filter(stage -> stage.finding().skew().isPresent())
                .collect(Collectors.toMap(
                        JudgedStage::load, stage -> stage.finding().after()));
        return new ApplicationVerdict(
                source,
                application.id(),
                application.name(),
                application.sparkVersion(),
                application.engineVersion(),
                application.startSeen()
                        && application.endSeen()
                        && !application.quality().cut(),
                conclusion.headline(),
                conclusion.severity(),
                start,
                end - start,
                stages,
                idle,
                CriticalPath.of(stages, end - start, replay.saving(balanced)),
                Estimate.of(replay, end - start),
                PlanGraphs.of(application, stages),
                ExecutorLane.of(application, start, end - start),
                observations,
                warnings(application),
                conclusion.outcome(),
                conclusion.failure(),
                conclusion.repairs().isEmpty()
                        ? timeline
                        : Timeline.of(application, replay, judged, cluster, start, end, conclusion.repairs()),
                conclusion.findings(),
                conclusion.savingMillis());
    }

    /** Returns the verdict on one attempt of a stage, also while the application runs; empty if the log lacks it. */
    public Optional<StageVerdict> judgeStage(ApplicationLog application, int stageId, int attempt) {
        StagePlans plans = new StagePlans(application);
        return application.stages().stream()
                .filter(stage -> stage.id() == stageId && stage.attempt() == attempt)
                .findFirst()
                .map(stage -> judgeStage(
                                application,
                                stage,
                                plans,
                                new Remedies(application, plans),
                                new Cluster(application),
                                start(application),
                                false)
                        .verdict());
    }

    private JudgedStage judgeStage(
            ApplicationLog application,
            StageLog stage,
            StagePlans plans,
            Remedies remedies,
            Cluster cluster,
            long applicationStart,
            boolean repeats) {
        StagePlan plan = plans.of(stage);
        StageTasks tasks = StageTasks.of(stage, Shuffles.left(application, stage, plan));
        long from = Math.max(applicationStart, stage.submitted() > 0 ? stage.submitted() : first(stage.tasks()));
        long to = stage.completed() > 0 ? stage.completed() : last(stage.tasks());
        int cores = Cores.during(cluster, stage.tasks());
        // The cores that first, take or show leave idle are no imbalance.
        int usable = StageFacts.isPartial(stage) ? Math.min(cores, stage.declaredTasks()) : cores;
        StageFacts facts = new StageFacts(
                stage,
                plan,
                tasks,
                cores,
                cluster,
                StageLoads.of(stage, tasks, usable, from, to, repeats),
                Shuffles.hotKeys(application, stage, redactKeys),
                plans.language());
        StageFinding finding = new StageJudge(application, facts).judge();
        Distribution durations = Distribution.of(tasks.durations());
        boolean finished = stage.completed() > 0;
        TaskCounts counts = new TaskCounts(
                stage.count(TaskOutcome.SUCCEEDED),
                stage.count(TaskOutcome.FAILED),
                stage.count(TaskOutcome.KILLED),
                stage.speculative(),
                tasks.count(),
                stage.declaredTasks());
        boolean allEnded = tasks.count() >= stage.declaredTasks() && stage.unmeasured() == 0;
        StageVerdict verdict = new StageVerdict(
                stage.id(),
                stage.attempt(),
                stage.name(),
                finding.stageClass(),
                finding.explanation(),
                finding.cause(),
                Confidence.of(tasks.count(), allEnded),
                facts.plan(),
                counts,
                finished,
                stage.failureReason(),
                Math.max(0, to - from),
                Math.max(0, from - applicationStart),
                facts.cores(),
                Math.round(durations.max() - durations.median()),
                finding.before().millisAlone(),
                finding.after().millisAlone(),
                durations,
                tasks.bytesUsable() ? Distribution.of(tasks.bytes()) : Distribution.of(new long[0]),
                Distribution.of(tasks.records()),
                tasks.reads(),
                tasks.sum(Measure.DISK_SPILL_BYTES),
                tasks.sum(Measure.GC_MILLIS),
                slowest(application, tasks),
                histogram(tasks.durations()),
                finding.stageClass() == StageClass.NONE ? List.of() : bars(application, tasks),
                facts.hotKeys(),
                Shuffles.writer(application, stage),
                remedies.of(facts, finding));
        return new JudgedStage(facts, finding, verdict);
    }

    /** Returns whether tasks ran for a time that matters, though none ended. */
    private static boolean ranLong(TaskTable tasks) {
        for (int row = 0; row < tasks.rows(); row++) {
            if (tasks.durationMillis(row) >= StageTasks.TELLING_MILLIS) {
                return true;
            }
        }
        return false;
    }

    private static List<SlowTask> slowest(ApplicationLog application, StageTasks tasks) {
        TaskTable table = tasks.table();
        long[] durations = tasks.durations();
        return IntStream.range(0, tasks.count())
                .boxed()
                .sorted(Comparator.comparingLong((Integer task) -> durations[task])
                        .reversed())
                .limit(SLOWEST)
                .map(task -> {
                    int row = tasks.row(task);
                    ExecutorLog executor = application.executors().get(table.executor(row));
                    return new SlowTask(
                            table.index(row),
                            table.attempt(row),
                            executor.id(),
                            executor.host(),
                            durations[task],
                            tasks.bytes()[task],
                            tasks.records()[task],
                            table.get(row, Measure.GC_MILLIS));
                })
                .toList();
    }

    /** Returns when and where the longest tasks ran. */
    private static List<TaskBar> bars(ApplicationLog application, StageTasks tasks) {
        TaskTable table = tasks.table();
        long first = Cores.firstLaunch(table);
        long[] durations = tasks.durations();
        return IntStream.range(0, tasks.count())
                .boxed()
                .sorted(Comparator.comparingLong((Integer task) -> durations[task])
                        .reversed())
                .limit(MAX_BARS)
                .map(task -> new TaskBar(
                        application
                                .executors()
                                .get(table.executor(tasks.row(task)))
                                .id(),
                        table.index(tasks.row(task)),
                        table.get(tasks.row(task), Measure.LAUNCHED) - first,
                        durations[task]))
                .toList();
    }

    /** Returns the tasks per step of the time axis from 0 to the longest task. */
    private static List<Integer> histogram(long[] durations) {
        long most = 0;
        for (long duration : durations) {
            most = Math.max(most, duration);
        }
        List<Integer> steps = new ArrayList<>(Collections.nCopies(durations.length == 0 ? 0 : HISTOGRAM_STEPS, 0));
        for (long duration : durations) {
            int step = most == 0 ? 0 : (int) Math.min(HISTOGRAM_STEPS - 1L, duration * HISTOGRAM_STEPS / most);
            steps.set(step, steps.get(step) + 1);
        }
        return steps;
    }

    private static List<String> warnings(ApplicationLog application) {
        List<String> warnings = new ArrayList<>(application.notes());
        LogQuality quality = application.quality();
        if (!application.startSeen()) {
            warnings.add("the application's start is missing");
        }
        if (!application.endSeen()) {
            warnings.add("the log is incomplete: the application's end is missing"
                    + (application.inProgressName() ? ", its name marks it as still running" : ""));
        } else if (quality.cut()) {
            warnings.add("the log is incomplete: it is truncated");
        }
        if (!application.environmentSeen()) {
            warnings.add("the settings of the application are missing");
        }
        if (application.missingEvents() > 0) {
            warnings.add("the log is incomplete: its writer could not keep up, "
                    + Words.plural(application.missingEvents(), "event") + " missing");
        }
        addCounts(application, quality, warnings);
        return warnings;
    }

    private static void addCounts(ApplicationLog application, LogQuality quality, List<String> warnings) {
        if (quality.damagedLines() > 0) {
            warnings.add(Words.plural(quality.damagedLines(), "line") + " corrupt and skipped");
        }
        if (quality.unknownEvents() > 0) {
            warnings.add(Words.plural(quality.unknownEvents(), "unknown event") + " skipped");
        }
        if (quality.longLines() > 0) {
            warnings.add(Words.plural(quality.longLines(), "line") + " over the limit skipped (--max-line)");
        }
        long repeated = 0;
        long unmeasured = 0;
        for (StageLog stage : application.stages()) {
            repeated += stage.repeated();
            unmeasured += stage.unmeasured();
        }
        if (repeated > 0) {
            warnings.add(Words.plural(repeated, "task end") + " found twice and counted once");
        }
        if (unmeasured > 0) {
            warnings.add(Words.plural(unmeasured, "task end") + " counted but not measured (--max-tasks)");
        }
        if (application.overLimit()) {
            warnings.add("the log has too many stages, jobs or executors; the rest is skipped");
        }
    }

    private static long start(ApplicationLog application) {
        if (application.started() > 0) {
            return application.started();
        }
        long first = application.stages().stream()
                .mapToLong(stage -> stage.submitted() > 0 ? stage.submitted() : first(stage.tasks()))
                .filter(time -> time > 0)
                .min()
                .orElse(0);
        return first == Long.MAX_VALUE ? 0 : first;
    }

    private static long end(ApplicationLog application) {
        if (application.ended() > 0) {
            return application.ended();
        }
        return application.stages().stream()
                .mapToLong(stage -> stage.completed() > 0 ? stage.completed() : last(stage.tasks()))
                .max()
                .orElse(0);
    }

    private static long first(TaskTable tasks) {
        long first = Long.MAX_VALUE;
        for (int row = 0; row < tasks.rows(); row++) {
            first = Math.min(first, tasks.get(row, Measure.LAUNCHED));
        }
        return tasks.rows() == 0 ? 0 : first;
    }

    private static long last(TaskTable tasks) {
        long last = 0;
        for (int row = 0; row < tasks.rows(); row++) {
            last = Math.max(last, tasks.get(row, Measure.FINISHED));
        }
        return last;
    }
}
