package io.evenkeel.internal.scheduler.spark;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ShuffleVersions version} of a stage's inputs when an attempt of the stage began. Spark serialises a stage
 * for each of its attempts, which takes the version again. Thread-safe: one lock.
 */
final class InputVersion implements Serializable {

    /** Null in executors. */
    private final transient @Nullable LongSupplier current;

    private long value;

    InputVersion(LongSupplier current) {
        this.current = current;
    }

    synchronized long value() {
        return value;
    }

    private synchronized void writeObject(ObjectOutputStream out) throws IOException {
        if (current != null) {
            value = current.getAsLong();
        }
        out.defaultWriteObject();
    }
}
