package io.evenkeel.internal.shuffle.read;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import java.io.EOFException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * The retry policy for one chunk. A device or network failure is retried {@code maxRetries} times, with a wait before
 * all but the first retry. Corrupt, truncated or missing data is retried once, immediately: waiting would not restore
 * it.
 *
 * <p>Confined to the task's thread.
 */
final class FetchRetries {

    private final int maxRetries;
    private final long waitMillis;
    private int lost;
    private int failed;
    private @Nullable Exception last;

    FetchRetries(ShuffleSettings settings) {
        this.maxRetries = settings.maxRetries();
        this.waitMillis = settings.retryWait().toMillis();
    }

    /** Records a failure, with the earlier ones suppressed by it. Returns whether to retry, after any wait. */
    @SuppressWarnings("ReferenceEquality") // an exception cannot suppress itself
    boolean mayTryAgain(Exception failure) throws InterruptedException {
        Exception before = last;
        last = failure;
        if (before != null && before != failure) {
            failure.addSuppressed(before);
        }
        if (isLost(failure)) {
            return ++lost == 1;
        }
        if (++failed > maxRetries) {
            return false;
        }
        if (failed > 1) {
            Thread.sleep(waitMillis);
        }
        return true;
    }

    private static boolean isLost(Exception failure) {
        return failure instanceof EngineException
                || failure instanceof NoSuchFileException
                || failure instanceof EOFException;
    }
}
