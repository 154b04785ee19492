package io.evenkeel.internal.preload;

import org.slf4j.LoggerFactory;

/**
 * Exercises a library on a second thread, while the caller does work that leaves a core idle. Its classes are then initialized when a job
 * needs them. Confined to the caller's thread.
 */
public final class Preloader {
    /** A small use of a library, without any effect. */
    @FunctionalInterface
    public interface Exercise {
        void run() throws Exception;
    }

    private final Thread thread;

    private Preloader(Exercise exercise) {
        thread = new Thread(() -> run(exercise), "evenkeel-preload");
        thread.setUncaughtExceptionHandler((failed, cause) -> report(cause));
    }

    /** Starts the thread. The caller must call {@link #await}. */
    public static Preloader start(Exercise exercise) {
        Preloader preloader = new Preloader(exercise);
        preloader.thread.start();
        return preloader;
    }

    private static void run(Exercise exercise) {
        try {
            exercise.run();
        } catch (Exception e) {
            report(e);
        }
    }

    private static void report(Throwable cause) {
        LoggerFactory.getLogger(Preloader.class).debug("Cannot preload a library; it is loaded on first use", cause);
    }

    /** Waits until the thread has ended. */
    public void await() {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
