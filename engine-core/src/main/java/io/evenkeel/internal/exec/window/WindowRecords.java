package io.evenkeel.internal.exec.window;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.GroupBatch;
import io.evenkeel.internal.exec.group.KeyGroups;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The window operator. It groups the pairs by key, sorts each group, and computes all calls in one pass. It returns
 * {@code Pair(key, Pair(value, results))} for each pair, with one array element per call.
 *
 * <p>A sink that takes columns gets them from {@link WindowBatches}: many small partitions at a time, or a large one batch by batch.
 * Confined to the task's thread.
 */
public final class WindowRecords implements Records<Object> {
    /** Returns the partition that some rows of a key belong to, which takes them over. */
    @FunctionalInterface
    interface Partitions {
        WindowPartition of(@Nullable Object key, SortedRows rows) throws Exception;
    }

    private final WindowSpec spec;
    private final ReduceInputs inputs;

    /** Null if the input has all rows of its keys. */
    private final @Nullable Partitions partitions;

    private final RowSorter sorter;
    private final Evaluator[] evaluators;
    private final boolean readsSortKeys;
    private final BatchReader output = new BatchReader(this::takeBatch);

    /** Created for the first batch. */
    private @Nullable WindowBatches batches;

    /** The batch that {@link #output} reads next. */
    private @Nullable Batch ready;

    // Each is false once a batch of its kind could not be built.
    private boolean batchesSmallPartitions;
    private boolean batchesLargePartitions;

    /** The remaining rows of a large partition; null once a row of it has been returned as an object. */
    private @Nullable BatchSource largeRows;

    /** The results of the row at {@link #position}, if they have ended a batch. */
    private @Nullable Object @Nullable [] rejected;

    /** Null without a limit, where {@link #groups} has all ranges of keys. */
    private final @Nullable LimitedRanges ranges;

    /** Null at the end. */
    private @Nullable KeyGroups groups;

    private @Nullable WindowPartition partition;
    private @Nullable RowCursor rows;
    private @Nullable Object key;
    private long position;
    private long end;

    /** Reads the first input. */
    WindowRecords(ReduceInputs inputs, WindowSpec spec, @Nullable Partitions partitions) throws Exception {
        this.spec = spec;
        this.inputs = inputs;
        this.partitions = partitions;
        this.readsSortKeys = spec.calls().stream().anyMatch(WindowCall::readsSortKeys);
        this.batchesLargePartitions = WindowBatches.supports(spec);
        this.batchesSmallPartitions = batchesLargePartitions && partitions == null;
        this.sorter = new RowSorter(inputs, spec);
        this.evaluators = new Evaluator[spec.calls().size()];
        this.ranges = spec.limit() == null ? null : new LimitedRanges(inputs, spec);
        this.groups = ranges == null ? new KeyGroups(inputs, checksum(inputs, spec)) : ranges.next();
    }

    /** Computes a window over an input that has all rows of its keys. The caller closes the result. */
    public static Records<Object> open(ReduceInputs inputs, WindowSpec spec) throws Exception {
        return new WindowRecords(inputs, spec, null);
    }

    /** Reads and closes the pairs of a split partition, which has no limit, and returns their groups. */
    static KeyGroups group(ReduceInputs inputs, WindowSpec spec, BatchSource pairs) throws Exception {
        return new KeyGroups(inputs, checksum(inputs, spec).apply(pairs), inputs.bytes(0));
    }

    static UnaryOperator<BatchSource> checksum(ReduceInputs inputs, WindowSpec spec) {
        ContentOrder content = ContentOrder.ofPeers(spec, inputs);
        return content == null ? UnaryOperator.identity() : content::addingToChecksum;
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        if (output.tryAdvance(sink)) {
            return true;
        } else if (position == end && !nextPartition()) {
            return false;
        }
        sink.accept(nextRow());
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        boolean takesColumns = sink instanceof ColumnSink;
        while (output.forEachRemaining(sink)) {
            if (position == end) {
                ready = takesColumns ? nextSmallPartitions() : null;
                if (ready == null && !nextPartition()) {
                    return true;
                }
            } else if (takesColumns && largeRows != null) {
                ready = nextBatch(Objects.requireNonNull(largeRows.next()));
            } else if (!pushRows(sink)) {
                return false;
            }
        }
        return false;
    }

    private boolean pushRows(Sink<? super Object> sink) throws Exception {
        while (position < end) {
            if (!sink.accept(nextRow())) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Batch takeBatch() {
        Batch taken = ready;
        ready = null;
        return taken;
    }

    private WindowBatches batches() {
        batches = batches == null ? new WindowBatches(spec, inputs) : batches;
        return batches;
    }

    private @Nullable Batch nextSmallPartitions() throws IOException {
        closePartition();
        KeyGroups remaining = groups;
        GroupBatch small = remaining != null && batchesSmallPartitions ? remaining.peek() : null;
        if (remaining == null || small == null) {
            return null;
        }
        Batch batch = batches().ofPartitions(small);
        batchesSmallPartitions = batch != null;
        if (batch != null) {
            remaining.skip(small);
        }
        return batch;
    }

    /** Returns the output for the next rows of the partition, up to the first whose results are rejected; null if that is the first. */
    private @Nullable Batch nextBatch(Batch values) throws Exception {
        WindowBatches columns = batches();
        columns.start(key);
        @Nullable Object[] results = new Object[evaluators.length];
        int count = 0;
        for (; count < values.size() && columns.add(evaluate(results)); count++) {
            position++;
        }
        if (count < values.size()) {
            rejected = results;
            largeRows = null;
            batchesLargePartitions = false;
        }
        return count == 0 ? null : columns.finish(values.slice(0, count));
    }

    /** Fills an array with the results of the row at {@link #position}, and returns it. */
    private @Nullable Object[] evaluate(@Nullable Object[] results) throws Exception {
        Object sortKey = readsSortKeys ? Objects.requireNonNull(rows).key(position) : null;
        for (int call = 0; call < results.length; call++) {
            results[call] = evaluators[call].next(position, sortKey);
        }
        return results;
    }

    @SuppressWarnings("NullAway") // keys and rows may be null
    private Object nextRow() throws Exception {
        Object[] results = rejected == null ? evaluate(new Object[evaluators.length]) : rejected;
        rejected = null;
        largeRows = null;
        Object row = rows.row(position++);
        // The next function may modify its row, which the frames of later rows still read.
        return new Pair<>(key, new Pair<>(sorter.areRowsImmutable() ? row : ValueCopier.copy(row), results));
    }

    private boolean nextPartition() throws Exception {
        closePartition();
        KeyGroups remaining = nextGroup();
        if (remaining == null) {
            close();
            return false;
        }
        key = remaining.key();
        SortedRows sorted = sorter.sort(remaining.values());
        WindowPartition next;
        try {
            next = partitions == null ? new WindowPartition(spec.order(), sorted) : partitions.of(key, sorted);
        } catch (Throwable e) {
            Closing.after(e, sorted);
            throw e;
        }
        partition = next;
        for (int call = 0; call < evaluators.length; call++) {
            evaluators[call] = Evaluator.of(spec.calls().get(call), call, next, sorter.areRowsImmutable());
        }
        rows = next.cursor();
        largeRows = batchesLargePartitions && sorted instanceof SortedRows.Spillable large
                ? large.list().read()
                : null;
        position = next.start();
        end = next.end();
        return true;
    }

    /** Returns the groups, moved to the next one; null at the end. */
    private @Nullable KeyGroups nextGroup() throws Exception {
        while (groups != null && !groups.next()) {
            KeyGroups finished = groups;
            groups = null;
            finished.close();
            groups = ranges != null && ranges.hasNext() ? ranges.next() : null;
        }
        return groups;
    }

    private void closePartition() throws IOException {
        WindowPartition last = partition;
        partition = null;
        largeRows = null;
        position = end;
        if (last != null) {
            last.close();
        }
    }

    @Override
    public void close() throws IOException {
        KeyGroups open = groups;
        groups = null;
        output.close();
        try (open) {
            closePartition();
        }
    }
}
