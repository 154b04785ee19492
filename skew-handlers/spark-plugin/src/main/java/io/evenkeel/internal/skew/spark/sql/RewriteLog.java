package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.record.RowText;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.report.KeyText;
import io.evenkeel.internal.skew.spark.RewriteEvent;
import io.evenkeel.internal.skew.spark.Surprise;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.spark.SparkContext;
import org.apache.spark.sql.catalyst.CatalystTypeConverters;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.types.DataType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs which rewrites the extension applied and which it declined. Stateless. */
final class RewriteLog {

    private static final int LOGGED_KEYS = 3;
    private static final int KEY_CHARACTERS = 50;

    private RewriteLog() {}

    static Logger logger() {
        return LoggerFactory.getLogger("io.evenkeel.spark.SkewExtension");
    }

    /** Logs a rewrite as a warning, the lowest level that PySpark shows by default, and posts it for the report. */
    static void rewritten(Region region, SplitPlan plan, ExtensionSettings settings, SparkContext context) {
        String keys = plan.keys().stream()
                .limit(LOGGED_KEYS)
                .map(key -> "key " + text(key.key(), region.keyTypes(), settings.redactKeys()) + " ("
                        + Words.count(
                                key.rows().stream().mapToLong(Long::longValue).sum()) + " rows)")
                .collect(Collectors.joining(", "));
        int more = plan.keys().size() - LOGGED_KEYS;
        String line = (settings.dryRun() ? "Evenkeel would split " : "Evenkeel split ") + region.name() + ": " + keys
                + (more > 0 ? " and " + more + " more" : "") + "; largest task "
                + Words.bytes((long) plan.largestBefore()) + " before, " + Words.bytes((long) plan.largestAfter())
                + " after; estimated stage time on " + settings.cores() + " cores "
                + Math.max(1, Math.round(100 * plan.ratio())) + " % of Spark's";
        logger().warn(line);
        context.listenerBus().post(new RewriteEvent(line));
    }

    static void declined(SparkPlan node, Declined reason) {
        logger().info("Evenkeel keeps Spark's plan for {}: {}", node.nodeName(), reason.getMessage());
    }

    /** Logs an unexpected failure. Its message can quote values, so it is omitted if keys are redacted. */
    static void failed(Throwable failure, boolean redactKeys) {
        String description = Surprise.of(failure);
        logger().warn(
                        "Evenkeel keeps Spark's plan for a stage after an unexpected failure: {}",
                        redactKeys ? failure.getClass().getName() : description);
        if (!redactKeys) {
            logger().debug("The failure was", failure);
        }
    }

    /** Returns the text that the plugin has for the key, so that their hashes agree. */
    private static String text(UnsafeRow key, List<DataType> types, boolean redact) {
        String text = RowText.of(IntStream.range(0, types.size())
                .mapToObj(
                        i -> RowText.of(CatalystTypeConverters.convertToScala(key.get(i, types.get(i)), types.get(i))))
                .collect(Collectors.joining(", ")));
        return redact ? Words.hash(text) : KeyText.line(text, KEY_CHARACTERS);
    }
}
