package io.evenkeel.internal.format.text;

/** The decimal separator of a file's numbers. */
public enum DecimalMark {
    /** A point, and commas group digits. */
    POINT,
    /** A comma, and points group digits. */
    COMMA,
    /** A point by default: a comma may or may not group digits. */
    USUAL,
    /** A point, because numbers such as 1.250 were read with it: a number with a decimal comma contradicts them. */
    ASSUMED_POINT,

    /** Either: the file's format suggests decimal commas, but no number shows one. */
    UNCLEAR;

    /** Returns whether numbers in Java's notation mean what they mean in Java. */
    boolean readsPoint() {
        return this == POINT || this == USUAL || this == ASSUMED_POINT;
    }

    /** Returns the mark for a point or a comma. */
    public static DecimalMark of(char mark) {
        return mark == ',' ? COMMA : POINT;
    }
}
