package io.evenkeel.internal.skew.spark;

/**
 * Whatever goes wrong in the plugin where Spark is not as expected: it must not become a failure of the job. Stateless.
 */
public final class Surprise {

    private Surprise() {}

    /** In a few words for the log; what is no matter of the plugin, such as memory that ran out, is thrown on. */
    public static String of(Throwable thrown) {
        if (thrown instanceof VirtualMachineError error && !(thrown instanceof StackOverflowError)) {
            throw error;
        }
        return thrown.toString().lines().findFirst().orElse("");
    }
}
