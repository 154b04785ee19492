package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.memory.MemoryAccounts;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.function.LongPredicate;

/**
 * Selects the pairs with the smallest keys of a partition, and returns them sorted. Of equal keys the earlier ones are
 * selected and come first. A final sort and limit follow, so the input may be partitioned in any way. If the selected
 * rows outgrow their memory, they are passed on early to that sort, which can spill. Immutable.
 *
 * <p>Every attempt of a task must write the same rows, so the limit follows from the memory settings and not from what is
 * free. The task accounts for the rows as far as it has room, which makes its other operators spill.
 *
 * @param order a serializable order of the keys
 */
public record TopOperator(int count, Comparator<Object> order)
        implements Operator<Pair<Object, Object>, Pair<Object, Object>> {

    /** The limit in a context that has no execution memory. */
    private static final long UNACCOUNTED_BYTES = 1 << 20;

    @Override
    public boolean selectsRows() {
        return true;
    }

    @Override
    public String name() {
        return "top " + count;
    }

    @Override
    public boolean seesPartitions() {
        return false;
    }

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public boolean acceptsBatches() {
        return true;
    }

    @Override
    public PartsRead partsRead(PartsRead ofOutput) {
        return ofOutput.and(PartsRead.of(PartsRead.KEY, PartsRead.ALL));
    }

    @Override
    public Records<Pair<Object, Object>> open(Records<Pair<Object, Object>> input, TaskContext context) {
        // The keys that stay after a release take up to half as much again.
        return context instanceof MemoryAccounts task
                ? open(input, task.operatorBytes() / 2, task.newAccount("rows of a top-n"))
                : open(input, UNACCOUNTED_BYTES, bytes -> true);
    }

    Records<Pair<Object, Object>> open(Records<Pair<Object, Object>> input, long maxBytes, LongPredicate account) {
        return new SortedRuns(input, new TopRows(new TopHeap<>(count, order), order, maxBytes, account), count == 0);
    }

    private static final class SortedRuns implements Records<Pair<Object, Object>> {
        private final Records<Pair<Object, Object>> input;
        private final TopRows best;
        private final Deque<Pair<Object, Object>> run = new ArrayDeque<>();
        private boolean hasInputEnded;

        SortedRuns(Records<Pair<Object, Object>> input, TopRows best, boolean isEmpty) {
            this.input = input;
            this.best = best;
            this.hasInputEnded = isEmpty;
        }

        private boolean hasNext() throws Exception {
            while (run.isEmpty() && !hasInputEnded) {
                hasInputEnded = input.forEachRemaining(best);
                run.addAll(best.release());
            }
            return !run.isEmpty();
        }

        @Override
        public boolean tryAdvance(Sink<? super Pair<Object, Object>> sink) throws Exception {
            if (!hasNext()) {
                return false;
            }
            sink.accept(run.remove());
            return true;
        }

        @Override
        public boolean forEachRemaining(Sink<? super Pair<Object, Object>> sink) throws Exception {
            while (hasNext()) {
                if (!sink.accept(run.remove())) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public void close() throws IOException {
            run.clear();
            best.releaseMemory();
            input.close();
        }
    }
}
