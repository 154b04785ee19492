package io.evenkeel.internal.exec.join;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.spill.PartitionedSpill;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.PartitionBuffer;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Both sides of a join on disk, partitioned by key hash so that each partition can be joined alone. Rows whose null key matches
 * nothing are dropped, or go to a partition of their side if the join emits them. Confined to the task's thread.
 */
final class SpilledJoin implements Closeable {
    private static final int LEFT_NULLS = PartitionedSpill.PARTITIONS;
    private static final int RIGHT_NULLS = LEFT_NULLS + 1;
    private static final int PARTITIONS = RIGHT_NULLS + 1;
    private static final long NULL_HASH = StructuralHash.hash(null);

    /** @param canSplit whether its keys have more than one hash, so that partitioning it again makes it smaller */
    record Partition(JoinInput left, JoinInput right, boolean canSplit) {}

    private final JoinType type;
    private final RowType leftType;
    private final RowType rightType;
    private final PartitionedSpill left;
    private final PartitionedSpill right;
    private final long[] firstHash = new long[PARTITIONS];

    /** The number of different hashes in each partition, counted up to 2. */
    private final int[] hashCount = new int[PARTITIONS];

    private int next;

    /** @param level how often these rows have been partitioned before */
    SpilledJoin(SpillContext context, JoinType type, RowType leftType, RowType rightType, int level) {
        this.type = type;
        this.leftType = leftType;
        this.rightType = rightType;
        this.left = new PartitionedSpill(context, leftType, level, PARTITIONS);
        this.right = new PartitionedSpill(context, rightType, level, PARTITIONS);
    }

    /** Writes all rows of one side. */
    void write(boolean isLeft, BatchSource input) throws IOException {
        PartitionedSpill spill = isLeft ? left : right;
        boolean isPreserved = isLeft ? type.keepsLeft() : type.keepsRight();
        int nulls = !isPreserved ? PartitionBuffer.NOWHERE : isLeft ? LEFT_NULLS : RIGHT_NULLS;
        BatchHasher hasher = new BatchHasher();
        int[] partitions = new int[Batch.MAX_ROWS];
        for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
            Batch keys = pairs.keys();
            long[] hashes = hasher.of(keys);
            for (int row = 0; row < pairs.size(); row++) {
                boolean matchesNothing = hashes[row] == NULL_HASH && !type.matchesNull() && keys.value(row) == null;
                partitions[row] = matchesNothing ? nulls : note(spill.partition(hashes[row]), hashes[row]);
            }
            spill.add(pairs, partitions);
        }
        spill.finish();
    }

    private int note(int partition, long hash) {
        if (hashCount[partition] == 0) {
            hashCount[partition] = 1;
            firstHash[partition] = hash;
        } else if (hashCount[partition] == 1 && firstHash[partition] != hash) {
            hashCount[partition] = 2;
        }
        return partition;
    }

    /** Returns the next partition that can have output, or null. Its sides can be read repeatedly until this is closed. */
    @Nullable
    Partition next() {
        while (next < PARTITIONS) {
            int partition = next++;
            boolean hasLeft = left.size(partition) > 0;
            boolean hasRight = right.size(partition) > 0;
            if (hasLeft ? hasRight || type.keepsLeft() : hasRight && type.keepsRight()) {
                return new Partition(
                        new JoinInput(leftType, left.size(partition), () -> left.read(partition)),
                        new JoinInput(rightType, right.size(partition), () -> right.read(partition)),
                        hashCount[partition] > 1);
            }
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        Cleanup cleanup = new Cleanup();
        cleanup.run(left::close);
        cleanup.run(right::close);
        cleanup.throwFailure();
    }
}
