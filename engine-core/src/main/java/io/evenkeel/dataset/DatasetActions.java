package io.evenkeel.dataset;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.aggregate.Statistics;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableConsumer;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.exec.operator.RowOffsets;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.optimizer.SamplePlacement;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.Purity;
import io.evenkeel.record.Pair;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The actions of a dataset. Each method runs a job and waits for it, unless it states otherwise. Interrupting the
 * calling thread cancels the job. An exception from a user function fails the job, and its stack trace is reported
 * first. Immutable and thread-safe.
 *
 * <p>This file is long because it declares every action.
 *
 * @param <T> the row type
 */
public abstract sealed class DatasetActions<T> permits DatasetOutputs {

    final EngineSession session;
    final PlanNode node;

    DatasetActions(EngineSession session, PlanNode node) {
        this.session = session;
        this.node = node;
    }

    final CallSite checked(String operation, Serializable function) {
        CallSite site = CallSites.of(operation);
        ClosureCheck.check(function, site);
        return site;
    }

    /** Returns the result of each partition, in partition order. */
    final <R> List<R> answers(CallSite site, PartitionAction<T, R> action) {
        TreeMap<PartitionIndex, R> parts = new TreeMap<>();
        session.run(node, action, site, parts::put);
        return new ArrayList<>(parts.values());
    }

    /** Returns the concatenation of the lists that the partitions return. */
    final <R> List<R> answersOf(CallSite site, PartitionAction<T, List<R>> action) {
        return Results.toList(site, answers(site, action));
    }

    private static void requireNotNegative(CallSite site, int rows) {
        if (rows < 0) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, site + ": can't take " + rows + " rows");
        }
    }

    /**
     * Returns all rows in partition order. They must fit in the driver's memory.
     *
     * @throws EngineException with {@link ErrorCode#RESULT_TOO_LARGE} if they do not fit in the heap, or their encoded
     *     size exceeds {@code evenkeel.driver.maxResultSize} (1 GB by default)
     */
    public List<T> collect() {
        return collect(CallSites.of("collect"));
    }

    private List<T> collect(CallSite site) {
        return CollectSmallSort.<T>rows(session, node, site).orElseGet(() -> answersOf(site, Actions.<T>collect()));
    }

    /** Runs {@link #collect} asynchronously. Cancelling the future cancels the job. */
    public CompletableFuture<List<T>> collectAsync() {
        CallSite site = CallSites.of("collectAsync");
        return session.start(site, () -> collect(site));
    }

    /**
     * Returns a lazy stream of all rows in partition order. Nothing is computed until the stream is read. Then a
     * separate job computes each partition, and one partition at a time is held in memory.
     */
    public Stream<T> stream() {
        CallSite site = CallSites.of("stream");
        SuccessiveJobs jobs = new SuccessiveJobs(session, node, site);
        return IntStream.range(0, node.partitions()).boxed().flatMap(partition -> part(jobs, site, partition).stream());
    }

    /** Returns the rows of {@link #stream} as an iterator. */
    public Iterator<T> toLocalIterator() {
        CallSite site = CallSites.of("toLocalIterator");
        SuccessiveJobs jobs = new SuccessiveJobs(session, node, site);
        return IntStream.range(0, node.partitions())
                .boxed()
                .flatMap(partition -> part(jobs, site, partition).stream())
                .iterator();
    }

    private List<T> part(SuccessiveJobs jobs, CallSite site, int partition) {
        List<List<T>> parts = new ArrayList<>();
        jobs.run(Actions.<T>collect(), List.of(new PartitionIndex(partition)), (index, part) -> parts.add(part));
        return Results.toList(site, parts);
    }

    /** Returns the number of rows. */
    public long count() {
        return count(CallSites.of("count"));
    }

    private long count(CallSite site) {
        AtomicLong sum = new AtomicLong();
        session.run(node, Actions.<T>count(), site, (partition, rows) -> sum.addAndGet(rows));
        return sum.get();
    }

    /** Runs {@link #count} asynchronously. Cancelling the future cancels the job. */
    public CompletableFuture<Long> countAsync() {
        CallSite site = CallSites.of("countAsync");
        return session.start(site, () -> count(site));
    }

    /** Returns an estimate of the row count within a timeout. Tasks that have not finished by then are cancelled. */
    public ApproximateCount countApprox(Duration most) {
        CallSite site = CallSites.of("countApprox");
        return PartialCount.of(session, node, site, most);
    }

    /**
     * Returns the approximate number of distinct rows, compared like keys; see {@link Aggregators#approxCountDistinct}.
     */
    public long countApproxDistinct() {
        return summarize(CallSites.of("countApproxDistinct"), Aggregators.<T>approxCountDistinct())
                .orElse(0L);
    }

    /** Returns the number of occurrences of each distinct row. The distinct rows must fit in the driver's memory. */
    public abstract Map<T, Long> countByValue();

    /**
     * Returns the first row in partition order.
     *
     * @throws NoSuchElementException if the dataset is empty
     */
    public T first() {
        CallSite site = CallSites.of("first");
        List<T> rows = take(site, 1);
        if (rows.isEmpty()) {
            throw new NoSuchElementException(site + ": there are no rows");
        }
        return rows.get(0);
    }

    /** Returns whether the dataset has no rows. Computes a few partitions first, and more only if needed. */
    public boolean isEmpty() {
        return take(CallSites.of("isEmpty"), 1).isEmpty();
    }

    /**
     * Returns the first {@code rows} rows in partition order, or all rows if there are fewer. Computes a few partitions
     * first, and more only if needed.
     */
    public List<T> take(int rows) {
        return take(CallSites.of("take"), rows);
    }

    /** Runs {@link #take} asynchronously. Cancelling the future cancels the job. */
    public CompletableFuture<List<T>> takeAsync(int rows) {
        CallSite site = CallSites.of("takeAsync");
        return session.start(site, () -> take(site, rows));
    }

    final List<T> take(CallSite site, int rows) {
        requireNotNegative(site, rows);
        SuccessiveJobs jobs = new SuccessiveJobs(session, TakeTopRows.apply(session, node, site, rows), site);
        List<List<T>> taken = new ArrayList<>();
        long found = 0;
        int next = 0;
        int width = 1;
        int partitions = rows == 0 ? 0 : jobs.planAsCollect();
        while (found < rows && next < partitions) {
            int end = (int) Math.min(partitions, (long) next + width);
            List<PartitionIndex> some =
                    IntStream.range(next, end).mapToObj(PartitionIndex::new).toList();
            TreeMap<PartitionIndex, List<T>> parts = new TreeMap<>();
            jobs.run(Actions.<T>take((int) (rows - found)), some, parts::put);
            for (List<T> part : parts.values()) {
                if (found < rows) {
                    taken.add(part.size() <= rows - found ? part : part.subList(0, (int) (rows - found)));
                    found += part.size();
                }
            }
            next = end;
            width = Math.multiplyExact(Math.min(width, 1 << 20), 4);
        }
        return Results.toList(site, taken);
    }

    /** Returns the smallest rows by a comparator, in ascending order. Ties are broken arbitrarily. */
    public List<T> takeOrdered(int rows, SerializableComparator<? super T> order) {
        return smallest(checked("takeOrdered", order), rows, order);
    }

    /**
     * Returns the rows with the smallest values of a field, in ascending order. Example:
     * {@code cities.takeOrdered(3, City::people)}.
     */
    public <C extends Comparable<? super C>> List<T> takeOrdered(
            int rows, SerializableFunction<? super T, ? extends C> field) {
        return this.<C>smallestBy(checked("takeOrdered", field), rows, field, false);
    }

    /** Returns the smallest rows by a serializable JDK comparator, such as {@code Comparator.naturalOrder()}. */
    public List<T> takeOrdered(int rows, Comparator<? super T> order) {
        CallSite site = CallSites.of("takeOrdered");
        return smallest(site, rows, CheckedComparator.<T>of(site, order));
    }

    /** Returns the largest rows by a comparator, in descending order. Ties are broken arbitrarily. */
    public List<T> top(int rows, SerializableComparator<? super T> order) {
        CallSite site = checked("top", order);
        return smallest(site, rows, (left, right) -> order.compare(right, left));
    }

    /**
     * Returns the rows with the largest values of a field, in descending order. Example:
     * {@code cities.top(3, City::people)}.
     */
    public <C extends Comparable<? super C>> List<T> top(int rows, SerializableFunction<? super T, ? extends C> field) {
        return this.<C>smallestBy(checked("top", field), rows, field, true);
    }

    /** Returns the largest rows by a serializable JDK comparator, such as {@code Comparator.naturalOrder()}. */
    public List<T> top(int rows, Comparator<? super T> order) {
        CallSite site = CallSites.of("top");
        return smallest(site, rows, CheckedComparator.<T>of(site, order).reversed());
    }

    private <C extends Comparable<? super C>> List<T> smallestBy(
            CallSite site, int rows, SerializableFunction<? super T, ? extends C> field, boolean isReversed) {
        if (Purity.isPure(field)) {
            SerializableComparator<T> order = SerializableComparator.<T, C>comparing(field);
            SerializableComparator<C> ofKeys = SerializableComparator.<C, C>comparing(key -> key);
            PartitionAction<T, List<T>> action =
                    Actions.<T, C>smallest(rows, field, isReversed ? ofKeys.reversed() : ofKeys);
            return smallest(site, rows, isReversed ? order.reversed() : order, action);
        }
        SerializableComparator<Pair<C, T>> order = DecoratedRows.byField();
        List<T> found = new ArrayList<>();
        mappedRows(site, DecoratedRows.<T, C>decorate(field))
                .smallest(site, rows, isReversed ? order.reversed() : order)
                .forEach(pair -> found.add(pair.value()));
        return found;
    }

    private <R> DatasetActions<R> mappedRows(CallSite site, SerializableFunction<T, R> function) {
        MapOperator<T, R> map = new MapOperator<>(site.operation(), function);
        return new Dataset<>(session, new PipeNode(session.newNode(), site, node, map, Determinism.DETERMINATE));
    }

    private List<T> smallest(CallSite site, int rows, SerializableComparator<? super T> order) {
        return smallest(
                site, rows, order, Actions.<T, T>smallest(rows, Projections.untyped(SameValue.function()), order));
    }

    private List<T> smallest(
            CallSite site, int rows, SerializableComparator<? super T> order, PartitionAction<T, List<T>> ofPartition) {
        requireNotNegative(site, rows);
        List<T> sorted = answersOf(site, ofPartition);
        DriverFunctions.sort(site, sorted, order);
        return new ArrayList<>(sorted.subList(0, Math.min(rows, sorted.size())));
    }

    /**
     * Returns a random sample of {@code rows} rows in random order; without replacement, at most all rows. The seed
     * makes the sample reproducible, as in {@link Dataset#sample}. That many rows must fit in the memory of the driver
     * and of each task.
     */
    public List<T> takeSample(boolean withReplacement, int rows, long seed) {
        CallSite site = CallSites.of("takeSample");
        requireNotNegative(site, rows);
        PlanNode drawn = new SamplePlacement(session.nodeFactory(), site, node)
                .draw(new TakeSampleOperator<T>(withReplacement, rows, seed, new RowOffsets()));
        List<List<Pair<Double, T>>> parts = new ArrayList<>();
        session.run(drawn, Actions.<Pair<Double, T>>collect(), site, (partition, part) -> parts.add(part));
        List<Pair<Double, T>> timed = Results.toList(site, parts);
        timed.sort(Comparator.comparing(Pair::key));
        List<T> first = new ArrayList<>();
        timed.subList(0, Math.min(rows, timed.size())).forEach(row -> first.add(row.value()));
        return first;
    }

    /** Returns the smallest row by a comparator, or empty if there are no rows. */
    public Optional<T> min(SerializableComparator<? super T> order) {
        return onlyRow(smallest(checked("min", order), 1, order));
    }

    /** Returns the row with the smallest value of a field, or empty if there are no rows. */
    public <C extends Comparable<? super C>> Optional<T> min(SerializableFunction<? super T, ? extends C> field) {
        CallSite site = checked("min", field);
        return onlyRow(this.<C>smallestBy(site, 1, field, false));
    }

    /** Returns the smallest row by a serializable JDK comparator, or empty if there are no rows. */
    public Optional<T> min(Comparator<? super T> order) {
        CallSite site = CallSites.of("min");
        return onlyRow(smallest(site, 1, CheckedComparator.<T>of(site, order)));
    }

    /** Returns the row with the largest value of a field, or empty if there are no rows. */
    public <C extends Comparable<? super C>> Optional<T> max(SerializableFunction<? super T, ? extends C> field) {
        CallSite site = checked("max", field);
        return onlyRow(this.<C>smallestBy(site, 1, field, true));
    }

    /** Returns the largest row by a serializable JDK comparator, or empty if there are no rows. */
    public Optional<T> max(Comparator<? super T> order) {
        CallSite site = CallSites.of("max");
        return onlyRow(smallest(site, 1, CheckedComparator.<T>of(site, order).reversed()));
    }

    /** Returns the largest row by a comparator, or empty if there are no rows. */
    public Optional<T> max(SerializableComparator<? super T> order) {
        CallSite site = checked("max", order);
        return onlyRow(smallest(site, 1, (left, right) -> order.compare(right, left)));
    }

    /** A row that is null yields an empty result, as it does in {@link #reduce}. */
    private static <T> Optional<T> onlyRow(List<T> rows) {
        return rows.isEmpty() ? Optional.empty() : Optional.ofNullable(rows.get(0));
    }

    /** Reduces the rows with an associative function. Returns empty if there are no rows. */
    public Optional<T> reduce(SerializableBiFunction<T, T, T> function) {
        CallSite site = checked("reduce", function);
        return DriverFunctions.reduce(site, answersOf(site, Actions.reduce(function)), function);
    }

    /** Works like {@link #reduce}, but tasks merge the partial results first, which reduces the load on the driver. */
    public abstract Optional<T> treeReduce(SerializableBiFunction<T, T, T> function);

    /**
     * Reduces the rows with an associative function and an initial value. The initial value is applied exactly once.
     */
    public T fold(T zero, SerializableBiFunction<T, T, T> function) {
        CallSite site = checked("fold", function);
        Optional<T> reduced = DriverFunctions.reduce(site, answersOf(site, Actions.reduce(function)), function);
        return reduced.isEmpty() ? zero : DriverFunctions.apply(site, function, ValueCopier.copy(zero), reduced.get());
    }

    /**
     * Aggregates the rows into a value that may have another type.
     *
     * @param zero supplies the initial value; it counts once for each partition. A hot partition is split only if merging
     *     two initial values returns the same value again.
     * @param add adds one row; may modify and return its first argument
     * @param merge merges the results of two partitions; must be associative
     */
    public <A> A aggregate(
            SerializableSupplier<A> zero,
            SerializableBiFunction<A, ? super T, A> add,
            SerializableBiFunction<A, A, A> merge) {
        CallSite site = checked("aggregate", (Serializable) List.of(zero, add, merge));
        PartitionVisibility sight = ZeroValues.allowSplits(session, node, zero, merge)
                ? PartitionVisibility.BOUNDARIES
                : PartitionVisibility.NUMBERS;
        return DriverFunctions.reduce(site, answersOf(site, new Actions.Aggregate<T, A>(zero, add, sight)), merge)
                .orElseThrow();
    }

    /**
     * Works like {@link #aggregate}, but tasks merge the partial results first, which reduces the load on the driver.
     */
    public abstract <A> A treeAggregate(
            SerializableSupplier<A> zero,
            SerializableBiFunction<A, ? super T, A> add,
            SerializableBiFunction<A, A, A> merge);

    /** Returns the result of an aggregator over all rows, or empty if there are no rows. */
    public <R> Optional<R> summarize(Aggregator<? super T, R> aggregator) {
        return summarize(checked("summarize", aggregator), aggregator);
    }

    @SuppressWarnings("unchecked") // the aggregator returns its declared type
    private <R> Optional<R> summarize(CallSite site, Aggregator<? super T, R> aggregator) {
        PartitionAction<T, List<Object>> combine = (PartitionAction<T, List<Object>>)
                (PartitionAction<?, ?>) Actions.combine(aggregator.input(), aggregator.combiner());
        return DriverFunctions.reduce(site, answersOf(site, combine), aggregator.combiner()::merge)
                .map(combined -> (R) DriverFunctions.apply(site, aggregator.finish(), combined));
    }

    /** Calls a function for each row, on the executors. A row may be passed more than once if a task is retried. */
    public void foreach(SerializableConsumer<? super T> function) {
        answers(checked("foreach", function), Actions.forEach(function));
    }

    /** Runs {@link #foreach} asynchronously. Cancelling the future cancels the job. */
    public CompletableFuture<Void> foreachAsync(SerializableConsumer<? super T> function) {
        CallSite site = checked("foreachAsync", function);
        return start(site, Actions.forEach(function));
    }

    /** Calls a function with an iterator over each partition, on the executors. It need not consume all rows. */
    public void foreachPartition(SerializableConsumer<? super Iterator<T>> function) {
        answers(checked("foreachPartition", function), Actions.forEachPartition(function));
    }

    /** Runs {@link #foreachPartition} asynchronously. Cancelling the future cancels the job. */
    public CompletableFuture<Void> foreachPartitionAsync(SerializableConsumer<? super Iterator<T>> function) {
        CallSite site = checked("foreachPartitionAsync", function);
        return start(site, Actions.forEachPartition(function));
    }

    @SuppressWarnings("NullAway") // there is no other Void
    private CompletableFuture<Void> start(CallSite site, PartitionAction<T, ?> action) {
        return session.start(site, () -> {
            answers(site, action);
            return null;
        });
    }

    /**
     * Returns a histogram of a numeric field with {@code ranges} buckets of equal width between its minimum and
     * maximum. If these are equal, there is one bucket.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_ARGUMENT} if there are no rows, or a number is infinite or
     *     NaN
     */
    public Histogram histogram(SerializableToDoubleFunction<? super T> number, int ranges) {
        CallSite site = checked("histogram", number);
        if (ranges < 1) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, site + ": needs at least one range, not " + ranges);
        }
        PlanNode numbers = mappedRows(site, row -> number.applyAsDouble(row)).node;
        PlanNode cached = session.materializations().forUnrelatedJobs(site, numbers);
        if (cached == numbers) {
            return evenHistogram(site, number, ranges);
        }
        try {
            DatasetActions<Double> computed = new Dataset<>(session, cached);
            return computed.evenHistogram(site, Double::doubleValue, ranges);
        } finally {
            session.materializations().release(cached);
        }
    }

    /** Runs two jobs: one for the bounds, and one that counts. */
    private Histogram evenHistogram(CallSite site, SerializableToDoubleFunction<? super T> number, int ranges) {
        Statistics found = summarize(site, Aggregators.<T>statistics(number)).orElse(Statistics.ofNothing());
        if (found.count() == 0
                || !(Math.abs(found.min()) <= Double.MAX_VALUE && Math.abs(found.max()) <= Double.MAX_VALUE)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": ranges need finite numbers; they are " + found.count() + " from " + found.min() + " to "
                            + found.max());
        }
        return histogram(site, number, HistogramBounds.even(found.min(), found.max(), ranges));
    }

    /**
     * Returns a histogram of a numeric field with the given bucket bounds, which must be ascending. Values outside the
     * bounds are not counted. NaN sorts above all numbers, and is counted only if it is the last bound.
     */
    public Histogram histogramWithin(SerializableToDoubleFunction<? super T> number, double... bounds) {
        CallSite site = checked("histogramWithin", number);
        HistogramBounds given = HistogramBounds.of(bounds);
        if (!given.areInOrder()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": needs at least two bounds in ascending order, not " + Arrays.toString(bounds));
        }
        return histogram(site, number, given);
    }

    private Histogram histogram(CallSite site, SerializableToDoubleFunction<? super T> number, HistogramBounds bounds) {
        long[] counts = new long[bounds.ranges()];
        for (long[] part : answers(site, Actions.<T>histogram(number, bounds))) {
            Arrays.setAll(counts, range -> counts[range] + part[range]);
        }
        return new Histogram(
                Arrays.stream(bounds.ends()).boxed().toList(),
                Arrays.stream(counts).boxed().toList());
    }

    /** Returns the count, mean, variance, minimum and maximum of a numeric field, computed in one pass. */
    public Statistics stats(SerializableToDoubleFunction<? super T> number) {
        return summarize(checked("stats", number), Aggregators.<T>statistics(number))
                .orElse(Statistics.ofNothing());
    }

    /**
     * Returns approximate quantiles of a numeric field; see {@link Aggregators#quantiles}.
     *
     * @return one value for each of {@code shares}, or an empty array if there are no rows
     */
    public double[] quantiles(SerializableToDoubleFunction<? super T> number, double... shares) {
        return summarize(checked("quantiles", number), Aggregators.<T>quantiles(number, shares))
                .orElse(new double[0]);
    }

    /** Prints the first 20 rows; see {@link #show(int)}. */
    public void show() {
        show(20);
    }

    /**
     * Prints the first rows to standard output as a table, with the columns that {@link Dataset#toRows()} describes.
     * Values are truncated to 60 characters, and control characters are escaped.
     */
    @SuppressWarnings("SystemOut") // that is what it is for
    public void show(int rows) {
        System.out.print(RowConversions.table(this, take(CallSites.of("show"), rows)));
    }
}
