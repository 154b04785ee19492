package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import java.util.function.Consumer;
import org.apache.spark.sql.SparkSessionExtensions;
import org.apache.spark.sql.catalyst.rules.Rule;
import org.apache.spark.sql.execution.ColumnarRule;
import org.apache.spark.sql.execution.SparkPlan;

/** Adds the extension's rules to a session. Stateless. */
public final class ExtensionRules implements Consumer<SparkSessionExtensions> {

    /** The rules rely on internals of Spark, so they run only on versions that they were tested with. */
    private static final List<String> VERSIONS = List.of("3.4", "3.5", "4.0", "4.1", "4.2", "4.3");

    @Override
    public void accept(SparkSessionExtensions extensions) {
        install(extensions, org.apache.spark.package$.MODULE$.SPARK_VERSION());
    }

    /** Returns whether the rules were added. */
    static boolean install(SparkSessionExtensions extensions, String sparkVersion) {
        if (VERSIONS.stream().noneMatch(version -> sparkVersion.startsWith(version + "."))) {
            RewriteLog.logger()
                    .warn(
                            "Evenkeel's skew extension is disabled, and Spark's own plans run: it supports Spark {},"
                                    + " and this is {}",
                            String.join(", ", VERSIONS),
                            sparkVersion);
            return false;
        }
        extensions.injectRuntimeOptimizerRule(session -> new RepartitionMarks());
        extensions.injectQueryStagePrepRule(session -> new SampleMarks());
        // Adaptive execution applies columnar rules to each new stage, when its inputs are written and its own rules
        // have run. Unlike a stage optimizer rule, a columnar rule also sees the exchange that ends the stage.
        extensions.injectColumnar(session -> new ColumnarRule() {
            @Override
            public Rule<SparkPlan> preColumnarTransitions() {
                return new StageRewriter(session.sparkContext());
            }
        });
        return true;
    }
}
