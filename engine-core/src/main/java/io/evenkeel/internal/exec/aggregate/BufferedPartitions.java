package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.spill.PartitionedSpill;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.internal.vector.BatchSerde;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.PartitionBuffer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Pairs that are serialised in memory by the hash of their keys, so that an aggregation can process one partition at a time. The
 * pairs of a key keep their order. It cannot spill: its owner reads it when it is full. Confined to the task's thread.
 *
 * <p>This pays for states that are collections. In one large table they outlive the young generation, and the garbage collector
 * copies every element several times. Those of one partition are encoded or returned before the next collection.
 */
final class BufferedPartitions implements AutoCloseable {
    private static final int PARTITIONS = 128;
    private static final int SCATTER_BYTES = 1 << 22;
    private static final int PAGE_BYTES = 1 << 14;

    /** No spill has this level, so a partition that is spilled is divided further. */
    private static final int LEVEL = -1;

    /** The memory that it needs besides that of its full pages. */
    static final long FIXED_BYTES = SCATTER_BYTES + 2L * PARTITIONS * PAGE_BYTES;

    private final RowType rowType;
    private final MemoryLease memory;
    private final long maxBytes;
    private final PartitionBuffer scatter;
    private final BatchHasher hasher = new BatchHasher();
    private final BatchSerde serde = new BatchSerde();
    private final int[] partitionOfRow = new int[Batch.MAX_ROWS];
    private final List<Partition> partitions = new ArrayList<>();

    /** The batch in which the pairs are returned. */
    private final Batch decoded;

    private long bytes = FIXED_BYTES;
    private int opened;

    private BufferedPartitions(RowType rowType, MemoryLease memory, long maxBytes) {
        this.rowType = rowType;
        this.memory = memory;
        this.maxBytes = maxBytes;
        this.decoded = new Batch(rowType);
        while (partitions.size() < PARTITIONS) {
            partitions.add(new Partition());
        }
        this.scatter = new PartitionBuffer(
                rowType,
                PARTITIONS,
                SCATTER_BYTES,
                (partition, block, rows) -> partitions.get(partition).add(block));
    }

    /** Returns an empty buffer, or null if there is not enough memory for it to be useful. */
    static @Nullable BufferedPartitions reserve(RowType rowType, TaskMemory memory, long maxBytes) throws IOException {
        MemoryLease lease = memory.lease(new Unspillable("partitions of an aggregation"));
        return lease.growWithin(2 * FIXED_BYTES, maxBytes) ? new BufferedPartitions(rowType, lease, maxBytes) : null;
    }

    RowType rowType() {
        return rowType;
    }

    /** Adds pairs, whose dictionaries it may share. Returns false if there is no room for more. */
    boolean add(Batch pairs) throws IOException {
        long[] hashes = hasher.of(pairs.keys());
        for (int row = 0; row < pairs.size(); row++) {
            partitionOfRow[row] = PartitionedSpill.partition(hashes[row], LEVEL, PARTITIONS);
        }
        scatter.add(pairs, partitionOfRow);
        return memory.growWithin(bytes, maxBytes);
    }

    /** Returns the serialised size of the largest partition. */
    long largestPartitionBytes() throws IOException {
        scatter.flush();
        return partitions.stream()
                .mapToLong(partition -> partition.addedBytes)
                .max()
                .orElse(0);
    }

    /** Returns the pairs of the next partition, or null after the last. No pairs can be added afterwards. */
    @Nullable
    BatchSource next() throws IOException {
        if (opened >= partitions.size()) {
            close();
            return null;
        }
        scatter.flush();
        Partition partition = partitions.get(opened++);
        partition.endPage();
        return partition;
    }

    /** Releases the memory of each page once that has been read. */
    private final class Partition implements BatchSource {
        private final Deque<byte[]> pages = new ArrayDeque<>();
        private ByteWriter openPage = new ByteWriter(0);
        private ByteReader in = new ByteReader();
        private long addedBytes;

        void add(ByteWriter block) {
            addedBytes += block.position();
            openPage.writeBytes(block.array(), 0, block.position());
            if (openPage.position() >= PAGE_BYTES) {
                endPage();
            }
        }

        void endPage() {
            if (openPage.position() > 0) {
                pages.add(openPage.toByteArray());
                bytes += openPage.position();
            }
            openPage = openPage.array().length > 2 * PAGE_BYTES ? new ByteWriter(0) : openPage;
            openPage.reset();
        }

        @Override
        public @Nullable Batch next() {
            if (in.remaining() == 0) {
                bytes -= in.position();
                memory.shrinkTo(bytes);
                in = pages.isEmpty() ? new ByteReader() : new ByteReader(pages.remove());
            }
            if (in.remaining() == 0) {
                return null;
            }
            serde.deserialize(in, decoded);
            return decoded;
        }
    }

    /** Drops the remaining pairs. Idempotent. */
    @Override
    public void close() {
        partitions.clear();
        memory.close();
    }
}
