package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.internal.config.ResolvedConfiguration;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import org.apache.spark.api.java.JavaSparkContext;

/**
 * Makes the Hadoop configuration of the driver's {@code SparkContext} the engine's: the site files, credentials that Spark
 * copied from the environment, and whatever the program has set. Settings given to the session win, unless the program changes
 * them in Spark's configuration afterwards. Thread-safe: one lock.
 */
final class HadoopSettings implements AutoCloseable {

    private final JavaSparkContext context;
    private final long session;

    /** Spark's initial values of the settings that the session has set itself. */
    private final Map<String, String> overridden;

    private boolean isClosed;

    HadoopSettings(JavaSparkContext context, long session) {
        this.session = session;
        this.context = context;
        this.overridden = read();
        overridden.keySet().retainAll(StoreProperties.OF_THIS_JVM.namesSetElsewhere());
        refresh();
    }

    /** Applies the current configuration to this JVM and returns all settings that executors need. */
    synchronized Map<String, String> refresh() {
        if (!isClosed) {
            Map<String, String> current = read();
            current.entrySet().removeAll(overridden.entrySet());
            StoreProperties.OF_THIS_JVM.set(session, current);
        }
        return ResolvedConfiguration.storesOfThisJvm();
    }

    /** Returns the settings that are not Hadoop's defaults. Uses reflection, so that the runner compiles without Hadoop. */
    private Map<String, String> read() {
        try {
            Object hadoop =
                    JavaSparkContext.class.getMethod("hadoopConfiguration").invoke(context);
            Method sourcesOf = hadoop.getClass().getMethod("getPropertySources", String.class);
            Map<String, String> settings = new HashMap<>();
            for (Object element : (Iterable<?>) hadoop) {
                Map.Entry<?, ?> setting = (Map.Entry<?, ?>) element;
                String[] sources = (String[]) sourcesOf.invoke(hadoop, setting.getKey());
                if (sources == null || sources.length == 0 || !sources[0].endsWith("-default.xml")) {
                    settings.put(ResolvedConfiguration.STORES + setting.getKey(), String.valueOf(setting.getValue()));
                }
            }
            return settings;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read Spark's Hadoop configuration", e);
        }
    }

    /** Restores the system properties. */
    @Override
    public synchronized void close() {
        isClosed = true;
        StoreProperties.OF_THIS_JVM.remove(session);
    }
}
