package io.evenkeel.dataset;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EventListener;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.checkpoint.CheckpointSource;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.config.ApplicationSettings;
import io.evenkeel.internal.config.SparkResultSettings;
import io.evenkeel.internal.config.SparkResultSettings.Use;
import io.evenkeel.internal.dataset.SkewStrategies;
import io.evenkeel.internal.error.Credentials;
import io.evenkeel.internal.event.ConsoleReport;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.event.log.EventLog;
import io.evenkeel.internal.event.log.ShownLog;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.broadcast.BuiltOnExecutor;
import io.evenkeel.internal.exec.operator.CollectionSource;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.exec.operator.RangeSource;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.format.jdbc.TimestampReads;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.memory.MemorySettings;
import io.evenkeel.internal.optimizer.Materializations;
import io.evenkeel.internal.optimizer.NodeFactory;
import io.evenkeel.internal.optimizer.Optimizer;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanRunner;
import io.evenkeel.internal.plan.PlanRunner.ResultHandler;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.UnionPartitions;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.stats.CustomAccumulator;
import io.evenkeel.stats.DoubleAccumulator;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.storage.StorageLevel;
import io.evenkeel.storage.StoredDataset;
import java.lang.ref.Reference;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of the engine. A session creates datasets and runs their jobs until it is closed.
 *
 * <p>Thread-safe: several threads may run jobs concurrently.
 *
 * <p>This file is long because it declares every source, accumulator and broadcast.
 */
public final class EngineSession implements AutoCloseable {

    private final Configuration configuration;
    private final ApplicationSettings settings;
    private final EventBus events;
    private final PlanRunner runner;
    private final CodecRegistry codecs;
    private final @Nullable SkewStrategies strategies;

    private final Optimizer optimizer;
    private final @Nullable ConsoleReport report;
    private final @Nullable EventLog log;
    private final @Nullable ShownLog shown;
    private final PersistedDatasets kept;
    private final NodeFactory nodeFactory = new SessionNodeFactory(this);
    private final Materializations materializations = new Materializations(nodeFactory);
    /** Distinguishes this session's accumulators and broadcasts from those of other sessions in the same function. */
    private final long token = ThreadLocalRandom.current().nextLong();

    /** These counters only generate unique ids; they do not guard other state. */
    private final AtomicInteger nextNode = new AtomicInteger();

    private final AtomicInteger nextAccumulator = new AtomicInteger();
    private final AtomicInteger nextShuffle = new AtomicInteger();
    private final Releases<ShuffleId> shuffles = new Releases<>();
    private final Releases<NodeId> caches = new Releases<>();
    private final Releases<BroadcastId> broadcasts = new Releases<>();
    private final AtomicInteger nextBroadcast = new AtomicInteger();
    private final AtomicBoolean closed = new AtomicBoolean();
    final TimestampReads timestampReads = new TimestampReads();

    EngineSession(
            Configuration configuration,
            EventBus events,
            PlanRunner runner,
            ClassLoader applicationLoader,
            @Nullable SkewStrategies strategies,
            @Nullable ConsoleReport report,
            @Nullable EventLog log,
            @Nullable ShownLog shown) {
        this.strategies = strategies;
        this.optimizer = new Optimizer(OptimizerSettings.from(configuration), new SessionPlanContext(this, strategies));
        this.report = report;
        this.log = log;
        this.shown = shown;
        this.kept = new PersistedDatasets(runner, events);
        this.configuration = configuration;
        this.settings = ApplicationSettings.from(configuration);
        this.events = events;
        this.runner = runner;
        this.codecs = new CodecRegistry(applicationLoader, CodecSettings.from(configuration));
    }

    /** Returns a session builder. Settings that it does not set come from the launcher, and then from the defaults. */
    public static SessionBuilder builder() {
        return new SessionBuilder();
    }

    /** Returns the lines of text files. The path is a file, a directory, a glob, or a comma-separated list of these. */
    public Dataset<String> textFile(String path) {
        return text(path).lines(CallSites.of("textFile"));
    }

    /** Returns a reader that reads text like {@link #textFile}, with options. */
    public TextReader text(String path) {
        SparkResultSettings.check(configuration, Use.READ_FILES, Use.READ_TEXT);
        runner.refreshStoreSettings();
        return new TextReader(this, path);
    }

    /** Returns a reader for CSV files. The path has the same syntax as in {@link #textFile}. */
    public CsvReader csv(String path) {
        SparkResultSettings.check(configuration, Use.READ_FILES);
        runner.refreshStoreSettings();
        return new CsvReader(this, path);
    }

    /** Returns a reader for JSON files, such as JSON Lines. The path has the same syntax as in {@link #textFile}. */
    public JsonReader json(String path) {
        SparkResultSettings.check(configuration, Use.READ_FILES);
        runner.refreshStoreSettings();
        return new JsonReader(this, path);
    }

    /**
     * Returns a reader for whole files or fixed-length records. The path has the same syntax as in {@link #textFile}.
     */
    public BinaryReader binary(String path) {
        SparkResultSettings.check(configuration, Use.READ_FILES);
        runner.refreshStoreSettings();
        return new BinaryReader(this, path);
    }

    /** Returns the rows that {@link Dataset#saveAsObjectFile} wrote to a directory, in the same partitions. */
    public <T> Dataset<T> objectFile(String directory) {
        runner.refreshStoreSettings();
        return source(ObjectFiles.<T>read(directory), CallSites.of("objectFile"));
    }

    /** Returns a reader for the result of a database query. */
    public JdbcReader jdbc(ConnectionFactory connections, String query) {
        return new JdbcReader(this, connections, query);
    }

    /** Returns the pairs that {@link KeyedDataset#saveBucketed} wrote to a directory, one partition per bucket. */
    public <K, V> KeyedDataset<K, V> readBucketed(String directory) {
        runner.refreshStoreSettings();
        CallSite site = CallSites.of("readBucketed");
        return KeyedDataset.ofPairs(
                this, source(CheckpointSource.ofDirectory(directory).asBuckets(), site).node);
    }

    /** Returns a dataset with a snapshot of a collection's elements, like Spark's {@code parallelize}. */
    public <T> Dataset<T> of(Collection<? extends T> rows) {
        CallSite site = CallSites.of("of");
        return source(CollectionSource.of(rows, Math.max(1, Math.min(rows.size(), defaultPartitions())), codecs), site);
    }

    /** Returns the numbers from {@code start} (inclusive) to {@code end} (exclusive). */
    public Dataset<Long> range(long start, long end) {
        CallSite site = CallSites.of("range");
        return source(new RangeSource(start, end, defaultPartitions()), site);
    }

    /** Returns the rows of a custom source. Modules use this to add formats. */
    public <T> Dataset<T> read(RowSource<T> source) {
        CallSite site = CallSites.of("read");
        ClosureCheck.check(source, site);
        return source(source, site);
    }

    /** Returns the rows of any source. */
    <T> Dataset<T> source(RowSource<T> source, CallSite site) {
        return new Dataset<>(this, new SourceNode(newNode(), site, source));
    }

    private AccumulatorId newAccumulator() {
        return new AccumulatorId(token, nextAccumulator.getAndIncrement());
    }

    /** Creates a {@code long} accumulator that starts at zero. */
    public LongAccumulator longAccumulator(String name) {
        return new LongAccumulator(newAccumulator(), name);
    }

    /** Creates a {@code double} accumulator that starts at zero. */
    public DoubleAccumulator doubleAccumulator(String name) {
        return new DoubleAccumulator(newAccumulator(), name);
    }

    /** Creates a list accumulator that holds at most a million elements. */
    public <T> CollectionAccumulator<T> collectionAccumulator(String name) {
        return collectionAccumulator(name, 1_000_000);
    }

    /**
     * Creates a list accumulator.
     *
     * @param limit the maximum number of elements, which are all held in memory
     */
    public <T> CollectionAccumulator<T> collectionAccumulator(String name, int limit) {
        return new CollectionAccumulator<>(newAccumulator(), name, limit);
    }

    /**
     * Creates an accumulator with user-defined add and merge functions.
     *
     * @param zero the initial value, which must not be modified
     * @param add adds one input to a value
     * @param merge merges two values; must be associative and commutative
     */
    public <A, R> CustomAccumulator<A, R> accumulator(
            String name, R zero, SerializableBiFunction<R, A, R> add, SerializableBiFunction<R, R, R> merge) {
        CustomAccumulator<A, R> made = new CustomAccumulator<>(newAccumulator(), name, zero, add, merge);
        ClosureCheck.check(made, CallSites.of("accumulator"));
        return made;
    }

    /**
     * Creates a broadcast variable. Functions capture the returned handle, and each executor fetches the value once.
     * Use it for values that many tasks need and that are larger than a few hundred kilobytes. The value must not be
     * modified.
     *
     * @throws EngineException if no codec can serialize the value, or it exceeds {@code evenkeel.broadcast.maxSize}
     */
    public <T> Broadcast<T> broadcast(T value) {
        CallSite site = CallSites.of("broadcast");
        requireOpen();
        releaseWhatHasGone();
        BroadcastId id = new BroadcastId(token, nextBroadcast.getAndIncrement());
        runner.broadcast(id, value);
        // Only tasks read the build side of a join, so the driver keeps just its encoded form, which can spill.
        T onDriver = value instanceof BuiltOnExecutor ? null : value;
        @SuppressWarnings("NullAway") // a value may be null
        Broadcast<T> handle = new Broadcast<>(id, site.toString(), onDriver, new BroadcastControl(runner));
        broadcasts.track(handle, id);
        return handle;
    }

    /** Registers a listener for all subsequent events. */
    public void addListener(EventListener listener) {
        events.add(listener);
    }

    public void removeListener(EventListener listener) {
        events.remove(listener);
    }

    /** Cancels all running jobs. They fail with {@link ErrorCode#JOB_CANCELLED} and the given reason. */
    public void cancelJobs(String reason) {
        runner.cancelJobs(reason);
    }

    /** Returns the current storage status of each persisted dataset. */
    public List<StoredDataset> storage() {
        requireOpen();
        releaseWhatHasGone();
        return kept.list();
    }

    /**
     * Returns the address of the session's web UI on this machine, or empty unless {@code evenkeel.ui.enabled} is set.
     */
    public Optional<URI> livePage() {
        return Optional.ofNullable(shown).map(open -> open.page().address());
    }

    /** Returns the settings of this session. */
    public Configuration configuration() {
        return configuration;
    }

    /** Cancels running jobs and releases all resources and temporary data of the session. Idempotent. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            runner.close();
            events.close();
            if (log != null) {
                log.close();
            }
            if (shown != null) {
                shown.close();
            }
            if (report != null) {
                report.close();
            }
        }
    }

    NodeId newNode() {
        return new NodeId(nextNode.getAndIncrement());
    }

    /** Creates an exchange. Its shuffle data is released when the exchange becomes unreachable. */
    ExchangeNode exchange(
            CallSite site,
            PlanNode input,
            SerializableFunction<?, ?> key,
            SerializableFunction<?, ?> value,
            Partitioning partitioning,
            Optional<Combiner<Object, Object>> combiner) {
        ShuffleId shuffle = new ShuffleId(nextShuffle.getAndIncrement());
        ExchangeNode exchange = new ExchangeNode(
                newNode(),
                shuffle,
                site,
                input,
                Projections.untyped(key),
                Projections.untyped(value),
                partitioning,
                combiner);
        releaseWhatHasGone();
        shuffles.track(exchange, shuffle);
        return exchange;
    }

    Optimizer optimizer() {
        return optimizer;
    }

    /** Returns a cache that only its own consumers read; its rows are removed when the node is unreachable. */
    CacheNode cache(CallSite site, PlanNode input, StorageLevel level) {
        PlanNode optimized = optimizer.pruneCacheInput(optimizer.withCachedData(input));
        CacheNode node = new CacheNode(newNode(), site, optimized, level, CacheNode.Kind.TEMPORARY);
        announce(node);
        track(node);
        return node;
    }

    /**
     * Returns a {@link #cache} whose input is optimized by the first job, and so reads what is persisted until then.
     */
    CacheNode lazyCache(CallSite site, PlanNode input, StorageLevel level) {
        releaseWhatHasGone();
        CacheNode node = new CacheNode(newNode(), site, input, level, CacheNode.Kind.SHARED);
        announce(node);
        caches.track(optimizer.caches().registerTemporary(node), node.id());
        return node;
    }

    /** Returns the cache of a dataset, which every plan that contains the dataset reads from now on. */
    CacheNode persist(CallSite site, PlanNode dataset, StorageLevel level) {
        requireMemory(level, site);
        releaseWhatHasGone();
        return optimizer.caches().find(dataset, level).orElseGet(() -> {
            CacheNode node = new CacheNode(newNode(), site, dataset, level);
            if (level == StorageLevel.NONE) {
                runner.unpersist(node.id());
            } else {
                announce(node);
            }
            caches.track(optimizer.caches().register(node), node.id());
            return node;
        });
    }

    /** Removes the cached rows of a dataset, if there are any. */
    void unpersistDataset(PlanNode dataset) {
        optimizer.caches().unregister(dataset).forEach(this::unpersist);
    }

    void announce(CacheNode node) {
        kept.add(node);
        events.publish(new EngineEvent.DatasetPersisted(node.id(), node.level()));
    }

    void requireMemory(StorageLevel level, CallSite site) {
        if (level.usesOffHeap() && MemorySettings.from(configuration).offHeap().bytes() == 0) {
            throw new EngineException(
                    ErrorCode.INVALID_CONFIGURATION,
                    site + ": off-heap memory is disabled; set " + MemorySettings.OFF_HEAP_ENABLED.key()
                            + " to true and " + MemorySettings.OFF_HEAP_SIZE.key() + " to its size");
        }
    }

    void track(CacheNode node) {
        releaseWhatHasGone();
        caches.track(node, node.id());
    }

    void setUnrepeatable(CacheNode node) {
        runner.setUnrepeatable(node.id());
    }

    int kept(CacheNode node) {
        return runner.kept(node);
    }

    void unpersist(CacheNode node) {
        unpersist(node.id());
    }

    private void unpersist(NodeId dataset) {
        runner.unpersist(dataset);
        kept.remove(dataset);
        events.publish(new EngineEvent.DatasetUnpersisted(dataset));
    }

    boolean isKept(CacheNode node) {
        return runner.isKept(node.id());
    }

    private void releaseWhatHasGone() {
        shuffles.drain(runner::release);
        caches.drain(this::unpersist);
        broadcasts.drain(id -> runner.destroyBroadcast(id, "the engine, since the program no longer referenced it"));
    }

    /** Returns the strategies that rewrite skewed operations. */
    SkewStrategies strategies(CallSite site) {
        SkewStrategies found = strategies;
        if (found == null) {
            throw new EngineException(
                    ErrorCode.INVALID_CONFIGURATION,
                    site + ": no module on the class path handles skew; add evenkeel-skew-handlers to it");
        }
        return found;
    }

    CodecRegistry codecs() {
        return codecs;
    }

    NodeFactory nodeFactory() {
        return nodeFactory;
    }

    Materializations materializations() {
        return materializations;
    }

    int slots() {
        return runner.slots();
    }

    /**
     * Runs jobs in a fair scheduler pool. Concurrent jobs of other threads can use other pools, and each pool gets its
     * share of the task slots. Requires {@code evenkeel.scheduler.mode=FAIR}.
     *
     * @param pool any name; {@link SessionBuilder#pool} and the file {@code evenkeel.scheduler.allocation.file}
     *     configure pools
     * @param jobs the code that calls the actions
     */
    public <T> T inPool(String pool, Supplier<T> jobs) {
        requireOpen();
        return runner.inPool(pool, jobs);
    }

    /** Returns the default number of partitions of a source: the configured parallelism, or twice the task slots. */
    public int defaultPartitions() {
        runner.refreshStoreSettings(); // readers of other modules start here
        return settings.defaultParallelism() > 0 ? settings.defaultParallelism() : 2 * runner.slots();
    }

    /** Returns the default number of partitions for a shuffle of these inputs. */
    int shufflePartitions(PlanNode... inputs) {
        if (settings.defaultParallelism() > 0) {
            return settings.defaultParallelism();
        }
        int most = 2 * runner.slots();
        for (PlanNode input : inputs) {
            most = Math.max(most, UnionPartitions.counted(input));
        }
        return most;
    }

    int waveSize() {
        return settings.defaultParallelism() > 0 ? 1 : runner.slots();
    }

    /** Runs an action on all partitions of the optimized plan. */
    <T, R> void run(PlanNode plan, PartitionAction<T, R> action, CallSite site, ResultHandler<R> results) {
        prepare(plan, action, site);
        PlanNode optimized = optimizer.optimize(plan, action, false);
        execute(plan, optimized, action, allPartitions(optimized), site, results);
    }

    /** Runs an action on some partitions, which the optimizer therefore preserves. */
    <T, R> void run(
            PlanNode plan,
            PartitionAction<T, R> action,
            List<PartitionIndex> partitions,
            CallSite site,
            ResultHandler<R> results) {
        prepare(plan, action, site);
        execute(plan, optimizer.optimize(plan, action, true), action, partitions, site, results);
    }

    long versionOf(ShuffleId shuffle) {
        return runner.versionOf(shuffle);
    }

    /** Runs an action on all partitions of a plan that is already optimized. */
    <T, R> void runAsPlanned(PlanNode planned, PartitionAction<T, R> action, CallSite site, ResultHandler<R> results) {
        prepare(planned, action, site);
        execute(planned, optimizer.prepareOptimized(planned), action, allPartitions(planned), site, results);
    }

    private static List<PartitionIndex> allPartitions(PlanNode plan) {
        return IntStream.range(0, plan.partitions())
                .mapToObj(PartitionIndex::new)
                .toList();
    }

    void prepare(PlanNode plan, PartitionAction<?, ?> action, CallSite site) {
        requireOpen();
        runner.requireProgram(site);
        releaseWhatHasGone();
        ClosureCheck.require(action, site);
        CsvCuts.settle(this, plan);
    }

    <T, R> void execute(
            PlanNode plan,
            PlanNode optimized,
            PartitionAction<T, R> action,
            List<PartitionIndex> partitions,
            CallSite site,
            ResultHandler<R> results) {
        try {
            materializations.fillShared(optimized);
            RangeBounds.settle(this, optimized);
            materializations.beforeJob(optimized);
            runner.run(optimized, action, partitions, site, results);
            materializations.afterJob(optimized);
            kept.tellChanges();
        } catch (EngineException e) {
            throw SparkResultSettings.explain(configuration, e);
        } finally {
            Reference.reachabilityFence(plan); // the optimizer's decisions last as long as the original plan
        }
    }

    /** Runs an action on a thread of its own. Cancelling the future cancels its job. */
    <R> CompletableFuture<R> start(CallSite site, Supplier<R> action) {
        runner.requireProgram(site);
        return AsyncJob.start(site.operation(), action);
    }

    String explain(PlanNode plan, PartitionVisibility sight) {
        requireOpen();
        return Credentials.redact(optimizer.explain(plan, sight, runner));
    }

    private void requireOpen() {
        if (closed.get()) {
            throw new EngineException(ErrorCode.SESSION_CLOSED, "the session is closed; it cannot run jobs");
        }
    }
}
