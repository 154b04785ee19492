package io.evenkeel.internal.skew.spark;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.apache.spark.ShuffleDependency;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkEnv;
import org.apache.spark.TaskContext;
import org.apache.spark.shuffle.ShuffleHandle;
import org.apache.spark.shuffle.ShuffleManager;
import org.apache.spark.shuffle.ShuffleWriteMetricsReporter;
import org.apache.spark.shuffle.ShuffleWriter;
import org.apache.spark.shuffle.sort.SortShuffleManager;
import org.jspecify.annotations.Nullable;

/**
 * Spark's shuffle manager, extended to report shuffles to the plugin's driver part and records to its executor part. It
 * is a subclass, not a wrapper, because Spark copies each row for managers of other classes. Thread-safe, like Spark's.
 */
final class WatchingShuffleManager extends SortShuffleManager {

    /** The known writer methods; {@link WatchedWriter} would not forward any other to Spark's writer. */
    private static final Set<String> WRITER = Set.of("write", "stop", "getPartitionLengths");

    private volatile @Nullable DriverSide driver;
    private volatile @Nullable ExecutorSide executor;

    private WatchingShuffleManager(SparkConf conf) {
        super(conf);
    }

    /**
     * Checks that a job is configured with Spark's own manager. Since Spark 4, none exists yet when plugins start.
     *
     * @throws ReflectiveOperationException if another manager is configured
     */
    static void check(SparkConf conf) throws ReflectiveOperationException {
        String name = conf.get("spark.shuffle.manager", "sort");
        boolean isShort = Set.of("sort", "tungsten-sort").contains(name.toLowerCase(Locale.ROOT));
        if (!isShort && !name.equals(SortShuffleManager.class.getName())) {
            throw other(name);
        }
    }

    private static ReflectiveOperationException other(String manager) {
        return new ReflectiveOperationException("shuffles are written by " + manager + ", not by Spark's own manager");
    }

    /**
     * Replaces Spark's manager before its first use. A process that is both driver and executor gets one instance.
     *
     * @throws ReflectiveOperationException if Spark's internals are not as expected or it uses another manager; nothing
     *     is changed in that case
     */
    static WatchingShuffleManager install(SparkEnv env) throws ReflectiveOperationException {
        ShuffleManager before = env.shuffleManager();
        if (before instanceof WatchingShuffleManager installed) {
            return installed;
        }
        if (before == null || before.getClass() != SortShuffleManager.class) {
            throw other(before == null ? "nothing" : before.getClass().getName());
        }
        Set<String> methods = new TreeSet<>();
        for (Method method : ShuffleWriter.class.getDeclaredMethods()) {
            if (!method.isSynthetic() && !Modifier.isStatic(method.getModifiers())) {
                methods.add(method.getName());
            }
        }
        if (!methods.equals(WRITER)) {
            throw new ReflectiveOperationException("this Spark's shuffle writers have other methods: " + methods);
        }
        Field place = Arrays.stream(SparkEnv.class.getDeclaredFields())
                .filter(field -> field.getType() == ShuffleManager.class)
                .findFirst()
                .orElseThrow(() -> new NoSuchFieldException("SparkEnv has no field for the shuffle manager"));
        place.setAccessible(true);
        WatchingShuffleManager manager = new WatchingShuffleManager(env.conf());
        place.set(env, manager);
        if (env.shuffleManager() != manager) {
            place.set(env, before);
            throw new ReflectiveOperationException("SparkEnv has no known field for its shuffle manager");
        }
        return manager;
    }

    void show(DriverSide side) {
        driver = side;
    }

    void show(ExecutorSide side) {
        executor = side;
    }

    @Override
    public <K, V, C> ShuffleHandle registerShuffle(int shuffleId, ShuffleDependency<K, V, C> dependency) {
        ShuffleHandle handle = super.registerShuffle(shuffleId, dependency);
        DriverSide side = driver;
        if (side != null) {
            side.registered(shuffleId, dependency);
        }
        return handle;
    }

    @Override
    public <K, V> ShuffleWriter<K, V> getWriter(
            ShuffleHandle handle, long mapId, TaskContext context, ShuffleWriteMetricsReporter metrics) {
        ShuffleWriter<K, V> writer = super.getWriter(handle, mapId, context, metrics);
        ExecutorSide side = executor;
        return side == null ? writer : side.watched(writer, handle.shuffleId(), context.partitionId());
    }

    @Override
    public boolean unregisterShuffle(int shuffleId) {
        ExecutorSide ofExecutor = executor;
        if (ofExecutor != null) {
            ofExecutor.forget(shuffleId);
        }
        DriverSide ofDriver = driver;
        if (ofDriver != null) {
            ofDriver.forget(shuffleId);
        }
        return super.unregisterShuffle(shuffleId);
    }
}
