package io.evenkeel.internal.format.scan;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.memory.MemoryAccounts;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.VectorWriter;
import io.evenkeel.operator.TaskContext;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The vectors that a reader fills with the components of its records, without creating the records. They are reused for
 * each batch. Confined to one thread.
 */
public sealed class ScanBatch permits ConstructingBatch, RescalingBatch {

    /** The size of the first batch, which is read before it is known which columns are needed. */
    private static final int FIRST_ROWS = 1 << 10;

    /** The limit for the dictionaries of all columns together. */
    private static final long MAX_DICTIONARY_BYTES =
            Math.min(1 << 25, Runtime.getRuntime().maxMemory() / 32);

    /** Dictionaries of up to this size are a buffer of the reader. Memory for larger ones is reserved in multiples of it. */
    private static final long ACCOUNTING_STEP = 1 << 21;

    private final ScanLayout layout;
    final ScanVectors vectors;

    /** The columns of the components that are read; null for all. */
    private @Nullable BitSet wantedColumns;

    /** The sink whose filter has not been asked for yet. */
    private @Nullable ColumnSink unexamined;

    private @Nullable ScanFilter filter;
    private LongPredicate account = bytes -> true;

    /** The batch that the filter decodes its columns into, whose dictionaries count towards this one's. */
    private @Nullable ScanBatch sibling;

    /** The batch of the columns of a reader's own predicate, whose dictionaries count towards this one's. */
    private @Nullable ScanBatch companion;

    /** Null unless the reader adds rows that it has not tested. */
    private @Nullable RowSelection selection;

    /** The columns that the reader's predicate needs. */
    private final BitSet tested = new BitSet();

    private long dictionaryBytes;
    private int capacity;
    private int size;

    ScanBatch(ScanLayout layout) {
        this.layout = layout;
        this.vectors = new ScanVectors(layout);
        this.capacity = Math.min(FIRST_ROWS, Batch.maxRows(vectors.vectors().length));
    }

    /** Returns the vectors for a row class; empty if it has no {@link ScanLayout}. */
    public static Optional<ScanBatch> of(Class<?> type) {
        return ScanLayout.of(type).map(ScanBatch::new);
    }

    /** Works like {@link #of(Class)}, also for rows with a schema. */
    public static Optional<ScanBatch> of(RowClass rows) {
        return ScanLayout.of(rows).map(ScanBatch::new);
    }

    /** Works like {@link #of(RowClass)} for a text format, in which a decimal that does not fit its column makes a bad row. */
    public static Optional<ScanBatch> ofText(RowClass rows) {
        if (!ScanLayout.canCheckDecimals(rows)) {
            return Optional.empty();
        }
        return ScanLayout.of(rows)
                .map(layout -> rows.checksDecimals()
                        ? new RescalingBatch(layout, rows.schema().orElseThrow())
                        : new ScanBatch(layout));
    }

    /**
     * Returns the vectors for a row class that has no {@link ScanLayout}, whose rows are created as they are {@link #added};
     * empty if it has too many properties. Such a batch prunes no columns, and takes no {@linkplain #select predicate}.
     */
    public static Optional<ScanBatch> constructing(RowClass rows) {
        return ScanLayout.ofValues(rows).map(layout -> new ConstructingBatch(layout, rows));
    }

    /** Leaves out the components that a sink does not read, from the next batch on. */
    void readFor(ColumnSink sink) {
        readOnly(ComponentReads.union(sink.componentsRead(loops().reads()), tested));
        unexamined = sink;
    }

    private void readOnly(@Nullable BitSet read) {
        BitSet wanted = new BitSet();
        for (int component = 0; component < layout.properties().size(); component++) {
            column(component).readFor(read, wanted);
        }
        wantedColumns = read == null ? null : wanted;
    }

    /** Returns whether some component is not read. */
    boolean isPruned() {
        return wantedColumns != null && !IntStream.range(0, components()).allMatch(this::isWanted);
    }

    /** Returns whether a component is read. The others need not be written. */
    public boolean isWanted(int component) {
        return column(component).isWanted();
    }

    /** Returns the filters that follow the scan, or null if none are known. */
    public @Nullable ScanFilter filter() {
        if (unexamined != null) {
            filter = ScanFilter.of(this, unexamined);
            unexamined = null;
        }
        return filter;
    }

    RecordLoops loops() {
        return vectors.loops();
    }

    /** Returns an empty batch with the same wanted components. */
    ScanBatch sibling() {
        sibling = new ScanBatch(layout);
        sibling.readOnly(wantedColumns);
        sibling.account = bytes -> reserve();
        return sibling;
    }

    /** Returns an empty batch of other rows that shares the memory account. It replaces the last such batch. */
    public ScanBatch companion(RowClass rows) {
        companion = of(rows).orElseThrow();
        companion.account = bytes -> reserve();
        return companion;
    }

    /** Returns how the rows are split into columns. */
    public ScanLayout layout() {
        return layout;
    }

    /** Keeps a component from being pruned, so that a predicate may {@linkplain #select test} it. */
    public void require(int component) {
        tested.or(layout.properties().get(component).form().columns());
    }

    /**
     * Sets the predicate for the rows that are {@link #added} from now on; null if all pass. Those that fail it are not
     * delivered.
     */
    public void select(@Nullable BatchPredicate predicate) {
        if (selection == null && predicate != null) {
            selection = new RowSelection(vectors.vectors());
        }
        if (selection != null) {
            selection.use(predicate, size);
        }
    }

    /** Stores the positions of the rows that pass the {@linkplain #select predicate}, and returns their number. */
    public int find(int[] into) {
        RowSelection rows = Objects.requireNonNull(selection, "there is no predicate");
        int count = rows.select(size);
        System.arraycopy(rows.positions(), 0, into, 0, count);
        return count;
    }

    /** Makes the batch full. */
    public void end() {
        capacity = size;
    }

    int components() {
        return layout.properties().size();
    }

    /** Returns the writer of a component. */
    public ComponentWriter column(int component) {
        return vectors.root().property(component);
    }

    /** Returns the number of rows, which is the position of the next one. */
    public int size() {
        return size;
    }

    /** Returns how many more rows fit. */
    public int room() {
        return Math.max(0, capacity - size);
    }

    /**
     * Completes rows that were written for all wanted components. Values after them are ignored.
     *
     * @return their number, or that of the rows before the first one that is rejected
     */
    @CanIgnoreReturnValue
    public int added(int rows) {
        grow(rows);
        return rows;
    }

    /** Counts rows, and ends the batch if they have filled it. */
    final void grow(int rows) {
        size += rows;
        if (hasMaxBytes()) {
            end();
        }
    }

    boolean hasMaxBytes() {
        return vectors.batchBytes() >= Batch.MAX_BYTES;
    }

    /** Returns why a row could not be created. {@link #added} of a {@link #constructing} batch must have reported one. */
    public RowCreationException rejection() {
        throw new IllegalStateException("no row has been rejected");
    }

    /** Adds a record, to which no {@linkplain #select predicate} is applied. */
    public void add(Object row) {
        if (selection != null) {
            selection.exempt(size);
        }
        vectors.store(row, size);
        grow(1);
    }

    /** Returns the rows that were added and pass the predicate, which are valid until {@link #clear}. */
    ColumnRows rows() {
        int passed = selection == null ? size : selection.select(size);
        ColumnRows all = vectors.rows(size, wantedColumns);
        return selection == null || passed == size ? all : all.only(selection.positions(), passed);
    }

    /** Returns the position in the batch of the first of the {@link #rows}. */
    int firstPosition() {
        return 0;
    }

    /** Moves on to the next {@link #rows}. That starts the next batch, unless this one is delivered in pieces. */
    public void clear() {
        List<VectorWriter> shared = new ArrayList<>();
        vectors.nextBatch(size, shared);
        dictionaryBytes = 0;
        for (VectorWriter writer : shared) {
            dictionaryBytes += writer.bytes();
        }
        if (!shared.isEmpty() && !reserve()) {
            Collections.max(shared, Comparator.comparingLong(VectorWriter::bytes))
                    .forget();
        }
        if (selection != null) {
            selection.clear();
        }
        size = 0;
        capacity = Batch.maxRows(vectors.vectors().length); // Text scans also write unread columns, to validate them.
    }

    /** Accounts for the dictionaries if the task can. */
    void accountTo(TaskContext context) {
        if (context instanceof MemoryAccounts memory) {
            accountTo(memory.newAccount("dictionaries of a scan"));
        }
    }

    void accountTo(LongPredicate memory) {
        account = memory;
    }

    /** Returns whether the dictionaries may keep their size. */
    private boolean reserve() {
        long bytes = dictionaryBytes
                + (sibling == null ? 0 : sibling.dictionaryBytes)
                + (companion == null ? 0 : companion.dictionaryBytes);
        return bytes <= MAX_DICTIONARY_BYTES && account.test(bytes - bytes % ACCOUNTING_STEP);
    }
}
