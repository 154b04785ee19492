package io.evenkeel.internal.sort;

import io.evenkeel.internal.memory.MemoryConsumer;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.spill.SpillContext;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Sorts any number of encoded records: by their prefix (unsigned), then by a comparator if there is one, then in the
 * order of insertion. Keeps records in memory as long as there is some, then spills sorted runs, and merges them.
 *
 * <p>Use: {@link #insert} each record, call {@link #sorted} once, read to the end, {@link #close}. It can be asked to
 * spill at any time, also while the result is read; the result is the same.
 *
 * <p>Confined to the task's thread.
 */
public final class ExternalSorter implements MemoryConsumer, AutoCloseable {

    /** Longs in an array of pointers: two for each record, and as many to sort in. */
    private static final int LONGS_PER_RECORD = 4;

    private static final int MOST_LONGS = 1 << 30;

    private enum Phase {
        INSERTING,
        /** The result is being made; if that fails, there is none any more. */
        MERGING,
        READING,
        CLOSED
    }

    private final SpillContext context;
    private final @Nullable RecordComparator comparator;
    private final SpillRuns runs;
    private final RecordPages pages;
    private Phase phase = Phase.INSERTING;
    private final MemoryLease ofPointers;
    private long[] pointers = new long[0];
    private int count;
    private long records;

    public ExternalSorter(SpillContext context, @Nullable RecordComparator comparator) {
        this.context = context;
        this.comparator = comparator;
        this.runs = new SpillRuns(context, this, comparator);
        this.pages = new RecordPages(context.settings(), context.memory(), this);
        this.ofPointers = context.memory().lease(this);
    }

    @Override
    public String name() {
        return "external sorter";
    }

    /**
     * Takes a record; its bytes are copied.
     *
     * @throws io.evenkeel.error.EngineException if there is not even memory for this record
     */
    public void insert(long prefix, byte[] bytes, int offset, int length) throws IOException {
        if (phase != Phase.INSERTING) {
            throw new IllegalStateException("records can't be inserted any more, the sorter is " + phase);
        }
        if (LONGS_PER_RECORD * (count + 1) > pointers.length || !pages.hasRoom(length)) {
            makeRoom(length);
        }
        pointers[2 * count] = prefix;
        pointers[2 * count + 1] = pages.append(bytes, offset, length);
        count++;
        records++;
    }

    /** Each step may spill what is here, and then the other one is needed again. */
    private void makeRoom(int length) throws IOException {
        runs.reserveBuffers();
        while (true) {
            if (LONGS_PER_RECORD * (count + 1) > pointers.length) {
                growPointers();
            } else if (pages.hasRoom(length)) {
                return;
            } else if (pages.isFull()) {
                spillMemory();
            } else if (!pages.grow(length)) {
                pages.requireRoom(length);
            }
        }
    }

    private void growPointers() throws IOException {
        if (pointers.length >= MOST_LONGS) {
            spillMemory();
            return;
        }
        int fewest = context.settings().firstPageBytes() / Long.BYTES;
        int longs = (int) Math.min(MOST_LONGS, Math.max(fewest, 2L * pointers.length));
        long[] larger = ofPointers.newLongs(longs);
        if (larger != null) {
            System.arraycopy(pointers, 0, larger, 0, pointers.length);
            ofPointers.drop(pointers);
            pointers = larger;
            return;
        }
        if (count > 0) {
            spillMemory();
        } else if (longs == fewest) {
            ofPointers.requireRoom((long) longs * Long.BYTES);
        }
    }

    /** How many records were inserted. */
    public long records() {
        return records;
    }

    /** How many sorted runs were written because memory was short. */
    public long spills() {
        return runs.spills();
    }

    /** The records in order; ends the insertion. Closing what is returned closes the sorter. */
    public SortedRecords sorted() throws IOException {
        if (phase != Phase.INSERTING) {
            throw new IllegalStateException("the result was asked for already, the sorter is " + phase);
        }
        phase = Phase.MERGING;
        while (!runs.reserveReaders(pages)) {
            if (count > 0) {
                spillMemory();
            } else {
                runs.mergeSome();
            }
        }
        sortPointers();
        phase = Phase.READING;
        long[] handedOver = pointers;
        pointers = new long[0];
        return new Result(this, runs.result(handedOver, count, pages, ofPointers));
    }

    @Override
    public void spill(long wantedBytes) throws IOException {
        switch (phase) {
            case INSERTING, MERGING -> spillMemory();
            case READING -> runs.spillResult();
            case CLOSED -> {}
        }
    }

    private void spillMemory() throws IOException {
        if (count > 0) {
            sortPointers();
            runs.spill(pointers, count, pages);
            dropMemory();
        }
    }

    private void sortPointers() {
        RecordView a = new RecordView();
        RecordView b = new RecordView();
        PointerSort.sort(pointers, 0, count, new long[2 * count], (left, right) -> {
            a.show(pages, left);
            b.show(pages, right);
            return comparator == null
                    ? 0
                    : comparator.compare(a.array(), a.offset(), a.length(), b.array(), b.offset(), b.length());
        });
    }

    private void dropMemory() {
        pointers = new long[0];
        count = 0;
        ofPointers.close();
        pages.clear();
    }

    /** Frees the memory and deletes the files. Idempotent. */
    @Override
    public void close() throws IOException {
        if (phase == Phase.CLOSED) {
            return;
        }
        if (phase != Phase.READING) {
            dropMemory();
        }
        phase = Phase.CLOSED;
        runs.close();
    }

    /** The result, which closes the sorter with itself. */
    private record Result(ExternalSorter sorter, SortedRecords records) implements SortedRecords {

        @Override
        public boolean next() throws IOException {
            return records.next();
        }

        @Override
        public long prefix() {
            return records.prefix();
        }

        @Override
        public byte[] array() {
            return records.array();
        }

        @Override
        public int offset() {
            return records.offset();
        }

        @Override
        public int length() {
            return records.length();
        }

        @Override
        public void close() throws IOException {
            sorter.close();
        }
    }
}
