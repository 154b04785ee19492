package io.evenkeel.spark;

import org.apache.spark.api.plugin.DriverPlugin;
import org.apache.spark.api.plugin.ExecutorPlugin;
import org.apache.spark.api.plugin.SparkPlugin;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Tells which keys make a job of Apache Spark skewed, what that costs and what helps. The job need not know of it:
 * {@code --jars evenkeel-spark-VERSION.jar --conf spark.plugins=io.evenkeel.spark.HotKeys}.
 *
 * <p>This class alone is built for Java 8, so that an older Java than the rest needs leaves the job as it is.
 */
public final class HotKeys implements SparkPlugin {

    /** For Spark. */
    public HotKeys() {}

    @Override
    public @Nullable DriverPlugin driverPlugin() {
        return (DriverPlugin) side("io.evenkeel.internal.skew.spark.DriverSide");
    }

    @Override
    public @Nullable ExecutorPlugin executorPlugin() {
        return (ExecutorPlugin) side("io.evenkeel.internal.skew.spark.ExecutorSide");
    }

    /** One of the two, by name, since an old Java can't read its class; null leaves the job without the plugin. */
    private static @Nullable Object side(String name) {
        try {
            return Class.forName(name).getConstructor().newInstance();
        } catch (UnsupportedClassVersionError e) {
            off("it needs Java 17, and this is Java " + System.getProperty("java.version"));
        } catch (ReflectiveOperationException | LinkageError e) {
            off(e.toString());
        }
        return null;
    }

    private static void off(String reason) {
        LoggerFactory.getLogger(HotKeys.class)
                .warn("Evenkeel hot key detection is disabled, and the job runs unchanged: {}", reason);
    }
}
