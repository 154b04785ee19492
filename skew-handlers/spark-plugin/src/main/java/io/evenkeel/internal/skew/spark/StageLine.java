package io.evenkeel.internal.skew.spark;

import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.ShuffleLog;
import io.evenkeel.internal.skew.diagnosis.log.SqlExecution;
import io.evenkeel.internal.skew.diagnosis.report.HotKeyLine;
import io.evenkeel.internal.skew.diagnosis.report.KeyText;
import java.util.stream.Collectors;

/** Log messages for one stage: its hot keys, their origin, their cost and the remedy. Stateless. */
final class StageLine {

    private static final int KEYS = 3;
    private static final int KEY_CHARACTERS = 50;
    private static final int PLACE_CHARACTERS = 120;

    private StageLine() {}

    /**
     * Returns a stage's call site. Spark 4 names a query's stages after an internal thread, and the query after the
     * user's code.
     */
    static String place(ApplicationLog application, int stageId, String name) {
        if (!name.contains("withThreadLocalCaptured")) {
            return name;
        }
        return application.jobs().stream()
                .filter(job -> job.stages().contains(stageId))
                .findFirst()
                .flatMap(job -> application.sqlExecution(job.sqlExecution()))
                .map(SqlExecution::description)
                .orElse(name);
    }

    /** Returns the message for the shuffle output of a stage that just completed. */
    static String of(int stageId, String name, ShuffleLog shuffle) {
        String keys = shuffle.hotKeys().stream()
                .limit(KEYS)
                .map(key -> "key " + KeyText.line(key.key(), KEY_CHARACTERS) + " has about "
                        + Words.percent((key.atLeast() + key.atMost()) / 2.0 / shuffle.records()))
                .collect(Collectors.joining(", "));
        return "Stage " + stageId + ", " + KeyText.line(name, PLACE_CHARACTERS) + ", has shuffled "
                + Words.count(shuffle.records()) + " rows: " + keys;
    }

    /** Returns the message for the cost of a stage that read hot keys. */
    static String of(StageVerdict stage) {
        return HotKeyLine.of(stage) + ". Its longest task took "
                + Words.time(stage.skewMillis()) + " more than the median"
                + (stage.savesTime() ? "; even tasks would save " + Words.time(stage.recoverableMillis()) : "") + "."
                + stage.remedy()
                        .map(remedy -> remedy.extensionFlags().isEmpty() ? remedy.title() : remedy.extensionFlags())
                        .map(title -> " What helps: " + title + ".")
                        .orElse("");
    }
}
