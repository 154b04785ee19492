package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import java.util.List;

/** Merges whole partitions of several inputs, without an exchange. */
public final class MergeNode extends PlanNode {

    private final MergeOperator operator;

    public MergeNode(NodeId id, CallSite callSite, List<PlanNode> inputs, MergeOperator operator) {
        super(
                id,
                callSite,
                inputs,
                operator.partitions(inputs.stream().map(PlanNode::partitions).toList()),
                promise(operator, weakest(inputs)));
        this.operator = operator;
    }

    private static Determinism promise(MergeOperator operator, Determinism ofInputs) {
        if (operator.dependsOnOrder() && ofInputs == Determinism.UNORDERED) {
            return Determinism.INDETERMINATE;
        }
        return operator.losesOrder() ? Determinism.UNORDERED.and(ofInputs) : ofInputs;
    }

    public MergeOperator operator() {
        return operator;
    }

    /** Returns whether this node's own operation has shuffled an input to the partitions of the others. */
    @SuppressWarnings("ReferenceEquality") // the nodes of one call share their call site
    public boolean shuffles(int input) {
        return inputs().get(input) instanceof ReduceNode reader
                && reader.callSite() == callSite()
                && reader.exchanges().size() == 1;
    }

    @Override
    public String describe() {
        return operator.describe();
    }

    @Override
    public <R> R accept(PlanVisitor<R> visitor) {
        return visitor.merge(this);
    }
}
