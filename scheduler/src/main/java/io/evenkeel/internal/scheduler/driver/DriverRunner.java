package io.evenkeel.internal.scheduler.driver;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.exec.broadcast.BroadcastSettings;
import io.evenkeel.internal.exec.broadcast.BroadcastValue;
import io.evenkeel.internal.exec.broadcast.DriverBroadcasts;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.memory.MemorySettings;
import io.evenkeel.internal.optimizer.CoalesceScans;
import io.evenkeel.internal.optimizer.WriteSubpartitions;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.PlanRunner;
import io.evenkeel.internal.plan.PlanRunner.ResultHandler;
import io.evenkeel.internal.plan.adapt.AdaptiveRules;
import io.evenkeel.internal.scheduler.dag.ExternalCache;
import io.evenkeel.internal.scheduler.dag.PlannedJob;
import io.evenkeel.internal.scheduler.dag.PlannedStage;
import io.evenkeel.internal.scheduler.dag.ShuffleMapStage;
import io.evenkeel.internal.scheduler.dag.StagePlanner;
import io.evenkeel.internal.scheduler.job.DecidedReads;
import io.evenkeel.internal.scheduler.job.JobWait;
import io.evenkeel.internal.scheduler.job.Providers;
import io.evenkeel.internal.scheduler.job.RunningJob;
import io.evenkeel.internal.scheduler.job.ShuffleCounts;
import io.evenkeel.internal.scheduler.job.StageBytes;
import io.evenkeel.internal.scheduler.job.StageExplanation;
import io.evenkeel.internal.scheduler.task.PoolSettings;
import io.evenkeel.internal.scheduler.task.SchedulerEvent;
import io.evenkeel.internal.scheduler.task.SchedulingSettings;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleWriterSelector;
import io.evenkeel.internal.shuffle.sketch.SketchSettings;
import io.evenkeel.internal.storage.CachedSize;
import io.evenkeel.internal.task.StageOutput;
import java.lang.ref.Reference;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Runs plans on executors, wherever these are: a subclass starts them, and reports their state.
 *
 * <p>Thread-safe: jobs of several threads run concurrently; the state of scheduling belongs to the {@link DriverLoop}.
 */
public abstract class DriverRunner implements PlanRunner {

    private final Configuration configuration;
    private final EventBus events;
    private final CodecRegistry codecs;
    private final Map<ExecutorId, ExecutorHandle> executors = new ConcurrentHashMap<>();
    private final StageBytes stages;
    private final ExecutorBlocks blocks = new ExecutorBlocks();
    private final DriverBroadcasts broadcasts;
    private final DecidedReads readings;
    private final DriverLoop loop;
    private final StagePlanner planner;
    private final ShuffleWriterSelector selector;
    /** The first thread to add a shuffle announces it. */
    private final Set<ShuffleId> announced = ConcurrentHashMap.newKeySet();

    /** Spares an iterative program a walk below each of its caches in every job. */
    private final Map<PlanNode, Boolean> trackedCaches = Collections.synchronizedMap(new WeakHashMap<>());

    private final AtomicInteger nextJob = new AtomicInteger();

    /** The scheduler pool of a thread's jobs, inherited by the threads that it starts. */
    private final InheritableThreadLocal<String> pool = new InheritableThreadLocal<>() {
        @Override
        protected String initialValue() {
            return PoolSettings.DEFAULT_POOL;
        }
    };

    @SuppressWarnings("this-escape") // it runs only once it has been registered
    private final Thread hook = new Thread(this::shutDownSoon, "evenkeel-cleanup");

    private final boolean usesAuxiliaryStages;
    private boolean closed;

    /** Creates a runner that has no executors yet. */
    @SuppressWarnings("this-escape") // the planner asks for the slots only when it plans a job
    protected DriverRunner(Configuration configuration, EventBus events, ClassLoader loader, AdaptiveRules rules) {
        this.configuration = configuration;
        this.events = events;
        this.broadcasts = new DriverBroadcasts(configuration);
        this.stages = new StageBytes(loader);
        this.codecs = new CodecRegistry(loader, CodecSettings.from(configuration));
        this.usesAuxiliaryStages = rules.usesAuxiliaryStages();
        this.planner = newPlanner();
        this.readings = new DecidedReads(events);
        this.selector = Providers.writers(configuration);
        MemorySettings.from(configuration)
                .notice()
                .ifPresent(notice -> LoggerFactory.getLogger(DriverRunner.class).warn(notice));
        DecisionExecutor carrier = new DecisionExecutor(
                events, stages, blocks, new ShuffleCounts(events, SketchSettings.from(configuration)), readings);
        this.loop = new DriverLoop(SchedulingSettings.from(configuration), rules, events, carrier);
    }

    private StagePlanner newPlanner() {
        // The hash writer would create a file for each subpartition.
        boolean hasFilePerReducer = configuration.get(ShuffleSettings.MANAGER) == ShuffleSettings.Manager.HASH;
        return new StagePlanner(
                codecs,
                usesAuxiliaryStages,
                ExternalCache.NOTHING,
                CoalesceScans.of(configuration, this::slots),
                hasFilePerReducer ? WriteSubpartitions.off() : WriteSubpartitions.of(configuration));
    }

    /** Starts the first executors, and has them ended with the JVM. */
    protected final void start(Runnable executorsToStart) {
        try {
            executorsToStart.run();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Registers an executor that can accept tasks. */
    protected final void added(ExecutorHandle executor) {
        executors.put(executor.id(), executor);
        blocks.added(executor.id(), executor.blocks());
        loop.tell(new DriverMessage.Add(executor));
    }

    /** Removes an executor that is permanently lost, with its tasks and blocks; returns false if it was unknown. */
    protected final boolean lost(ExecutorId executor, String reason) {
        if (executors.remove(executor) == null) {
            return false;
        }
        blocks.lost(executor);
        loop.tell(new DriverMessage.Lost(executor, reason));
        return true;
    }

    /** Reports the end of an attempt. */
    protected final void ended(AttemptEnded attempt) {
        loop.tell(new DriverMessage.Ended(attempt));
    }

    /** Asks whether an attempt may publish, and waits for the answer. */
    protected final boolean mayCommit(TaskAttemptId attempt, ExecutorId executor) throws InterruptedException {
        return loop.mayCommit(attempt, executor);
    }

    /** Asks whether an attempt may publish, without waiting. */
    protected final CompletableFuture<Boolean> askCommit(TaskAttemptId attempt, ExecutorId executor) {
        return loop.askCommit(attempt, executor);
    }

    protected final Configuration configuration() {
        return configuration;
    }

    protected final CodecRegistry codecs() {
        return codecs;
    }

    /** Returns the selector of shuffle writers. */
    protected final ShuffleWriterSelector writers() {
        return selector;
    }

    /** Returns the cached blocks of all executors. */
    protected final ExecutorBlocks blocks() {
        return blocks;
    }

    /** Returns the values that executors fetch. */
    protected final DriverBroadcasts broadcasts() {
        return broadcasts;
    }

    /** Returns the live executors. */
    public final List<ExecutorId> executors() {
        return executors.keySet().stream().sorted().toList();
    }

    @Override
    public <T, R> void run(
            PlanNode plan,
            PartitionAction<T, R> action,
            List<PartitionIndex> partitions,
            CallSite callSite,
            ResultHandler<R> results) {
        JobId id = new JobId(nextJob.getAndIncrement());
        @SuppressWarnings("unchecked") // the plan's rows are T, as the dataset's type declares
        PartitionAction<Object, Object> untyped = (PartitionAction<Object, Object>) (PartitionAction<?, ?>) action;
        PlannedJob planned;
        synchronized (planner) {
            planned = planner.plan(id, plan, untyped, partitions, callSite);
        }
        planned.stages().forEach(stages::add);
        RunningJob job = RunningJob.of(planned, callSite, configuration);
        announceWriters(planned);
        trackCachesOfMovingRows(plan);
        loop.tell(new DriverMessage.Submit(job, planned, pool.get()));
        try {
            new JobWait<>(
                            job,
                            results,
                            codecs,
                            reason -> cancel(job, reason),
                            () -> loop.tell(new DriverMessage.NoNews()))
                    .join();
        } finally {
            release(() -> planner.forget(job.resultStage()));
            Reference.reachabilityFence(plan); // its shuffles are released when it becomes unreachable
            events.awaitTold();
        }
    }

    @Override
    public void requireProgram(CallSite callSite) {
        if (executors.values().stream().anyMatch(ExecutorHandle::isRunningThis)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    callSite
                            + " is called by a function in a task, whose slot it might wait for. Call"
                            + " it before, and let the function use its result (for large values by"
                            + " broadcast), or join the datasets.");
        }
        events.refuseListeners(callSite.toString());
    }

    @Override
    public void release(ShuffleId shuffle) {
        release(() -> planner.forget(shuffle));
        releaseOne(shuffle);
    }

    /** Releases the stages that the planner forgets, and the auxiliary shuffles among their outputs. */
    private void release(Supplier<List<ShuffleMapStage>> forget) {
        List<ShuffleMapStage> forgotten;
        synchronized (planner) {
            forgotten = forget.get();
        }
        for (ShuffleMapStage stage : forgotten) {
            stages.remove(stage.id());
            if (stage.output().isOfParts()) {
                releaseOne(stage.output());
            }
        }
    }

    @Override
    public <T> T inPool(String name, Supplier<T> jobs) {
        String outer = pool.get();
        pool.set(name);
        try {
            return jobs.get();
        } finally {
            pool.set(outer);
        }
    }

    private void releaseOne(ShuffleId shuffle) {
        announced.remove(shuffle);
        readings.forget(shuffle);
        loop.tell(new DriverMessage.Event(new SchedulerEvent.ShuffleReleased(shuffle)));
    }

    @Override
    public long versionOf(ShuffleId shuffle) {
        return blocks.versionOf(shuffle);
    }

    /** Arranges for caches to be dropped when the rows of an upstream shuffle move to other partitions. */
    private void trackCachesOfMovingRows(PlanNode plan) {
        if (plan.determinism() == Determinism.DETERMINATE) {
            return;
        }
        for (PlanNode node : PlanOrder.of(plan)) {
            if (node instanceof CacheNode && node.determinism() != Determinism.DETERMINATE && isKept(node.id())) {
                trackedCaches.computeIfAbsent(node, this::trackShufflesBelow);
            }
        }
    }

    private boolean trackShufflesBelow(PlanNode cache) {
        for (PlanNode input : PlanOrder.of(cache)) {
            if (input instanceof ExchangeNode exchange && exchange.determinism() != Determinism.DETERMINATE) {
                blocks.dependsOn(cache.id(), exchange.shuffle());
            }
        }
        return true;
    }

    private void announceWriters(PlannedJob planned) {
        for (PlannedStage stage : planned.stages()) {
            if (!stage.isAhead()
                    && stage.program().output() instanceof StageOutput.ToShuffle shuffle
                    && announced.add(shuffle.spec().shuffle())) {
                ShuffleWriterSelector.Choice choice = selector.choose(shuffle.spec());
                events.publish(new EngineEvent.WriterChosen(
                        shuffle.spec().shuffle(),
                        stage.spec().id(),
                        choice.factory().name(),
                        choice.reason()));
            }
        }
    }

    private void cancel(RunningJob job, String reason) {
        loop.tell(new DriverMessage.Event(new SchedulerEvent.JobCancelled(job.id(), reason)));
    }

    @Override
    public ThreadDump threadDump(String executor) {
        for (ExecutorHandle handle : executors.values()) {
            if (handle.id().value().equals(executor)) {
                return handle.threadDump();
            }
        }
        return executor.equals(ThreadDump.DRIVER)
                ? ThreadDump.ofThisJvm(Map.of())
                : ThreadDump.unavailable("Executor " + executor + " is not running.");
    }

    @Override
    public void cancelJobs(String reason) {
        loop.tell(new DriverMessage.CancelAll(reason));
    }

    @Override
    public void unpersist(NodeId cached) {
        blocks.unpersist(cached);
    }

    @Override
    public int kept(NodeId cached, int partitions) {
        return blocks.kept(cached, partitions);
    }

    @Override
    public Map<NodeId, CachedSize> cachedSizes() {
        return blocks.sizes();
    }

    @Override
    public void setUnrepeatable(NodeId cached) {
        blocks.setUnrepeatable(cached);
    }

    @Override
    public boolean isKept(NodeId cached) {
        return blocks.isKept(cached);
    }

    @Override
    public void broadcast(BroadcastId id, @Nullable Object value) {
        broadcasts.add(id, BroadcastValue.of(value, codecs, settingsFor(value, BroadcastSettings.from(configuration))));
    }

    /** Returns how a broadcast value is encoded for the executors of this runner. */
    protected BroadcastSettings settingsFor(@Nullable Object value, BroadcastSettings configured) {
        return configured;
    }

    @Override
    public void unpersistBroadcast(BroadcastId id) {
        executors.values().forEach(executor -> executor.drop(id));
    }

    @Override
    public void destroyBroadcast(BroadcastId id, String destroyedAt) {
        broadcasts.destroy(id, destroyedAt);
        unpersistBroadcast(id);
    }

    @Override
    public String explainStages(PlanNode plan, Function<PlanNode, String> remarks) {
        return StageExplanation.of(plan, remarks, newPlanner(), selector, readings, this);
    }

    @Override
    public void close() {
        shutDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // the JVM is shutting down, and the hook runs or has run
        }
    }

    /** Shuts down quickly, even if another thread is already shutting down and waits for tasks. */
    private void shutDownSoon() {
        executors.values().forEach(ExecutorHandle::hurry);
        shutDown();
    }

    private synchronized void shutDown() {
        if (closed) {
            return;
        }
        closed = true;
        loop.close();
        beforeExecutorsClose();
        executors.values().forEach(ExecutorHandle::close);
        executors.clear();
        broadcasts.close();
        afterExecutorsClosed();
    }

    /** Called once, when no task is wanted any more. */
    protected void beforeExecutorsClose() {}

    /** Called once, when all executors have ended. */
    protected void afterExecutorsClosed() {}
}
