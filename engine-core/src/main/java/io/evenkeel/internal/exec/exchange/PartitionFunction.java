package io.evenkeel.internal.exec.exchange;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.Partitioner;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.PartitionBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies a {@link PartitionRule} to the rows of one task, in their order. Subpartitions count as partitions here:
 * those of one reducer have consecutive numbers. Confined to the task's thread.
 */
public abstract class PartitionFunction {

    /** The partition of a row that is not written. */
    public static final int DROPPED = PartitionBuffer.NOWHERE;

    private final int partitions;

    private PartitionFunction(int partitions) {
        this.partitions = partitions;
    }

    /** Returns the function of one task. Round robin starts at the task's index, so that tasks start with different reducers. */
    public static PartitionFunction of(PartitionRule rule, int task, CodecRegistry codecs) {
        if (rule instanceof PartitionRule.ByHash hash) {
            return new ByHash(hash, task);
        } else if (rule instanceof PartitionRule.InPlace) {
            return new InPlace(rule.partitions(), task);
        } else if (rule instanceof PartitionRule.ByOrdinal) {
            return new RoundRobin(rule.partitions(), task);
        } else if (rule instanceof PartitionRule.ByFunction function) {
            return new Custom(function.partitioner());
        }
        PartitionRule.ByRange range = (PartitionRule.ByRange) rule;
        return new ByRange(range.partitions(), range.bounds().decode(codecs), range.order());
    }

    final int partitions() {
        return partitions;
    }

    /**
     * Returns the partition of the next row, or {@link #DROPPED}.
     *
     * @param hash the key's structural hash, if the function {@link #comparesKeys}
     */
    public abstract int partition(@Nullable Object key, long hash) throws Exception;

    /** Computes the partitions of the next rows. */
    abstract void partition(Batch keys, long[] hashes, int[] into) throws Exception;

    /** Returns whether the reducer compares keys for equality, so that each key must have a hash. */
    public boolean comparesKeys() {
        return true;
    }

    /** Returns whether keys of a type have to be decoded to be partitioned as a batch. */
    boolean needsKeyObjects(RowType keys) {
        return true;
    }

    /** Returns whether a function of the user computes the partitions. */
    public boolean isCustom() {
        return false;
    }

    /** Returns whether rows have no keys. */
    boolean isKeyless() {
        return false;
    }

    boolean dropsNullKeys() {
        return false;
    }

    /** Returns true only if no row so far was {@link #DROPPED}, and all rows with equal keys got the same partition. */
    boolean hasKeptKeysTogether() {
        return false;
    }

    private static class ByHash extends PartitionFunction {

        private static final long NULL_HASH = StructuralHash.hash(null);

        private final NullKeys nullKeys;
        private final RoundRobin spread;
        private final int subpartitions;
        private boolean hasDivertedNull;

        ByHash(PartitionRule.ByHash rule, int task) {
            super(rule.partitions() * rule.subpartitions());
            this.nullKeys = rule.nullKeys();
            this.spread = new RoundRobin(rule.partitions(), task);
            this.subpartitions = rule.subpartitions();
        }

        @Override
        public int partition(@Nullable Object key, long hash) {
            if (key != null || nullKeys == NullKeys.TOGETHER) {
                return StructuralHash.reducer(hash, partitions());
            }
            hasDivertedNull = true;
            return nullKeys == NullKeys.DROPPED ? DROPPED : spread.next() * subpartitions;
        }

        @Override
        void partition(Batch keys, long[] hashes, int[] into) {
            boolean treatsNull = nullKeys != NullKeys.TOGETHER;
            for (int row = 0; row < keys.size(); row++) {
                long hash = hashes[row];
                into[row] = treatsNull && hash == NULL_HASH // another key may have that hash
                        ? partition(keys.value(row), hash)
                        : StructuralHash.reducer(hash, partitions());
            }
        }

        @Override
        boolean needsKeyObjects(RowType keys) {
            return keys.isBean()
                    || (keys.kind() == RowType.Kind.ENCODED && !Utf8Strings.isOf(keys.ownCodec()))
                    || (keys.kind() != RowType.Kind.LOGICAL
                            && keys.parts().stream().anyMatch(this::needsKeyObjects));
        }

        @Override
        boolean dropsNullKeys() {
            return nullKeys == NullKeys.DROPPED;
        }

        @Override
        boolean hasKeptKeysTogether() {
            return !hasDivertedNull;
        }
    }

    /** Hashes keys only for the sketch. */
    private static final class InPlace extends ByHash {

        private final int own;

        InPlace(int partitions, int own) {
            super(new PartitionRule.ByHash(partitions), 0);
            this.own = own;
        }

        @Override
        public int partition(@Nullable Object key, long hash) {
            return own;
        }

        @Override
        void partition(Batch keys, long[] hashes, int[] into) {
            Arrays.fill(into, 0, keys.size(), own);
        }
    }

    private static final class RoundRobin extends PartitionFunction {

        private int next;

        RoundRobin(int partitions, int task) {
            super(partitions);
            this.next = task % partitions;
        }

        int next() {
            int partition = next;
            next = partition + 1 == partitions() ? 0 : partition + 1;
            return partition;
        }

        @Override
        public int partition(@Nullable Object key, long hash) {
            return next();
        }

        @Override
        void partition(Batch keys, long[] hashes, int[] into) {
            for (int row = 0; row < keys.size(); row++) {
                into[row] = next();
            }
        }

        @Override
        public boolean comparesKeys() {
            return false;
        }

        @Override
        boolean needsKeyObjects(RowType keys) {
            return false;
        }

        @Override
        boolean isKeyless() {
            return true;
        }
    }

    private static final class ByRange extends PartitionFunction {

        private final RangePartitioner bounds;

        ByRange(int partitions, List<Object> bounds, Comparator<Object> order) {
            super(partitions);
            this.bounds = new RangePartitioner(bounds, order);
        }

        @Override
        public int partition(@Nullable Object key, long hash) {
            return bounds.partition(key);
        }

        @Override
        void partition(Batch keys, long[] hashes, int[] into) {
            bounds.partition(keys, into);
        }

        @Override
        public boolean comparesKeys() {
            return false;
        }

        @Override
        boolean needsKeyObjects(RowType keys) {
            return !bounds.comparesWords(keys);
        }

        @Override
        boolean hasKeptKeysTogether() {
            return true;
        }
    }

    /** Writes to the lanes that a {@link LaneWriter} announces before each row or batch. */
    static final class ByLane extends PartitionFunction {

        private final int firstLane;
        private int lane;
        private int[] lanes = {};

        ByLane(int partitions, int firstLane) {
            super(partitions);
            this.firstLane = firstLane;
        }

        void next(int ofRow) {
            lane = ofRow;
        }

        void next(int[] ofRows) {
            lanes = ofRows;
        }

        @Override
        public int partition(@Nullable Object key, long hash) {
            return lane == LaneWriter.NOWHERE ? DROPPED : firstLane + lane;
        }

        @Override
        void partition(Batch keys, long[] hashes, int[] into) {
            for (int row = 0; row < keys.size(); row++) {
                into[row] = lanes[row] == LaneWriter.NOWHERE ? DROPPED : firstLane + lanes[row];
            }
        }
    }

    private static final class Custom extends PartitionFunction {

        private final Partitioner<Object> partitioner;

        Custom(Partitioner<Object> partitioner) {
            super(partitioner.partitions());
            this.partitioner = partitioner;
        }

        @Override
        @SuppressWarnings("NullAway") // keys may be null
        public int partition(@Nullable Object key, long hash) throws Exception {
            int partition = partitioner.partition(key);
            if (partition < 0 || partition >= partitions()) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the partitioner " + partitioner + " returned partition " + partition + " for key " + key
                                + "; it must be from 0 to below " + partitions());
            }
            return partition;
        }

        @Override
        void partition(Batch keys, long[] hashes, int[] into) throws Exception {
            for (int row = 0; row < keys.size(); row++) {
                into[row] = partition(keys.value(row), hashes[row]);
            }
        }

        @Override
        public boolean isCustom() {
            return true;
        }
    }
}
