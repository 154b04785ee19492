package io.evenkeel.internal.task;

import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.RowPacer;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive row-wise operators of a task, with a {@link SplitPoint} before them and after each {@code flatMap}. Rows pass
 * through unchanged until a point pauses them. The rows of the subtasks are then inserted at that position. Confined to the
 * task's thread.
 */
final class SplittableChain implements Records<Object> {

    private final TaskSplitter splitter;
    private final List<Operator<Object, Object>> operators;
    private final boolean endsInOutput;
    private Records<Object> rows;
    private boolean isPushing;
    private boolean hasInputEnded;
    private @Nullable SplitPoint paused;

    /** Rows that precede the rest of {@link #rows}. */
    private final Deque<Records<Object>> inserted = new ArrayDeque<>(0);

    /** Takes over the input. */
    SplittableChain(
            TaskSplitter splitter,
            SplitPoint.Input input,
            List<Operator<Object, Object>> operators,
            boolean endsInOutput)
            throws Exception {
        this.splitter = splitter;
        this.operators = operators;
        this.endsInOutput = endsInOutput;
        this.rows = input.rows();
        splitter.watch(this, 0, input);
        for (int i = 0; i < operators.size(); i++) {
            if (operators.get(i) instanceof FlatMapOperator<Object, Object> flatMap) {
                RowPacer pacer = new RowPacer();
                rows = flatMap.open(rows, pacer, splitter.context());
                splitter.watch(this, i + 1, new SplitPoint.Input(rows, pacer, splitter.listsOf(rows), false, 0));
            } else {
                rows = operators.get(i).open(rows, splitter.context());
            }
        }
    }

    /** Returns the operators from a position on. */
    List<Operator<Object, Object>> operatorsFrom(int position) {
        return operators.subList(position, operators.size());
    }

    boolean endsInOutput() {
        return endsInOutput;
    }

    /** Returns whether a pause would reach {@link #forEachRemaining}, and overtake no row. */
    boolean mayPause() {
        return isPushing && paused == null && inserted.isEmpty();
    }

    void pauseAt(SplitPoint point) {
        paused = point;
    }

    /** Notes that a split has read all input. It is not asked again: a user's iterator may fail or restart after its end. */
    void endInput() {
        hasInputEnded = true;
    }

    /** Inserts rows that still need the operators from a position on. */
    void insert(Records<Object> earlier, int position) throws Exception {
        Records<Object> piped = earlier;
        for (Operator<Object, Object> operator : operatorsFrom(position)) {
            piped = operator.open(piped, splitter.context());
        }
        inserted.add(piped);
    }

    /** Ends early, with true, if subtasks run the stage's output. The {@link TaskSplitter} then calls it again. */
    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        while (true) {
            while (!inserted.isEmpty()) {
                if (!inserted.element().forEachRemaining(sink)) {
                    return false;
                }
                inserted.remove().close();
            }
            isPushing = true;
            boolean hasEnded = hasInputEnded || rows.forEachRemaining(sink);
            isPushing = false;
            SplitPoint point = paused;
            paused = null;
            if (point == null) {
                return hasEnded;
            } else if (point.split().runsOutput()) {
                return true;
            }
        }
    }

    @Override
    public boolean declareReader(Sink<? super Object> reader) {
        return rows.declareReader(reader);
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        while (!inserted.isEmpty()) {
            if (inserted.element().tryAdvance(sink)) {
                return true;
            }
            inserted.remove().close();
        }
        return !hasInputEnded && rows.tryAdvance(sink);
    }

    @Override
    public long skip(long most) throws Exception {
        return inserted.isEmpty() && !hasInputEnded ? rows.skip(most) : Records.super.skip(most);
    }

    @Override
    public long place() {
        return rows.place();
    }

    @Override
    public void close() throws IOException {
        splitter.stopSubtasksOf(this);
        inserted.clear();
        rows.close();
    }
}
