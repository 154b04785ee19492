package io.evenkeel.internal.straggler;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.id.ExecutorId;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An executor's view of the idle slots of the other executors. It asks only while one of its tasks looks like a
 * straggler, and never waits for the answer, so the numbers are hints: the owner of a slot decides.
 *
 * <p>Thread-safe: one lock.
 */
public final class OtherExecutors {

    private static final long REFRESH_NANOS = 50_000_000;

    /** An older response is stale. */
    private static final long MAX_AGE_NANOS = 10 * REFRESH_NANOS;

    private final RemoteSlots remote;

    @GuardedBy("this")
    private final Map<ExecutorId, Integer> idle = new TreeMap<>();

    /** The slots that this executor has reserved, which still count as idle in the answers. */
    @GuardedBy("this")
    private final Map<ExecutorId, Integer> reserved = new HashMap<>();

    @GuardedBy("this")
    private long askedNanos = System.nanoTime() - MAX_AGE_NANOS;

    OtherExecutors(RemoteSlots remote) {
        this.remote = remote;
    }

    public RemoteSlots slots() {
        return remote;
    }

    synchronized int idleSlots() {
        refresh();
        int free = 0;
        for (ExecutorId executor : idle.keySet()) {
            free += free(executor);
        }
        return free;
    }

    /** Returns an executor that probably has an idle slot, or null. The caller must {@link #release} it. */
    public synchronized @Nullable ExecutorId reserve() {
        refresh();
        for (ExecutorId executor : idle.keySet()) {
            if (free(executor) > 0) {
                reserved.merge(executor, 1, Integer::sum);
                return executor;
            }
        }
        return null;
    }

    /** Ends a reservation. A busy executor has refused, taken its slot back or failed, and is not tried again soon. */
    public synchronized void release(ExecutorId executor, boolean isBusy) {
        reserved.computeIfPresent(executor, (same, count) -> count == 1 ? null : count - 1);
        if (isBusy) {
            idle.remove(executor);
        }
    }

    @GuardedBy("this")
    private int free(ExecutorId executor) {
        return Math.max(0, idle.getOrDefault(executor, 0) - reserved.getOrDefault(executor, 0));
    }

    @GuardedBy("this")
    private void refresh() {
        long age = remote.count() == 0 ? 0 : System.nanoTime() - askedNanos;
        if (age >= MAX_AGE_NANOS) {
            idle.clear();
        }
        if (age >= REFRESH_NANOS) {
            askedNanos += age;
            var unused = remote.idle().thenAccept(this::answered); // without an answer no slot counts as idle
        }
    }

    private synchronized void answered(Map<ExecutorId, Integer> slots) {
        idle.clear();
        idle.putAll(slots);
    }
}
