package io.evenkeel.internal.codegen;

/** Reports that the key function failed when the key of a row was requested after the loop. */
public final class KeyFunctionException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int place;
    private final Exception reason;

    KeyFunctionException(int place, Exception reason) {
        super(reason);
        this.place = place;
        this.reason = reason;
    }

    /** Returns the same failure with the position of the row. */
    public FailedRowException atRow() {
        return new FailedRowException(place, reason);
    }
}
