package io.evenkeel.internal.codegen;

/** Reports the row of a batch at which a function failed. The source of the batch rethrows the cause. */
public final class FailedRowException extends Exception {

    private static final long serialVersionUID = 1L;

    private final int at;

    /** Creates the exception for a position in the vectors. */
    public FailedRowException(int at, Throwable cause) {
        super(null, cause, false, false);
        this.at = at;
    }

    /** Returns the position of the row in the vectors. */
    public int at() {
        return at;
    }

    /** Returns the exception that the function threw, or throws it if it is an {@link Error}. */
    public Exception reason() {
        Throwable cause = getCause();
        if (cause instanceof Error error) {
            throw error;
        }
        return cause instanceof Exception exception ? exception : new IllegalStateException(cause);
    }
}
