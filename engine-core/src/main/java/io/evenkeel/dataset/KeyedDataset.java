package io.evenkeel.dataset;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.Partitioner;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.ObjectCombiner;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.RowOffsets;
import io.evenkeel.internal.lambda.FieldType;
import io.evenkeel.internal.lambda.FunctionUse;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.optimizer.KeyPartitioning;
import io.evenkeel.internal.optimizer.SamplePlacement;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.Purity;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.record.Pair;
import io.evenkeel.sort.Ordering;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A dataset of key-value pairs, like Spark's pair RDD. Keys are compared by content, including arrays, records and
 * enums. All NaNs are one key, and so are 0.0 and −0.0. Null is an ordinary key, except that it matches nothing in a
 * join. {@code Pair} objects are allocated only if an operation needs them.
 *
 * <p>Operations that group rows by key return them in unspecified order, and can be followed by
 * {@link #withPartitions}. They need no shuffle if the rows are already partitioned by key. That is the case after
 * another such operation, {@link #partitionByHash} or {@link #partitionBy}, even if values were mapped or rows filtered
 * since.
 *
 * <p>This file is long because it declares every keyed operation.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public final class KeyedDataset<K, V> extends KeyedActions<K, V> {

    /** The plan from whose rows the key and value are projected. */
    final PlanNode base;

    private final SerializableFunction<Object, K> key;
    private final SerializableFunction<Object, V> value;

    /** The number of parts into which each key's values are split for partial aggregation by separate tasks. */
    private final int fanout;

    /** Whether values are combined on the map side, before the shuffle. */
    private final boolean combines;

    /** The skew handling for the next keyed operation, or null if none was requested. */
    private final @Nullable Skew skew;

    /** Replans this dataset for another partition count, if the count affects more than the partitioning; else null. */
    private final @Nullable IntFunction<KeyedDataset<K, V>> planned;

    private KeyedDataset(
            EngineSession session,
            PlanNode pairs,
            PlanNode base,
            SerializableFunction<Object, K> key,
            SerializableFunction<Object, V> value,
            int fanout,
            boolean combines,
            @Nullable Skew skew,
            @Nullable IntFunction<KeyedDataset<K, V>> planned) {
        super(session, pairs);
        this.base = base;
        this.key = key;
        this.value = value;
        this.fanout = fanout;
        this.combines = combines;
        this.skew = skew;
        this.planned = planned;
    }

    /** Returns the keys and values that two functions project from the rows of {@code base}. */
    static <K, V> KeyedDataset<K, V> projected(
            EngineSession session,
            PlanNode base,
            CallSite site,
            SerializableFunction<?, K> key,
            SerializableFunction<?, V> value) {
        SerializableFunction<Object, K> keyOf = Projections.untyped(key);
        SerializableFunction<Object, V> valueOf = Projections.untyped(value);
        PlanNode pairs = new PipeNode(
                session.newNode(),
                site,
                base,
                new MapOperator<Object, Pair<K, V>>(site.operation(), new Projections.ToPair<>(keyOf, valueOf)),
                Determinism.DETERMINATE);
        return new KeyedDataset<>(session, pairs, base, keyOf, valueOf, 1, true, null, null);
    }

    /**
     * Returns the key or value function for a dataset that the program can cache. Cached pairs are found by the identity of
     * their functions. Two uses of a function return the same rows only if it is pure, so an impure one gets a new
     * identity.
     */
    static <A, B> SerializableFunction<A, B> distinguished(SerializableFunction<?, ?> function) {
        return Projections.untyped(Purity.isPure(function) ? function : new FunctionUse<>(function));
    }

    /** Returns a keyed view of rows that are already pairs. */
    static <K, V> KeyedDataset<K, V> ofPairs(EngineSession session, PlanNode pairs) {
        return new KeyedDataset<>(
                session,
                pairs,
                pairs,
                Projections.untyped(new Projections.PairKey<K, V>()),
                Projections.untyped(new Projections.PairValue<K, V>()),
                1,
                true,
                null,
                null);
    }

    /** Returns this dataset as one input of a reduce operator. */
    Side side(Optional<Combiner<Object, Object>> combiner) {
        return new Side(base, Projections.untyped(key), Projections.untyped(value), combiner);
    }

    /** Returns one pair per key, produced by a reduce operator. */
    <R> KeyedDataset<K, R> reduced(
            CallSite site, ReduceOperator operator, Optional<Combiner<Object, Object>> combiner) {
        return ofPairs(session, Reductions.plan(session, site, operator, List.of(side(combiner))));
    }

    /** Combines the values of each key, in two stages if there is a fanout. */
    <C> KeyedDataset<K, C> combined(CallSite site, Combiner<?, ?> combiner) {
        if (skew != null) {
            SkewRewriting rewriting = new SessionSkewContext(session, site, Combiners.untyped(combiner));
            return session.strategies(site).combine(rewriting, withoutSkew(), skew);
        }
        if (!combines) {
            return Combining.afterwards(this, site, Combiners.untyped(combiner));
        }
        return Combining.plan(this, site, Combiners.untyped(combiner), fanout);
    }

    /** Returns the result of applying a function to each value. Preserves keys, partitions and order. */
    public <W> KeyedDataset<K, W> mapValues(SerializableFunction<? super V, ? extends W> function) {
        return mapped(checked("mapValues", function), KeyedDataset.<V, W>distinguished(function));
    }

    <W> KeyedDataset<K, W> mapped(CallSite site, SerializableFunction<? super V, ? extends W> function) {
        return projected(
                session, base, site, key, Projections.<Object, V, W>inTurn(value, Projections.untyped(function)));
    }

    /** Replaces each value with zero or more values under the same key. Preserves partitions and order. */
    public <W> KeyedDataset<K, W> flatMapValues(SerializableFunction<? super V, ? extends Iterable<W>> function) {
        CallSite site = checked("flatMapValues", function);
        SerializableFunction<Object, Iterable<W>> values =
                Projections.<Object, V, Iterable<W>>inTurn(value, Projections.untyped(function));
        return ofPairs(
                session,
                new PipeNode(
                        session.newNode(),
                        site,
                        base,
                        new FlatMapOperator<Object, Pair<K, W>>(new Projections.ToPairs<>(key, values)),
                        Determinism.DETERMINATE));
    }

    /** Returns the key of each row. Preserves partitions and order. */
    public Dataset<K> keys() {
        return new Dataset<>(session, projection("keys", key, value, new Projections.PairKey<>()));
    }

    /** Returns the value of each row. Preserves partitions and order. */
    public Dataset<V> values() {
        return new Dataset<>(session, projection("values", value, key, new Projections.PairValue<>()));
    }

    /** Projects the key or the value. The pair is allocated only if the other function must be called too. */
    private PlanNode projection(
            String operation,
            SerializableFunction<Object, ?> wanted,
            SerializableFunction<Object, ?> unused,
            SerializableFunction<Pair<K, V>, ?> ofPair) {
        boolean skipsUnused = isRemovable(unused);
        return new PipeNode(
                session.newNode(),
                CallSites.of(operation),
                skipsUnused ? base : node,
                skipsUnused ? new MapOperator<>(operation, wanted) : new MapOperator<>(operation, ofPair),
                Determinism.DETERMINATE);
    }

    private boolean isRemovable(SerializableFunction<Object, ?> function) {
        return Purity.callsNoUserFunction(function)
                || (OptimizerSettings.from(session.configuration()).isEnabled(RuleName.ELIMINATE_PURE_CALLS)
                        && Purity.isRemovable(function));
    }

    /** Replaces each value with 1. The value function is still called unless it is removable. */
    KeyedDataset<K, Long> withoutValues(CallSite site) {
        SerializableFunction<Object, Long> one = new Projections.Constant<>(1L);
        return projected(session, base, site, key, isRemovable(value) ? one : Projections.inTurn(value, one));
    }

    /** Returns these pairs as the input of a range exchange, which reads them twice: first to sample the keys. */
    KeyedDataset<K, V> forRangeSampling(CallSite site) {
        PlanNode pairs = session.materializations().forRangeExchange(site, node);
        return pairs == node ? this : ofPairs(session, pairs);
    }

    /** Returns these pairs, read from another node that has the same rows. */
    KeyedDataset<K, V> readFrom(PlanNode pairs) {
        return pairs == node ? this : KeyedDataset.<K, V>ofPairs(session, pairs).with(fanout, combines, skew);
    }

    /** Returns these pairs with key and value functions that may be called any number of times. */
    private KeyedDataset<K, V> withPureProjections() {
        return Purity.isPure(key) && Purity.isPure(value) ? this : ofPairs(session, node);
    }

    /** Pairs each value with one of its fields, and preserves the hints for the next operation. */
    private <C> KeyedDataset<K, Pair<C, V>> decorated(
            CallSite site, SerializableFunction<? super V, ? extends C> field) {
        return this.<Pair<C, V>>mapped(site, DecoratedRows.<V, C>decorate(field))
                .with(fanout, combines, skew);
    }

    /**
     * Merges the values of each key with a function, which must be associative and commutative: values are combined on
     * the map side and after the shuffle, in unspecified order. {@code Long::sum}, {@code Long::min} and
     * {@code Long::max} run on serialized data without allocating objects.
     */
    public KeyedDataset<K, V> reduceByKey(SerializableBiFunction<V, V, V> function) {
        return combined(checked("reduceByKey", function), Combiners.reducing(function));
    }

    /**
     * Works like {@link #reduceByKey} with an initial value, which is applied once per key as the function's first
     * argument. Example: {@code scores.foldByKey(0, Math::max)}.
     */
    public KeyedDataset<K, V> foldByKey(V zero, SerializableBiFunction<V, V, V> function) {
        CallSite site = checked("foldByKey", new Projections.Fold<>(zero, function));
        KeyedDataset<K, V> reduced = combined(site, Combiners.reducing(function));
        return reduced.mapped(site, new Projections.Fold<>(zero, function));
    }

    /**
     * Aggregates the values of each key into a result that may have another type. Values are combined on the map side
     * and after the shuffle, in unspecified order.
     *
     * @param zero supplies the initial value; called one or more times per key, so the value must be neutral
     * @param add adds one value; may modify and return its first argument
     * @param merge merges two partial results; may modify and return its first argument
     */
    public <C> KeyedDataset<K, C> aggregateByKey(
            SerializableSupplier<C> zero, SerializableBiFunction<C, V, C> add, SerializableBiFunction<C, C, C> merge) {
        CallSite site = checked("aggregateByKey", (Serializable) List.of(zero, add, merge));
        return combined(site, ObjectCombiner.from(zero, add, merge));
    }

    /**
     * Works like {@link #aggregateByKey}, but creates each partial result from its first value instead of from a zero.
     *
     * @param create returns a new object, or the value itself; a part of the value must not be modified later
     */
    public <C> KeyedDataset<K, C> combineByKey(
            SerializableFunction<V, C> create,
            SerializableBiFunction<C, V, C> add,
            SerializableBiFunction<C, C, C> merge) {
        CallSite site = checked("combineByKey", (Serializable) List.of(create, add, merge));
        return combined(site, new ObjectCombiner<>(create, add, merge));
    }

    /**
     * Returns the result of an aggregator over the values of each key. Example: {@code
     * sales.aggregate(Aggregators.both(Aggregators.count(), Aggregators.sumDouble(Sale::amount)))}.
     */
    public <R> KeyedDataset<K, R> aggregate(Aggregator<? super V, R> aggregator) {
        CallSite site = checked("aggregate", aggregator);
        KeyedDataset<K, Object> inputs =
                mapped(site, Projections.untyped(aggregator.input())).with(fanout, combines, skew);
        KeyedDataset<K, Object> combined = skew == null && combines && fanout == 1
                ? Combining.finished(inputs, site, aggregator.combiner())
                : inputs.combined(site, aggregator.combiner());
        return combined.mapped(site, Projections.untyped(aggregator.finish()));
    }

    private KeyedDataset<K, V> with(int parts, boolean combined, @Nullable Skew wanted) {
        return new KeyedDataset<>(session, node, base, key, value, parts, combined, wanted, null);
    }

    /** Returns these rows with the function that {@link #withPartitions} uses to replan them. */
    KeyedDataset<K, V> plannedBy(IntFunction<KeyedDataset<K, V>> forPartitions) {
        return new KeyedDataset<>(session, node, base, key, value, fanout, combines, skew, forPartitions);
    }

    /**
     * Sets how the next aggregation, grouping or join handles hot keys. {@code docs/skew.md} lists the steps that apply
     * to each operation. Example: {@code orders.withSkew(Skew.splitKeys()).join(customers)}.
     */
    @Override
    public KeyedDataset<K, V> withSkew(Skew wanted) {
        return with(fanout, combines, wanted);
    }

    /** Returns the requested skew handling, if any. */
    Optional<Skew> skew() {
        return Optional.ofNullable(skew);
    }

    /** Returns these rows without requested skew handling. */
    KeyedDataset<K, V> withoutSkew() {
        return with(fanout, combines, null);
    }

    /**
     * Makes the next aggregation (reduceByKey, foldByKey, aggregateByKey, combineByKey or aggregate) run in two stages:
     * separate tasks aggregate each key in {@code parts} parts, and the partial results are then merged. Use it if a
     * hot key overloads one task even after map-side combining. It costs a second shuffle of at most {@code parts} rows
     * per key.
     */
    public KeyedDataset<K, V> withHotKeyFanout(int parts) {
        CallSite site = CallSites.of("withHotKeyFanout");
        if (parts < 1) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, site + ": needs at least one part, not " + parts);
        }
        return with(parts, combines, skew);
    }

    /**
     * Disables map-side combining for the next aggregation (see {@link #withHotKeyFanout} for the operations), so that
     * values are combined only after the shuffle. Use it if keys rarely repeat within a map task. Takes precedence over
     * a fanout.
     */
    public KeyedDataset<K, V> withoutMapSideCombining() {
        return with(fanout, false, skew);
    }

    /** Combines the values of each key, with the given number of reducers if there is one. */
    KeyedDataset<K, Object> combined(CallSite site, Combiner<Object, Object> combiner, OptionalInt wanted) {
        if (wanted.isEmpty() || !combines) {
            KeyedDataset<K, Object> made = combined(site, combiner);
            return wanted.isEmpty() ? made : made.withPartitions(wanted.getAsInt());
        }
        return ofPairs(
                session,
                Reductions.plan(
                        session,
                        site,
                        new ReduceOperator.Aggregate(combiner),
                        List.of(side(Optional.of(combiner))),
                        new Partitioning.Hash(wanted.getAsInt())));
    }

    /** Drops the rows with the given keys, and counts them. */
    public KeptRows<K, V> dropKeys(Collection<? extends K> keys) {
        return dropped(CallSites.of("dropKeys"), new SkewStep.DropKeys(keys));
    }

    /**
     * Drops the rows of the most frequent keys, and counts them. Immediately runs a sampling job to find the keys.
     *
     * @param keys the maximum number of keys to drop
     * @param sampleFraction the fraction of rows to sample, above 0 and at most 1
     */
    public KeptRows<K, V> dropHottestKeys(int keys, double sampleFraction) {
        return dropped(CallSites.of("dropHottestKeys"), new SkewStep.DropHottest(keys, sampleFraction));
    }

    private KeptRows<K, V> dropped(CallSite site, SkewStep step) {
        return session.strategies(site).drop(new SessionSkewContext(session, site), this, step);
    }

    /**
     * Runs a sampling job and returns the most frequent keys. The result prints as a table.
     *
     * @param sampleFraction the fraction of rows to sample, above 0 and at most 1; with 1 the bounds are guaranteed
     * @throws EngineException with {@link ErrorCode#INVALID_ARGUMENT} if the fraction is out of range
     */
    public KeyDistribution<K> keyDistribution(double sampleFraction) {
        CallSite site = CallSites.of("keyDistribution");
        if (!(sampleFraction > 0 && sampleFraction <= 1)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": the sample fraction must be above 0 and at most 1, not " + sampleFraction);
        }
        return KeyCounting.distribution(session, withPureProjections(), sampleFraction, site);
    }

    SerializableFunction<Object, K> key() {
        return key;
    }

    /**
     * Returns one pair per key with all its values. The values are streamed from memory or disk, and can be iterated
     * repeatedly until the next key. Copy them to a list before you put them into an object of your own. For an aggregation
     * prefer {@link #reduceByKey}, which shuffles far less data.
     */
    public KeyedDataset<K, Iterable<V>> groupByKey() {
        CallSite site = CallSites.of("groupByKey");
        return skew == null
                ? groupedByKey(site)
                : session.strategies(site).group(new SessionSkewContext(session, site), withoutSkew(), skew);
    }

    KeyedDataset<K, Iterable<V>> groupedByKey(CallSite site) {
        return reduced(site, new ReduceOperator.Group(), Optional.empty());
    }

    /**
     * Works like {@link #groupByKey} and sorts the values of each key (a secondary sort), on disk if necessary. The
     * order of equal values is unspecified.
     */
    public KeyedDataset<K, Iterable<V>> sortedGroups(SerializableComparator<? super V> order) {
        return sortedGroups(checked("sortedGroups", order), order);
    }

    /**
     * Groups by key and sorts each group by the natural order of a field, nulls first. Example:
     * {@code visits.sortedGroups(Visit::time)}.
     */
    public <C extends Comparable<? super C>> KeyedDataset<K, Iterable<V>> sortedGroups(
            SerializableFunction<? super V, ? extends C> field) {
        CallSite site = checked("sortedGroups", field);
        if (Purity.isPure(field)) {
            return sortedGroups(site, SerializableComparator.<V, C>comparing(field), field);
        }
        return this.<C>decorated(site, field)
                .sortedGroups(site, DecoratedRows.<V, C>byField())
                .mapped(site, DecoratedRows.Undecorated<C, V>::new);
    }

    /**
     * Groups by key and sorts each group by a serializable JDK comparator, such as {@code Comparator.reverseOrder()}.
     */
    public KeyedDataset<K, Iterable<V>> sortedGroups(Comparator<? super V> order) {
        CallSite site = CallSites.of("sortedGroups");
        return sortedGroups(site, CheckedComparator.<V>of(site, order));
    }

    private KeyedDataset<K, Iterable<V>> sortedGroups(CallSite site, SerializableComparator<? super V> order) {
        return sortedGroups(site, order, null);
    }

    @SuppressWarnings("unchecked") // the values are V, as the dataset's type declares
    private KeyedDataset<K, Iterable<V>> sortedGroups(
            CallSite site, SerializableComparator<? super V> order, @Nullable SerializableFunction<?, ?> field) {
        ReduceOperator group = new ReduceOperator.Group(
                (SerializableComparator<Object>) order, (SerializableFunction<Object, Object>) field, false);
        return reduced(site, group, Optional.empty());
    }

    /**
     * Returns, for each key, the value with the largest field, such as an update timestamp. Ties are broken
     * arbitrarily, and null is smaller than any other field value.
     */
    public <C extends Comparable<? super C>> KeyedDataset<K, V> latestByKey(
            SerializableFunction<? super V, ? extends C> time) {
        CallSite site = checked("latestByKey", time);
        if (!Purity.isPure(time)) {
            KeyedDataset<K, Pair<C, V>> ranked = decorated(site, time);
            // A selection encodes its values, also where no shuffle follows. A plain bean loses nothing by that.
            boolean selects = ConstantClasses.isValue(FieldType.of(time).type())
                    && RecordShape.isPlainBean(
                            LambdaAnalyzer.analyze(time, null).rowType());
            KeyedDataset<K, Pair<C, V>> latest = selects
                    ? ranked.combined(site, Combiners.untyped(Combiners.largestBy(new Projections.PairKey<>())))
                    : ranked.largestByKey(site, DecoratedRows.<V, C>byField());
            return latest.mapped(site, new Projections.PairValue<>());
        }
        return ConstantClasses.isValue(FieldType.of(time).type())
                ? combined(site, Combiners.untyped(Combiners.largestBy(time)))
                : largestByKey(site, SerializableComparator.<V, C>comparing(time));
    }

    private KeyedDataset<K, V> largestByKey(CallSite site, SerializableComparator<V> order) {
        return combined(site, Combiners.reducing((V one, V other) -> order.compare(one, other) < 0 ? other : one));
    }

    /**
     * Assigns rows to session windows. Consecutive rows of a key belong to the same session if they are at most
     * {@code gap} apart. The new key is the old key paired with the session's start time. Example: {@code
     * visits.sessions(Visit::time, Duration.ofMinutes(30)).aggregate(Aggregators.count())}.
     */
    public KeyedDataset<Pair<K, Instant>, V> sessions(SerializableFunction<? super V, Instant> time, Duration gap) {
        CallSite site = checked("sessions", time);
        if (gap.isNegative()) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, site + ": a gap can't be negative: " + gap);
        }
        return WindowPlan.sessions(session, site, side(Optional.empty()), time, gap);
    }

    /** Sets the number of output partitions of the shuffle operation that produced this dataset. */
    @Override
    @SuppressWarnings("ReferenceEquality") // what one call made of several nodes bears the same call site
    public KeyedDataset<K, V> withPartitions(int partitions) {
        if (planned != null) {
            requirePartitions(CallSites.of("withPartitions"), partitions);
            return planned.apply(partitions);
        }
        if (base != node && node.callSite() == base.callSite()) {
            PlanNode changed = Reductions.repartitioned(session, base, partitions);
            return projected(session, changed, node.callSite(), key, value);
        }
        return ofPairs(session, Reductions.repartitioned(session, node, partitions));
    }

    /**
     * Hash-partitions the pairs by key. Hashes are mixed, so keys with a common divisor also spread evenly. Later keyed
     * operations, and joins with co-partitioned datasets, need no further shuffle. {@link #withPartitions} sets the
     * number of partitions.
     */
    public KeyedDataset<K, V> partitionByHash() {
        CallSite site = CallSites.of("partitionByHash");
        Partitioning hash = KeyPartitioning.of(base, key)
                .filter(found -> found instanceof Partitioning.Hash)
                .orElseGet(() -> new Partitioning.Hash(session.shufflePartitions(base)));
        return placed(site, hash);
    }

    /**
     * Range-partitions the pairs by the natural order of their keys, without sorting within partitions. Equal keys at a
     * range bound may span two partitions, so later keyed operations shuffle again. The first job samples the keys.
     */
    public KeyedDataset<K, V> partitionByRange() {
        CallSite site = CallSites.of("partitionByRange");
        return forRangeSampling(site).placed(site, ranges(KeyOrder.ASCENDING));
    }

    /**
     * Partitions the pairs with a custom partitioner. Later keyed operations, and joins with datasets that have an
     * equal partitioner, need no further shuffle. {@link #withPartitions} cannot change its number of partitions.
     */
    public KeyedDataset<K, V> partitionBy(Partitioner<? super K> partitioner) {
        CallSite site = checked("partitionBy", partitioner);
        requirePartitions(site, partitioner.partitions());
        return placed(site, new Partitioning.Custom(Projections.untyped(partitioner)));
    }

    /**
     * Writes the pairs to a directory, bucketed by the hash of their keys. {@link EngineSession#readBucketed} returns
     * them partitioned as by {@link #partitionByHash}, so keyed operations, and joins with datasets that have the same
     * number of buckets or fewer, do not shuffle them again.
     *
     * @param buckets the number of buckets, each of which is one file
     */
    public void saveBucketed(String directory, int buckets) {
        CallSite site = CallSites.of("saveBucketed");
        requirePartitions(site, buckets);
        ObjectFiles.write(placed(site, new Partitioning.Hash(buckets)), directory, site);
    }

    private KeyedDataset<K, V> placed(CallSite site, Partitioning partitioning) {
        return ofPairs(
                session,
                Reductions.plan(
                        session, site, new ReduceOperator.Pairs(), List.of(side(Optional.empty())), partitioning));
    }

    /**
     * Partitions like {@link #partitionByHash} and sorts each partition by the natural order of its keys while reading
     * the shuffle. {@link #withPartitions} sets the number of partitions.
     */
    public KeyedDataset<K, V> repartitionAndSortWithinPartitions() {
        CallSite site = CallSites.of("repartitionAndSortWithinPartitions");
        return sortedPairs(site, new Partitioning.Hash(session.shufflePartitions(base)));
    }

    /** Partitions like {@link #partitionBy} and sorts each partition by the natural order of its keys. */
    public KeyedDataset<K, V> repartitionAndSortWithinPartitions(Partitioner<? super K> partitioner) {
        CallSite site = checked("repartitionAndSortWithinPartitions", partitioner);
        requirePartitions(site, partitioner.partitions());
        return sortedPairs(site, new Partitioning.Custom(Projections.untyped(partitioner)));
    }

    /**
     * Sorts the pairs globally by the natural order of their keys. Pairs and records are ordered by their
     * components. The sort is stable, and null keys come first. The first job samples the keys to choose the range bounds.
     */
    public KeyedDataset<K, V> sortByKey() {
        CallSite site = CallSites.of("sortByKey");
        return sortedPairs(site, ranges(KeyOrder.ASCENDING));
    }

    /** Sorts like {@link #sortByKey} in descending order, with null keys last. */
    public KeyedDataset<K, V> sortByKeyDescending() {
        CallSite site = CallSites.of("sortByKeyDescending");
        return sortedPairs(site, ranges(KeyOrder.DESCENDING));
    }

    /** Sorts like {@link #sortByKey()} by a comparator of the keys, such as an {@link Ordering}. */
    public KeyedDataset<K, V> sortByKey(SerializableComparator<? super K> order) {
        return sortedPairs(checked("sortByKey", order), ranges(Sorts.untyped(order)));
    }

    /** Sorts like {@link #sortByKey()} by a serializable JDK comparator, such as {@code Comparator.reverseOrder()}. */
    public KeyedDataset<K, V> sortByKey(Comparator<? super K> order) {
        CallSite site = CallSites.of("sortByKey");
        return sortedPairs(site, ranges(Sorts.untyped(CheckedComparator.<K>of(site, order))));
    }

    private Partitioning ranges(Comparator<Object> order) {
        return new Partitioning.Range(session.shufflePartitions(base), order);
    }

    private KeyedDataset<K, V> sortedPairs(CallSite site, Partitioning partitioning) {
        ReduceOperator sort = ReduceOperator.Sort.inOrder(
                partitioning instanceof Partitioning.Range range ? range.order() : KeyOrder.ASCENDING);
        // The key is both the sort key and part of the row, so its function is called twice.
        KeyedDataset<K, V> rows =
                (partitioning instanceof Partitioning.Range ? forRangeSampling(site) : this).withPureProjections();
        Side side = new Side(
                rows.base,
                Projections.untyped(rows.key),
                Projections.untyped(new Projections.ToPair<>(rows.key, rows.value)),
                Optional.empty());
        return ofPairs(session, Reductions.plan(session, site, sort, List.of(side), partitioning));
    }

    /**
     * Returns the pairs whose key is between {@code lower} and {@code upper}, inclusive, in the natural order of keys.
     */
    public KeyedDataset<K, V> filterByRange(K lower, K upper) {
        CallSite site = checked("filterByRange", new Projections.KeyInRange<K, V>(lower, upper));
        return ofPairs(
                session,
                new PipeNode(
                        session.newNode(),
                        site,
                        node,
                        new FilterOperator<>(new Projections.KeyInRange<K, V>(lower, upper)),
                        Determinism.DETERMINATE));
    }

    /**
     * Returns a stratified sample: each pair is selected with the probability given for its key. See {@link #sample}.
     */
    public KeyedDataset<K, V> sampleByKey(SerializableFunction<? super K, Double> fraction, long seed) {
        CallSite site = checked("sampleByKey", fraction);
        return ofPairs(
                session,
                new SamplePlacement(session.nodeFactory(), site, node)
                        .draw(new KeySampleOperator<K, V>(fraction, seed, new RowOffsets())));
    }

    /**
     * Returns a stratified sample with exactly the given fraction of each key's pairs, rounded up. Requires a shuffle.
     */
    public KeyedDataset<K, V> sampleByKeyExact(SerializableFunction<? super K, Double> fraction, long seed) {
        CallSite site = checked("sampleByKeyExact", fraction);
        KeyedDataset<K, V> ordered =
                projected(session, SamplePlacement.inOrder(session.nodeFactory(), site, base), site, key, value);
        KeyedDataset<K, Iterable<V>> groups = ordered.reduced(site, new ReduceOperator.Group(), Optional.empty());
        return ofPairs(
                session,
                groups.pipeInOrder(
                        site,
                        new FlatMapOperator<Pair<K, Iterable<V>>, Pair<K, V>>(
                                new Samples.ExactOfGroup<K, V>(fraction, seed))));
    }

    /** Returns the approximate number of distinct values of each key; see {@link Aggregators#approxCountDistinct}. */
    public KeyedDataset<K, Long> countApproxDistinctByKey() {
        return aggregate(Aggregators.<V>approxCountDistinct());
    }
}
