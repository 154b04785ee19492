package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ErrorText;
import io.evenkeel.internal.skew.diagnosis.log.FailedTask;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.replay.Replay;
import io.evenkeel.internal.skew.diagnosis.replay.StageLoad;
import io.evenkeel.internal.skew.diagnosis.replay.TimePart;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects the causes of lost time. Each cause is a change of stages; similar ones are grouped, the replay prices each group, and
 * those that matter become findings. Confined to one thread.
 */
final class Findings {

    private static final long MIN_MILLIS = 1_000;
    private static final double MIN_SHARE = 0.1;

    /** Noise explains neither a cause that costs this long nor data skew, so these matter from a smaller share on. */
    private static final long LONG_MILLIS = 10_000;

    private static final double LONG_MIN_SHARE = 0.05;

    /** A busy machine delays single tasks by this much. */
    private static final long NOISE_MILLIS = 2_000;

    /** GC time and fetch wait are normal up to this share of a stage. */
    private static final double NORMAL_SHARE = 0.2;

    /** Executors normally take this long to register, and a new JVM to grow its heap. */
    private static final long WARM_UP_MILLIS = 5_000;

    private final Replay replay;
    private final Timeline timeline;
    private final Remedies remedies;
    private final Map<String, List<Cause>> groups = new LinkedHashMap<>();
    private final List<Finding> found = new ArrayList<>();

    /** The stages without the causes that became findings. */
    private final Map<StageLoad, StageLoad> repaired = new HashMap<>();

    private final Map<TimePart, Map<StageLoad, StageLoad>> repairs = new EnumMap<>(TimePart.class);

    private long outsideStages;

    /** A cause in one stage, with the stage as it would be without it. */
    private record Cause(FindingKind kind, JudgedStage stage, StageLoad after, String text, String callSite) {
        Cause(FindingKind kind, JudgedStage stage, StageLoad after, String text) {
            this(kind, stage, after, text, "");
        }

        long millisAlone() {
            return stage.load().millisAlone() - after.millisAlone();
        }
    }

    Findings(Replay replay, Timeline timeline, Remedies remedies) {
        this.replay = replay;
        this.timeline = timeline;
        this.remedies = remedies;
    }

    /** Adds the causes of one stage. Those of an aborted stage are part of its failure. */
    void addStage(JudgedStage stage, boolean aborted) {
        StageVerdict verdict = stage.verdict();
        StageLoad load = stage.load();
        if (verdict.isFinding() && (!aborted || verdict.stageClass() == StageClass.DATA_SKEW)) {
            String similar = verdict.stragglerCause()
                    + verdict.plan().operator()
                    + verdict.plan().partitioning().keys()
                    + verdict.remedy().map(Remedy::kind);
            add(
                    similar,
                    new Cause(
                            FindingKind.valueOf(verdict.stageClass().name()),
                            stage,
                            stage.finding().after(),
                            verdict.explanation()));
        }
        if (!aborted && load.lostMillis() > 0) {
            boolean copied = verdict.tasks().failed() == 0 && verdict.tasks().speculative() > 0;
            add(
                    "attempts",
                    new Cause(
                            copied ? FindingKind.STRAGGLER : FindingKind.FAILED_ATTEMPTS,
                            stage,
                            load.without(TimePart.FAILED_ATTEMPTS),
                            attempts(stage, copied)));
        }
        if (!verdict.stragglerCause().equals(Optional.of(StragglerCause.GARBAGE_COLLECTION))) {
            addWait(stage, FindingKind.GARBAGE_COLLECTION, TimePart.GARBAGE_COLLECTION, Measure.GC_MILLIS);
        }
        if (!verdict.stragglerCause().equals(Optional.of(StragglerCause.FETCH_WAIT))) {
            addWait(stage, FindingKind.FETCH_WAIT, TimePart.FETCH_WAIT, Measure.FETCH_WAIT_MILLIS);
        }
    }

    void addRepeats(List<Repeat> repeats) {
        for (Repeat repeat : repeats) {
            for (JudgedStage stage : repeat.stages()) {
                add(
                        "",
                        new Cause(
                                FindingKind.RECOMPUTED,
                                stage,
                                repeat.cached().getOrDefault(stage.load(), stage.load()),
                                repeat.text(),
                                repeat.callSite()));
            }
        }
    }

    /** Returns the findings, largest saving first. Call it once, after all stages were added. */
    List<Finding> finish(List<Observation> observations) {
        Map<FindingKind, List<Cause>> byKind =
                groups.values().stream().flatMap(List::stream).collect(Collectors.groupingBy(Cause::kind));
        Set<FindingKind> significant = byKind.keySet().stream()
                .filter(kind -> matters(kind, byKind.getOrDefault(kind, List.of())))
                .collect(Collectors.toSet());
        for (List<Cause> group : groups.values()) {
            if (significant.contains(group.get(0).kind())) {
                addGroup(group);
            }
        }
        addOutside(DriverTime.find(timeline, remedies));
        addOutside(waitingForExecutors());
        for (ObservationKind kind : List.of(
                ObservationKind.LARGE_BROADCAST,
                ObservationKind.SMALL_FILES_READ,
                ObservationKind.SMALL_FILES_WRITTEN)) {
            FindingKind same = FindingKind.valueOf(kind.name());
            observations.stream()
                    .filter(each -> each.kind() == kind)
                    .findFirst()
                    .ifPresent(each -> found.add(new Finding(
                            same,
                            same.label() + (each.stages().isEmpty() ? "" : " in " + Words.stages(each.stages())),
                            each.text(),
                            OptionalLong.empty(),
                            each.stages(),
                            Optional.empty(),
                            Optional.empty())));
        }
        found.sort(Comparator.comparingLong(Finding::millis).reversed());
        return found;
    }

    /** Returns what all findings save together. Of several causes in one stage, the largest counts. */
    long savingMillis() {
        return replay.saving(repaired) + outsideStages;
    }

    /** Returns the stages without the findings, by the part of the timeline that shows their saving. */
    Map<TimePart, Map<StageLoad, StageLoad>> repairs() {
        return repairs;
    }

    /** Returns the part for a kind of finding; empty if the timeline measures it without the finding. */
    private static Optional<TimePart> part(FindingKind kind) {
        return switch (kind) {
            case RECOMPUTED -> Optional.of(TimePart.RECOMPUTED);
            case NESTED_LOOP_JOIN -> Optional.of(TimePart.NESTED_LOOPS);
            case STRAGGLER -> Optional.of(TimePart.STRAGGLERS);
            case DATA_SKEW, TOO_FEW_TASKS, SINGLE_MERGE -> Optional.of(TimePart.IMBALANCE);
            case TOO_MANY_TASKS, LOCALITY_WAIT -> Optional.of(TimePart.SCHEDULING);
            default -> Optional.empty();
        };
    }

    private void add(String similar, Cause cause) {
        groups.computeIfAbsent(cause.kind() + similar, key -> new ArrayList<>()).add(cause);
    }

    private void addWait(JudgedStage stage, FindingKind kind, TimePart part, Measure measure) {
        double share = stage.facts().tasks().sum(measure)
                / Math.max(1, stage.verdict().durations().sum());
        if (share >= NORMAL_SHARE) {
            add(
                    "",
                    new Cause(
                            kind,
                            stage,
                            stage.load().without(part),
                            part.label() + " is " + Words.percent(Math.min(1, share)) + " of the task time"));
        }
    }

    private static String attempts(JudgedStage stage, boolean copied) {
        String time = Words.time(stage.load().lostMillis());
        List<FailedTask> failures = stage.facts().stage().failures();
        if (failures.isEmpty()) {
            return copied
                    ? "slow attempts ran for " + time + " before speculative copies replaced them"
                    : "tasks ran for " + time
                            + (stage.verdict().attempt() > 0
                                    ? " to restore lost shuffle output"
                                    : " in attempts that were killed");
        }
        ErrorText error = failures.get(0).error();
        List<Integer> partitions =
                failures.stream().map(FailedTask::index).distinct().sorted().toList();
        return Words.plural(stage.verdict().tasks().failed(), "attempt")
                + (partitions.size() == 1 ? " of partition " : " of partitions ") + Words.list(partitions)
                + " failed and lost " + time + "; the first error is " + error.rootCause()
                + (error.userFrame().isEmpty() ? "" : " at " + error.userFrame());
    }

    private boolean matters(FindingKind kind, List<Cause> causes) {
        long millis = kind == FindingKind.SPILL
                ? causes.stream()
                        .mapToLong(cause -> cause.stage().verdict().millis())
                        .sum()
                : replay.saving(changes(causes));
        boolean waits = kind == FindingKind.GARBAGE_COLLECTION || kind == FindingKind.FETCH_WAIT;
        return millis
                        >= (waits
                                ? WARM_UP_MILLIS
                                : kind == FindingKind.STRAGGLER || kind == FindingKind.FAILED_ATTEMPTS
                                        ? NOISE_MILLIS
                                        : MIN_MILLIS)
                && (kind == FindingKind.DATA_SKEW
                        ? millis >= LONG_MIN_SHARE * timeline.activeMillis()
                        : isLargeShare(millis));
    }

    private boolean isLargeShare(long millis) {
        return millis >= (millis >= LONG_MILLIS ? LONG_MIN_SHARE : MIN_SHARE) * timeline.activeMillis();
    }

    private static Map<StageLoad, StageLoad> changes(List<Cause> causes) {
        Map<StageLoad, StageLoad> changes = new HashMap<>();
        causes.forEach(cause -> changes.merge(cause.stage().load(), cause.after(), Findings::shorter));
        return changes;
    }

    private static StageLoad shorter(StageLoad one, StageLoad other) {
        return one.millisAlone() <= other.millisAlone() ? one : other;
    }

    private void addGroup(List<Cause> group) {
        Map<StageLoad, StageLoad> changes = changes(group);
        long saving = replay.saving(changes);
        Cause worst = Collections.max(group, Comparator.comparingLong(Cause::millisAlone));
        FindingKind kind = worst.kind();
        if (kind != FindingKind.SPILL && saving * 100 < timeline.activeMillis()) {
            return;
        }
        changes.forEach((before, after) -> repaired.merge(before, after, Findings::shorter));
        part(kind)
                .map(part -> repairs.computeIfAbsent(part, key -> new HashMap<>()))
                .ifPresent(
                        stages -> changes.forEach((before, after) -> stages.merge(before, after, Findings::shorter)));
        StageVerdict stage = worst.stage().verdict();
        List<Integer> ids = group.stream()
                .map(cause -> cause.stage().verdict().stageId())
                .distinct()
                .sorted()
                .toList();
        boolean isClass = stage.isFinding() && worst.text().equals(stage.explanation());
        boolean several = ids.size() > 1 && kind != FindingKind.RECOMPUTED;
        found.add(new Finding(
                kind,
                kind.label() + " in " + Words.stages(ids)
                        + Headline.inParentheses(isClass || !several ? stage.subject() : ""),
                (several ? "in stage " + stage.label() + ", " : "") + worst.text(),
                kind == FindingKind.SPILL ? OptionalLong.empty() : OptionalLong.of(saving),
                ids,
                isClass ? Optional.of(stage) : Optional.empty(),
                isClass
                        ? stage.remedy().map(remedy -> remedy.withSaving(saving))
                        : remedies.of(kind, worst.stage().facts(), worst.callSite(), saving)));
    }

    private Optional<Finding> waitingForExecutors() {
        long millis = timeline.millis(TimePart.WAITING_FOR_EXECUTORS);
        FindingKind kind = FindingKind.WAITING_FOR_EXECUTORS;
        return millis < WARM_UP_MILLIS || !isLargeShare(millis)
                ? Optional.empty()
                : Optional.of(new Finding(
                        kind,
                        kind.label(),
                        "stages had been submitted for " + Words.time(millis)
                                + " while the application had no executor",
                        OptionalLong.of(millis),
                        List.of(),
                        Optional.empty(),
                        Optional.of(remedies.general("no-executors", millis))));
    }

    /** No task runs during such a cause, so removing it moves all later stages forward by its length. */
    private void addOutside(Optional<Finding> finding) {
        finding.ifPresent(found::add);
        outsideStages += finding.map(Finding::millis).orElse(0L);
    }
}
