package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.scheduler.dag.ShuffleMapStage;
import io.evenkeel.internal.shuffle.ReducerSizes;
import io.evenkeel.internal.shuffle.ShuffleStatistics;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.spark.shuffle.ShuffleHandle;

/** The driver's state of one shuffle beyond its statistics. Confined to the thread of {@link ReportedTasks}. */
final class WrittenShuffle {

    private final ShuffleMapStage writer;
    private final int maps;
    private final KnownLayouts layouts;

    /** Never recomputed: the parts of a reducer must fit together even if they run in different jobs. */
    private final Map<ShuffleInput.Split, int[]> boundaries = new HashMap<>();

    /** The latest output of each map whose rows may move when it is recomputed. */
    private final Map<MapIndex, Origin> origins = new HashMap<>();

    private boolean isComplete;

    /** Whether the output was last discarded because its maps had read different versions of a cached dataset. */
    private boolean wasMixed;

    private record Origin(long inputVersion, Set<CachedVersion> cachedVersions, long checksum) {}

    WrittenShuffle(ShuffleMapStage writer, int maps, KnownLayouts layouts) {
        this.writer = writer;
        this.maps = maps;
        this.layouts = layouts;
    }

    ShuffleMapStage writer() {
        return writer;
    }

    KnownLayouts layouts() {
        return layouts;
    }

    /** Records the output of a map, and returns whether it is a new {@link ShuffleVersions version} of the shuffle. */
    boolean replace(MapIndex map, long inputVersion, Set<CachedVersion> cachedVersions, long checksum) {
        if (writer.determinism() == Determinism.INDETERMINATE) {
            return true;
        }
        Origin origin = new Origin(inputVersion, cachedVersions, checksum);
        return (inputVersion != 0 || !cachedVersions.isEmpty() || checksum != 0)
                && !origin.equals(origins.put(map, origin));
    }

    /**
     * Returns whether the output must be recomputed because its maps have read different versions of a cached dataset.
     *
     * @throws EngineException if it is still mixed after that, because the cached partitions themselves do not match
     */
    boolean takeIfMixed(ShuffleVersions versions) {
        if (!versions.hasReadCachedVersions(writer.id())) {
            return false;
        }
        boolean isMixed = versions.mixesCachedVersions(writer.id());
        if (isMixed && wasMixed) {
            wasMixed = false; // the next job tries again
            throw new EngineException(ErrorCode.JOB_FAILED, SparkJob.MIXED_CACHE);
        }
        wasMixed = isMixed;
        return isMixed;
    }

    boolean isComplete() {
        return isComplete;
    }

    /** Marks the shuffle as written. Readers depend on the reports of all maps, so a missing one is an error. */
    void complete(ShuffleStatistics statistics) {
        if (statistics.maps() != maps) {
            throw new EngineException(
                    ErrorCode.INTERNAL,
                    "only " + statistics.maps() + " of the " + maps + " map tasks of " + writer.id()
                            + " have reported to the driver");
        }
        isComplete = true;
    }

    ShuffleInput input(ShuffleHandle handle, ShuffleStatistics statistics, Set<ShuffleInput.Split> splits) {
        HashMap<ShuffleInput.Split, int[]> used = new HashMap<>();
        for (ShuffleInput.Split split : splits) {
            used.put(
                    split,
                    boundaries.computeIfAbsent(
                            split,
                            key -> MapRanges.boundaries(statistics.recordsByMap(key.first(), key.end()), key.parts())));
        }
        return new ShuffleInput(handle, maps, ReducerSizes.of(statistics.reducerBytes(), 1), layouts, used);
    }
}
