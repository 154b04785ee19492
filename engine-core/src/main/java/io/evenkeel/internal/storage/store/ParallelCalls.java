package io.evenkeel.internal.storage.store;

import io.evenkeel.internal.error.Interrupts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs independent calls to a remote store in parallel, to hide their latency. Stateless. */
public final class ParallelCalls {

    private static final int THREADS = 32;

    private ParallelCalls() {}

    /** A call with a result. */
    @FunctionalInterface
    public interface Query<T, R> {
        R run(T item) throws IOException;
    }

    /** A call without a result. */
    @FunctionalInterface
    public interface Action<T> {
        void run(T item) throws IOException;
    }

    /** Like {@link #map}, without results. */
    public static <T> void forEach(Collection<T> items, Action<T> action) throws IOException {
        map(items, item -> {
            action.run(item);
            return true;
        });
    }

    /**
     * Returns the results, in the order of the items. After a failure no call starts, and it is thrown when the others
     * have ended.
     */
    public static <T, R> List<R> map(Collection<T> items, Query<T, R> query) throws IOException {
        if (items.size() <= 1) {
            return items.isEmpty()
                    ? List.of()
                    : List.of(query.run(items.iterator().next()));
        }
        AtomicBoolean failed = new AtomicBoolean();
        List<Callable<Optional<R>>> calls = new ArrayList<>();
        for (T item : items) {
            calls.add(() -> {
                try {
                    return failed.get() ? Optional.empty() : Optional.of(query.run(item));
                } catch (IOException | RuntimeException | Error e) {
                    failed.set(true);
                    throw e;
                }
            });
        }
        return Interrupts.aside(() -> run(calls));
    }

    private static <R> List<R> run(List<Callable<Optional<R>>> calls) throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(Math.min(THREADS, calls.size()), work -> {
            Thread thread = new Thread(work, "evenkeel-store-call");
            thread.setDaemon(true);
            return thread;
        });
        try {
            List<R> results = new ArrayList<>();
            for (Future<Optional<R>> result : threads.invokeAll(calls)) {
                result.get().ifPresent(results::add);
            }
            return results;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("interrupted").initCause(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } finally {
            threads.shutdownNow();
        }
    }
}
