package io.evenkeel.internal.straggler;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The slices of a split task and their outputs. Workers claim slices in order and finish them in any order; the task takes
 * the outputs in the order of the slices. Each slice buffers a limited amount of output. The first slice is always claimed
 * first, so the task can make room for it, and a full buffer never blocks everyone.
 *
 * <p>Not thread-safe, and never waits: {@link SubtaskPool} adds the lock and the threads, and a simulation drives it from a
 * seed.
 */
final class SliceQueue<S> {

    /** A slice and the output that the task has not taken yet. */
    static final class Entry<S> {

        final S slice;
        private final Deque<Output> outputs = new ArrayDeque<>();
        private final long sliceBytes;
        private long bytes;
        private boolean hasEnded;
        private @Nullable Throwable failure;

        private Entry(S slice, long sliceBytes) {
            this.sliceBytes = sliceBytes;
            this.slice = slice;
        }
    }

    private record Output(Object value, long bytes) {}

    private final long maxBytes;
    private final long maxTotalBytes;
    private long totalBytes;
    private final Deque<Entry<S>> open = new ArrayDeque<>();
    private final Deque<Entry<S>> unclaimed = new ArrayDeque<>();

    /**
     * @param maxBytes a slice with this much buffered output accepts no more
     * @param maxTotalBytes once all slices and their outputs reach this size, only the first slice accepts more
     */
    SliceQueue(long maxBytes, long maxTotalBytes) {
        this.maxTotalBytes = maxTotalBytes;
        this.maxBytes = maxBytes;
    }

    /** Returns whether the total is used up. An empty queue is never full. */
    boolean isFull() {
        return totalBytes >= maxTotalBytes && !open.isEmpty();
    }

    /** Adds a slice that itself holds this many bytes. */
    void add(S slice, long bytes) {
        Entry<S> entry = new Entry<>(slice, bytes);
        totalBytes += bytes;
        open.add(entry);
        unclaimed.add(entry);
    }

    /** Returns the number of slices whose output was not taken completely. */
    int size() {
        return open.size();
    }

    int unclaimed() {
        return unclaimed.size();
    }

    /** Returns the first slice that no worker has, or null. */
    @Nullable
    Entry<S> claim() {
        return unclaimed.poll();
    }

    /** Adds output of a claimed slice. Returns false, having added nothing, if its buffer is full. */
    @SuppressWarnings("ReferenceEquality") // entries have no other identity
    boolean offer(Entry<S> entry, Object output, long bytes) {
        if (entry.bytes >= maxBytes || (isFull() && entry != open.peek())) {
            return false;
        }
        entry.outputs.add(new Output(output, bytes));
        entry.bytes += bytes;
        totalBytes += bytes;
        return true;
    }

    /** Ends a claimed slice, with a failure or null. */
    void end(Entry<S> entry, @Nullable Throwable failure) {
        entry.failure = failure;
        entry.hasEnded = true;
    }

    /** Returns the next output, or null if it is not there yet. Throws the failure of a slice after that slice's output. */
    @Nullable
    Object poll() throws Exception {
        for (Entry<S> first = open.peek(); first != null; first = open.peek()) {
            Output output = first.outputs.poll();
            if (output != null) {
                first.bytes -= output.bytes();
                totalBytes -= output.bytes();
                return output.value();
            } else if (!first.hasEnded) {
                return null;
            } else if (first.failure instanceof Error error) {
                throw error;
            } else if (first.failure != null) {
                throw first.failure instanceof Exception known ? known : new IllegalStateException(first.failure);
            }
            totalBytes -= open.remove().sliceBytes;
        }
        return null;
    }
}
