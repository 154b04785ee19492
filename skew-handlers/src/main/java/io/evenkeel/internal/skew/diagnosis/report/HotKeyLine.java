package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.event.PlainText;
import io.evenkeel.internal.skew.diagnosis.judge.HotKey;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import java.util.stream.Collectors;

/** A stage and the hot keys that it reads, in a line. Stateless. */
public final class HotKeyLine {

    private static final int KEYS = 3;
    private static final int KEY_CHARACTERS = 50;
    private static final int PLACE_CHARACTERS = 120;

    private HotKeyLine() {}

    /**
     * Returns the stage with its operator and the line of the program, as far as they are known, and its hottest keys.
     */
    public static String of(StageVerdict stage) {
        StagePlan plan = stage.plan();
        String what = plan.detail().isEmpty() ? plan.operator() : plan.detail();
        return "Stage " + stage.label()
                + (what.isEmpty() ? "" : ", " + PlainText.line(what, PLACE_CHARACTERS))
                + (plan.callSite().isEmpty() ? "" : ", at " + PlainText.line(plan.callSite(), PLACE_CHARACTERS)) + ": "
                + stage.hotKeys().stream().limit(KEYS).map(HotKeyLine::key).collect(Collectors.joining(", "));
    }

    private static String key(HotKey key) {
        return "key " + PlainText.line(key.key(), KEY_CHARACTERS) + " has " + key.share() + " of the rows";
    }
}
