package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Folds a plan bottom-up: computes each node's result once, from the results of its inputs. Confined to one thread.
 *
 * @param <R> the result for a node; not null
 */
public abstract class PlanFold<R> implements PlanVisitor<R> {

    private final Map<NodeId, R> made = new HashMap<>();

    /** Returns the result for a plan's root. */
    public final R fold(PlanNode root) {
        for (PlanNode node : PlanOrder.of(root, this::inputs)) {
            made.put(node.id(), node.accept(this));
        }
        return of(root);
    }

    /** Returns the nodes that must be folded before this one; by default its inputs. */
    protected List<PlanNode> inputs(PlanNode node) {
        return node.inputs();
    }

    /** Returns the result for a node that precedes the current one. */
    protected final R of(PlanNode node) {
        return Objects.requireNonNull(made.get(node.id()), node::toString);
    }

    /** Returns the results for several such nodes. */
    protected final List<R> of(List<? extends PlanNode> nodes) {
        List<R> all = new ArrayList<>(nodes.size());
        for (PlanNode node : nodes) {
            all.add(of(node));
        }
        return all;
    }
}
