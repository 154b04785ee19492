package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.config.Configuration;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.SessionBuilder;
import io.evenkeel.internal.config.JobMaster;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.plan.NaiveRunner;
import io.evenkeel.internal.plan.PlanRunner;
import io.evenkeel.internal.plan.PlanRunnerFactory;
import io.evenkeel.testing.QuickJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/** Sessions on a real Spark on loopback. Stateless. */
final class TestSpark {

    private static final String PARALLELISM = "evenkeel.default.parallelism";

    private TestSpark() {}

    /** Two tasks at a time in this JVM. */
    static EngineSession inThisJvm() {
        return session(new SparkConf(false).setMaster("local[2]"));
    }

    /** Executors in processes of their own, a task at a time on each. */
    static EngineSession onExecutors(int executors) {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        try {
            Files.createDirectories(Path.of(System.getenv("SPARK_HOME"), "jars"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return session(new SparkConf(false)
                .setMaster("local-cluster[" + executors + ",1,1024]")
                .set("spark.executor.memory", "512m")
                .set("spark.executor.extraClassPath", classPath)
                .set("spark.executor.extraJavaOptions", String.join(" ", QuickJvm.OPTIONS))
                .set("spark.scheduler.minRegisteredResourcesRatio", "1.0")
                .set("spark.scheduler.maxRegisteredResourcesWaitingTime", "120s"));
    }

    /** What rows are compared with. */
    static EngineSession naive() {
        return EngineSession.builder()
                .runners(new NaiveRunner())
                .config(PARALLELISM, "3")
                .build();
    }

    /** Starts a context that the caller closes. */
    static JavaSparkContext context(SparkConf spark) {
        return new JavaSparkContext(spark.setAppName("test")
                .set("spark.ui.enabled", "false")
                .set("spark.driver.host", "127.0.0.1")
                .set("spark.driver.bindAddress", "127.0.0.1"));
    }

    /** Returns a builder of sessions that leave the context open. */
    static SessionBuilder sessionOn(JavaSparkContext context) {
        return builder(context, false);
    }

    /** Lowers the thresholds of the skew rules, so that they apply to small random plans. */
    static SessionBuilder withEagerSkewRules(SessionBuilder builder) {
        return builder.config("evenkeel.adaptive.split.minRecords", "20")
                .config("evenkeel.adaptive.split.factor", "1.5");
    }

    private static EngineSession session(SparkConf spark) {
        return builder(context(spark), true).build();
    }

    private static SessionBuilder builder(JavaSparkContext context, boolean ownsContext) {
        return EngineSession.builder()
                .config("evenkeel.console", "none")
                .config("evenkeel.join.keyFilter.minOtherFiles", "0b")
                .config(PARALLELISM, "3")
                .runners(on(context, ownsContext));
    }

    /** Runs jobs there, whatever the master. */
    private static PlanRunnerFactory on(JavaSparkContext context, boolean ownsContext) {
        return new PlanRunnerFactory() {
            @Override
            public boolean supports(JobMaster master) {
                return true;
            }

            @Override
            public PlanRunner open(JobMaster master, Configuration configuration, EventBus events, ClassLoader loader) {
                return new SparkRunner(context, ownsContext, configuration, events, loader);
            }
        };
    }
}
