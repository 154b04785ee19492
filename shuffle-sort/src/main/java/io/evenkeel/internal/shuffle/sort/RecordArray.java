package io.evenkeel.internal.shuffle.sort;

import io.evenkeel.internal.memory.MemoryConsumer;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.format.ReducerWriter;
import io.evenkeel.internal.shuffle.format.ShuffleCommit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A sort buffer: encoded records in pages, and pointers to them that are sorted by reducer. Records that do not fit in
 * memory are spilled in sorted order.
 *
 * <p>Records of one reducer and layout keep their arrival order.
 *
 * <p>Memory: the memory for spilling, and a first page, is acquired at the start, so that a spill acquires nothing and
 * a record can always be accepted. Further pages and pointers are acquired on demand. Acquiring can call {@link #spill}
 * on this array, so state read before an acquisition is not relied on after it.
 *
 * <p>Confined to the task's thread. After a failure it can only be closed.
 */
final class RecordArray implements MemoryConsumer {

    private static final int NO_LAYOUT = -1;

    private enum Phase {
        INSERTING,
        /** Also after a spill that failed. */
        SPILLING,
        READING,
        CLOSED
    }

    private final MemoryLease held;
    private final ChunkSpills spills;
    private final RecordPointers pointers;
    private final LayoutPages pages;
    private long fixedBytes;
    private Phase phase = Phase.INSERTING;
    private int layout = NO_LAYOUT;
    private long records;

    /** Creates an array that holds no memory yet; call {@link #start} before the first record. */
    RecordArray(TaskMemory memory, ChunkSpills spills, RecordPointers pointers) {
        this.held = memory.lease(this);
        this.spills = spills;
        this.pointers = pointers;
        this.pages = new LayoutPages(memory.pages(this));
    }

    /** Acquires the minimum memory of this array and its writer, and holds it until close. */
    void start(ShuffleSpec spec, long ofWriter) throws IOException {
        long least = ChunkSpills.memoryBytes()
                + pointers.memoryBytes(RecordPointers.INITIAL_CAPACITY)
                + LayoutPages.MIN_PAGE_BYTES;
        ShuffleCommit.require(spec, ofWriter + least, held);
        fixedBytes = held.bytes();
    }

    @Override
    public String name() {
        return "sort writer";
    }

    /** Returns whether records can be inserted, or the insertion can be ended. */
    boolean isOpen() {
        return phase == Phase.INSERTING;
    }

    /** Returns how many rows were inserted. */
    long records() {
        return records;
    }

    /** Inserts a record, which is a batch of rows; its bytes are copied. */
    void insert(int reducer, int recordLayout, byte[] bytes, int offset, int length, int rows) throws IOException {
        if (recordLayout != layout) {
            select(recordLayout);
        }
        if (!pointers.hasRoom()) {
            growPointers();
        }
        if (pages.hasRoom(length) || makeRoom(length)) {
            int page = pages.filling();
            pointers.add(reducer, page, pages.put(bytes, offset, length, rows));
        } else {
            insertLarge(reducer, bytes, offset, length, rows);
        }
        records += rows;
    }

    private void select(int newLayout) throws IOException {
        if (pages.isCrowded(newLayout)) {
            spillAll();
        }
        pages.select(newLayout);
        layout = newLayout;
    }

    /** Doubles the pointers, or spills if there is no memory for that. Either way there is room afterwards. */
    private void growPointers() throws IOException {
        int capacity = pointers.nextCapacity();
        long wanted = pointers.memoryBytes(capacity);
        boolean granted = capacity > pointers.capacity() && held.grow(wanted);
        if (pointers.hasRoom()) { // the acquisition caused a spill
            held.shrink(granted ? wanted : 0);
        } else if (granted) {
            long old = pointers.memoryBytes(pointers.capacity());
            pointers.grow(capacity);
            held.shrink(old);
        } else {
            spillAll();
        }
    }

    /** Adds a page for a record of this length. Returns false if it is too large or memory is unavailable. */
    private boolean makeRoom(int length) throws IOException {
        if (pages.isFull()) {
            spillAll();
        }
        if (pages.isLarge(length)) {
            return false;
        }
        if (pages.count() > 0) {
            if (pages.addPage(pages.pageBytes())) {
                return true;
            }
            spillAll();
            if (pages.isLarge(length)) {
                return false;
            }
        }
        pages.adoptPage(new byte[LayoutPages.MIN_PAGE_BYTES]); // the fixed memory has room for it
        return true;
    }

    /** Stores a record in its own page, or in its own spill if memory is unavailable. */
    private void insertLarge(int reducer, byte[] bytes, int offset, int length, int rows) throws IOException {
        ReducerWriter.checkLength(length);
        int page = pages.putAlone(bytes, offset, length, rows);
        if (page != LayoutPages.NONE) {
            pointers.add(reducer, page, 0);
            return;
        }
        spillAll(); // earlier records must stay first
        spillSource(new SingleRecord(reducer, layout, bytes, offset, length, rows));
    }

    /** Spills only if that frees memory; the fixed part is never released. */
    @Override
    public void spill(long wantedBytes) throws IOException {
        if (phase == Phase.INSERTING && held.bytes() + pages.heldBytes() > fixedBytes) {
            spillAll();
        }
    }

    /** Writes out all records in memory. */
    private void spillAll() throws IOException {
        if (pointers.count() > 0) {
            spillSource(new SortedPages(pages, pointers));
        }
        pointers.reset();
        held.shrinkTo(fixedBytes);
        pages.reset();
    }

    private void spillSource(ReducerSource source) throws IOException {
        phase = Phase.SPILLING;
        spills.add(source);
        phase = Phase.INSERTING;
    }

    /** Ends the insertion and returns all records, ordered by reducer. They must be read before close. */
    ReducerSource sorted() throws IOException {
        if (phase != Phase.INSERTING) {
            throw new IllegalStateException("the sort writer is " + phase);
        }
        phase = Phase.READING;
        List<ReducerSource> sources = new ArrayList<>(spills.open());
        sources.add(new SortedPages(pages, pointers));
        return sources.size() == 1 ? sources.get(0) : new MergedSources(sources);
    }

    /** Releases the memory. The files belong to the attempt. Idempotent. */
    void close() {
        phase = Phase.CLOSED;
        pages.reset();
        pointers.reset();
        held.close();
        fixedBytes = 0;
    }
}
