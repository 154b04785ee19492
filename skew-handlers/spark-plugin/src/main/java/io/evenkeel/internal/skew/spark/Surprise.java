package io.evenkeel.internal.skew.spark;

/** Handles plugin failures caused by unexpected Spark internals, which must not fail the job. Stateless. */
public final class Surprise {

    private Surprise() {}

    /** Returns a short description for the log. Rethrows errors unrelated to the plugin, such as out of memory. */
    public static String of(Throwable thrown) {
        if (thrown instanceof VirtualMachineError error && !(thrown instanceof StackOverflowError)) {
            throw error;
        }
        return thrown.toString().lines().findFirst().orElse("");
    }
}
