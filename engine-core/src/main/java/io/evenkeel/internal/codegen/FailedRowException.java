package io.evenkeel.internal.codegen;

/** Says at which row of a batch a function failed; whoever gave the batch throws the cause. */
public final class FailedRowException extends Exception {

    private static final long serialVersionUID = 1L;

    private final int at;

    /** @param at the row's place in its batch */
    public FailedRowException(int at, Throwable cause) {
        super(null, cause, false, false);
        this.at = at;
    }

    /** The row's place in its batch. */
    public int at() {
        return at;
    }

    /** What the function threw; throws it itself if it is an error. */
    public Exception reason() {
        Throwable cause = getCause();
        if (cause instanceof Error error) {
            throw error;
        }
        return cause instanceof Exception exception ? exception : new IllegalStateException(cause);
    }
}
