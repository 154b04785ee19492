package io.evenkeel.internal.scheduler.local;

import io.evenkeel.config.Configuration;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.internal.cache.BlockStore;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.exec.broadcast.BroadcastSettings;
import io.evenkeel.internal.exec.broadcast.BuiltOnExecutor;
import io.evenkeel.internal.exec.broadcast.ExecutorBroadcasts;
import io.evenkeel.internal.plan.adapt.AdaptiveRules;
import io.evenkeel.internal.scheduler.driver.DriverRunner;
import io.evenkeel.internal.scheduler.job.Providers;
import io.evenkeel.internal.scheduler.task.SchedulingSettings;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.read.MapOutputFiles;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.OpenFilePool;
import io.evenkeel.internal.task.ExecutorLinks;
import io.evenkeel.internal.task.ExecutorServices;
import io.evenkeel.internal.task.ExecutorSize;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Runs plans on executors in this JVM: one for {@code local[N]}, several where a test wants to lose some. Each has its
 * own memory, directories and slots. Thread-safe.
 */
public final class InProcessRunner extends DriverRunner {

    private final ClassLoader loader;
    private final ExecutorSize cluster;
    private final BlockFiles files;

    /** The file access for shuffle and spill files; cached blocks are read as they are on disk now. */
    private final OpenFilePool taskFiles;

    private final Map<ExecutorId, InProcessExecutor> executors = new ConcurrentHashMap<>();
    private final InterruptTimer interrupts = new InterruptTimer();
    private final AtomicInteger nextExecutor = new AtomicInteger();

    /**
     * Starts the executors.
     *
     * @param files the access to the executors' files
     */
    public InProcessRunner(
            ExecutorSize cluster, Configuration configuration, EventBus events, ClassLoader loader, BlockFiles files) {
        this(cluster, configuration, events, loader, files, Providers.localRules(configuration));
    }

    /** Starts the executors, with the given adaptive rules. */
    InProcessRunner(
            ExecutorSize cluster,
            Configuration configuration,
            EventBus events,
            ClassLoader loader,
            BlockFiles files,
            AdaptiveRules rules) {
        super(configuration, events, loader, rules);
        this.cluster = cluster;
        this.loader = loader;
        this.files = files;
        this.taskFiles = new OpenFilePool(files);
        start(() -> {
            for (int i = 0; i < cluster.executors(); i++) {
                addExecutor();
            }
        });
    }

    /** Nothing is transferred, so compression only saves memory, and the build side of a join is limited anyway. */
    @Override
    protected BroadcastSettings settingsFor(@Nullable Object value, BroadcastSettings configured) {
        return value instanceof BuiltOnExecutor
                ? new BroadcastSettings(configured.blockSize(), false, configured.maxSize())
                : configured;
    }

    /** Starts one more executor. */
    public ExecutorId addExecutor() {
        ExecutorId id =
                new ExecutorId(cluster.executors() == 1 ? "driver" : Integer.toString(nextExecutor.getAndIncrement()));
        InProcessExecutor executor = new InProcessExecutor(
                services(id),
                cluster.slots(),
                this::ended,
                interrupts,
                configuration().get(SchedulingSettings.CANCEL_TIMEOUT));
        executors.put(id, executor);
        added(executor);
        return id;
    }

    private ExecutorServices services(ExecutorId id) {
        return ExecutorServices.start(
                id,
                new ExecutorSize(cluster.executors(), cluster.slots(), cluster.heap()),
                configuration(),
                loader,
                codecs(),
                writers(),
                files,
                taskFiles,
                new ExecutorLinks(
                        new MapOutputFiles(this::filesOf, ShuffleSettings.from(configuration())),
                        new SharedBlocks(id, blocks(), this::storeOf),
                        broadcasts(),
                        attempt -> mayCommit(attempt, id),
                        new SharedSlots(id, slots() - cluster.slots(), executors)));
    }

    private BlockFiles filesOf(ExecutorId id) throws IOException {
        InProcessExecutor executor = executors.get(id);
        if (executor == null || !executor.alive()) {
            throw new IOException(id + " was lost");
        }
        return taskFiles;
    }

    private @Nullable BlockStore storeOf(ExecutorId id) {
        InProcessExecutor executor = executors.get(id);
        return executor == null ? null : executor.blocks();
    }

    /** Kills an executor: its tasks, its memory and its files are gone, as when a process dies. */
    public void killExecutor(ExecutorId id, String reason) {
        InProcessExecutor executor = executors.remove(id);
        if (executor != null) {
            executor.kill(reason);
            lost(id, reason);
        }
    }

    /** Returns an executor's copies of broadcast values. */
    ExecutorBroadcasts broadcastsOf(ExecutorId executor) {
        return Objects.requireNonNull(executors.get(executor), executor::toString)
                .broadcasts();
    }

    int idleSlotsOf(ExecutorId executor) {
        return Objects.requireNonNull(executors.get(executor), executor::toString)
                .services()
                .load()
                .idleSlots();
    }

    /** Returns the size of the encoded broadcast values at the driver. */
    long broadcastBytes() {
        return broadcasts().storedBytes();
    }

    /** Returns an executor's cached blocks. */
    BlockStore blocksOf(ExecutorId executor) {
        return Objects.requireNonNull(executors.get(executor), executor::toString)
                .blocks();
    }

    @Override
    public int slots() {
        return cluster.executors() * cluster.slots();
    }

    /** Files are closed before they are deleted: deleting an open one frees no space. */
    @Override
    protected void beforeExecutorsClose() {
        try {
            taskFiles.close();
        } catch (IOException e) {
            LoggerFactory.getLogger(InProcessRunner.class).warn("cannot close files that were read", e);
        }
    }

    @Override
    protected void afterExecutorsClosed() {
        executors.clear();
        interrupts.close();
    }
}
