package io.evenkeel.internal.error;

/**
 * Shields the engine's own work from interrupts left by user code. A function that has caught an interrupt rightly
 * leaves its thread interrupted, which would close a file channel and abort any wait. An interrupt that arrives during
 * a call still ends it, because tasks are cancelled that way. Stateless.
 */
public final class Interrupts {

    private Interrupts() {}

    /** An interruptible call. */
    @FunctionalInterface
    public interface Call<T, E extends Exception> {
        T run() throws E;
    }

    /** Returns the result of a call that runs with the interrupt status cleared; restores the status afterwards. */
    public static <T, E extends Exception> T aside(Call<T, E> call) throws E {
        boolean wasInterrupted = Thread.interrupted();
        try {
            return call.run();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
