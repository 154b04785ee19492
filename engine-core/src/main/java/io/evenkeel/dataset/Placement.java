package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.checkpoint.CheckpointSource;
import io.evenkeel.internal.operator.FilterOperator;
import io.evenkeel.internal.operator.FlatMapOperator;
import io.evenkeel.internal.operator.MapOperator;
import io.evenkeel.internal.operator.Operator;
import io.evenkeel.internal.operator.SampleOperator;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator.ReduceInPlace;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanVisitor;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.UnionNode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds by which rule rows lie in partitions, as far as the plan shows it. Looks through what leaves rows and keys where
 * they are. Confined to one thread.
 */
final class Placement implements PlanVisitor<Optional<Partitioning>> {

    /** Where to look; null when the last look gave the answer. */
    private @Nullable PlanNode rows;

    /** How the key is taken from a row there. */
    private SerializableFunction<?, ?> key;

    private Placement(PlanNode rows, SerializableFunction<?, ?> key) {
        this.rows = rows;
        this.key = key;
    }

    /**
     * The rule by which rows lie, where equal keys are sure to lie together.
     *
     * @param key how the key is taken from a row
     */
    static Optional<Partitioning> of(PlanNode rows, SerializableFunction<?, ?> key) {
        Placement looking = new Placement(rows, key);
        Optional<Partitioning> found = Optional.empty();
        for (PlanNode at = looking.rows; at != null; at = looking.rows) {
            looking.rows = null;
            found = at.accept(looking);
        }
        return found;
    }

    /** The rows lie as those do that they are made of. */
    private Optional<Partitioning> as(PlanNode input, SerializableFunction<?, ?> keyThere) {
        rows = input;
        key = keyThere;
        return Optional.empty();
    }

    @Override
    public Optional<Partitioning> source(SourceNode node) {
        boolean isBucketed = node.source() instanceof CheckpointSource files && files.isBucketed();
        return isBucketed && key instanceof Projections.PairKey
                ? Optional.of(new Partitioning.Hash(node.partitions()))
                : Optional.empty();
    }

    @Override
    public Optional<Partitioning> pipe(PipeNode node) {
        Operator<?, ?> operator = node.operator();
        if (operator instanceof FilterOperator || operator instanceof SampleOperator) {
            return as(node.input(), key);
        }
        if (!(key instanceof Projections.PairKey)) {
            return Optional.empty();
        }
        if (operator instanceof MapOperator<?, ?> map && map.function() instanceof Projections.ToPair<?, ?, ?> toPair) {
            return as(node.input(), toPair.key());
        }
        if (operator instanceof FlatMapOperator<?, ?> flatMap
                && flatMap.function() instanceof Projections.ToPairs<?, ?, ?> toPairs) {
            return as(node.input(), toPairs.key());
        }
        return Optional.empty();
    }

    @Override
    public Optional<Partitioning> cache(CacheNode node) {
        return as(node.input(), key);
    }

    @Override
    public Optional<Partitioning> union(UnionNode node) {
        return Optional.empty();
    }

    @Override
    public Optional<Partitioning> merge(MergeNode node) {
        return node.operator() instanceof ReduceInPlace reduce && key instanceof Projections.PairKey
                ? as(node.inputs().get(0), reduce.sides().get(0).key())
                : Optional.empty();
    }

    @Override
    public Optional<Partitioning> exchange(ExchangeNode node) {
        throw new IllegalArgumentException("an exchange is read by a reduce node only: " + node.callSite());
    }

    @Override
    public Optional<Partitioning> reduce(ReduceNode node) {
        ReduceOperator.Traits traits = node.operator().traits();
        if (traits.scattersNullKeys()) {
            return Optional.empty();
        }
        ExchangeNode exchange = node.exchanges().get(0);
        SerializableFunction<?, ?> value = exchange.value();
        boolean keepsKey = traits.givesKeys()
                || (value instanceof Projections.ToPair<?, ?, ?> toPair
                        && toPair.key().equals(exchange.key()));
        return keepsKey && key instanceof Projections.PairKey && keepsEqualKeysTogether(exchange.partitioning())
                ? Optional.of(exchange.partitioning())
                : Optional.empty();
    }

    /** Rows dealt out do not, and equal keys at the bound of a range need not. */
    private static boolean keepsEqualKeysTogether(Partitioning partitioning) {
        return partitioning instanceof Partitioning.Hash || partitioning instanceof Partitioning.Custom;
    }

    /** Whether two rules put every key into the same partition. */
    static boolean isSame(Partitioning left, Partitioning right) {
        if (left instanceof Partitioning.Hash && right instanceof Partitioning.Hash) {
            return left.partitions() == right.partitions();
        }
        return left instanceof Partitioning.Custom one
                && right instanceof Partitioning.Custom other
                && one.partitioner().equals(other.partitioner());
    }
}
