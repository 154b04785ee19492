package io.evenkeel.internal.memory;

import java.nio.ByteBuffer;

/**
 * An off-heap segment that is split into blocks by halving; two free halves are merged again (Knowlton's buddy system).
 *
 * <pre>
 * largest:   a binary tree in an array; 1 is the root, 2n and 2n + 1 are the halves of n
 * of a node: 1 + the order of the largest free block beneath it, where a block of order k has smallest &lt;&lt; k bytes; 0: none
 * </pre>
 *
 * <p>Confined: guarded by the lock of {@link DirectMemory}.
 */
final class DirectSegment {

    private final ByteBuffer buffer;
    private final int smallest;
    private final int order;
    private final byte[] largest;

    /** Manages a buffer; both sizes are powers of two. */
    DirectSegment(ByteBuffer buffer, int smallest) {
        this.buffer = buffer;
        this.smallest = smallest;
        this.order = Integer.numberOfTrailingZeros(buffer.capacity() / smallest);
        this.largest = new byte[2 << order];
        for (int node = 1; node < largest.length; node++) {
            largest[node] = whole(node);
        }
    }

    /** Returns the value of a node whose subtree is entirely free. */
    private byte whole(int node) {
        return (byte) (1 + orderOf(node));
    }

    private int orderOf(int node) {
        return order - (31 - Integer.numberOfLeadingZeros(node));
    }

    /** Returns the size of the largest free block; 0 if there is none. */
    int largestFree() {
        return largest[1] == 0 ? 0 : smallest << (largest[1] - 1);
    }

    boolean isFree() {
        return largest[1] == whole(1);
    }

    /** Allocates a block, a power of two and no larger than {@link #largestFree}, from the best-fitting free block. */
    DirectBlock take(int bytes) {
        int wanted = Integer.numberOfTrailingZeros(Math.max(1, bytes / smallest));
        int node = 1;
        while (orderOf(node) > wanted) {
            int left = 2 * node;
            int right = left + 1;
            boolean leftFits = largest[left] > wanted;
            boolean rightFits = largest[right] > wanted;
            node = leftFits && (!rightFits || largest[left] <= largest[right]) ? left : right;
        }
        int offset = (node - (1 << (order - wanted))) * (smallest << wanted);
        largest[node] = 0;
        updateAbove(node);
        return new DirectBlock(buffer.slice(offset, smallest << wanted), this, offset);
    }

    /** Frees a block of this segment. */
    void give(DirectBlock block) {
        int depth = order - Integer.numberOfTrailingZeros(block.bytes() / smallest);
        int node = (1 << depth) + block.offset() / block.bytes();
        if (largest[node] != 0) {
            throw new IllegalStateException("an off-heap block was freed twice");
        }
        largest[node] = whole(node);
        updateAbove(node);
    }

    private void updateAbove(int below) {
        for (int node = below / 2; node > 0; node /= 2) {
            byte left = largest[2 * node];
            byte right = largest[2 * node + 1];
            boolean bothFree = left == whole(2 * node) && right == left;
            largest[node] = bothFree ? whole(node) : (byte) Math.max(left, right);
        }
    }
}
