package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * What jobs of a session share, each made by the first that needs it, while others wait for it. What could not be made is tried
 * again by the next job. Thread-safe: a concurrent map.
 *
 * @param <K> the key
 * @param <V> the shared value
 */
final class Pending<K, V> {

    private final Map<K, CompletableFuture<V>> made = new ConcurrentHashMap<>();

    /** Whether the caller is the one who makes it, and has to say {@link #made} or {@link #failed}. */
    boolean begin(K name) {
        return made.putIfAbsent(name, new CompletableFuture<>()) == null;
    }

    void made(K name, V value) {
        CompletableFuture<V> future = made.get(name);
        if (future != null) {
            future.complete(value);
        }
    }

    /** It could not be made; of no effect where it was. */
    void failed(K name) {
        CompletableFuture<V> future = made.get(name);
        if (future != null && !future.isDone()) {
            made.remove(name, future);
            future.cancel(false);
        }
    }

    /** What there is, and what will be. */
    Set<K> names() {
        return Set.copyOf(made.keySet());
    }

    boolean has(K name) {
        return made.containsKey(name);
    }

    /** Waits for it; false if who was to make it has failed. */
    boolean await(K name) {
        CompletableFuture<V> future = made.get(name);
        if (future == null) {
            return false;
        }
        try {
            future.get();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException(ErrorCode.JOB_CANCELLED, "the thread of the job was interrupted", e);
        } catch (ExecutionException | CancellationException e) {
            return false;
        }
    }

    /** What was made; waits for it. */
    V get(K name) {
        CompletableFuture<V> future = Objects.requireNonNull(made.get(name), () -> name + " is not known");
        try {
            return future.join();
        } catch (CancellationException e) {
            throw new EngineException(
                    ErrorCode.JOB_FAILED, "another job that was to make " + name + " failed. Run this one again", e);
        }
    }

    /** What was made; empty as long as it is not. */
    Optional<V> made(K name) {
        return now(made.get(name));
    }

    /** Forgets it; gives what was made, if it was. */
    Optional<V> remove(K name) {
        return now(made.remove(name));
    }

    private static <V> Optional<V> now(@Nullable CompletableFuture<V> future) {
        return future == null || !future.isDone() || future.isCompletedExceptionally()
                ? Optional.empty()
                : Optional.of(future.join());
    }
}
