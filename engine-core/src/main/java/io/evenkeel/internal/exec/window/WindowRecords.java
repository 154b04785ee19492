package io.evenkeel.internal.exec.window;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.KeyGroups;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Pair;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The window operator. It groups the pairs by key, sorts each group, and computes all calls in one pass. It returns
 * {@code Pair(key, Pair(value, results))} for each pair, with one array element per call. Confined to the task's thread.
 */
public final class WindowRecords implements Records<Object> {
    /** Returns the partition that some rows of a key belong to, which takes them over. */
    @FunctionalInterface
    interface Partitions {
        WindowPartition of(@Nullable Object key, SortedRows rows) throws Exception;
    }

    private final WindowSpec spec;
    private final Partitions partitions;
    private final RowSorter sorter;
    private final Evaluator[] evaluators;

    /** Null at the end. */
    private @Nullable KeyGroups groups;

    private @Nullable WindowPartition partition;
    private @Nullable RowCursor rows;
    private @Nullable Object key;
    private long position;
    private long end;

    /** Reads the first input. */
    WindowRecords(ReduceInputs inputs, WindowSpec spec, Partitions partitions) throws Exception {
        this.spec = spec;
        this.partitions = partitions;
        this.sorter = new RowSorter(inputs, 0, spec.order());
        this.evaluators = new Evaluator[spec.calls().size()];
        this.groups = group(inputs, spec, inputs.batches(0));
    }

    /** Computes a window over an input that has all rows of its keys. The caller closes the result. */
    public static Records<Object> open(ReduceInputs inputs, WindowSpec spec) throws Exception {
        return new WindowRecords(inputs, spec, (key, rows) -> new WindowPartition(spec.order(), rows));
    }

    /** Reads and closes the pairs of the first input, and returns their groups with peers in their final order. */
    static KeyGroups group(ReduceInputs inputs, WindowSpec spec, BatchSource pairs) throws Exception {
        ContentOrder content =
                spec.ordersPeersByContent() ? new ContentOrder(inputs.pairType(0), inputs.context()) : null;
        GroupLimit limit = spec.limit();
        BatchSource rows = pairs;
        if (limit != null) {
            // Which rows are dropped depends on memory, so the checksum comes first.
            rows = LimitedGroups.of(
                    inputs, spec.order(), limit, content == null ? rows : content.addingToChecksum(rows));
        }
        if (content != null) {
            rows = content.sort(rows, inputs.spills(), limit == null);
        }
        return new KeyGroups(inputs, 0, rows, limit == null ? inputs.bytes(0) : 0);
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        if (position == end && !nextPartition()) {
            return false;
        }
        sink.accept(nextRow());
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        while (position < end || nextPartition()) {
            if (!sink.accept(nextRow())) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings("NullAway") // keys and rows may be null
    private Object nextRow() throws Exception {
        Object sortKey = rows.key(position);
        Object[] results = new Object[evaluators.length];
        for (int call = 0; call < results.length; call++) {
            results[call] = evaluators[call].next(position, sortKey);
        }
        Object row = rows.row(position++);
        // The next function may modify its row, which the frames of later rows still read.
        return new Pair<>(key, new Pair<>(sorter.areRowsImmutable() ? row : ValueCopier.copy(row), results));
    }

    private boolean nextPartition() throws Exception {
        closePartition();
        KeyGroups remaining = groups;
        if (remaining == null || !remaining.next()) {
            close();
            return false;
        }
        key = remaining.key();
        SortedRows sorted = sorter.sort(remaining.values());
        WindowPartition next;
        try {
            next = partitions.of(key, sorted);
        } catch (Throwable e) {
            Closing.after(e, sorted);
            throw e;
        }
        partition = next;
        for (int call = 0; call < evaluators.length; call++) {
            evaluators[call] = Evaluator.of(spec.calls().get(call), call, next, sorter.areRowsImmutable());
        }
        rows = next.cursor();
        position = next.start();
        end = next.end();
        return true;
    }

    private void closePartition() throws IOException {
        WindowPartition last = partition;
        partition = null;
        position = end;
        if (last != null) {
            last.close();
        }
    }

    @Override
    public void close() throws IOException {
        KeyGroups open = groups;
        groups = null;
        try (open) {
            closePartition();
        }
    }
}
