package io.evenkeel.internal.scheduler.spark;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.apache.spark.SparkConf;

/**
 * The options that {@code bin/evenkeel} passes to its own JVM, for the executors of an application that the engine
 * starts; the script has the reasons. They precede the options of the cluster and of the user, which therefore win.
 * Stateless.
 */
final class ExecutorOptions {

    /** Spark puts these before {@code spark.executor.extraJavaOptions}. */
    private static final String DEFAULTS = "spark.executor.defaultJavaOptions";

    private static final String COMMON = "-XX:CompileThresholdScaling=3 -XX:FreqInlineSize=150 -XX:InlineSmallCode=1000"
            + " -XX:Tier3MinInvocationThreshold=2 -XX:Tier4MinInvocationThreshold=5"
            + " -XX:Tier4InvocationThreshold=15000 -XX:Tier4CompileThreshold=50000 -XX:Tier4BackEdgeThreshold=150000"
            + " -XX:+UseCondCardMark -XX:MetaspaceSize=128m";

    /** Spark makes executors ignore unknown options, such as that for huge pages outside Linux. */
    private static final String HEAP = "-XX:+UseParallelGC -XX:+UseTransparentHugePages";

    /** A JVM that is given two does not start. */
    private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use\\w+GC\\b");

    private ExecutorOptions() {}

    static void addTo(SparkConf spark) {
        boolean hasCollector = Arrays.stream(spark.getAllWithPrefix("spark.executor")) // also spark.executorEnv
                .anyMatch(setting -> COLLECTOR.matcher(setting._2()).find());
        String own = hasCollector ? COMMON : COMMON + " " + HEAP;
        spark.set(DEFAULTS, (own + " " + spark.get(DEFAULTS, "")).strip());
    }
}
