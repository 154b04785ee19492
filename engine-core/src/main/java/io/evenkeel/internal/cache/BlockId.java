package io.evenkeel.internal.cache;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.id.CachePiece;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** Identifies a block that executors cache. Immutable. */
public sealed interface BlockId extends Serializable {

    /** Returns the name, which is also the prefix of its file name. */
    String name();

    /**
     * A partition of a persisted dataset.
     *
     * @param dataset the plan node that marks it as persisted
     * @param piece which piece of a split partition it is; null for a whole one
     */
    record DatasetBlock(
            NodeId dataset,
            PartitionIndex partition,
            @Nullable CachePiece piece) implements BlockId {

        /** Names a whole partition. */
        public DatasetBlock(NodeId dataset, PartitionIndex partition) {
            this(dataset, partition, null);
        }

        @Override
        public String name() {
            String whole = "dataset-" + dataset.value() + "-" + partition.value();
            return piece == null ? whole : whole + "." + piece.layout() + "." + piece.index();
        }
    }
}
