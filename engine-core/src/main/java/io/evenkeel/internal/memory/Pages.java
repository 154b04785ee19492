package io.evenkeel.internal.memory;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The pages of one structure: heap arrays, or off-heap blocks if off-heap memory is enabled. Both kinds use the same
 * addresses.
 *
 * <pre>
 * address:  page (13 bits) | offset in the page (51 bits)
 * </pre>
 *
 * <p>Pages hold their memory until {@link #clear}, under the name of their owner, which is asked to spill when others
 * need it. Off-heap memory is accounted separately, so that an owner may hold memory of both kinds.
 *
 * <p>Confined to the task's thread. When the task is over, remaining pages are freed, and an access fails.
 */
public final class Pages {

    /** The number of addressable pages. */
    public static final int MOST_PAGES = 1 << 13;

    private static final int OFFSET_BITS = 51;
    private static final ByteOrder ORDER = ByteOrder.BIG_ENDIAN;
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ORDER);
    private static final VarHandle OUTSIDE_INT = MethodHandles.byteBufferViewVarHandle(int[].class, ORDER);

    private final TaskMemory memory;
    private final MemoryLease onHeap;

    /** The off-heap lease; null if pages are allocated on the heap. */
    private final @Nullable MemoryLease outside;

    /** Indexed by page; null for off-heap pages. */
    private byte[] @Nullable [] arrays = new byte[4][];

    /** By page; as long as it needs to be. */
    private @Nullable DirectBlock[] blocks = new DirectBlock[0];

    private @Nullable ByteBuffer[] buffers = new ByteBuffer[0];

    private int count;

    Pages(TaskMemory memory, MemoryConsumer owner, MemoryMode mode) {
        this.memory = memory;
        this.onHeap = memory.lease(owner);
        this.outside = mode == MemoryMode.OFF_HEAP ? memory.lease(new Outside(owner)) : null;
    }

    /** Holds an owner's off-heap memory, and forwards spill requests to it. */
    private record Outside(MemoryConsumer owner) implements MemoryConsumer {

        @Override
        public String name() {
            return owner.name();
        }

        @Override
        public MemoryMode mode() {
            return MemoryMode.OFF_HEAP;
        }

        @Override
        public void spill(long wantedBytes) throws IOException {
            owner.spill(wantedBytes);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /** Returns the address of an offset in a page. */
    public static long address(int page, int offset) {
        return (long) page << OFFSET_BITS | offset;
    }

    /** Returns the page of an address. */
    public static int page(long address) {
        return (int) (address >>> OFFSET_BITS);
    }

    /** Returns the offset of an address: pages are smaller than 2 GB. */
    public static int offset(long address) {
        return (int) address;
    }

    /** Returns the number of pages. */
    public int count() {
        return count;
    }

    /** Returns whether the page limit is reached. */
    public boolean isFull() {
        return count == MOST_PAGES;
    }

    /** Returns the size of a page in bytes. */
    public int capacity(int page) {
        byte[] array = arrays[page];
        return array != null ? array.length : buffer(page).capacity();
    }

    /** Returns the bytes granted for the pages. */
    public long heldBytes() {
        return onHeap.bytes() + (outside == null ? 0 : outside.bytes());
    }

    /**
     * Adds a page. While it acquires, the owner may be asked to spill, which may {@link #clear} these pages.
     *
     * @param fewest the minimum size in bytes
     * @param wanted the preferred size in bytes
     * @return false if the memory is unavailable, or there are {@link #isFull too many} pages; nothing has changed
     *     then, except by such a spill
     */
    public boolean add(int fewest, int wanted) throws IOException {
        if (isFull()) {
            return false;
        }
        return outside == null ? addArray(fewest, wanted) : addBlock(fewest, wanted, outside);
    }

    private boolean addArray(int fewest, int wanted) throws IOException {
        byte[] page = onHeap.newPage(fewest, wanted);
        if (page == null) {
            return false;
        }
        adopt(page);
        return true;
    }

    private boolean addBlock(int fewest, int wanted, MemoryLease lease) throws IOException {
        DirectBlock block = lease.newBlock(fewest, wanted);
        if (block == null) {
            return false;
        }
        growTables();
        if (count >= blocks.length) {
            blocks = Arrays.copyOf(blocks, arrays.length);
            buffers = Arrays.copyOf(buffers, arrays.length);
        }
        memory.track(this);
        arrays[count] = null;
        blocks[count] = block;
        buffers[count] = block.buffer();
        count++;
        return true;
    }

    /** Adds a heap page whose memory the owner has already acquired and continues to hold. */
    public void adopt(byte[] page) {
        growTables();
        arrays[count++] = page;
    }

    private void growTables() {
        if (count == arrays.length) {
            arrays = Arrays.copyOf(arrays, 2 * count);
        }
    }

    private ByteBuffer buffer(int page) {
        ByteBuffer buffer = buffers[page];
        if (buffer == null) {
            throw new IllegalStateException("there is no page " + page);
        }
        return buffer;
    }

    /** Returns the array of a heap page; null for an off-heap page. */
    public byte @Nullable [] array(int page) {
        return arrays[page];
    }

    public int getInt(int page, int at) {
        byte[] array = arrays[page];
        return array != null ? (int) INT.get(array, at) : (int) OUTSIDE_INT.get(buffer(page), at);
    }

    public void putInt(int page, int at, int value) {
        byte[] array = arrays[page];
        if (array != null) {
            INT.set(array, at, value);
        } else {
            OUTSIDE_INT.set(buffer(page), at, value);
        }
    }

    /** Copies bytes into a page. */
    public void put(int page, int at, byte[] source, int offset, int length) {
        byte[] array = arrays[page];
        if (array != null) {
            System.arraycopy(source, offset, array, at, length);
        } else {
            buffer(page).put(at, source, offset, length);
        }
    }

    /** Copies bytes out of a page. */
    public void get(int page, int at, byte[] target, int offset, int length) {
        byte[] array = arrays[page];
        if (array != null) {
            System.arraycopy(array, at, target, offset, length);
        } else {
            buffer(page).get(at, target, offset, length);
        }
    }

    /** Drops all pages and releases their memory. */
    public void clear() {
        clearOutside();
        onHeap.close();
        forget();
    }

    private void clearOutside() {
        if (outside != null && outside.bytes() > 0) {
            dropBlocks();
            outside.close();
            memory.untrack(this);
        }
    }

    private void forget() {
        Arrays.fill(arrays, 0, count, null);
        count = 0;
    }

    /** Frees the blocks at once; later accesses fail. */
    void dropBlocks() {
        for (int page = 0; page < Math.min(count, blocks.length); page++) {
            DirectBlock block = blocks[page];
            blocks[page] = null;
            buffers[page] = null;
            if (block != null) {
                memory.giveBlock(block);
            }
        }
    }
}
