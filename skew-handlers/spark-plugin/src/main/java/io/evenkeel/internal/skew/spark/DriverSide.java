package io.evenkeel.internal.skew.spark;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.apache.spark.ShuffleDependency;
import org.apache.spark.SparkContext;
import org.apache.spark.SparkEnv;
import org.apache.spark.api.plugin.DriverPlugin;
import org.apache.spark.api.plugin.PluginContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The driver part of the plugin: tracks the partitioning key of each shuffle and collects the tasks' key counts. On
 * anything unexpected, it logs a message and leaves the job unchanged. Thread-safe.
 */
public final class DriverSide implements DriverPlugin {

    static final String IS_ON = "on";
    static final String REDACT_KEYS = "redactKeys";

    private static final byte[] NOTHING = {ShuffledBy.NOTHING};

    private final ConcurrentMap<Integer, byte[]> shuffledBy = new ConcurrentHashMap<>();
    private final ShuffleCounts counts = new ShuffleCounts();
    private volatile @Nullable ApplicationWatch watch;
    private volatile boolean isToInstall;

    @Override
    public Map<String, String> init(SparkContext context, PluginContext pluginContext) {
        try {
            PluginSettings settings = PluginSettings.from(context.conf());
            WatchingShuffleManager.check(context.conf());
            ApplicationWatch started = new ApplicationWatch(counts, settings, context.hadoopConfiguration());
            if (SparkEnv.get().shuffleManager() == null) {
                isToInstall = true; // since Spark 4, it is created after the plugins
            } else {
                WatchingShuffleManager.install(SparkEnv.get()).show(this);
            }
            if (settings.levelJoins()) {
                JoinLevelling.configure(context.conf());
            }
            context.addSparkListener(started.listener());
            started.start(context.version());
            watch = started;
            return Map.of(IS_ON, "true", REDACT_KEYS, String.valueOf(settings.redactKeys()));
        } catch (Throwable e) {
            isOff(e);
            return Map.of();
        }
    }

    /** Called when the context is fully initialized. */
    @Override
    public void registerMetrics(String applicationId, PluginContext pluginContext) {
        if (isToInstall) {
            isToInstall = false;
            try {
                WatchingShuffleManager.install(SparkEnv.get()).show(this);
            } catch (Throwable e) {
                isOff(e);
            }
        }
    }

    private static void isOff(Throwable reason) {
        LoggerFactory.getLogger(DriverSide.class)
                .warn("Evenkeel hot key detection is disabled, and the job runs unchanged: {}", Surprise.of(reason));
    }

    /** Registers a shuffle before its first task runs. */
    void registered(int shuffleId, ShuffleDependency<?, ?, ?> dependency) {
        try {
            byte[] by = ShuffledBy.of(dependency);
            if (by[0] != ShuffledBy.NOTHING) {
                shuffledBy.put(shuffleId, by);
                counts.begin(shuffleId, dependency.partitioner().numPartitions());
            }
        } catch (Throwable e) {
            LoggerFactory.getLogger(DriverSide.class)
                    .info("The keys of shuffle {} are not sampled: {}", shuffleId, Surprise.of(e));
        }
    }

    void forget(int shuffleId) {
        shuffledBy.remove(shuffleId);
    }

    /** Handles an executor's request for a shuffle's partitioning key, or its report of a task's key counts. */
    @Override
    public @Nullable Object receive(Object message) throws IOException {
        if (message instanceof Integer shuffleId) {
            return shuffledBy.getOrDefault(shuffleId, NOTHING);
        }
        Object[] told = (Object[]) message;
        counts.add((Integer) told[0], (Integer) told[1], KeyCounts.of((byte[]) told[2]));
        return null;
    }

    @Override
    public void shutdown() {
        ApplicationWatch running = watch;
        if (running != null) {
            running.finish();
        }
    }
}
