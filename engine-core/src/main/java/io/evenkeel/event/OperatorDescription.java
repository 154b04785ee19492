package io.evenkeel.event;

import io.evenkeel.id.NodeId;
import java.util.List;

/**
 * A description of one plan node, for display and reports. Immutable.
 *
 * @param operation the method that the user called, such as {@code reduceByKey}
 * @param name a description of the operator, such as {@code text words.txt}
 * @param callSite the operation and its source location, such as {@code reduceByKey at Main.java:12}
 * @param determinism the node's determinism under recomputation, as named in the plan
 * @param inputs the nodes whose rows it consumes, including those across a shuffle
 */
public record OperatorDescription(
        NodeId id,
        String operation,
        String name,
        String callSite,
        int partitions,
        String determinism,
        List<NodeId> inputs) {

    /** Copies the inputs. */
    public OperatorDescription {
        inputs = List.copyOf(inputs);
    }
}
