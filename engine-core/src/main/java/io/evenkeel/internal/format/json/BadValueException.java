package io.evenkeel.internal.format.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.BadRow;

/** A value that is not of the wanted type; whoever knows file and place makes a bad row of it. */
public final class BadValueException extends Exception {

    private final String field;
    private final String value;
    private final boolean isContradiction;

    /**
     * @param field where in the row it stands, such as {@code address.street}; empty for the row as a whole
     * @param value its beginning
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

    /** Where in the row it stands. */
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
