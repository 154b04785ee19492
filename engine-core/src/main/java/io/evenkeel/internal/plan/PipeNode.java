package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import io.evenkeel.internal.exec.operator.Operator;
import java.util.List;

/** A narrow operator on its input's rows. */
public final class PipeNode extends PlanNode {

    private final Operator<?, ?> operator;
    private final Determinism promise;

    /**
     * Applies an operator to a node.
     *
     * @param promise the operator's own determinism, given the same rows in the same order
     */
    public PipeNode(NodeId id, CallSite callSite, PlanNode input, Operator<?, ?> operator, Determinism promise) {
        super(id, callSite, List.of(input), input.partitions(), promise.and(input.determinism()));
        this.operator = operator;
        this.promise = promise;
    }

    public PlanNode input() {
        return inputs().get(0);
    }

    public Operator<?, ?> operator() {
        return operator;
    }

    public Determinism promise() {
        return promise;
    }

    @Override
    public String describe() {
        return operator.name();
    }

    @Override
    public <R> R accept(PlanVisitor<R> visitor) {
        return visitor.pipe(this);
    }
}
