package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import java.util.List;

/**
 * One step of a job, as data: its operation, inputs and guarantees. A plan is the tree (in general, the DAG) below its
 * last node. Nodes are compared by identity, are immutable, and hold the user's functions.
 *
 * <p>A program's loops can make a plan arbitrarily deep. A node therefore derives its properties from its inputs at
 * construction, and plans are traversed with {@link PlanFold} or {@link PlanOrder}, never recursively.
 */
public abstract sealed class PlanNode
        permits SourceNode, PipeNode, CacheNode, UnionNode, MergeNode, ExchangeNode, ReduceNode {

    private final NodeId id;
    private final CallSite callSite;
    private final List<PlanNode> inputs;
    private final int partitions;
    private final Determinism determinism;

    PlanNode(NodeId id, CallSite callSite, List<? extends PlanNode> inputs, int partitions, Determinism determinism) {
        this.id = id;
        this.callSite = callSite;
        this.inputs = List.copyOf(inputs);
        this.partitions = partitions;
        this.determinism = determinism;
    }

    /** Returns the weakest determinism among the nodes. */
    static Determinism weakest(List<? extends PlanNode> nodes) {
        Determinism weakest = Determinism.DETERMINATE;
        for (PlanNode node : nodes) {
            weakest = weakest.and(node.determinism());
        }
        return weakest;
    }

    public final NodeId id() {
        return id;
    }

    public final CallSite callSite() {
        return callSite;
    }

    public final List<PlanNode> inputs() {
        return inputs;
    }

    /** Returns the number of output partitions; at least 1. */
    public final int partitions() {
        return partitions;
    }

    public final Determinism determinism() {
        return determinism;
    }

    /** Returns a short description, such as {@code hash exchange}. */
    public abstract String describe();

    /** Calls the visitor's method for this kind of node. */
    public abstract <R> R accept(PlanVisitor<R> visitor);

    @Override
    public final String toString() {
        return describe() + " [" + callSite + "]";
    }
}
