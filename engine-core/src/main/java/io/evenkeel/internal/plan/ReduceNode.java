package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import java.util.List;
import java.util.Optional;

/** The reduce side of one exchange, or of several with the same partitioning. */
public final class ReduceNode extends PlanNode {

    private final List<ExchangeNode> exchanges;
    private final ReduceOperator operator;

    /** Rejects exchanges with different partition counts. */
    public ReduceNode(NodeId id, CallSite callSite, List<ExchangeNode> exchanges, ReduceOperator operator) {
        super(id, callSite, exchanges, exchanges.get(0).partitions(), promise(exchanges, operator));
        this.exchanges = List.copyOf(exchanges);
        this.operator = operator;
        for (ExchangeNode exchange : exchanges) {
            if (exchange.partitions() != partitions()) {
                throw new IllegalArgumentException(
                        "exchanges differ in partitions: " + exchange.partitions() + " and " + partitions());
            }
        }
    }

    /** Aggregations and joins emit rows in an order that depends on whether memory was short. */
    private static Determinism promise(List<ExchangeNode> exchanges, ReduceOperator operator) {
        return weakest(exchanges)
                .and(operator.traits().orderDependsOnMemory() ? Determinism.UNORDERED : Determinism.DETERMINATE);
    }

    /** Returns the operator of a node that reduces its inputs, either after exchanges or in place. */
    public static Optional<ReduceOperator> operatorOf(PlanNode node) {
        if (node instanceof ReduceNode reduce) {
            return Optional.of(reduce.operator());
        }
        return node instanceof MergeNode merge && merge.operator() instanceof MergeOperator.ReduceInPlace reduce
                ? Optional.of(reduce.operator())
                : Optional.empty();
    }

    public List<ExchangeNode> exchanges() {
        return exchanges;
    }

    public ReduceOperator operator() {
        return operator;
    }

    @Override
    public String describe() {
        return operator.describe();
    }

    @Override
    public <R> R accept(PlanVisitor<R> visitor) {
        return visitor.reduce(this);
    }
}
