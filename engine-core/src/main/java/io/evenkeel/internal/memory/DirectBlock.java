package io.evenkeel.internal.memory;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An off-heap block allocated from {@link DirectMemory}. It must not be used after it is freed, because it may be
 * reused. Immutable; its content belongs to the borrower.
 */
public final class DirectBlock {

    private final ByteBuffer buffer;

    /** The segment that contains it; null if it has its own buffer. */
    private final @Nullable DirectSegment segment;

    private final int offset;

    DirectBlock(ByteBuffer buffer, @Nullable DirectSegment segment, int offset) {
        this.buffer = buffer;
        this.segment = segment;
        this.offset = offset;
    }

    /** Returns its memory, from 0 to {@link #bytes}; big-endian, initially with arbitrary content. */
    public ByteBuffer buffer() {
        return buffer;
    }

    public int bytes() {
        return buffer.capacity();
    }

    @Nullable
    DirectSegment segment() {
        return segment;
    }

    int offset() {
        return offset;
    }
}
