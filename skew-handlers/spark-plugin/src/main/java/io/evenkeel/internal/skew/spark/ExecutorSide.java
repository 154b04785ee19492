package io.evenkeel.internal.skew.spark;

import java.io.IOException;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.spark.SparkEnv;
import org.apache.spark.api.plugin.ExecutorPlugin;
import org.apache.spark.api.plugin.PluginContext;
import org.apache.spark.shuffle.ShuffleWriter;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The executor part of the plugin: makes tasks count their shuffle keys and reports to the driver. Thread-safe. */
public final class ExecutorSide implements ExecutorPlugin {

    /** The timeout for the driver's reply. A slower driver has other problems, and tasks don't wait for it. */
    private static final long PATIENCE_MILLIS = 2_000;

    private static final byte[] UNKNOWN = {ShuffledBy.NOTHING};

    private final AtomicBoolean isToInstall = new AtomicBoolean();
    private final ConcurrentMap<Integer, CompletableFuture<byte[]>> shuffles = new ConcurrentHashMap<>();

    /** Key readers released by finished tasks, by shuffle. */
    private final ConcurrentMap<Integer, Queue<KeyReader>> idle = new ConcurrentHashMap<>();

    private volatile @Nullable PluginContext context;
    private volatile boolean redactKeys;

    @Override
    public void init(PluginContext pluginContext, Map<String, String> fromDriver) {
        context = pluginContext;
        redactKeys = Boolean.parseBoolean(fromDriver.get(DriverSide.REDACT_KEYS));
        isToInstall.set(Boolean.parseBoolean(fromDriver.get(DriverSide.IS_ON)));
    }

    /** The shuffle manager exists by the time the first task starts, in every Spark version. */
    @Override
    public void onTaskStart() {
        if (isToInstall.get()) {
            install();
        }
    }

    private synchronized void install() {
        if (!isToInstall.get()) {
            return;
        }
        try {
            WatchingShuffleManager.install(SparkEnv.get()).show(this);
        } catch (Throwable e) {
            LoggerFactory.getLogger(ExecutorSide.class)
                    .warn("Evenkeel hot key detection is disabled in this executor: {}", Surprise.of(e));
        }
        isToInstall.set(false);
    }

    /** Returns the writer, wrapped to sample keys if the shuffle has any. */
    <K, V> ShuffleWriter<K, V> watched(ShuffleWriter<K, V> writer, int shuffleId, int mapIndex) {
        try {
            byte[] by = shuffledBy(shuffleId);
            if (by[0] == ShuffledBy.NOTHING) {
                return writer;
            }
            KeyReader keys = reader(shuffleId, by);
            KeyCounter counter = new KeyCounter(keys, redactKeys, shuffleId, mapIndex);
            return new WatchedWriter<>(writer, counter, (counted, records) -> {
                tell(shuffleId, mapIndex, counted, records);
                idle.computeIfAbsent(shuffleId, id -> new ConcurrentLinkedQueue<>())
                        .add(keys);
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the task was killed and will notice that itself
            return writer;
        } catch (Throwable e) {
            LoggerFactory.getLogger(ExecutorSide.class)
                    .info("The keys of shuffle {} are not sampled: {}", shuffleId, Surprise.of(e));
            shuffles.put(shuffleId, CompletableFuture.completedFuture(UNKNOWN));
            return writer;
        }
    }

    /** Returns an idle reader if possible: deserializing one takes longer than counting the keys of a small task. */
    private KeyReader reader(int shuffleId, byte[] by) throws IOException, ClassNotFoundException {
        Queue<KeyReader> left = idle.get(shuffleId);
        KeyReader keys = left == null ? null : left.poll();
        if (keys != null) {
            return keys;
        }
        return by[0] == ShuffledBy.OBJECTS ? new ObjectKeys() : ColumnKeys.read(by);
    }

    void forget(int shuffleId) {
        shuffles.remove(shuffleId);
        idle.remove(shuffleId);
    }

    private byte[] shuffledBy(int shuffleId) throws ExecutionException, InterruptedException {
        CompletableFuture<byte[]> answer = shuffles.computeIfAbsent(shuffleId, this::ask);
        try {
            return answer.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            shuffles.put(shuffleId, CompletableFuture.completedFuture(UNKNOWN));
            return UNKNOWN;
        }
    }

    private CompletableFuture<byte[]> ask(int shuffleId) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        PluginContext driver = context;
        Thread asking = new Thread(
                () -> {
                    try {
                        Object told = driver == null ? UNKNOWN : driver.ask(shuffleId);
                        answer.complete(told instanceof byte[] bytes && bytes.length > 0 ? bytes : UNKNOWN);
                    } catch (Throwable e) {
                        answer.complete(UNKNOWN);
                    }
                },
                "evenkeel-shuffle-" + shuffleId);
        asking.setDaemon(true);
        asking.start();
        return answer;
    }

    private void tell(int shuffleId, int mapIndex, KeyCounter counter, long records) {
        PluginContext driver = context;
        try {
            if (driver != null) {
                driver.send(new Object[] {
                    shuffleId, mapIndex, counter.finish(records).toBytes()
                });
            }
        } catch (Throwable e) {
            LoggerFactory.getLogger(ExecutorSide.class)
                    .info("The key counts of shuffle {} did not reach the driver: {}", shuffleId, Surprise.of(e));
        }
    }
}
