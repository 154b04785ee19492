package io.evenkeel.internal.scheduler.local;

import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Schedules interrupts for cancelled tasks that do not stop by themselves. Thread-safe. */
public final class InterruptTimer implements AutoCloseable {

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "evenkeel-interrupts");
        thread.setDaemon(true);
        return thread;
    });

    /** Schedules an action. Does nothing once the timer is closed, since executors then end their tasks themselves. */
    void later(Runnable look, long nanos) {
        try {
            var unused = timer.schedule(look, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            return;
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
