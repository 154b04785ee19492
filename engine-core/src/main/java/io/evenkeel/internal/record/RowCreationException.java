package io.evenkeel.internal.record;

/** A row class rejected the values of a row. Formats report it as a bad row. */
public final class RowCreationException extends Exception {

    private static final long serialVersionUID = 1;

    RowCreationException(String reason, Throwable cause) {
        super(reason, cause);
    }

    /** Returns what rejected the values, and why. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
