package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Failure;
import io.evenkeel.internal.skew.diagnosis.judge.Finding;
import io.evenkeel.internal.skew.diagnosis.judge.Remedy;
import io.evenkeel.internal.skew.diagnosis.judge.StageClass;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sentences that the text report and the HTML report share. Stateless. */
final class FindingText {

    private static final double OVERLAP_SHARE = 0.05;

    private FindingText() {}

    /** Returns the title of a finding with its saving. */
    static String title(Finding finding) {
        return finding.title() + (finding.savingMillis().isPresent() ? ": " + Words.time(finding.millis()) : "");
    }

    static final String EXTENSION_TITLE = "Add Evenkeel's skew extension to the job";

    static final String EXTENSION_REASON =
            "It splits the hot key over many tasks, with no change to the code. The order of"
                    + " rows can change. If it keeps Spark's plan, its log line says why, and the following advice applies.";

    /** Returns a remedy in a few words; empty if it can change more than the order of rows, which needs its whole warning. */
    static Optional<String> summary(Remedy remedy) {
        if (!remedy.extensionFlags().isEmpty()) {
            return Optional.of("(can change the row order) " + EXTENSION_TITLE);
        }
        return remedy.keepsRows()
                ? Optional.of((remedy.warning().isEmpty() ? "" : "(can change the row order) ") + remedy.title())
                : Optional.empty();
    }

    /** Returns a sentence if the savings of the findings do not add up, and so exceed their parts of the bar. */
    static Optional<String> overlap(ApplicationVerdict application) {
        long sum = application.findings().stream().mapToLong(Finding::millis).sum();
        long together = application.recoverableMillis();
        return sum - together > OVERLAP_SHARE * sum
                ? Optional.of("The findings overlap: together they save at least " + Words.time(together)
                        + ". The bar counts shared time once.")
                : Optional.empty();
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
                            .flatMap(FindingText::summary)
                            .map(summary -> " If it grows: " + summary + ".")
                            .orElse(""));
        });
        return lines;
    }
}
