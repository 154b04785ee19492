package io.evenkeel.internal.plan;

/** The type of a join, which determines the rows it emits. */
public enum JoinType {
    /** Every pair of values whose keys match. */
    INNER("inner join"),
    /** The matching pairs, and the left rows without a match. */
    LEFT_OUTER("left outer join"),
    /** The matching pairs, and the right rows without a match. */
    RIGHT_OUTER("right outer join"),
    /** The matching pairs, and the rows of both sides without a match. */
    FULL_OUTER("full outer join"),
    /** The left rows with a match, each once. */
    SEMI("semi join"),
    /** The left rows without a match. */
    ANTI("anti join"),
    /** The left rows whose key the right side does not have, where null is a key like any other. */
    SUBTRACT("subtraction"),
    /** The left rows whose key the right side has, where null is a key like any other. */
    INTERSECT("intersection");

    private final String description;

    JoinType(String description) {
        this.description = description;
    }

    /** Returns its name in plans. */
    public String describe() {
        return description;
    }

    /** Returns whether its rows are pairs of a left and a right value; otherwise they are left rows. */
    public boolean emitsPairs() {
        return switch (this) {
            case INNER, LEFT_OUTER, RIGHT_OUTER, FULL_OUTER -> true;
            case SEMI, ANTI, SUBTRACT, INTERSECT -> false;
        };
    }

    /** Returns whether unmatched left rows are emitted. */
    public boolean keepsLeft() {
        return switch (this) {
            case LEFT_OUTER, FULL_OUTER, ANTI, SUBTRACT -> true;
            case INNER, RIGHT_OUTER, SEMI, INTERSECT -> false;
        };
    }

    /** Returns whether unmatched right rows are emitted. */
    public boolean keepsRight() {
        return switch (this) {
            case RIGHT_OUTER, FULL_OUTER -> true;
            case INNER, LEFT_OUTER, SEMI, ANTI, SUBTRACT, INTERSECT -> false;
        };
    }

    /** Returns whether null keys match null keys. */
    public boolean matchesNull() {
        return this == SUBTRACT || this == INTERSECT;
    }
}
