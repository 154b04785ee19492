package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlans;
import io.evenkeel.internal.skew.diagnosis.replay.Replay;
import io.evenkeel.internal.skew.diagnosis.replay.StageLoad;
import io.evenkeel.internal.skew.diagnosis.replay.TimePart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How an application ended, what cost it time, and its headline.
 *
 * @param findings the failure first, then the largest saving first
 * @param savingMillis of all findings together
 * @param repairs by part of the timeline, the stages as they would be without its findings
 */
record Conclusion(
        Outcome outcome,
        Optional<Failure> failure,
        List<Finding> findings,
        long savingMillis,
        Map<TimePart, Map<StageLoad, StageLoad>> repairs,
        String headline,
        Severity severity) {

    static Conclusion of(
            ApplicationLog application,
            List<JudgedStage> stages,
            StagePlans plans,
            Replay replay,
            Timeline timeline,
            List<Repeat> repeats,
            List<Observation> observations,
            Remedies remedies) {
        FailureSearch search = new FailureSearch(application, stages, plans);
        Optional<Failure> failure = search.find();
        List<Integer> aborted = failure.map(Failure::stages).orElse(List.of());
        Findings collector = new Findings(replay, timeline, remedies);
        stages.forEach(stage -> collector.addStage(
                stage,
                aborted.contains(stage.verdict().stageId())
                        || (failure.isPresent()
                                && stage.verdict().tasks().failed() == 0
                                && !stage.verdict().failureReason().isEmpty())));
        collector.addRepeats(repeats);
        List<Finding> findings = new ArrayList<>(stages.isEmpty() ? List.of() : collector.finish(observations));
        long saving = collector.savingMillis();
        List<StageVerdict> verdicts = stages.stream().map(JudgedStage::verdict).toList();
        Severity severity = Severity.of(
                !findings.isEmpty() || verdicts.stream().anyMatch(StageVerdict::isFinding), saving, timeline.millis());
        if (failure.isPresent()) {
            Failure found = failure.get();
            Optional<StageFacts> facts = stages.stream()
                    .filter(stage -> aborted.contains(stage.verdict().stageId()))
                    .map(JudgedStage::facts)
                    .reduce((first, last) -> last);
            findings.add(
                    0,
                    new Finding(
                            FindingKind.FAILED,
                            FindingKind.FAILED.label() + (aborted.isEmpty() ? "" : " in " + Words.stages(aborted)),
                            found.error(),
                            OptionalLong.empty(),
                            aborted,
                            Optional.empty(),
                            remedies.of(found, facts)));
            Severity least = found.outcome() == Outcome.CONTINUED_AFTER_FAILURE ? Severity.MODERATE : Severity.SEVERE;
            return new Conclusion(
                    found.outcome(),
                    failure,
                    findings,
                    saving,
                    collector.repairs(),
                    found.headline(),
                    severity.atLeast(least));
        }
        String headline = Headline.of(findings, verdicts, application.stages().size() - stages.size(), timeline);
        boolean isLive = application.quality().bytes() == 0;
        if (!application.endSeen() && !isLive) {
            Optional<JudgedStage> running = search.running();
            headline = "The application was killed or is still running: its log ends "
                    + running.map(stage -> "during stage " + stage.verdict().label())
                            .orElse("early") + ". " + headline;
            severity = running.isPresent() ? severity.atLeast(Severity.MODERATE) : severity;
        }
        return new Conclusion(
                application.endSeen() ? Outcome.SUCCEEDED : Outcome.INCOMPLETE,
                failure,
                findings,
                saving,
                collector.repairs(),
                headline,
                severity);
    }
}
