package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import java.util.Locale;

/** The language of a job, in which its advice is written. */
public enum Language {
    EVENKEEL("Evenkeel"),
    PYTHON("PySpark"),
    SCALA("Scala"),
    JAVA("Java"),
    SQL("Spark SQL");

    private final String label;

    Language(String label) {
        this.label = label;
    }

    /** Detects the language from the settings and the call sites. */
    static Language of(ApplicationLog application) {
        if (!application.engineVersion().isEmpty()) {
            return EVENKEEL;
        }
        // PySpark sets the first, in Python's spelling.
        if (application.setting("spark.rdd.compress").orElse("").equals("True")
                || application.setting("spark.yarn.isPython").isPresent()) {
            return PYTHON;
        }
        Language found = SCALA;
        for (StageLog stage : application.stages()) {
            if (stage.name().contains(".py:") || stage.details().contains("py4j.")) {
                return PYTHON;
            }
            if (stage.details().contains(".thriftserver.")) {
                return SQL;
            }
            found = StagePlans.lineOf(stage.name()).contains(".java:") ? JAVA : found;
        }
        boolean javaQuery = application.sqlExecutions().stream()
                .anyMatch(query -> StagePlans.lineOf(query.description()).contains(".java:"));
        return javaQuery ? JAVA : found;
    }

    /** Returns its name in JSON. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String label() {
        return label;
    }
}
