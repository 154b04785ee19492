package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import io.evenkeel.internal.skew.diagnosis.plan.WindowText;
import java.util.regex.Pattern;

/** Determines whether the skew extension for Spark SQL covers a skewed stage, as far as the log shows. Immutable. */
final class ExtensionAdvice {

    private static final String EXTENSION = "io.evenkeel.spark.SkewExtension";
    private static final String FLAGS = "--jars evenkeel-spark-VERSION.jar --conf spark.sql.extensions=";

    private static final Pattern SUPPORTED_SPARK = Pattern.compile("(3\\.[45]|4\\.[0-3])\\..*");
    private static final Pattern SUPPORTED_FUNCTION = Pattern.compile(
            "(row_number|rank|dense_rank|percent_rank|cume_dist|ntile|lag|lead|count|sum|min|max|avg)\\(.*");
    private static final Pattern MOVING_FRAME =
            Pattern.compile("\\d+ (PRECEDING|FOLLOWING)|BETWEEN CURRENT ROW|yourBound");

    /** The name of a window function's column, and the comma before the next function. */
    private static final Pattern COLUMN_NAME =
            Pattern.compile("(?<=\\) AS ).*?#\\d+L?, (?=.* windowspecdefinition\\()");

    private final ApplicationLog application;

    ExtensionAdvice(ApplicationLog application) {
        this.application = application;
    }

    /** Returns the options of {@code spark-submit} that split the stage's hot keys; empty if there are none. */
    String flags(StagePlan plan, DataSide side) {
        String others = application.setting("spark.sql.extensions").orElse("");
        boolean canRun = plan.sql()
                && !plan.streaming()
                && application.engineVersion().isEmpty()
                && SUPPORTED_SPARK.matcher(application.sparkVersion()).matches()
                && !application.setting("spark.sql.adaptive.enabled").orElse("").equalsIgnoreCase("false")
                && !others.contains(EXTENSION);
        boolean isOfKey = side == DataSide.MADE ? plan.kind().isJoin() : side != DataSide.KEPT;
        return canRun && isOfKey && !plan.parents().isEmpty() && covers(plan)
                ? FLAGS + (others.isBlank() ? "" : others + ",") + EXTENSION
                : "";
    }

    private static boolean covers(StagePlan plan) {
        return switch (plan.kind()) {
            case JOIN, FULL_OUTER_JOIN -> plan.operator().matches("(SortMerge|ShuffledHash)Join.*");
            case SORT -> true;
            case WINDOW ->
                COLUMN_NAME
                        .splitAsStream(plan.detail().replaceFirst("^Window \\[", ""))
                        .allMatch(function -> covers(WindowText.of("Window [" + function)));
            case GROUP_BY_KEY, AGGREGATION, REPARTITION, EXPLODE, SCAN, OTHER -> false;
        };
    }

    private static boolean covers(WindowText window) {
        return SUPPORTED_FUNCTION.matcher(window.function()).matches()
                && !MOVING_FRAME.matcher(window.clauses()).find()
                && !(window.function().startsWith("avg(") && window.clauses().contains("ORDER BY"));
    }
}
