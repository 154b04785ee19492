package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Failure;
import io.evenkeel.internal.skew.diagnosis.judge.Finding;
import io.evenkeel.internal.skew.diagnosis.judge.StageClass;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sentences that the text report and the HTML report share. Stateless. */
final class FindingText {

    private FindingText() {}

    /** Returns the title of a finding with its saving. */
    static String title(Finding finding) {
        return finding.title() + (finding.savingMillis().isPresent() ? ": " + Words.time(finding.millis()) : "");
    }

    /** Returns the operator with its arguments, and the call site; may be empty. */
    static String origin(StageVerdict stage) {
        StagePlan plan = stage.plan();
        String operator = stage.stageClass() == StageClass.NESTED_LOOP_JOIN
                ? stage.subject()
                : Words.cut(plan.mainStep()
                        .map(PlanNode::text)
                        .orElse(plan.detail())
                        .replaceAll("#\\d+L?", ""));
        return operator.isEmpty() ? "" : operator + (plan.callSite().isEmpty() ? "" : " at " + plan.callSite());
    }

    /** Returns the sentences on a failure that follow its chain. */
    static List<String> remarks(Failure failure) {
        return Stream.of(
                        failure.userFrame().isEmpty() ? "" : "In your code: " + failure.userFrame(),
                        Words.sentence(failure.skewEvidence()))
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** Returns one line for each class of stages that costs too little for a finding. */
    static List<String> minor(ApplicationVerdict application) {
        Map<StageClass, List<StageVerdict>> byClass = application.minorStages().stream()
                .collect(Collectors.groupingBy(StageVerdict::stageClass, LinkedHashMap::new, Collectors.toList()));
        List<String> lines = new ArrayList<>();
        byClass.forEach((stageClass, stages) -> {
            StageVerdict worst = stages.get(0);
            lines.add("Minor: " + stageClass.label() + " in "
                    + Words.stages(stages.stream()
                            .map(StageVerdict::stageId)
                            .distinct()
                            .sorted()
                            .toList())
                    + (stages.size() > 1 ? "; in stage " + worst.label() + ", " : ": ") + worst.explanation() + "."
                    + worst.remedy()
                            .filter(remedy -> remedy.warning().isEmpty())
                            .map(remedy -> " If it grows: " + remedy.title() + ".")
                            .orElse(""));
        });
        return lines;
    }
}
