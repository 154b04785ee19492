package io.evenkeel.internal.plan;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.exec.aggregate.Combiner;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stage boundary: rows of the input are split into key and value, combined if the reader aggregates, and written for
 * the reducers of the partitioning. A {@link ReduceNode} defines the read side.
 *
 * <p>Outputs are read in map order, so only combining, whose order depends on memory, loses the order.
 */
public final class ExchangeNode extends PlanNode {

    private final ShuffleId shuffle;
    private final SerializableFunction<Object, Object> key;
    private final SerializableFunction<Object, Object> value;
    private final Partitioning partitioning;
    private final Optional<Combiner<Object, Object>> combiner;

    /** The exchange that owns the shuffle, which is deleted once that is unreachable; null if this one does. */
    private final @Nullable ExchangeNode reused;

    /**
     * Ends a stage after a node.
     *
     * @param key extracts the key of an input row
     * @param value extracts the value of an input row
     * @param combiner combines values of one key before they are written
     */
    public ExchangeNode(
            NodeId id,
            ShuffleId shuffle,
            CallSite callSite,
            PlanNode input,
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            Partitioning partitioning,
            Optional<Combiner<Object, Object>> combiner) {
        this(id, shuffle, callSite, input, key, value, partitioning, combiner, null);
    }

    private ExchangeNode(
            NodeId id,
            ShuffleId shuffle,
            CallSite callSite,
            PlanNode input,
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            Partitioning partitioning,
            Optional<Combiner<Object, Object>> combiner,
            @Nullable ExchangeNode reused) {
        super(
                id,
                callSite,
                List.of(input),
                partitioning.partitions(),
                combiner.isPresent() ? Determinism.UNORDERED.and(input.determinism()) : input.determinism());
        this.shuffle = shuffle;
        this.key = key;
        this.value = value;
        this.partitioning = partitioning;
        this.combiner = combiner;
        this.reused = reused;
    }

    /**
     * Returns this exchange with the shuffle of another, which must write the same rows for the same kind of reader.
     */
    public ExchangeNode reusing(ExchangeNode other) {
        return new ExchangeNode(id(), other.shuffle, callSite(), input(), key, value, partitioning, combiner, other);
    }

    /** Returns whether it has the shuffle of an earlier exchange. */
    public boolean isReused() {
        return reused != null;
    }

    public PlanNode input() {
        return inputs().get(0);
    }

    public ShuffleId shuffle() {
        return shuffle;
    }

    public SerializableFunction<Object, Object> key() {
        return key;
    }

    public SerializableFunction<Object, Object> value() {
        return value;
    }

    public Partitioning partitioning() {
        return partitioning;
    }

    public Optional<Combiner<Object, Object>> combiner() {
        return combiner;
    }

    @Override
    public String describe() {
        return "exchange " + shuffle.value() + ", " + partitioning.describe()
                + combiner.map(c -> ", combining " + c.describe()).orElse("");
    }

    @Override
    public <R> R accept(PlanVisitor<R> visitor) {
        return visitor.exchange(this);
    }
}
