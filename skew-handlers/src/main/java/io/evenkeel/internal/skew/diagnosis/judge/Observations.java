package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.FailedTask;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.plan.OperatorKind;
import io.evenkeel.internal.skew.diagnosis.replay.Replay;
import io.evenkeel.internal.skew.diagnosis.replay.StageLoad;
import io.evenkeel.internal.skew.diagnosis.replay.TimePart;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds waste and faults in an application that the stage classes do not cover. Confined to one thread. */
final class Observations {

    private static final int MAX_OF_A_KIND = 5;
    private static final long MIN_SOURCE_BYTES = 32 << 20;
    private static final long MIN_RECOMPUTED_MILLIS = 1_000;
    private static final double MIN_RECOMPUTED_SHARE = 0.02;

    private final ApplicationLog application;
    private final List<JudgedStage> stages;
    private final Replay replay;
    private final List<StageVerdict> verdicts;
    private final List<Observation> found = new ArrayList<>();

    private Observations(ApplicationLog application, List<JudgedStage> stages, Replay replay) {
        this.application = application;
        this.stages = stages;
        this.replay = replay;
        this.verdicts = stages.stream().map(JudgedStage::verdict).toList();
    }

    static List<Observation> of(
            ApplicationLog application,
            List<JudgedStage> stages,
            List<Repeat> repeats,
            Replay replay,
            Cluster cluster) {
        Observations observations = new Observations(application, stages, replay);
        observations.addFailures();
        observations.addMemoryDeaths();
        observations.addRepeats(repeats, cluster);
        observations.addSourcesReadTwice();
        observations.found.addAll(Waste.of(application, stages, replay, cluster));
        observations.addGroupByKey();
        observations.addPlanChanges();
        observations.found.sort(Comparator.comparingLong(Observation::millis).reversed());
        return observations.found;
    }

    private void addRepeats(List<Repeat> repeats, Cluster cluster) {
        repeats.stream()
                .map(repeat -> new Observation(
                        ObservationKind.RECOMPUTED,
                        repeat.text() + "; persist it before the first action",
                        replay.saving(repeat.cached()),
                        repeat.stageIds()))
                .filter(each -> each.millis() == 0
                        || each.millis()
                                >= Math.max(MIN_RECOMPUTED_MILLIS, MIN_RECOMPUTED_SHARE * cluster.lifeMillis()))
                .sorted(Comparator.comparingLong(Observation::millis).reversed())
                .limit(MAX_OF_A_KIND)
                .forEach(found::add);
    }

    private void addSourcesReadTwice() {
        Map<String, TreeSet<Integer>> stagesOf = new LinkedHashMap<>();
        for (JudgedStage stage : stages) {
            StageLog log = stage.facts().stage();
            boolean isReported = found.stream()
                    .anyMatch(each -> each.kind() == ObservationKind.RECOMPUTED
                            && each.stages().contains(log.id()));
            if (!isReported
                    && !stage.verdict().plan().streaming()
                    && stage.facts().tasks().sum(Measure.INPUT_BYTES) >= MIN_SOURCE_BYTES
                    && log.rdds().stream().noneMatch(RddInfo::persisted)) {
                Stream<String> ofRdds = log.rdds().stream()
                        .filter(rdd -> rdd.parents().isEmpty() && rdd.name().contains("/"))
                        .map(RddInfo::name);
                Stream.concat(ofRdds, stage.verdict().plan().files().stream())
                        .forEach(source -> stagesOf.computeIfAbsent(source, key -> new TreeSet<>())
                                .add(log.id()));
            }
        }
        stagesOf.entrySet().stream()
                .filter(source -> source.getValue().size() > 1)
                .limit(MAX_OF_A_KIND)
                .forEach(source -> found.add(new Observation(
                        ObservationKind.SOURCE_READ_TWICE,
                        source.getKey() + " is read by " + source.getValue().size()
                                + " stages; read it once and persist what they share",
                        0,
                        List.copyOf(source.getValue()))));
    }

    private void addFailures() {
        int failed = 0;
        int killed = 0;
        int speculative = 0;
        int wins = 0;
        Map<String, Integer> reasons = new LinkedHashMap<>();
        TreeSet<Integer> ids = new TreeSet<>();
        for (StageLog stage : application.stages()) {
            failed += stage.count(TaskOutcome.FAILED);
            killed += stage.count(TaskOutcome.KILLED);
            speculative += stage.speculative();
            wins += stage.speculativeWins();
            for (FailedTask task : stage.failures()) {
                ids.add(stage.id());
                reasons.merge(task.problem(), 1, Integer::sum);
            }
        }
        if (failed + killed > 0) {
            String most = reasons.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey)
                    .orElse("");
            String text = Words.plural(failed, "attempt") + " failed and " + killed + (killed == 1 ? " was" : " were")
                    + " killed" + (most.isEmpty() ? "" : ". Most frequent error: " + most);
            Map<StageLoad, StageLoad> changes = new HashMap<>();
            stages.stream()
                    .map(JudgedStage::load)
                    .filter(load -> load.lostMillis() > 0)
                    .forEach(load -> changes.put(load, load.without(TimePart.FAILED_ATTEMPTS)));
            found.add(new Observation(ObservationKind.FAILED_ATTEMPTS, text, replay.saving(changes), List.copyOf(ids)));
        }
        if (speculative > 0) {
            found.add(new Observation(
                    ObservationKind.SPECULATIVE_COPIES,
                    Words.plural(speculative, "speculative copy").replace("copys", "copies") + " ran; "
                            + (wins == 0 ? "none" : Integer.toString(wins)) + " finished before the original attempt",
                    0,
                    List.of()));
        }
    }

    private void addPlanChanges() {
        application.planChanges().stream()
                .filter(change -> change.rule().isEmpty())
                .limit(MAX_OF_A_KIND)
                .forEach(skew -> found.add(new Observation(
                        ObservationKind.SKEW_REMAINS,
                        "stage " + skew.stageId() + " stays skewed, since " + skew.reason() + ": " + skew.change(),
                        0,
                        List.of(skew.stageId()))));
        application.planChanges().stream()
                .filter(change -> !change.rule().isEmpty())
                .limit(MAX_OF_A_KIND)
                .forEach(change -> {
                    String reason = change.reason().isEmpty() ? "" : ", since " + change.reason();
                    found.add(new Observation(
                            ObservationKind.PLAN_ADAPTED,
                            "at run time, " + change.rule() + " changed stage " + change.stageId() + ": "
                                    + change.change() + reason,
                            0,
                            List.of(change.stageId())));
                });
    }

    private void addMemoryDeaths() {
        int said = 0;
        for (JudgedStage stage : stages) {
            List<FailedTask> died = stage.facts().stage().failures().stream()
                    .filter(FailedTask::outOfMemory)
                    .toList();
            if (!died.isEmpty() && said++ < MAX_OF_A_KIND) {
                // An aborted stage is judged by the same task as its failure, so that the two agree.
                FailedTask task = FailureChain.fatalTask(stage)
                        .filter(fatal ->
                                fatal.outOfMemory() && !stage.facts().stage().succeeded())
                        .orElseGet(() -> Collections.max(died, Comparator.comparingLong(FailedTask::bytes)));
                String text = "stage " + stage.verdict().label() + ": " + Words.plural(died.size(), "attempt")
                        + " ran out of memory; "
                        + FailedData.of(application, stage.facts(), task).evidence();
                found.add(new Observation(
                        ObservationKind.OUT_OF_MEMORY,
                        text,
                        0,
                        List.of(stage.verdict().stageId())));
            }
        }
    }

    private void addGroupByKey() {
        int said = 0;
        for (StageVerdict stage : verdicts) {
            boolean grouped = stage.plan().kind() == OperatorKind.GROUP_BY_KEY
                    && !stage.plan().sql()
                    && !stage.plan().parents().isEmpty();
            if (grouped && stage.stageClass() != StageClass.DATA_SKEW && said++ < MAX_OF_A_KIND) {
                found.add(new Observation(
                        ObservationKind.GROUP_BY_KEY,
                        "stage " + stage.label() + " groups by key; if the groups are only reduced afterwards,"
                                + " reduceByKey or aggregateByKey shuffles less",
                        0,
                        List.of(stage.stageId())));
            }
        }
    }
}
