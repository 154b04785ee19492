package io.evenkeel.error;

import java.io.Closeable;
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

    /** Closes all resources, and then throws the first failure. */
    public static void closeAll(Iterable<? extends Closeable> resources) throws IOException {
        Cleanup cleanup = new Cleanup();
        for (Closeable resource : resources) {
            cleanup.run(resource::close);
        }
        cleanup.throwFailure();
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
