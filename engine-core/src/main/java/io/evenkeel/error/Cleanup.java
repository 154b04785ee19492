package io.evenkeel.error;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Runs cleanup steps, continuing after a step throws an {@code IOException}. Confined to one thread. */
public final class Cleanup {

    private @Nullable IOException failure;

    /** One cleanup step. */
    @FunctionalInterface
    public interface Step {
        void run() throws IOException;
    }

    public void run(Step step) {
        try {
            step.run();
        } catch (IOException e) {
            if (failure == null) {
                failure = e;
            } else {
                failure.addSuppressed(e);
            }
        }
    }

    /** Throws the first failure, if any, with later failures as suppressed exceptions. */
    public void throwFailure() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }
}
