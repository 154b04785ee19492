package io.evenkeel.internal.exec.exchange;

import io.evenkeel.function.Partitioner;
import io.evenkeel.internal.codec.EncodedRows;
import java.io.Serializable;
import java.util.Comparator;

/** The serialisable description of how a stage assigns rows to reducers. Immutable. */
public sealed interface PartitionRule extends Serializable {

    int partitions();

    /** Returns how many separately readable parts the rows of each reducer are written in. */
    default int subpartitions() {
        return 1;
    }

    /**
     * By the high bits of the key's structural hash.
     *
     * @param nullKeys how rows with a null key are treated
     * @param subpartitions the number of equal ranges of hashes into which each partition is divided
     */
    record ByHash(int partitions, NullKeys nullKeys, int subpartitions) implements PartitionRule {

        /** Partitions are not divided. */
        public ByHash(int partitions, NullKeys nullKeys) {
            this(partitions, nullKeys, 1);
        }

        /** Rows with a null key go to one reducer. */
        public ByHash(int partitions) {
            this(partitions, NullKeys.TOGETHER);
        }
    }

    /**
     * Round robin, by the row's position in its partition.
     *
     * @param sorted whether the rows are sorted by their encodings first, because a recomputed task may produce them in
     *     another order
     */
    record ByOrdinal(int partitions, boolean sorted) implements PartitionRule {}

    /**
     * By range, in natural order: the reducer is the number of bounds that are smaller than the key, plus one if the key
     * equals a repeated bound.
     *
     * @param bounds the bounds in their order, fewer than {@code partitions}
     * @param order a serializable order of the keys
     */
    record ByRange(int partitions, EncodedRows bounds, Comparator<Object> order) implements PartitionRule {}

    /** Every row stays in the partition that its task computes. */
    record InPlace(int partitions) implements PartitionRule {}

    /** By a custom partitioner. */
    record ByFunction(Partitioner<Object> partitioner) implements PartitionRule {
        @Override
        public int partitions() {
            return partitioner.partitions();
        }
    }
}
