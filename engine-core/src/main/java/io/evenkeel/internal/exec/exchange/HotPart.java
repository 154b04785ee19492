package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import java.io.Serializable;
import java.util.List;

/**
 * One task's share of the work on a hot partition. Immutable.
 *
 * @param keys the partition's most frequent keys, the heaviest first; the same for all its tasks
 * @param index the number of the part, and of its lane
 * @param count the number of parts
 * @param records the records of the whole partition
 * @param partition the number of the partition
 * @param partitions the number of partitions of its shuffle
 * @param isOrdered whether its rows have a deterministic order, which the result must then keep
 */
public record HotPart(
        List<KeyEntry> keys, int index, int count, long records, int partition, int partitions, boolean isOrdered)
        implements Serializable {

    /** The number of lanes that belong to no part. */
    public static final int COMMON_LANES = 2;

    /** Copies the keys. */
    public HotPart {
        keys = List.copyOf(keys);
    }

    /** Returns the lane for summaries that all tasks read. */
    public int sharedLane() {
        return count;
    }

    /** Returns the lane for rows that skip the following rounds. */
    public int restLane() {
        return count + 1;
    }

    /** Returns the position in {@link #keys} of the key with a structural hash, or -1. Different keys may share a hash. */
    public int indexOf(long hash) {
        for (int key = 0; key < keys.size(); key++) {
            if (keys.get(key).hash() == hash) {
                return key;
            }
        }
        return -1;
    }
}
