package io.evenkeel.internal.scheduler.local;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.id.ExecutorId;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads on which an executor runs tasks, one for each slot, and more where tasks hold theirs without using them.
 *
 * <p>Thread-safe: one lock for the number of threads.
 */
final class TaskThreads {

    private final ThreadPoolExecutor pool;

    @GuardedBy("this")
    private int size;

    TaskThreads(ExecutorId executor, int slots) {
        AtomicInteger next = new AtomicInteger();
        this.size = slots;
        this.pool = new ThreadPoolExecutor(slots, slots, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread thread = new Thread(task, "evenkeel-" + executor.value() + "-task-" + next.getAndIncrement());
            thread.setDaemon(true);
            return thread;
        });
    }

    void execute(Runnable task) {
        pool.execute(task);
    }

    /** Sets how many tasks run at a time. */
    synchronized void resize(int threads) {
        if (threads > size) {
            pool.setMaximumPoolSize(threads);
            pool.setCorePoolSize(threads);
        } else {
            pool.setCorePoolSize(threads);
            pool.setMaximumPoolSize(threads);
        }
        size = threads;
    }

    /** Interrupts running tasks and starts no more; returns those that had not started. */
    List<Runnable> stop() {
        return pool.shutdownNow();
    }

    boolean awaitEnd(long nanos) throws InterruptedException {
        return pool.awaitTermination(nanos, TimeUnit.NANOSECONDS);
    }
}
