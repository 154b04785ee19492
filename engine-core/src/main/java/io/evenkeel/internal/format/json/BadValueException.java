package io.evenkeel.internal.format.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.BadRow;

/** A value that is not of the expected type. The caller that knows the file and position converts it to a bad row. */
public final class BadValueException extends Exception {

    private final String field;
    private final String value;
    private final boolean isContradiction;

    /**
     * @param field the path in the row, such as {@code address.street}; empty for the whole row
     * @param value a prefix of the value
     */
    public BadValueException(String field, String value, String reason) {
        this(field, value, reason, false);
    }

    /** @param isContradiction whether it must not be skipped, because other rows may be misread or a predicate is wrong */
    BadValueException(String field, String value, String reason, boolean isContradiction) {
        super(reason, null, false, false);
        this.field = field;
        this.value = value;
        this.isContradiction = isContradiction;
    }

    boolean isContradiction() {
        return isContradiction;
    }

    /** Returns the bad row that was made of this, or fails the job if it must not be skipped. */
    BadRow requireSkippable(BadRow row) {
        if (isContradiction) {
            throw new EngineException(ErrorCode.MALFORMED_INPUT, row.toString());
        }
        return row;
    }

    /** Returns the path of the value in the row. */
    public String field() {
        return field;
    }

    public String value() {
        return value;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}
