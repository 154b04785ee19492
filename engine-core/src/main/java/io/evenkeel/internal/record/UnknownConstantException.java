package io.evenkeel.internal.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;

/** A column was read as an enum that has no constant for its value. */
public final class UnknownConstantException extends EngineException {
    private static final long serialVersionUID = 1L;

    private final String column;
    private final Class<?> type;

    public UnknownConstantException(String message, String column, Class<?> type) {
        super(ErrorCode.INVALID_ARGUMENT, message);
        this.column = column;
        this.type = type;
    }

    public String column() {
        return column;
    }

    /** Returns the class of the enum. */
    public Class<?> type() {
        return type;
    }
}
