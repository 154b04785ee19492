package io.evenkeel.internal.task;

import io.evenkeel.internal.exec.operator.OffsetOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.RandomOperator;
import io.evenkeel.internal.exec.operator.RowRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * Provides the current row's position to operators that use random numbers per row, by inserting a tracking operator at
 * the start of the row-by-row chain that leads to them. Stateless.
 */
final class RowPositionTracking {

    private RowPositionTracking() {}

    /** An operator, and the partition it works on. */
    record Pipe(Operator<Object, Object> operator, int partition) {}

    /** Returns the operators, upstream first, with the tracking operators inserted. */
    static List<Pipe> of(List<Pipe> pipes) {
        if (pipes.stream().noneMatch(pipe -> pipe.operator() instanceof RandomOperator)) {
            return pipes;
        }
        List<Pipe> all = new ArrayList<>();
        int origin = 0;
        int drawing = 0;
        for (Pipe pipe : pipes) {
            if (pipe.operator() instanceof RandomOperator<Object, Object> drawn) {
                RowRandom draws = new RowRandom(drawing++);
                all.add(
                        origin,
                        new Pipe(new OffsetOperator<>(drawn.offsets(), pipe.partition(), draws), pipe.partition()));
                all.add(new Pipe(drawn.boundTo(draws), pipe.partition()));
            } else {
                all.add(pipe);
            }
            if (!pipe.operator().isRowByRow()) {
                origin = all.size();
                drawing = 0;
            }
        }
        return all;
    }
}
