package io.evenkeel.dataset;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The future of a job that runs on a dedicated thread. Cancelling it cancels the job. Thread-safe. */
final class AsyncJob<R> extends CompletableFuture<R> {

    private final Thread thread;

    private AsyncJob(String name, Supplier<R> job) {
        this.thread = new Thread(() -> run(job), "evenkeel " + name);
        thread.setDaemon(true);
    }

    static <R> CompletableFuture<R> start(String name, Supplier<R> job) {
        AsyncJob<R> started = new AsyncJob<>(name, job);
        started.thread.start();
        return started;
    }

    private void run(Supplier<R> job) {
        try {
            complete(job.get());
        } catch (Throwable e) {
            completeExceptionally(e);
        }
    }

    /** Cancels the job regardless of the argument, since its result can no longer be retrieved. */
    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        boolean isCancelled = super.cancel(mayInterruptIfRunning);
        if (isCancelled) {
            thread.interrupt();
        }
        return isCancelled;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new CompletableFuture<>();
    }
}
