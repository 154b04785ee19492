package io.evenkeel.internal.codegen;

/** Says that a function failed when it was asked for the key of a row. */
public final class KeyNotMadeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int place;
    private final Exception reason;

    KeyNotMadeException(int place, Exception reason) {
        super(reason);
        this.place = place;
        this.reason = reason;
    }

    /** The same with what tells the row. */
    public FailedRowException atRow() {
        return new FailedRowException(place, reason);
    }
}
