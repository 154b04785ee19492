package io.evenkeel.internal.skew.strategy;

import io.evenkeel.internal.plan.JoinType;

/** The estimated row count of a key on each side of a join. Immutable. */
record KeyCounts(double left, double right) {

    /** Returns the work of a task that joins them all: input and output rows. */
    double work(JoinType type) {
        return work(type, Grid.WHOLE);
    }

    /** Returns the work of one cell of a grid. */
    double work(JoinType type, Grid grid) {
        double lefts = left / grid.lines();
        double rights = right / grid.columns();
        return lefts + rights + (type.emitsPairs() ? lefts * rights : 0);
    }
}
