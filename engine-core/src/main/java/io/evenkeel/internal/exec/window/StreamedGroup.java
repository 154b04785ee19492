package io.evenkeel.internal.exec.window;

import io.evenkeel.error.Cleanup;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.exchange.ReadAhead;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.exec.sort.InferredOrder;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.spill.BatchList;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Groups;
import io.evenkeel.record.Pair;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The one row of a grouping whose inputs have a single key. Its values come straight from the shuffle, which each
 * iteration fetches again, so they take neither memory nor disk unless they must be sorted first. Confined to the task's thread.
 */
final class StreamedGroup implements Records<Object> {
    /** A function that opens more iterators is a nested loop, for which the values are buffered instead. */
    private static final int MAX_FETCHES = 2;

    /** Fields of other classes may have no codec, or one whose order is not that of {@code compareTo}. */
    private static final Set<Class<?>> WITH_PREFIXES =
            Set.of(Long.class, Integer.class, String.class, Instant.class, LocalDate.class, LocalDateTime.class);

    private final ReduceInputs inputs;
    private final int sides;
    private final GroupSplit grouping;
    private final List<Closeable> resources = new ArrayList<>();
    private boolean isReturned;
    private boolean isClosed;

    /** The exception that reading threw. It fails the task even if the function catches it. */
    private @Nullable RuntimeException failure;

    /** @param grouping has no order if the values arrive in the right one */
    StreamedGroup(ReduceInputs inputs, GroupSplit grouping) {
        this.grouping = grouping;
        this.inputs = inputs;
        this.sides = grouping.sides();
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        Object row = nextRow();
        if (row != null) {
            sink.accept(row);
            throwFailure();
        }
        return row != null;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        for (Object row = nextRow(); row != null; row = nextRow()) {
            boolean wantsMore = sink.accept(row);
            throwFailure();
            if (!wantsMore) {
                return false;
            }
        }
        return true;
    }

    private void throwFailure() {
        if (failure != null) {
            throw failure;
        }
    }

    @SuppressWarnings("NullAway") // keys and values may be null
    private @Nullable Object nextRow() throws Exception {
        throwFailure();
        if (!isReturned) {
            isReturned = true;
            List<Values> values =
                    IntStream.range(0, sides).mapToObj(Values::new).toList();
            for (Values side : values) {
                Batch pairs = side.peek();
                if (pairs != null) {
                    Object key = pairs.keys().value(0);
                    Comparator<Object> order = grouping.order();
                    if (order != null) {
                        side.sort(order, pairs.values());
                    }
                    List<Iterable<Object>> groups = new ArrayList<>(values);
                    return new Pair<>(key, sides == 1 ? side : Groups.of(groups));
                }
            }
        }
        close();
        return null;
    }

    private final class Values extends Detachable implements Iterable<@Nullable Object> {
        private final int side;
        private final RowDecoder decoder;
        private int fetches;
        private @Nullable BatchList buffered;

        /** The fetch that has shown the key, and its first batch. The first iterator continues it. */
        private @Nullable BatchSource peeked;

        private @Nullable Batch peekedBatch;

        /** The fetch underlying the last result of {@link #batches}, unless the values are buffered. */
        private @Nullable BatchSource latest;

        Values(int side) {
            this.side = side;
            this.decoder = new RowDecoder(inputs.pairType(side).parts().get(1));
        }

        @Nullable
        Batch peek() throws IOException {
            peeked = fetch();
            peekedBatch = peeked.next();
            return peekedBatch;
        }

        private BatchSource fetch() {
            boolean isForFunction = grouping.order() == null && fetches < MAX_FETCHES;
            BatchSource pairs = isForFunction ? inputs.batchesWithObjects(side) : inputs.batches(side);
            latest = pairs;
            resources.add(pairs);
            fetches++;
            return pairs;
        }

        private BatchSource batches() throws IOException {
            BatchSource begun = peeked;
            if (begun != null) {
                peeked = null;
                return () -> {
                    Batch pairs = peekedBatch == null ? begun.next() : peekedBatch;
                    peekedBatch = null;
                    return pairs == null ? null : pairs.values();
                };
            } else if (buffered != null) {
                return buffered.read();
            }
            return fetches < MAX_FETCHES
                    ? fetch().values()
                    : buffer(fetch().values()).read();
        }

        private BatchList newList() {
            BatchList list = new BatchList(inputs.spills(), decoder.rowType());
            resources.add(list);
            return list;
        }

        private BatchList buffer(BatchSource values) throws IOException {
            BatchList list = newList();
            for (Batch batch = values.next(); batch != null; batch = values.next()) {
                inputs.context().checkCancelled();
                list.add(batch);
            }
            buffered = list;
            return list;
        }

        /** Sorts by the prefixes of a field if it has some, which takes far less time than calling a comparator. */
        void sort(Comparator<Object> order, Batch first) throws Exception {
            SerializableFunction<Object, Object> field = grouping.field();
            RowOrder byField = field == null ? RowOrder.NONE : new RowOrder(field, KeyOrder.ASCENDING);
            Object sample = byField.keyOf(decoder.of(first).apply(0));
            if (sample != null && WITH_PREFIXES.contains(sample.getClass())) {
                RowSorter sorter = new RowSorter(inputs, side, byField);
                BatchList list = newList();
                while (!sorter.sortBatches(batches(), KeyOrder.ASCENDING, list)) {
                    inputs.context().checkCancelled();
                }
                buffered = list;
                return;
            }
            try (Sorter sorter = new Sorter(inputs.spills(), InferredOrder.of(decoder.rowType(), order))) {
                BatchSource unsorted = batches();
                for (Batch batch = unsorted.next(); batch != null; batch = unsorted.next()) {
                    sorter.add(batch);
                }
                BatchSource sorted = sorter.sorted();
                buffer(() -> {
                    Batch next = sorted.next();
                    return next == null ? null : next.keys();
                });
            }
        }

        @Override
        public Iterator<@Nullable Object> iterator() {
            return new Iterator<>() {
                private @Nullable BatchSource source;
                private ReadAhead.@Nullable Source ahead;
                private IntFunction<@Nullable Object> decoded = row -> null;
                private int position;
                private int size;

                @Override
                public boolean hasNext() {
                    if (isClosed) {
                        throw new IllegalStateException(
                                "the values of a key are valid until the next key; copy those that are needed longer");
                    }
                    return position < size || nextBatch();
                }

                private boolean nextBatch() {
                    throwFailure();
                    try {
                        if (source == null) {
                            source = batches();
                            ahead = buffered == null && latest instanceof ReadAhead.Source fetch ? fetch : null;
                        }
                        Batch values = source.next();
                        if (values != null) {
                            @Nullable Object[] objects = ahead == null ? null : ahead.valueObjects();
                            decoded = objects == null ? decoder.of(values) : row -> objects[row];
                            position = 0;
                            size = values.size();
                        }
                        return values != null;
                    } catch (IOException e) {
                        failure = new UncheckedIOException(e);
                        throw failure;
                    } catch (RuntimeException e) {
                        failure = e;
                        throw e;
                    }
                }

                @Override
                public @Nullable Object next() {
                    if (!hasNext()) {
                        throw new NoSuchElementException("there are no more values");
                    }
                    return decoded.apply(position++);
                }
            };
        }

        @Override
        public List<@Nullable Object> detached() {
            List<@Nullable Object> copy = new ArrayList<>();
            forEach(copy::add);
            return copy;
        }

        @Override
        public String toString() {
            return "the values of a hot key";
        }
    }

    @Override
    public void close() throws IOException {
        isReturned = true;
        isClosed = true;
        Cleanup.closeAll(resources);
        resources.clear();
    }
}
