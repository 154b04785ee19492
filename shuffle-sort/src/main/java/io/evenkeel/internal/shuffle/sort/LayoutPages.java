package io.evenkeel.internal.shuffle.sort;

import io.evenkeel.internal.memory.Pages;
import io.evenkeel.internal.shuffle.format.ReducerWriter;
import java.io.IOException;
import java.util.Arrays;

/**
 * The bytes of the records in memory, in pages. A page holds records of one layout; each layout has a page that is
 * being filled. A record that is larger than a page gets one of its own. {@link Pages} decides whether pages are
 * on-heap or off-heap; the owner may supply the first page.
 *
 * <p>The offsets in its pages fit into 27 bits.
 *
 * <pre>
 * page of many:  int length, int rows, bytes, int length, int rows, bytes, ...
 * page of one:   bytes
 * </pre>
 *
 * <p>Confined to one thread.
 */
final class LayoutPages {

    static final int MIN_PAGE_BYTES = 16 * 1024;
    static final int MAX_PAGE_BYTES = 4 * 1024 * 1024;

    /** With more layouts than this at once it is better to spill. */
    static final int MAX_LAYOUTS = 64;

    /** No page, or no record. */
    static final int NONE = -1;

    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private final Pages pages;
    private int[] layouts = new int[16];

    /** By page: the length of its only record; {@link #NONE} for a shared page. */
    private int[] alone = new int[16];

    /** By page: the row count of its only record. */
    private int[] rowsAlone = new int[16];

    /** The buffer for a record copied from off-heap memory. */
    private byte[] copy = new byte[0];

    private long bytes;

    private int[] layoutsInMemory = new int[4];
    private int layoutCount;
    private int layout = NONE;
    private int filling = NONE;
    private int[] fillingOf = new int[0];
    private int[] filledOf = new int[0];
    private int filled;
    private int capacity;

    LayoutPages(Pages pages) {
        this.pages = pages;
    }

    /** Returns the number of pages. */
    int count() {
        return pages.count();
    }

    /** Returns whether the pointers cannot address any more pages. */
    boolean isFull() {
        return pages.isFull();
    }

    /** Returns the memory granted for the pages. */
    long heldBytes() {
        return pages.heldBytes();
    }

    /** Returns whether adding this layout would exceed the layout limit. */
    boolean isCrowded(int newLayout) {
        return layoutCount >= MAX_LAYOUTS && !holds(newLayout);
    }

    /** Returns the number of layouts in memory. */
    int layoutCount() {
        return layoutCount;
    }

    int layoutAt(int number) {
        return layoutsInMemory[number];
    }

    int layoutOf(int page) {
        return layouts[page];
    }

    /** Sets the layout of the following records. */
    void select(int newLayout) {
        if (newLayout == layout) {
            return;
        }
        if (filling != NONE) {
            fillingOf[layout] = filling;
            filledOf[layout] = filled;
        }
        layout = newLayout;
        if (newLayout >= fillingOf.length) {
            int old = fillingOf.length;
            int size = Math.max(4, 2 * newLayout);
            fillingOf = Arrays.copyOf(fillingOf, size);
            filledOf = Arrays.copyOf(filledOf, size);
            Arrays.fill(fillingOf, old, size, NONE);
        }
        filling = fillingOf[newLayout];
        filled = filling == NONE ? 0 : filledOf[newLayout];
        capacity = filling == NONE ? 0 : pages.capacity(filling);
    }

    /** Returns whether a record of this length fits in the current page. */
    boolean hasRoom(int length) {
        return filling != NONE && length <= capacity - filled - HEADER_BYTES;
    }

    /** Returns a page size that grows with the data, so small tasks use little memory and large ones few pages. */
    int pageBytes() {
        long quarter = Long.highestOneBit(Math.max(1, bytes / 4));
        return (int) Math.max(MIN_PAGE_BYTES, Math.min(MAX_PAGE_BYTES, quarter));
    }

    /** Returns whether a record of this length gets a page of its own. */
    boolean isLarge(int length) {
        return length > pageBytes() - HEADER_BYTES;
    }

    /** Adds an empty page and makes it the current page. Returns false if memory is unavailable. */
    boolean addPage(int size) throws IOException {
        if (!pages.add(size, size)) {
            return false;
        }
        beginPage();
        return true;
    }

    /** Adds an empty page whose memory the owner has reserved, and makes it the current page. */
    void adoptPage(byte[] page) {
        pages.adopt(page);
        beginPage();
    }

    private void beginPage() {
        filling = added(NONE);
        filled = 0;
        capacity = pages.capacity(filling);
    }

    /**
     * Copies a record into a page of its own, where it is at offset 0.
     *
     * @return the page's number; {@link #NONE} if memory is unavailable
     */
    int putAlone(byte[] source, int offset, int length, int rows) throws IOException {
        if (!pages.add(length, length)) {
            return NONE;
        }
        int page = added(length);
        rowsAlone[page] = rows;
        pages.put(page, 0, source, offset, length);
        return page;
    }

    /**
     * Copies a record into the page being filled, which has room.
     *
     * @return its offset in {@link #filling}
     */
    int put(byte[] source, int offset, int length, int rows) {
        int at = filled;
        pages.putInt(filling, at, length);
        pages.putInt(filling, at + Integer.BYTES, rows);
        pages.put(filling, at + HEADER_BYTES, source, offset, length);
        filled += HEADER_BYTES + length;
        return at;
    }

    /** Returns the number of the current page. */
    int filling() {
        return filling;
    }

    /** Writes the record at a page and offset to a reducer's writer. */
    void write(int page, int offset, ReducerWriter out) throws IOException {
        boolean isAlone = alone[page] != NONE;
        int length = isAlone ? alone[page] : pages.getInt(page, offset);
        int rows = isAlone ? rowsAlone[page] : pages.getInt(page, offset + Integer.BYTES);
        int start = isAlone ? 0 : offset + HEADER_BYTES;
        byte[] source = pages.array(page);
        if (source != null) {
            out.batch(layouts[page], source, start, length, rows);
        } else {
            writeCopy(page, start, length, rows, out);
        }
    }

    private void writeCopy(int page, int start, int length, int rows, ReducerWriter out) throws IOException {
        if (copy.length < length) {
            copy = new byte[Math.max(length, 2 * Math.min(copy.length, MAX_PAGE_BYTES))];
        }
        pages.get(page, start, copy, 0, length);
        out.batch(layouts[page], copy, 0, length, rows);
    }

    /** Drops all pages and releases their memory. */
    void reset() {
        Arrays.fill(fillingOf, NONE);
        bytes = 0;
        layoutCount = 0;
        filling = NONE;
        filled = 0;
        capacity = 0;
        copy = new byte[0];
        pages.clear();
    }

    /** Registers the page that was just added. */
    private int added(int lengthAlone) {
        int page = pages.count() - 1;
        if (page == layouts.length) {
            layouts = Arrays.copyOf(layouts, 2 * page);
            alone = Arrays.copyOf(alone, 2 * page);
            rowsAlone = Arrays.copyOf(rowsAlone, 2 * page);
        }
        if (!holds(layout)) {
            if (layoutCount == layoutsInMemory.length) {
                layoutsInMemory = Arrays.copyOf(layoutsInMemory, 2 * layoutCount);
            }
            layoutsInMemory[layoutCount++] = layout;
        }
        layouts[page] = layout;
        alone[page] = lengthAlone;
        bytes += pages.capacity(page);
        return page;
    }

    private boolean holds(int wanted) {
        for (int i = 0; i < layoutCount; i++) {
            if (layoutsInMemory[i] == wanted) {
                return true;
            }
        }
        return false;
    }
}
