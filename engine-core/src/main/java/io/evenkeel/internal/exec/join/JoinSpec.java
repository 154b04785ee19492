package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.plan.JoinType;

/** A join type with the choice of its build side, and what follows from the two. Immutable. */
record JoinSpec(JoinType type, boolean buildsLeft, boolean hasCondition) {

    JoinSpec(JoinType type, boolean buildsLeft) {
        this(type, buildsLeft, false);
    }

    /** Returns whether build rows without a match are emitted. */
    boolean preservesBuild() {
        return buildsLeft ? type.keepsLeft() : type.keepsRight();
    }

    /** Returns whether probe rows without a match are emitted. */
    boolean preservesProbe() {
        return buildsLeft ? type.keepsRight() : type.keepsLeft();
    }

    /** Returns whether build rows are emitted on their own after the probe, depending on whether they had a match. */
    boolean marksBuild() {
        return type.emitsPairs() ? preservesBuild() : buildsLeft;
    }

    JoinTable newTable(RowType pairType) {
        return new JoinTable(
                pairType, !type.emitsPairs() && !buildsLeft && !hasCondition, buildsLeft || preservesBuild());
    }
}
