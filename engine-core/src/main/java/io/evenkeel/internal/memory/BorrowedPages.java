package io.evenkeel.internal.memory;

import java.util.ArrayList;
import java.util.List;

/** Pages from {@link SpareArrays} that are all returned at once. Confined to one thread. */
public final class BorrowedPages {
    private static final int MAX_ROUNDED_BYTES = 1 << 22;

    private final SpareArrays spares;
    private final List<byte[]> pages = new ArrayList<>();

    public BorrowedPages(SpareArrays spares) {
        this.spares = spares;
    }

    /** Returns a page with arbitrary content. */
    public byte[] allocate(int length) {
        if (length < SpareArrays.LEAST_BYTES || spares == SpareArrays.NONE) {
            return new byte[length];
        }
        byte[] page = spares.anyBytes(length);
        pages.add(page);
        return page;
    }

    /** Returns a page that is up to an eighth longer, so that similar lengths share their pages. */
    public byte[] allocateAtLeast(int length) {
        return allocate(
                length > MAX_ROUNDED_BYTES ? length : length | Math.max(0, (Integer.highestOneBit(length) >> 3) - 1));
    }

    /** Returns all pages to the pool. They must not be used any more. */
    public void release() {
        while (!pages.isEmpty()) {
            spares.give(pages.remove(pages.size() - 1));
        }
    }
}
