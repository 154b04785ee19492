package io.evenkeel.internal.skew.diagnosis.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.Function;

/**
 * An application whose event log is still being written. The oldest data is evicted above a limit. Thread-safe: one
 * lock, which blocks only the log's writer.
 */
public final class GrowingLog {

    private static final int MOST_TASKS = 100_000;
    private static final int MOST_STAGES = 2_000;

    private final EventReader reader = new EventReader(ParseLimits.DEFAULT, true);

    @GuardedBy("this")
    private boolean isLooking;

    /** Adds complete lines. */
    public synchronized void add(byte[] lines, int length) {
        int start = 0;
        for (int i = 0; i < length; i++) {
            if (lines[i] == '\n') {
                if (i > start) {
                    reader.read(lines, start, i - start);
                }
                start = i + 1;
            }
        }
        reader.keepLatest(MOST_TASKS, MOST_STAGES);
    }

    /**
     * Returns a view's result for the application's current state, including running tasks.
     *
     * @param now milliseconds since 1970
     * @param view must not leak the application's own state, or call this method again
     */
    public synchronized <T> T look(long now, Function<ApplicationLog, T> view) {
        if (isLooking) {
            throw new IllegalStateException("the application is already being read, further up in this call");
        }
        ApplicationLog application = reader.latest();
        isLooking = true;
        application.showRunning(now);
        try {
            return view.apply(application);
        } finally {
            application.hideRunning();
            isLooking = false;
        }
    }
}
