package io.evenkeel.dataset;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableBiConsumer;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.operator.AsyncMapOperator;
import io.evenkeel.internal.exec.operator.BlockingMapOperator;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapMultiOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.PartitionOperator;
import io.evenkeel.internal.exec.operator.ProcessOperator;
import io.evenkeel.internal.exec.operator.RandomOperator;
import io.evenkeel.internal.exec.operator.ResampleOperator;
import io.evenkeel.internal.exec.operator.RowOffsets;
import io.evenkeel.internal.exec.operator.SampleOperator;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.optimizer.SamplePlacement;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.UnionNode;
import io.evenkeel.operator.AsyncCalls;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.sort.Ordering;
import io.evenkeel.storage.StorageLevel;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A lazily computed, partitioned collection of rows, like Spark's RDD. Transformations return a new dataset
 * immediately. Actions (the methods of {@link DatasetActions} and those that save) run a job. Unless a transformation
 * states otherwise, recomputing it yields the same rows in the same order, provided that its input does. Rows may be
 * null. Immutable and thread-safe.
 *
 * <p>This file is long because it declares every transformation.
 *
 * @param <T> the row type
 */
public sealed class Dataset<T> extends DatasetJoins<T> permits KeyedRows {

    Dataset(EngineSession session, PlanNode node) {
        super(session, node);
    }

    /** Returns the result of applying a function to each row. Preserves partitions and order. */
    public <R> Dataset<R> map(SerializableFunction<? super T, ? extends R> function) {
        CallSite site = checked("map", function);
        return new Dataset<>(session, pipe(site, new MapOperator<>("map", function)));
    }

    /**
     * Returns the rows that a function passes to its consumer, zero or more for each input row. The consumer is valid
     * only during the call. Allocates no intermediate collection, and preserves partitions and order. Example:
     * {@code lines.mapMulti((line, out) -> out.accept(line.trim()))}.
     */
    public <R> Dataset<R> mapMulti(SerializableBiConsumer<? super T, ? super Consumer<R>> function) {
        CallSite site = checked("mapMulti", function);
        return new Dataset<>(session, pipe(site, new MapMultiOperator<T, R>(function)));
    }

    /**
     * Returns the result of applying a function to an iterator over each partition. If the returned iterator is
     * {@link AutoCloseable}, the task closes it when it needs no more rows, or when it fails. Preserves partitions.
     */
    public <R> Dataset<R> mapPartitions(SerializableFunction<? super Iterator<T>, ? extends Iterator<R>> function) {
        CallSite site = checked("mapPartitions", function);
        return new Dataset<>(
                session,
                pipeInOrder(site, new PartitionOperator<T, R>("mapPartitions", (index, rows) -> function.apply(rows))));
    }

    /** Works like {@link #mapPartitions}, and also passes the partition index to the function. */
    public <R> Dataset<R> mapPartitionsWithIndex(
            SerializableBiFunction<Integer, Iterator<T>, ? extends Iterator<R>> function) {
        CallSite site = checked("mapPartitionsWithIndex", function);
        return new Dataset<>(session, pipeInOrder(site, new PartitionOperator<>("mapPartitionsWithIndex", function)));
    }

    /**
     * Returns the result of applying an asynchronous function, such as a non-blocking I/O client, to each row. A task
     * waits while the maximum number of calls is outstanding, and ends when all have completed. A call that fails or
     * times out fails the task and cancels the other calls. Preserves partitions.
     */
    public <R> Dataset<R> mapAsync(
            SerializableFunction<? super T, ? extends CompletionStage<? extends R>> function, AsyncCalls calls) {
        CallSite site = checked("mapAsync", function);
        PlanNode made = new PipeNode(
                session.newNode(),
                site,
                node,
                new AsyncMapOperator<T, R>(function, calls),
                calls.ordered() ? Determinism.DETERMINATE : Determinism.UNORDERED);
        return new Dataset<>(session, made);
    }

    /**
     * Returns the result of applying a blocking function, such as a query or a service call, to each row. Each task
     * calls the function from {@code threads} threads, so it must be thread-safe. Preserves partitions and order.
     */
    public <R> Dataset<R> mapBlocking(SerializableFunction<? super T, ? extends R> function, int threads) {
        if (threads < 1) {
            throw new IllegalArgumentException("mapBlocking needs at least one thread: " + threads);
        }
        CallSite site = checked("mapBlocking", function);
        return new Dataset<>(session, pipeInOrder(site, new BlockingMapOperator<T, R>(function, threads)));
    }

    /** Returns the rows of each partition as one list, which must fit in memory. Preserves partitions. */
    public Dataset<List<T>> glom() {
        CallSite site = CallSites.of("glom");
        return new Dataset<>(
                session,
                pipeInOrder(site, new PartitionOperator<T, List<T>>("glom", (index, rows) -> Rows.listed(rows))));
    }

    /**
     * Pipes the rows through an external command, one UTF-8 line per row, and returns the lines of its output. The
     * executor starts one process per partition, and feeds it all rows before it returns a line. A non-zero exit code
     * fails the job. Preserves partitions.
     */
    public Dataset<String> pipe(List<String> command) {
        CallSite site = CallSites.of("pipe");
        return new Dataset<>(session, pipeInOrder(site, new ProcessOperator<T>(command)));
    }

    /**
     * Returns the elements of the iterable that a function returns for each row. The iterable may be infinite.
     * Preserves partitions and order.
     */
    public <R> Dataset<R> flatMap(SerializableFunction<? super T, ? extends Iterable<? extends R>> function) {
        CallSite site = checked("flatMap", function);
        return new Dataset<>(session, pipe(site, new FlatMapOperator<>(function)));
    }

    /** Returns the rows that satisfy a predicate. Preserves partitions and order. */
    public Dataset<T> filter(SerializablePredicate<? super T> predicate) {
        CallSite site = checked("filter", predicate);
        return new Dataset<>(session, pipe(site, new FilterOperator<>(predicate)));
    }

    /** Returns a keyed dataset whose values are the rows and whose keys the function computes. */
    public <K> KeyedDataset<K, T> keyBy(SerializableFunction<? super T, ? extends K> key) {
        CallSite site = checked("keyBy", key);
        return KeyedDataset.projected(session, node, site, KeyedDataset.distinguished(key), SameValue.function());
    }

    /** Returns a keyed dataset of the pairs that a function returns for the rows. Preserves partitions and order. */
    public <K, V> KeyedDataset<K, V> mapToPair(SerializableFunction<? super T, Pair<K, V>> function) {
        CallSite site = checked("mapToPair", function);
        return KeyedDataset.ofPairs(session, pipe(site, new MapOperator<>("mapToPair", function)));
    }

    /** Returns a keyed dataset of the pairs that a function returns for each row. Preserves partitions and order. */
    public <K, V> KeyedDataset<K, V> flatMapToPair(
            SerializableFunction<? super T, ? extends Iterable<? extends Pair<K, V>>> function) {
        CallSite site = checked("flatMapToPair", function);
        return KeyedDataset.ofPairs(session, pipe(site, new FlatMapOperator<T, Pair<K, V>>(function)));
    }

    /**
     * Returns one pair per key with all rows of that key. Combines {@link #keyBy} and {@link KeyedDataset#groupByKey}.
     */
    public <K> KeyedDataset<K, Iterable<T>> groupBy(SerializableFunction<? super T, ? extends K> key) {
        CallSite site = checked("groupBy", key);
        KeyedDataset<K, T> keyed =
                KeyedDataset.projected(session, node, site, Projections.untyped(key), SameValue.function());
        return keyed.reduced(site, new ReduceOperator.Group(), Optional.empty());
    }

    /**
     * Divides the rows into ordered partitions for window functions. Keys are compared as in SQL.
     * Example: {@code sales.window(Sale::shop, ascending(Sale::day)).select(rank(), Ranked::new)}.
     */
    public WindowedDataset<T> window(SerializableFunction<? super T, ?> key, Ordering<? super T> order) {
        return new WindowedDataset<>(this, key, order);
    }

    /** Divides the rows into partitions without an order, for aggregates over whole partitions. */
    public WindowedDataset<T> window(SerializableFunction<? super T, ?> key) {
        return new WindowedDataset<>(this, key, null);
    }

    /** Treats all rows as one ordered partition for window functions. Several tasks share it, as they do a hot key. */
    public WindowedDataset<T> window(Ordering<? super T> order) {
        return new WindowedDataset<>(this, null, order);
    }

    /** Treats all rows as one partition without an order, for aggregates over all rows. */
    public WindowedDataset<T> window() {
        return new WindowedDataset<>(this, null, null);
    }

    /**
     * Returns the rows of both datasets, including duplicates. The partitions of {@code other} follow those of this
     * dataset. {@link Row}s are matched by column name if both schemas are known and one has all names of the other.
     * Missing columns and nested fields are then null, and numbers are widened to their common type.
     */
    public Dataset<T> union(Dataset<? extends T> other) {
        requireSameSession("union", other);
        CallSite site = CallSites.of("union");
        return new Dataset<>(session, new UnionNode(session.newNode(), site, SetOperands.ofUnion(this, other, site)));
    }

    /**
     * Returns the distinct rows, in unspecified order. Rows are compared like keys (see {@link KeyedDataset}).
     * Duplicates are removed both before and after the shuffle.
     */
    public Dataset<T> distinct() {
        CallSite site = CallSites.of("distinct");
        return new Dataset<>(session, Distinct.of(session, node, site));
    }

    /**
     * Returns one row for each key, in unspecified order. Which of its rows is unspecified too; use
     * {@link KeyedDataset#latestByKey} to choose. Keys are compared as in SQL, and null is a key like any other.
     */
    public Dataset<T> distinctBy(SerializableFunction<? super T, ?> key) {
        return new Dataset<>(session, Distinct.byKey(session, node, key, checked("distinctBy", key)));
    }

    /** Returns the distinct rows that occur in both datasets. Rows are compared like keys, and null equals null. */
    public Dataset<T> intersection(Dataset<T> other) {
        requireSameSession("intersection", other);
        CallSite site = CallSites.of("intersection");
        return new Dataset<>(
                session, Distinct.intersection(session, SetOperands.ofComparison(this, other, site), site));
    }

    /** Returns the rows that do not occur in {@code other}, including duplicates. Rows are compared like keys. */
    public Dataset<T> subtract(Dataset<T> other) {
        requireSameSession("subtract", other);
        CallSite site = CallSites.of("subtract");
        return new Dataset<>(session, Distinct.subtract(session, SetOperands.ofComparison(this, other, site), site));
    }

    /**
     * Returns the Cartesian product (cross join) of two datasets. Its partition count is the product of theirs. Each
     * task reads one partition of each side and buffers the right one in memory or on disk.
     */
    public <U> KeyedDataset<T, U> cartesian(Dataset<U> other) {
        requireSameSession("cartesian", other);
        CallSite site = CallSites.of("cartesian");
        List<PlanNode> inputs = List.of(readPerPartitionOf(other, site), other.readPerPartitionOf(this, site));
        return KeyedDataset.ofPairs(
                session, new MergeNode(session.newNode(), site, inputs, new MergeOperator.Cartesian()));
    }

    /** Returns these rows as an input that is read once for each partition of another dataset. */
    private PlanNode readPerPartitionOf(Dataset<?> other, CallSite site) {
        return other.node.partitions() == 1 ? node : session.materializations().forCartesian(site, node);
    }

    /**
     * Pairs the rows of two datasets by position. Both must have the same number of partitions and the same number of
     * rows in each; a partition whose counts differ fails the job. If the order of an input is not deterministic,
     * neither are the pairs.
     */
    public <U> KeyedDataset<T, U> zip(Dataset<U> other) {
        requireAsManyPartitions("zip", other);
        return merged("zip", other, new MergeOperator.Zip());
    }

    /**
     * Returns the result of applying a function to each pair of partitions with the same index, as
     * {@link #mapPartitions} does to one. Both datasets must have the same number of partitions.
     */
    public <U, R> Dataset<R> zipPartitions(
            Dataset<U> other,
            SerializableBiFunction<? super Iterator<T>, ? super Iterator<U>, ? extends Iterator<R>> function) {
        CallSite site = checked("zipPartitions", function);
        requireAsManyPartitions("zipPartitions", other);
        return new Dataset<>(
                session,
                new MergeNode(
                        session.newNode(),
                        site,
                        List.of(node, other.node),
                        new MergeOperator.ZipPartitions(Projections.untypedPair(function))));
    }

    private <U> KeyedDataset<T, U> merged(String operation, Dataset<U> other, MergeOperator operator) {
        requireSameSession(operation, other);
        CallSite site = CallSites.of(operation);
        return KeyedDataset.ofPairs(
                session, new MergeNode(session.newNode(), site, List.of(node, other.node), operator));
    }

    private void requireAsManyPartitions(String operation, Dataset<?> other) {
        requireSameSession(operation, other);
        if (other.node.partitions() != node.partitions()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    CallSites.of(operation) + ": the datasets have " + node.partitions() + " and "
                            + other.node.partitions() + " partitions; the numbers must be equal");
        }
    }

    /**
     * Pairs each row with its index in the dataset, starting at 0. If there is more than one partition, this call
     * immediately runs a job that counts the rows of each. A later job fails if a partition's count has changed.
     * After a shuffle, rows may get other indexes in another action, unless the result is cached.
     */
    public KeyedDataset<T, Long> zipWithIndex() {
        CallSite site = CallSites.of("zipWithIndex");
        return KeyedDataset.ofPairs(session, Numbering.byIndex(this, site));
    }

    /**
     * Pairs each row with a unique id, without running a job. With n partitions, row k of partition p gets
     * {@code k * n + p}.
     */
    public KeyedDataset<T, Long> zipWithUniqueId() {
        CallSite site = CallSites.of("zipWithUniqueId");
        return KeyedDataset.ofPairs(session, Numbering.unique(this, site));
    }

    /**
     * Returns a random sample of the rows. The same seed yields the same sample at any parallelism. Preserves
     * partitions and order, except that rows without a deterministic order, such as the output of a join, are shuffled.
     * The output of {@link #mapPartitions} and similar operations is cached while the sample is reachable. A job counts
     * such rows first, as it does sorted and persisted rows.
     *
     * @param withReplacement whether a row may be selected more than once
     * @param fraction the probability that a row is selected; with replacement, the expected number of times
     */
    public Dataset<T> sample(boolean withReplacement, double fraction, long seed) {
        CallSite site = CallSites.of("sample");
        Samples.requireFraction(site, fraction, withReplacement);
        RandomOperator<T, T> operator = withReplacement
                ? new ResampleOperator<>(fraction, seed, new RowOffsets())
                : new SampleOperator<>("sample", 0, fraction, seed, new RowOffsets());
        return new Dataset<>(session, new SamplePlacement(session.nodeFactory(), site, node).draw(operator));
    }

    /**
     * Splits the rows at random into one dataset per weight, in proportion to the weights. Each row goes to exactly one
     * dataset. The seed makes the split reproducible, as in {@link #sample}.
     */
    public List<Dataset<T>> randomSplit(double[] weights, long seed) {
        CallSite site = CallSites.of("randomSplit");
        double sum = Arrays.stream(weights).sum();
        if (!(sum > 0) || Double.isInfinite(sum) || Arrays.stream(weights).anyMatch(weight -> weight < 0)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": weights must not be negative or all 0: " + Arrays.toString(weights));
        }
        List<Dataset<T>> parts = new ArrayList<>();
        SamplePlacement rows = SamplePlacement.ofSplit(session.nodeFactory(), site, node);
        RowOffsets offsets = new RowOffsets();
        double from = 0;
        double before = 0;
        for (int i = 0; i < weights.length; i++) {
            before += weights[i];
            double to = i == weights.length - 1 ? 1 : before / sum;
            parts.add(new Dataset<>(session, rows.draw(new SampleOperator<T>("randomSplit", from, to, seed, offsets))));
            from = to;
        }
        return parts;
    }

    /**
     * Returns the rows in fewer partitions without a shuffle: each task reads adjacent partitions in sequence. Has no
     * effect unless {@code partitions} is below the current count; use {@link #repartition} to increase it.
     */
    public Dataset<T> coalesce(int partitions) {
        return new Dataset<>(session, coalesced(partitions));
    }

    final PlanNode coalesced(int partitions) {
        CallSite site = CallSites.of("coalesce");
        requirePartitions(site, partitions);
        return partitions >= node.partitions()
                ? node
                : new MergeNode(session.newNode(), site, List.of(node), new MergeOperator.Coalesce(partitions));
    }

    /** Spreads the rows evenly over the default number of shuffle partitions, like {@link #repartition}. */
    public Dataset<T> rebalance() {
        return new Dataset<>(session, dealtOut(CallSites.of("rebalance"), session.shufflePartitions(node)));
    }

    /**
     * Shuffles the rows round-robin into the given number of partitions. A row's target depends on its position in its
     * input partition, so recomputation yields the same partitions.
     */
    public Dataset<T> repartition(int partitions) {
        return new Dataset<>(session, dealtOut(CallSites.of("repartition"), partitions));
    }

    final PlanNode dealtOut(CallSite site, int partitions) {
        requirePartitions(site, partitions);
        return reduce(
                site,
                new ReduceOperator.Rows(),
                exchange(
                        site,
                        new Projections.NoKey<>(),
                        SameValue.function(),
                        new Partitioning.RoundRobin(partitions)));
    }

    /**
     * Sorts the rows globally by the natural order of a key, across partitions and within each. The sort is stable, and
     * null keys come first. The first job on the result samples the keys to choose the range bounds.
     */
    public <K extends Comparable<? super K>> Dataset<T> sortBy(SerializableFunction<? super T, ? extends K> key) {
        return new Dataset<>(session, Sorts.byKey(this, checked("sortBy", key), key, KeyOrder.ASCENDING));
    }

    /** Sorts like {@link #sortBy} in descending order, with null keys last. */
    public <K extends Comparable<? super K>> Dataset<T> sortByDescending(
            SerializableFunction<? super T, ? extends K> key) {
        return new Dataset<>(session, Sorts.byKey(this, checked("sortByDescending", key), key, KeyOrder.DESCENDING));
    }

    /**
     * Sorts like {@link #sortBy} by several fields. Example:
     * {@code sales.orderBy(ascending(Sale::country), descending(Sale::amount).nullsFirst())}.
     */
    @SafeVarargs
    public final Dataset<T> orderBy(Ordering<? super T> first, Ordering<? super T>... more) {
        List<Ordering<?>> all = new ArrayList<>(List.of(first));
        for (Ordering<? super T> next : more) {
            all.add(next);
        }
        return new Dataset<>(session, Sorts.byFields(this, checked("orderBy", (Serializable) all), all));
    }

    /** Sorts like {@link #sortBy} by a comparator. One that computes its keys is much slower than an {@link Ordering}. */
    public Dataset<T> orderBy(SerializableComparator<? super T> order) {
        return new Dataset<>(session, Sorts.byComparator(this, checked("orderBy", order), order));
    }

    /** Sorts like {@link #sortBy} by a serializable JDK comparator, such as {@code Comparator.reverseOrder()}. */
    public Dataset<T> orderBy(Comparator<? super T> order) {
        CallSite site = CallSites.of("orderBy");
        return new Dataset<>(
                session,
                Sorts.byComparator(
                        this, site, order instanceof Ordering<?> ? order : CheckedComparator.<T>of(site, order)));
    }

    /**
     * Returns the first {@code rows} rows in partition order, in one partition. Directly after a sort it is a top-n: up to
     * 10,000 rows are selected in each partition, and only those are shuffled and sorted.
     */
    public Dataset<T> limit(long rows) {
        return new Dataset<>(session, Sorts.limit(this, CallSites.of("limit"), rows));
    }

    /** Returns a plan in which rows with equal keys are adjacent. Uses hash partitioning, so it needs no sampling. */
    final PlanNode gathered(CallSite site, SerializableFunction<?, ?> key) {
        return gathered(site, key, 1);
    }

    /** Returns a plan in which rows with equal keys are adjacent, with at least this many partitions. */
    final PlanNode gathered(CallSite site, SerializableFunction<?, ?> key, int minPartitions) {
        Partitioning spread = new Partitioning.Hash(Math.max(minPartitions, session.shufflePartitions(node)));
        return reduce(
                site,
                new ReduceOperator.Sort(true),
                exchange(site, Projections.untyped(key), SameValue.function(), spread));
    }

    /** Returns the schema of {@link #toRows()}. Computes the first rows if the plan does not show them. */
    public Schema schema() {
        return RowConversions.schema(this, CallSites.of("schema"));
    }

    /**
     * Converts the rows to {@link Row}s of one schema. A row class, a map or a list has a column for each of its parts, a
     * pair has the columns of its key and of its value, and anything else is one column. Unless the plan shows the
     * schema, a job runs now that derives it from the first 1,000 rows; a later row that does not fit fails its job.
     */
    public Dataset<Row> toRows() {
        return RowConversions.toRows(this, CallSites.of("toRows"));
    }

    /**
     * Converts the rows to a given schema: rows, row classes and maps by name, and lists by position. The key of a pair fills
     * the first columns and its value the rest, each by name if these columns have its names and otherwise by position.
     */
    public Dataset<Row> toRows(Schema schema) {
        return RowConversions.toRows(this, schema, CallSites.of("toRows"));
    }

    /** Converts {@link Row}s to instances of a row class, as {@link Row#to} does. */
    public <R> Dataset<R> toRecords(Class<R> type) {
        return RowConversions.toRecords(this, type, CallSites.of("toRecords"));
    }

    /** Runs a job, and returns a row for each column: its type, counts, range and three most frequent values. */
    public Dataset<Row> describe() {
        return ColumnSummary.describe(this, CallSites.of("describe"));
    }

    /**
     * Returns a row for each key, with the columns of the key and one for each distinct value of {@code column}, in
     * ascending order. A cell has the aggregate of its rows, or null if there are none. A job runs now to find the
     * columns. Example: {@code sales.pivot(Sale::country, Sale::year, sumLong(Sale::amount))}.
     */
    public Dataset<Row> pivot(
            SerializableFunction<? super T, ?> key,
            SerializableFunction<? super T, ?> column,
            Aggregator<? super T, ?> aggregator) {
        return Pivot.of(this, key, column, null, aggregator);
    }

    /** Works like the other {@code pivot}, with columns for the listed values only, in their order. */
    public <P> Dataset<Row> pivot(
            SerializableFunction<? super T, ?> key,
            SerializableFunction<? super T, ? extends P> column,
            List<P> values,
            Aggregator<? super T, ?> aggregator) {
        return Pivot.of(this, key, column, values, aggregator);
    }

    /**
     * Replaces some columns by two, and returns a row for each of their values that is not null, as SQL's
     * {@code UNPIVOT} does. Example: {@code wide.unpivot(List.of("2025", "2026"), "year", "amount")}.
     */
    public Dataset<Row> unpivot(List<String> columns, String nameColumn, String valueColumn) {
        return Unpivot.of(this, columns, nameColumn, valueColumn, CallSites.of("unpivot"));
    }

    /** Returns this dataset with a name that appears in plans. */
    public Dataset<T> setName(String name) {
        return new Dataset<>(session, pipe(CallSites.of("setName"), new NameOperator<>(name)));
    }

    /**
     * Declares that an upstream function is nondeterministic, for example because it uses random numbers or the clock.
     * If some of its output is lost, the engine recomputes everything derived from that output in full.
     */
    public Dataset<T> indeterminate() {
        CallSite site = CallSites.of("indeterminate");
        Operator<T, T> same = new MapOperator<>("indeterminate", SameValue.function());
        return new Dataset<>(session, new PipeNode(session.newNode(), site, node, same, Determinism.INDETERMINATE));
    }

    /**
     * Calls {@link #persist} with {@link StorageLevel#MEMORY_ONLY}: rows are cached in memory, as columns or objects,
     * and partitions that do not fit are recomputed.
     */
    public Dataset<T> cache() {
        return new Dataset<>(session, persisted(CallSites.of("cache"), StorageLevel.MEMORY_ONLY));
    }

    /**
     * Caches each partition when an action first computes it, and returns a dataset of the same rows. As in Spark the
     * call also affects this dataset and those derived from it, before or after the call. Cached rows that are lost
     * (evicted from a level without disk, on a dead executor, in a corrupt file) are recomputed. They are removed by
     * {@link #unpersist}, or when no dataset that could read them is reachable.
     *
     * <p>Levels that are not {@code _SER} may cache the row objects themselves, so functions must neither modify their
     * input rows nor reuse one mutable object for several output rows.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_ARGUMENT} if {@code persist} returned this dataset for
     *     another level; with {@link ErrorCode#INVALID_CONFIGURATION} if the level needs off-heap memory and none is
     *     configured
     */
    public Dataset<T> persist(StorageLevel level) {
        return new Dataset<>(session, persisted(CallSites.of("persist"), level));
    }

    /**
     * Removes the cached rows of this dataset and stops caching it, so that later actions recompute it. Running jobs
     * that read it continue, unless it is a {@linkplain #localCheckpoint() local checkpoint}, which cannot be recomputed.
     * Does nothing if this dataset is not persisted.
     */
    public void unpersist() {
        session.unpersistDataset(node);
    }

    /**
     * Computes the rows now, writes each partition to a directory, and returns a dataset that reads them from there.
     * The lineage is truncated: no failure causes the input to be recomputed. The directory must not exist. It outlives
     * the session, so the caller must delete it. A failed job leaves no output.
     */
    public Dataset<T> checkpoint(String directory) {
        return new Dataset<>(session, Checkpoints.reliable(session, node, directory, CallSites.of("checkpoint")));
    }

    /**
     * Computes the rows now, stores them in the executors' memory and on their disks, and truncates the lineage. This
     * is faster than {@link #checkpoint}, but if an executor dies, partitions that only it stored are lost and jobs
     * that read them fail.
     */
    public Dataset<T> localCheckpoint() {
        return localCheckpoint(StorageLevel.MEMORY_AND_DISK);
    }

    /**
     * Works like {@link #localCheckpoint()} at the given storage level, which must use disk. A level with two replicas
     * survives the loss of one executor.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_ARGUMENT} if the level does not use disk
     */
    public Dataset<T> localCheckpoint(StorageLevel level) {
        return new Dataset<>(session, Checkpoints.local(session, node, level, CallSites.of("localCheckpoint")));
    }

    final PlanNode persisted(CallSite site, StorageLevel level) {
        if (!(node instanceof CacheNode cached)) {
            return session.persist(site, node, level);
        }
        if (level == StorageLevel.NONE) {
            return node;
        }
        if (!session.isKept(cached)) {
            return session.persist(site, cached.input(), level);
        }
        if (cached.level() != level) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": the dataset is already persisted at " + cached.level() + ", by " + cached.callSite()
                            + "; unpersist() it before you persist it at " + level);
        }
        return node;
    }

    /**
     * Sets the number of output partitions of the shuffle operation that produced this dataset.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_ARGUMENT} if no shuffle operation produced it
     */
    public Dataset<T> withPartitions(int partitions) {
        return new Dataset<>(session, Reductions.repartitioned(session, node, partitions));
    }

    /** Returns the number of partitions. */
    public int numPartitions() {
        return node.partitions();
    }

    @Override
    public Map<T, Long> countByValue() {
        CallSite site = CallSites.of("countByValue");
        KeyedDataset<T, Object> rows = KeyedDataset.projected(
                session, node, site, SameValue.function(), new Projections.Constant<T, Long>(1L).untyped());
        return rows.counted(site);
    }

    @Override
    public Optional<T> treeReduce(SerializableBiFunction<T, T, T> function) {
        CallSite site = checked("treeReduce", function);
        return TreeReduce.merged(
                this,
                site,
                new TreeReduce.PerTask<T, T>("reduce", rows -> Rows.reduced(rows, function), false),
                function);
    }

    @Override
    public <A> A treeAggregate(
            SerializableSupplier<A> zero,
            SerializableBiFunction<A, ? super T, A> add,
            SerializableBiFunction<A, A, A> merge) {
        CallSite site = checked("treeAggregate", (Serializable) List.of(zero, add, merge));
        return TreeReduce.merged(
                        this,
                        site,
                        new TreeReduce.PerTask<T, A>(
                                "aggregate",
                                rows -> Rows.aggregated(rows, zero, add),
                                !ZeroValues.allowSplits(session, node, zero, merge)),
                        merge)
                .orElseThrow();
    }

    final PlanNode pipe(CallSite site, Operator<?, ?> operator) {
        return new PipeNode(session.newNode(), site, node, operator, Determinism.DETERMINATE);
    }

    /** Appends an operator whose output depends on the order of its input. */
    final PlanNode pipeInOrder(CallSite site, Operator<?, ?> operator) {
        Determinism promise =
                node.determinism() == Determinism.DETERMINATE ? Determinism.DETERMINATE : Determinism.INDETERMINATE;
        return new PipeNode(session.newNode(), site, node, operator, promise);
    }

    final PlanNode reduce(CallSite site, ReduceOperator operator, ExchangeNode... exchanges) {
        return new ReduceNode(session.newNode(), site, List.of(exchanges), operator);
    }

    private ExchangeNode exchange(
            CallSite site,
            SerializableFunction<?, ?> key,
            SerializableFunction<?, ?> value,
            Partitioning partitioning) {
        return session.exchange(site, node, key, value, partitioning, Optional.empty());
    }

    final void requireSameSession(String operation, Dataset<?> other) {
        if (other.session != session) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    CallSites.of(operation) + ": the two datasets belong to different sessions");
        }
    }

    static void requirePartitions(CallSite site, int partitions) {
        if (partitions < 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, site + ": needs at least one partition, not " + partitions);
        }
    }
}
