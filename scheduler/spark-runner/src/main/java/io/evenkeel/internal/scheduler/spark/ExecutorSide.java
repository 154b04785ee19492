package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockTransfer;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.ExecutorKeys;
import io.evenkeel.internal.memory.MemoryLender;
import io.evenkeel.internal.memory.MemorySettings;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.EncryptedFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.storage.OpenFilePool;
import io.evenkeel.internal.task.ExecutorLinks;
import io.evenkeel.internal.task.ExecutorServices;
import io.evenkeel.internal.task.ExecutorSize;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkEnv;
import org.slf4j.LoggerFactory;

/**
 * A session's state in a Spark JVM. Spark starts the JVM and sends it only tasks, so the first task creates this state
 * and later tasks find it in a static map.
 *
 * <p>Thread-safe: concurrent maps.
 */
final class ExecutorSide implements Closeable {

    private static final Map<Long, ExecutorSide> SESSIONS = new ConcurrentHashMap<>();

    /** In a driver, its latest closed sessions. Executors learn of them from the tasks of later sessions. */
    private static final Queue<Long> CLOSED = new ConcurrentLinkedQueue<>();

    private static final int MAX_CLOSED = 256;

    private final ExecutorServices services;
    private final SessionBroadcasts broadcasts = new SessionBroadcasts();
    private final OpenFilePool files;
    private final ExecutorSize size;
    private final Map<TaskAttemptId, RunningTask> running = new ConcurrentHashMap<>();
    private final AtomicLong nextStore = new AtomicLong();

    /** The version of the session whose store settings apply; guarded by this object's lock. */
    private long version = -1;

    private ExecutorSide(SessionSide session) {
        Configuration configuration = configuration(session.configuration());
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        BlockFiles local = EncryptedFiles.with(EncryptedFiles.newKey(configuration), new LocalBlockFiles());
        this.files = new OpenFilePool(local);
        SparkEnv spark = SparkEnv.get();
        if (!spark.executorId().equals("driver")) {
            ExecutorKeys.requireSameHashInEveryJvm();
        }
        int slots = Cores.slotsOfExecutor(spark.conf(), System.getProperty("sun.java.command", ""));
        this.size = new ExecutorSize(1, slots, new ByteSize(Runtime.getRuntime().maxMemory()));
        this.services = ExecutorServices.start(
                new ExecutorId(spark.executorId()),
                size,
                configuration,
                loader,
                new CodecRegistry(loader, CodecSettings.from(configuration)),
                FrameWriterFactory.withoutOutput(ShuffleSettings.from(configuration)),
                local,
                files,
                new ExecutorLinks(
                        (shuffle, share, outputs, counters, memory) -> {
                            throw new IllegalStateException("only a task can read " + shuffle);
                        },
                        BlockTransfer.keepingNothing(),
                        broadcasts,
                        attempt -> CommitPermission.request(running(attempt).context())));
        services.memory().borrowFrom(this::lender);
    }

    /** Subtasks of stragglers are unknown to Spark, and borrow nothing. */
    private MemoryLender lender(TaskAttemptId attempt) {
        RunningTask task = running.get(attempt);
        return task == null ? MemoryLender.NONE : task.lender();
    }

    /** Local directories, memory and encryption follow Spark's settings. */
    private static Configuration configuration(Configuration settings) {
        SparkConf spark = SparkEnv.get().conf();
        String roots = Arrays.stream(
                        SparkEnv.get().blockManager().diskBlockManager().localDirs())
                .map(Object::toString)
                .collect(Collectors.joining(","));
        boolean encrypts = SparkEnv.get().serializerManager().encryptionEnabled();
        return settings.with(LocalDirectories.ROOTS.key(), roots)
                .with(EncryptedFiles.ENABLED.key(), Boolean.toString(encrypts))
                .with(MemorySettings.FRACTION.key(), Double.toString(SparkMemory.fraction(spark)))
                .with(MemorySettings.STORAGE_FRACTION.key(), "0");
    }

    /** Returns the session's state in this JVM, creating it if necessary. */
    static ExecutorSide open(SessionSide session) {
        session.closedSessions().forEach(ExecutorSide::discard);
        ExecutorSide side = SESSIONS.computeIfAbsent(session.session(), unknown -> new ExecutorSide(session));
        side.update(session);
        return side;
    }

    private synchronized void update(SessionSide session) {
        broadcasts.merge(session, services.broadcasts());
        boolean isDriver = services.executor().value().equals("driver");
        if (session.version() > version && !isDriver) {
            version = session.version();
            StoreProperties.OF_THIS_JVM.set(session.session(), session.stores());
        }
    }

    /** Returns the state of a session that has a task running here. */
    static ExecutorSide of(long session) {
        return Objects.requireNonNull(SESSIONS.get(session), "no task of this session runs here");
    }

    /** Records at the driver that a session is closed. */
    static void close(long session) {
        CLOSED.add(session);
        if (CLOSED.size() > MAX_CLOSED) {
            CLOSED.poll();
        }
        discard(session);
    }

    static List<Long> closedSessions() {
        return List.copyOf(CLOSED);
    }

    private static void discard(long session) {
        ExecutorSide side = SESSIONS.remove(session);
        if (side != null) {
            StoreProperties.OF_THIS_JVM.remove(session);
            side.close();
        }
    }

    ExecutorServices services() {
        return services;
    }

    int slots() {
        return size.slots();
    }

    /** Returns one slot's share of the engine's memory. */
    long taskBytes() {
        return services.memory().executionBytes() / size.slots();
    }

    /** Creates a store that spills to the local directories; the caller closes it. */
    FrameStore newStore(long bytesInMemory) {
        return new FrameStore(
                services.directories(), services.files(), "frames-" + nextStore.getAndIncrement(), bytesInMemory);
    }

    void begin(TaskAttemptId attempt, RunningTask task) {
        running.put(attempt, task);
    }

    void end(TaskAttemptId attempt) {
        running.remove(attempt);
    }

    RunningTask running(TaskAttemptId attempt) {
        return Objects.requireNonNull(running.get(attempt), () -> attempt + " does not run here");
    }

    @Override
    public void close() {
        services.broadcasts().close();
        services.blocks().close();
        try {
            files.close();
        } catch (IOException e) {
            LoggerFactory.getLogger(ExecutorSide.class).warn("cannot close files that were read", e);
        }
        services.directories().close();
    }
}
