package io.evenkeel.error;

/** Closes resources after a failure. Stateless. */
public final class Closing {

    private Closing() {}

    /** Closes a resource, and adds any exception from closing it to {@code failure} as a suppressed exception. */
    public static void after(Throwable failure, AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            failure.addSuppressed(e);
        }
    }
}
