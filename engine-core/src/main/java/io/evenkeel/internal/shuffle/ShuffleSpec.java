package io.evenkeel.internal.shuffle;

import io.evenkeel.id.ShuffleId;
import java.io.Serializable;

/**
 * One exchange from the writers' point of view. Immutable.
 *
 * @param shuffle its id
 * @param reducers the number of output partitions, at least 1
 */
public record ShuffleSpec(ShuffleId shuffle, int reducers) implements Serializable {

    /** Rejects an exchange without reducers. */
    public ShuffleSpec {
        if (reducers < 1) {
            throw new IllegalArgumentException("an exchange needs at least one reducer: " + reducers);
        }
    }
}
