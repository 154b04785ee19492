package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The numbers from {@code start} to below {@code end}, in equal slices. */
public record RangeSource(long start, long end, int partitions) implements RowSource<Long> {

    /** Rejects an invalid slice count or size; an end below the start is an empty range. */
    public RangeSource {
        if (partitions < 1) {
            throw new IllegalArgumentException("a range needs at least one partition: " + partitions);
        }
        end = Math.max(start, end);
        if (end - start < 0) {
            throw new IllegalArgumentException("a range of more than 2^63 numbers: " + start + " to " + end);
        }
    }

    @Override
    public String describe() {
        return "range " + start + " to " + end;
    }

    @Override
    public Optional<long[]> places() {
        return Optional.of(IntStream.range(0, partitions)
                .mapToLong(partition -> bound(partition + 1) - bound(partition))
                .toArray());
    }

    @Override
    public Serializable split(int partition) {
        return partition;
    }

    @Override
    public Records<Long> open(Serializable split, TaskContext context) {
        int partition = (Integer) split;
        return new Numbers(bound(partition), bound(partition + 1), context);
    }

    /** Returns the start of a slice: {@code start + (end - start) * partition / partitions}, without overflow. */
    private long bound(int partition) {
        long length = end - start;
        long whole = length / partitions * partition;
        long rest = length % partitions * partition / partitions;
        return start + whole + rest;
    }

    private static final class Numbers implements Records<Long>, Divisible {

        private static final int CHECK_EVERY = 1 << 16;

        private final TaskContext context;
        private final long end;
        private long next;

        Numbers(long start, long end, TaskContext context) {
            this.next = start;
            this.end = end;
            this.context = context;
        }

        @Override
        public boolean tryAdvance(Sink<? super Long> sink) throws Exception {
            if (next >= end) {
                return false;
            }
            context.counters().addRead(1, 0);
            sink.accept(next++);
            return true;
        }

        @Override
        public boolean forEachRemaining(Sink<? super Long> sink) throws Exception {
            while (next < end) {
                context.checkCancelled();
                long stop = next + Math.min(CHECK_EVERY, end - next);
                long first = next;
                while (next < stop) {
                    if (!sink.accept(next++)) {
                        context.counters().addRead(next - first, 0);
                        return false;
                    }
                }
                context.counters().addRead(next - first, 0);
            }
            return true;
        }

        @Override
        public long skip(long most) {
            long skipped = Math.min(most, end - next);
            next += skipped;
            context.counters().addRead(skipped, 0);
            return skipped;
        }

        @Override
        public boolean canDetach() {
            return next < end;
        }

        @Override
        public long remainingRows() {
            return end - next;
        }

        @Override
        public boolean isPortable() {
            return true;
        }

        @Override
        public @Nullable InputSlice detach(long rows, long maxBytes) {
            long from = next;
            long to = from + Math.min(rows, end - from);
            next = to;
            return from == to ? null : (InputSlice.Portable) other -> new Numbers(from, to, other);
        }

        @Override
        public void close() {
            next = end;
        }
    }
}
