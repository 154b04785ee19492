package io.evenkeel.internal.format.csv;

import io.evenkeel.file.BadRow;

/**
 * A field whose text is not a value of the requested type; the caller, which knows file and line, turns it into a
 * {@link BadRow}.
 */
final class BadFieldException extends Exception {

    private final String column;
    private final String value;
    private final String reason;
    private final boolean isSkippable;

    BadFieldException(String column, String value, String reason) {
        this(column, value, reason, true);
    }

    BadFieldException(String column, String value, String reason, boolean isSkippable) {
        super(reason, null, false, false);
        this.column = column;
        this.value = value;
        this.reason = reason;
        this.isSkippable = isSkippable;
    }

    boolean isSkippable() {
        return isSkippable;
    }

    String column() {
        return column;
    }

    String value() {
        return value;
    }

    String reason() {
        return reason;
    }
}
