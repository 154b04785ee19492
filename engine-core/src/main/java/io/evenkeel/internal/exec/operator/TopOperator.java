package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;

/**
 * Selects the pairs with the smallest keys of a partition, and returns them sorted. Of equal keys the earlier ones are
 * selected and come first. A final sort and limit follow, so the input may be partitioned in any way. If the selected
 * rows outgrow their memory, they are passed on early to that sort, which can spill. Immutable.
 *
 * @param order a serializable order of the keys
 */
public record TopOperator(int count, Comparator<Object> order)
        implements Operator<Pair<Object, Object>, Pair<Object, Object>> {

    /** The operators of a JVM take about an eighth of its heap together. */
    private static final long HEAP_SHARE = 8;

    private static final int MIN_TASKS = 8;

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
        Runtime jvm = Runtime.getRuntime();
        return open(input, jvm.maxMemory() / (HEAP_SHARE * Math.max(MIN_TASKS, jvm.availableProcessors())));
    }

    Records<Pair<Object, Object>> open(Records<Pair<Object, Object>> input, long maxBytes) {
        return new SortedRuns(input, new TopRows(new TopHeap<>(count, order), order, maxBytes), count == 0);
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
            input.close();
        }
    }
}
