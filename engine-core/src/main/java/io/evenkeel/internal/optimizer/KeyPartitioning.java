package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.checkpoint.CheckpointSource;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.SampleOperator;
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
 * Derives how rows are partitioned by a key, looking upstream through operators that change neither keys nor
 * partitions. Confined to one thread.
 */
public final class KeyPartitioning implements PlanVisitor<Optional<Partitioning>> {

    /** The node to visit next; null once the answer is known. */
    private @Nullable PlanNode rows;

    /** The key function for the rows of that node. */
    private SerializableFunction<?, ?> key;

    private KeyPartitioning(PlanNode rows, SerializableFunction<?, ?> key) {
        this.rows = rows;
        this.key = key;
    }

    /**
     * Returns the partitioning of rows, if equal keys are certain to share a partition.
     *
     * @param key returns the key of a row
     */
    public static Optional<Partitioning> of(PlanNode rows, SerializableFunction<?, ?> key) {
        KeyPartitioning looking = new KeyPartitioning(rows, key);
        Optional<Partitioning> found = Optional.empty();
        for (PlanNode at = looking.rows; at != null; at = looking.rows) {
            looking.rows = null;
            found = at.accept(looking);
        }
        return found;
    }

    /** Continues with the input, whose partitioning the current node preserves. */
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
        boolean keepsKey = traits.emitsKeys()
                || (value instanceof Projections.ToPair<?, ?, ?> toPair
                        && toPair.key().equals(exchange.key()));
        return keepsKey && key instanceof Projections.PairKey && keepsEqualKeysTogether(exchange.partitioning())
                ? Optional.of(exchange.partitioning())
                : Optional.empty();
    }

    /** Round-robin ignores keys, and equal keys at a range bound may be split. */
    private static boolean keepsEqualKeysTogether(Partitioning partitioning) {
        return partitioning instanceof Partitioning.Hash || partitioning instanceof Partitioning.Custom;
    }
}
