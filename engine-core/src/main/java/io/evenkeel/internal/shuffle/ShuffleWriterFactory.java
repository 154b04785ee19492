package io.evenkeel.internal.shuffle;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.shuffle.ShuffleSettings.Manager;
import java.io.IOException;

/**
 * A family of shuffle writers, found by {@link java.util.ServiceLoader}.
 *
 * <p>Thread-safe: tasks of an executor open writers at the same time.
 */
public interface ShuffleWriterFactory {

    /** Returns the name used in plans and events, such as {@code bypass}. */
    String name();

    /** Returns the priority; the suitable factory with the highest one is selected. */
    int priority();

    /** Returns whether it may be selected under this value of {@link ShuffleSettings#MANAGER}. */
    default boolean isFor(Manager manager) {
        return manager != Manager.HASH;
    }

    /** Returns whether it can serve this exchange, with the reason. */
    Suitability suitability(ShuffleSpec spec, ShuffleSettings settings);

    /** Opens the writer of one attempt of one map task. Nothing it writes can be read before {@link ShuffleWriter#commit}. */
    ShuffleWriter open(ShuffleSpec spec, MapIndex map, ShuffleWriteContext context) throws IOException;
}
