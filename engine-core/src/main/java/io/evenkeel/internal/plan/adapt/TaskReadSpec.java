package io.evenkeel.internal.plan.adapt;

import io.evenkeel.id.NodeId;
import io.evenkeel.internal.id.CachePiece;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one task of a stage with an adapted plan reads. Immutable.
 *
 * @param partition the partition of the stage as it was planned: the first one that the task reads
 * @param shares what it reads of each input; empty if this partition is read as it was planned
 * @param redirect the shuffles of these shares; null for the operator's own inputs
 * @param piece the piece of a cached partition that these rows are; null for a whole partition
 * @param nested for {@linkplain ReadSite#nestedAt nested sites}, by node and partition: the reads whose rows, one after the
 *     other, are that partition
 */
public record TaskReadSpec(
        int partition,
        List<ShufflePartitionSpec> shares,
        @Nullable Redirect redirect,
        @Nullable CachePiece piece,
        Map<NodeId, Map<Integer, List<TaskReadSpec>>> nested)
        implements Serializable {

    /** Copies the shares. The map is shared by all tasks of a stage, and is never modified. */
    public TaskReadSpec {
        shares = List.copyOf(shares);
    }

    /** Reads shares of the operator's own inputs. */
    public TaskReadSpec(int partition, List<ShufflePartitionSpec> shares) {
        this(partition, shares, null);
    }

    /** Reads shares of other shuffles, if there is a redirect. */
    public TaskReadSpec(int partition, List<ShufflePartitionSpec> shares, @Nullable Redirect redirect) {
        this(partition, shares, redirect, null, Map.of());
    }

    /** Returns whether the partition itself is read as it was planned. */
    public boolean isPlain() {
        return shares.isEmpty() && piece == null;
    }

    public TaskReadSpec withPartition(int changed) {
        return new TaskReadSpec(changed, shares, redirect, piece, nested);
    }

    public TaskReadSpec withNested(Map<NodeId, Map<Integer, List<TaskReadSpec>>> changed) {
        return new TaskReadSpec(partition, shares, redirect, piece, changed);
    }

    /** Returns the reads that make up a partition of a node; empty if it is computed as planned. */
    public List<TaskReadSpec> nestedAt(@Nullable NodeId node, int partitionOfNode) {
        return node == null ? List.of() : nested.getOrDefault(node, Map.of()).getOrDefault(partitionOfNode, List.of());
    }
}
