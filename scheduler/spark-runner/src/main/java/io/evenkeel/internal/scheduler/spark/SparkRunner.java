package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.config.ApplicationSettings;
import io.evenkeel.internal.config.JobMaster;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.exec.broadcast.BroadcastSettings;
import io.evenkeel.internal.exec.broadcast.BroadcastValue;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.optimizer.CoalesceScans;
import io.evenkeel.internal.optimizer.WriteSubpartitions;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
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
import io.evenkeel.internal.scheduler.job.StageBytes;
import io.evenkeel.internal.scheduler.job.StageExplanation;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleWriterSelector;
import io.evenkeel.internal.shuffle.sketch.SketchSettings;
import io.evenkeel.internal.storage.CachedSize;
import io.evenkeel.internal.storage.EncryptedFiles;
import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.internal.task.Step;
import io.evenkeel.storage.StorageLevel;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.spark.ShuffleDependency;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.SparkEnv;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.package$;
import org.apache.spark.rdd.RDD;
import org.jspecify.annotations.Nullable;

/**
 * Runs plans on a Spark cluster. Spark schedules tasks, moves what they exchange, caches persisted datasets and
 * recomputes lost data; stages, encodings, combining, sorting and skew mitigation are the engine's, as on one machine.
 *
 * <p>Thread-safe: jobs of several threads run concurrently.
 */
public final class SparkRunner implements PlanRunner {

    private static final String POOL = "spark.scheduler.pool";

    private final long session = ThreadLocalRandom.current().nextLong();
    private final JavaSparkContext context;
    private final boolean ownsContext;
    private final Configuration configuration;
    private final EventBus events;
    private final CodecRegistry codecs;
    private final StagePlanner planner;
    private final StageBytes stages;
    private final DecidedReads readings;
    private final ShuffleWriterSelector selector;
    private final SparkSide spark;
    private final HadoopSettings hadoop;
    private final int requestedSlots;
    private final boolean usesAuxiliaryStages;

    /** Spark holds only a weak reference to it. */
    private final TaskReports reports;

    private final Map<BroadcastId, Broadcast<byte[]>> broadcasts = new ConcurrentHashMap<>();
    private final Map<BroadcastId, String> destroyed = new ConcurrentHashMap<>();
    private final Set<NodeId> unpersisted = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, StageId> keptBy = new ConcurrentHashMap<>();

    /**
     * The stages of unpersisted datasets. Spark runs them again for the shuffles and caches that were computed from them, which
     * keep their RDDs reachable. Guarded by the planner's lock.
     */
    private final Map<StageId, Reference<RDD<byte[]>>> unpersistedStages = new HashMap<>();

    /** Cached datasets that are planned and not yet handed to Spark. Changed under the planner's lock. */
    private final Map<NodeId, SparkJob.Kept> plannedCaches = new ConcurrentHashMap<>();

    private final Map<JobId, SparkJob> running = new ConcurrentHashMap<>();
    private final AtomicInteger nextJob = new AtomicInteger();
    private final AtomicLong nextVersion = new AtomicLong();

    /** @param ownsContext whether the context ends with the runner; else it is the program's own */
    SparkRunner(
            JavaSparkContext context,
            boolean ownsContext,
            Configuration configuration,
            EventBus events,
            ClassLoader loader) {
        SparkConf settings = context.getConf();
        SparkLimits.check(context.version(), settings, configuration);
        this.context = context;
        this.requestedSlots = settings.contains("spark.default.parallelism")
                ? 1
                : Cores.requestedSlots(settings, () -> StandaloneWorkers.cores(context.master()));
        this.hadoop = new HadoopSettings(context, session);
        this.ownsContext = ownsContext;
        this.configuration = configuration;
        this.events = events;
        this.stages = new StageBytes(loader);
        this.codecs = new CodecRegistry(loader, CodecSettings.from(configuration));
        this.selector = FrameWriterFactory.withoutOutput(ShuffleSettings.from(configuration));
        this.readings = new DecidedReads(events);
        AdaptiveRules rules = Providers.rules(configuration);
        this.usesAuxiliaryStages = rules.usesAuxiliaryStages();
        this.planner = new StagePlanner(
                codecs, usesAuxiliaryStages, this::source, CoalesceScans.OFF, WriteSubpartitions.off());
        ReportedTasks reported = new ReportedTasks(
                events, stages, codecs, loader, SketchSettings.from(configuration), rules, readings, this::slots);
        this.reports = new TaskReports(reported::take);
        context.sc().register(reports);
        ConcurrentMap<ShuffleId, ShuffleDependency<Integer, Frame, Frame>> shuffles = new ConcurrentHashMap<>();
        ConcurrentMap<NodeId, RDD<byte[]>> kept = new ConcurrentHashMap<>();
        StageRdds rdds = new StageRdds(
                context,
                stages,
                this::side,
                reports,
                reported,
                id -> Objects.requireNonNull(shuffles.get(id), id::toString),
                id -> Objects.requireNonNull(kept.get(id), id::toString));
        this.spark = new SparkSide(session, context, reported, rdds, new LocalPathCheck(context), shuffles, kept);
        events.publish(new EngineEvent.ExecutorAdded(new ExecutorId("spark"), slots(), 0));
    }

    /** Returns a runner that runs jobs in the application that {@code spark-submit} started, or in one of its own. */
    static SparkRunner open(
            JobMaster master, Configuration configuration, EventBus events, ClassLoader applicationLoader) {
        boolean isFirst = SparkEnv.get() == null;
        SparkConf spark = new SparkConf()
                .setIfMissing("spark.master", master.toString())
                .setIfMissing("spark.app.name", configuration.get(ApplicationSettings.NAME));
        if (isFirst) {
            ExecutorOptions.addTo(spark);
            ShuffleDefaults.addTo(spark, package$.MODULE$.SPARK_VERSION());
            if (configuration.get(EncryptedFiles.ENABLED)) {
                spark.set(SparkLimits.ENCRYPTION, "true");
            }
        }
        JavaSparkContext context = JavaSparkContext.fromSparkContext(SparkContext.getOrCreate(spark));
        return new SparkRunner(context, isFirst, configuration, events, applicationLoader);
    }

    private synchronized SessionSide side() {
        return new SessionSide(
                session,
                nextVersion.getAndIncrement(),
                new HashMap<>(configuration.values()),
                new HashMap<>(hadoop.refresh()),
                new HashMap<>(broadcasts),
                new HashMap<>(destroyed),
                ExecutorSide.closedSessions());
    }

    /** Returns the source from which stages read a persisted dataset, if Spark caches it. */
    private Optional<RowSource<?>> source(CacheNode node) {
        return isKept(node.id()) && isPlanned(node.id())
                ? Optional.of(new CachedSource(session, node.id(), node.partitions()))
                : Optional.empty();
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
        RunningJob job;
        SparkJob onSpark;
        synchronized (planner) {
            planner.forgetIf(this::readsUnpersisted);
            planCaches(id, plan);
            PlannedJob planned = planner.plan(id, plan, untyped, partitions, callSite);
            planned.stages().forEach(stages::add);
            job = RunningJob.of(planned, callSite, configuration);
            onSpark = new SparkJob(spark, events, job, missingCaches(planned), cachedStages(plan), planned);
            running.put(id, onSpark);
        }
        Thread thread = new Thread(onSpark, "evenkeel-" + id.toString().replace(' ', '-'));
        thread.setDaemon(true);
        thread.start();
        try {
            new JobWait<>(job, results, codecs, onSpark::cancel, onSpark::cancelIfSparkStopped).join();
        } finally {
            running.remove(id);
            forgetUnpersisted();
            stages.remove(job.resultStage());
            release(() -> planner.forget(job.resultStage()));
            Reference.reachabilityFence(plan); // its shuffles are released when it becomes unreachable
            events.awaitTold();
        }
    }

    /** Plans the persisted datasets that a plan reads and that Spark does not cache yet, inner ones first. */
    private void planCaches(JobId job, PlanNode plan) {
        ExternalCache known = this::source;
        for (PlanNode node : PlanOrder.of(plan, known::inputs)) {
            if (node instanceof CacheNode cache
                    && cache.level() != StorageLevel.NONE
                    && isKept(cache.id())
                    && !isPlanned(cache.id())) {
                PlannedJob rows = planner.planCache(
                        job, cache, new KeepRows(session, cache.id()), StageRdds.all(cache.partitions()));
                rows.stages().forEach(stages::add);
                keptBy.put(cache.id(), rows.graph().result().id());
                plannedCaches.put(cache.id(), new SparkJob.Kept(cache, rows));
            }
        }
    }

    private boolean isPlanned(NodeId cached) {
        return plannedCaches.containsKey(cached) || spark.kept().containsKey(cached);
    }

    /**
     * Returns the cached datasets that a job reads and Spark does not have yet, whichever job planned them; inner ones
     * first.
     */
    private List<SparkJob.Kept> missingCaches(PlannedJob job) {
        Map<NodeId, SparkJob.Kept> missing = new HashMap<>();
        Deque<PlannedStage> open = new ArrayDeque<>(job.stages());
        while (!open.isEmpty()) {
            cachedInputs(open.pop())
                    .filter(cached -> !spark.kept().containsKey(cached))
                    .flatMap(cached -> Stream.ofNullable(plannedCaches.get(cached)))
                    .forEach(cache -> {
                        if (missing.put(cache.node().id(), cache) == null) {
                            open.addAll(cache.rows().stages());
                        }
                    });
        }
        return missing.values().stream()
                .sorted(Comparator.comparingInt(
                        cache -> cache.rows().graph().result().id().value()))
                .toList();
    }

    private static Stream<NodeId> cachedInputs(PlannedStage stage) {
        return stage.program().steps().stream()
                .flatMap(step -> step instanceof Step.SourceStep read && read.source() instanceof CachedSource source
                        ? Stream.of(source.dataset())
                        : Stream.empty());
    }

    private List<StageId> cachedStages(PlanNode plan) {
        return PlanOrder.of(plan).stream()
                .flatMap(node -> Stream.ofNullable(keptBy.get(node.id())))
                .toList();
    }

    /**
     * Returns whether a stage was planned to read a dataset that has been unpersisted since, and never wrote its
     * shuffle.
     */
    private boolean readsUnpersisted(PlannedStage stage) {
        return stage.spec() instanceof ShuffleMapStage map
                && !spark.shuffles().containsKey(map.output())
                && cachedInputs(stage).anyMatch(cached -> !isKept(cached));
    }

    @Override
    public void requireProgram(CallSite callSite) {
        if (TaskContext.get() != null) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    callSite
                            + " is called by a function in a task. Call it before, and let the function use its"
                            + " result (for large values by broadcast), or join the datasets.");
        }
        events.refuseListeners(callSite.toString());
        hadoop.refresh(); // an action prepares its output directory before it runs
    }

    @Override
    public void refreshStoreSettings() {
        hadoop.refresh();
    }

    /** The pools are Spark's. A job's thread inherits the name from the one that starts it. */
    @Override
    public <T> T inPool(String name, Supplier<T> jobs) {
        String before = context.getLocalProperty(POOL);
        context.setLocalProperty(POOL, name);
        try {
            return jobs.get();
        } finally {
            context.setLocalProperty(POOL, before);
        }
    }

    @Override
    public void cancelJobs(String reason) {
        running.values().forEach(job -> job.cancel(reason));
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

    private void releaseOne(ShuffleId shuffle) {
        spark.shuffles().remove(shuffle); // Spark deletes what it wrote when nothing refers to it any more
        spark.reported().release(shuffle);
    }

    @Override
    public long versionOf(ShuffleId shuffle) {
        return spark.reported().version(List.of(shuffle));
    }

    @Override
    public void unpersist(NodeId cached) {
        unpersisted.add(cached);
        Optional.ofNullable(spark.kept().get(cached)).ifPresent(rows -> rows.unpersist(false));
        forgetUnpersisted();
    }

    /**
     * Drops unpersisted datasets once no job is running. Running jobs look up their planned datasets by id, and Spark
     * recomputes those that it no longer caches.
     */
    private void forgetUnpersisted() {
        synchronized (planner) {
            plannedCaches.keySet().removeIf(spark.kept()::containsKey);
            if (!running.isEmpty()) {
                return;
            }
            plannedCaches.clear(); // their jobs have failed
            for (NodeId cached : Set.copyOf(keptBy.keySet())) {
                if (!isKept(cached) || !spark.kept().containsKey(cached)) {
                    RDD<byte[]> rows = spark.kept().remove(cached);
                    if (rows != null) {
                        rows.unpersist(false);
                    }
                    StageId stage = keptBy.remove(cached);
                    if (stage != null) {
                        unpersistedStages.put(stage, new WeakReference<>(rows));
                        spark.reported().unpersisted(stage, cached);
                        release(() -> planner.forget(cached));
                        release(() -> planner.forget(stage));
                    }
                }
            }
            forgetUnreachableStages();
        }
    }

    private void forgetUnreachableStages() {
        Map.copyOf(unpersistedStages).forEach((stage, rows) -> {
            if (rows.refersTo(null)) {
                unpersistedStages.remove(stage);
                stages.remove(stage);
                spark.reported().forget(stage);
            }
        });
    }

    @Override
    public int kept(NodeId cached, int partitions) {
        // Spark stores each piece of a split partition as a partition of its own.
        RDD<byte[]> rows = spark.kept().get(cached);
        return rows == null || !isKept(cached) ? 0 : Math.max(0, partitions - StoredBlocks.missing(rows));
    }

    @Override
    public Map<NodeId, CachedSize> cachedSizes() {
        return StoredBlocks.sizes(spark.context().sc(), spark.kept());
    }

    /** Does nothing: {@link SparkJob} has Spark truncate the lineage of every local checkpoint. */
    @Override
    public void setUnrepeatable(NodeId cached) {}

    @Override
    public boolean isKept(NodeId cached) {
        return !unpersisted.contains(cached);
    }

    @Override
    public void broadcast(BroadcastId id, @Nullable Object value) {
        // As bytes, which every spark.serializer accepts.
        BroadcastValue encoded = BroadcastValue.of(value, codecs, BroadcastSettings.from(configuration));
        broadcasts.put(id, context.broadcast(JavaBytes.write(encoded)));
    }

    @Override
    public void unpersistBroadcast(BroadcastId id) {
        Broadcast<byte[]> value = broadcasts.get(id);
        if (value != null) {
            value.unpersist(false);
        }
    }

    @Override
    public void destroyBroadcast(BroadcastId id, String destroyedAt) {
        destroyed.put(id, destroyedAt);
        Broadcast<byte[]> value = broadcasts.remove(id);
        if (value != null) {
            value.unpersist(false); // running tasks may still fetch it; Spark drops it when it is unreachable
        }
    }

    @Override
    public String explainStages(PlanNode plan, Function<PlanNode, String> remarks) {
        return StageExplanation.of(
                plan, remarks, new StagePlanner(codecs, usesAuxiliaryStages), selector, readings, this);
    }

    @Override
    public int slots() {
        return Math.max(requestedSlots, context.defaultParallelism());
    }

    @Override
    public void close() {
        cancelJobs("the session was closed");
        spark.reported().close();
        ExecutorSide.close(session);
        hadoop.close();
        if (ownsContext) {
            context.close();
        } else {
            spark.kept().keySet().forEach(this::unpersist);
            broadcasts.values().forEach(value -> value.unpersist(false));
        }
    }
}
