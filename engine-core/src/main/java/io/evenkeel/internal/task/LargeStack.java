package io.evenkeel.internal.task;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/** Runs code that needs more stack than an ordinary thread has, on a dedicated thread. Stateless. */
final class LargeStack {

    private LargeStack() {}

    /**
     * Waits for the call to finish. An interrupt of the waiting thread is forwarded to the worker thread.
     *
     * @param bytes the stack size; only the used part takes memory
     */
    static <T> T call(long bytes, Supplier<T> work) {
        Thread caller = Thread.currentThread();
        FutureTask<T> call = new FutureTask<>(work::get);
        Thread thread = new Thread(caller.getThreadGroup(), call, caller.getName(), bytes);
        thread.setDaemon(true);
        thread.setContextClassLoader(caller.getContextClassLoader());
        thread.start();
        while (true) {
            try {
                return call.get();
            } catch (InterruptedException e) {
                thread.interrupt();
            } catch (ExecutionException e) {
                throw new IllegalStateException("a call that throws nothing failed", e);
            }
        }
    }
}
