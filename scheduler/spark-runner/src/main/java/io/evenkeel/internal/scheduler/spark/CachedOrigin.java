package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.task.JavaBytes;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;

/**
 * The facts that the driver needs about the computation of a cached partition. Spark retains the block even if the task
 * that stored it then fails or is killed, which drops that task's reports. So a block starts with a header of its
 * origins, and every task that reads it reports them again. Immutable by convention.
 *
 * @param inputVersion the {@link InputVersion} that the attempt has read
 * @param cachedVersions what it has read through other cached datasets
 * @param added what it added to accumulators
 * @param isCheckpoint whether the block was read from a complete local checkpoint
 */
record CachedOrigin(
        TaskAttemptId attempt,
        long inputVersion,
        Set<CachedVersion> cachedVersions,
        HashMap<AccumulatorId, EncodedRows> added,
        boolean isCheckpoint)
        implements Serializable {

    CachedOrigin withInputVersion(long version) {
        return new CachedOrigin(attempt, version, cachedVersions, added, isCheckpoint);
    }

    /** Returns the header of a task's block. It includes the origins of the cached partitions that the task has read. */
    static byte[] header(TaskReport report, boolean isCheckpoint) {
        ArrayList<CachedOrigin> origins = new ArrayList<>(report.cachedInputs());
        Set<CachedVersion> cachedVersions = CachedVersion.of(origins);
        if (isCheckpoint
                || report.inputVersion() != 0
                || !cachedVersions.isEmpty()
                || !report.added().isEmpty()) {
            origins.add(
                    new CachedOrigin(report.attempt(), report.inputVersion(), cachedVersions, report.added(), false));
        }
        return origins.isEmpty() ? new byte[0] : JavaBytes.write(origins);
    }

    /** Returns the origins of a block. A complete checkpoint has only its own: it no longer depends on other caches. */
    static List<CachedOrigin> ofHeader(byte[] header, boolean isCheckpoint) {
        List<CachedOrigin> origins = decode(header);
        if (!isCheckpoint) {
            return origins;
        }
        CachedOrigin own = origins.get(origins.size() - 1);
        return List.of(new CachedOrigin(own.attempt, own.inputVersion, own.cachedVersions, own.added, true));
    }

    @SuppressWarnings("unchecked") // written by header
    private static List<CachedOrigin> decode(byte[] header) {
        return header.length == 0
                ? List.of()
                : (List<CachedOrigin>) JavaBytes.read(header, CachedOrigin.class.getClassLoader());
    }
}
