package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.replay.TimePart;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The first sentence about an application: its failure, or else its largest finding. Stateless. */
final class Headline {

    private Headline() {}

    /** Returns the headline of an application that did not fail. */
    static String of(List<Finding> findings, List<StageVerdict> stages, int idleStages, Timeline timeline) {
        if (stages.isEmpty()) {
            return idleStages == 0 ? "No tasks ran." : "No task finished.";
        }
        if (findings.isEmpty()) {
            return "No significant bottleneck" + remark(stages, timeline) + ".";
        }
        Finding first = findings.get(0);
        String of = " of " + Words.time(timeline.millis());
        if (first.kind() == FindingKind.DRIVER_TIME) {
            return "Driver time: no stage ran for " + Words.time(timeline.withoutStages()) + of + ", of which "
                    + Words.time(first.millis()) + " could be saved.";
        }
        return first.title()
                + (first.savingMillis().isEmpty()
                        ? "; the log does not record how much time it costs."
                        : ": " + Words.time(first.millis()) + of + " could be saved.");
    }

    private static String remark(List<StageVerdict> stages, Timeline timeline) {
        Optional<StageVerdict> skewed = stages.stream()
                .filter(stage -> stage.stageClass() == StageClass.DATA_SKEW)
                .max(Comparator.comparingLong(StageVerdict::skewMillis));
        String skew = skewed.map(stage -> "; data skew in stage " + stage.label() + inParentheses(stage.subject())
                        + " costs little on " + Words.plural(stage.cores(), "core"))
                .orElse("");
        long waiting = timeline.millis() - timeline.activeMillis();
        String what = timeline.millis(TimePart.IDLE) > 0 ? "the session was idle or starting for " : "start-up took ";
        return skew
                + (2 * waiting > timeline.millis()
                        ? "; " + what + Words.time(waiting) + " of " + Words.time(timeline.millis())
                        : "");
    }

    /** Returns a blank and the text in parentheses; nothing for an empty text. */
    static String inParentheses(String text) {
        return text.isEmpty() ? "" : " (" + Words.cut(text) + ")";
    }
}
