package io.evenkeel.internal.exec.group;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The groups of a reducer's inputs, with one {@link Grouping} for each {@linkplain ReduceInputs#byKeyRange range of
 * keys}. A range is read when the groups of the previous one have been. Confined to the task's thread.
 */
final class GroupsByRange implements GroupCursor {

    private final GroupSchema schema;
    private final UnaryOperator<BatchSource> observer;
    private final Iterator<ReduceInputs> ranges;
    private @Nullable Grouping grouping;
    private GroupCursor groups;

    /** Reads the first range. The pairs of each range and input pass through {@code observer}. */
    GroupsByRange(ReduceInputs inputs, GroupSchema schema, UnaryOperator<BatchSource> observer) throws IOException {
        this.schema = schema;
        this.observer = observer;
        this.ranges = inputs.groupingRanges().iterator();
        this.groups = group(ranges.next());
    }

    /** Has the groups of {@code pairs} alone, which it reads and closes. They take at least {@code bytes}. */
    GroupsByRange(ReduceInputs inputs, GroupSchema schema, BatchSource pairs, long bytes) throws IOException {
        this.schema = schema;
        this.observer = UnaryOperator.identity();
        this.ranges = Collections.emptyIterator();
        this.groups = group(inputs, bytes, side -> pairs);
    }

    private GroupCursor group(ReduceInputs range) throws IOException {
        return group(
                range,
                IntStream.range(0, schema.sides()).mapToLong(range::bytes).sum(),
                side -> observer.apply(range.batches(side)));
    }

    private GroupCursor group(ReduceInputs range, long bytes, IntFunction<BatchSource> sides) throws IOException {
        Grouping before = grouping;
        Grouping next =
                new Grouping(range.spills(), schema, range.heldBytes(), bytes, range.mayReuseTable() ? before : null);
        grouping = next;
        try {
            if (before != null) {
                before.close();
            }
            for (int side = 0; side < schema.sides(); side++) {
                try (BatchSource pairs = sides.apply(side)) {
                    next.addAll(side, pairs);
                }
            }
            return next.finish();
        } catch (Throwable e) {
            Closing.after(e, next);
            throw e;
        }
    }

    @Override
    public boolean next() throws IOException {
        while (!groups.next()) {
            if (!ranges.hasNext()) {
                return false;
            }
            groups = group(ranges.next());
        }
        return true;
    }

    @Override
    public long hash() {
        return groups.hash();
    }

    @Override
    public @Nullable Object key() {
        return groups.key();
    }

    @Override
    public ValueList values(int side) {
        return groups.values(side);
    }

    /** Returns null at the end of a range. */
    @Override
    public @Nullable GroupBatch peek() {
        return groups.peek();
    }

    /** Frees the memory and deletes the files. Idempotent. */
    @Override
    public void close() throws IOException {
        if (grouping != null) {
            grouping.close();
        }
    }
}
