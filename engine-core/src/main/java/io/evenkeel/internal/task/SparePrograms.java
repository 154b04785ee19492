package io.evenkeel.internal.task;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.internal.exec.broadcast.BroadcastLookup;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * The programs of one executor's finished tasks, for reuse by later tasks of the same stage: deserializing one can take
 * as long as a small task. Each serves one task at a time. They are weakly referenced, so this class does not keep
 * captured objects from being garbage collected.
 *
 * <p>Thread-safe: one lock.
 */
public final class SparePrograms {

    /** Enough for the stages that run at a time, with a few tasks of each. */
    private static final int MOST = 64;

    @GuardedBy("this")
    private final Deque<WeakReference<OpenedProgram>> spares = new ArrayDeque<>();

    /** Returns a program equivalent to one freshly opened from this payload. */
    OpenedProgram open(TaskPayload payload, ClassLoader loader, BroadcastLookup broadcasts) {
        OpenedProgram spare = take(payload);
        return spare != null && spare.startAgain() ? spare : new OpenedProgram(payload, loader, broadcasts);
    }

    private synchronized @Nullable OpenedProgram take(TaskPayload payload) {
        for (Iterator<WeakReference<OpenedProgram>> all = spares.iterator(); all.hasNext(); ) {
            OpenedProgram spare = all.next().get();
            if (spare == null || spare.isOf(payload)) {
                all.remove();
            }
            if (spare != null && spare.isOf(payload)) {
                return spare;
            }
        }
        return null;
    }

    /** Retains the program of a successful task, if it is reusable. */
    void leave(OpenedProgram program) {
        if (program.isReusable()) {
            synchronized (this) {
                spares.addFirst(new WeakReference<>(program));
                if (spares.size() > MOST) {
                    spares.removeLast();
                }
            }
        }
    }
}
