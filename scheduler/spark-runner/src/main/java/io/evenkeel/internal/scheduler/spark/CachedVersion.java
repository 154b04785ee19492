package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.StageId;
import java.io.Serializable;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The version of the shuffles from which a cached partition was computed. Immutable.
 *
 * @param stage computes the cached dataset
 * @param inputVersion the {@link InputVersion} that its task has read; not 0
 */
record CachedVersion(StageId stage, long inputVersion) implements Serializable {

    /** Returns the versions that a task has read through the cached partitions of these origins. */
    static Set<CachedVersion> of(List<CachedOrigin> origins) {
        return origins.stream()
                .filter(origin -> origin.inputVersion() != 0)
                .map(origin -> new CachedVersion(origin.attempt().stage(), origin.inputVersion()))
                .collect(Collectors.toUnmodifiableSet());
    }
}
