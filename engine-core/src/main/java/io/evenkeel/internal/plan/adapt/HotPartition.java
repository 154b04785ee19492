package io.evenkeel.internal.plan.adapt;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.exec.exchange.HotPart;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A partition that a round processes, and the lanes that it has in the round's output. Immutable.
 *
 * @param reducers the number of partitions of its shuffle
 * @param keys its hot keys
 * @param parts the number of lanes that belong to a part or to a key
 * @param firstLane the partition of the round's output that is its lane 0
 * @param isOrdered whether the result must keep a deterministic order of its rows
 */
public record HotPartition(
        int reducer, int reducers, long records, List<KeyEntry> keys, int parts, int firstLane, boolean isOrdered) {

    /** Copies the keys. */
    public HotPartition {
        keys = List.copyOf(keys);
    }

    public HotPart part(int index) {
        return new HotPart(keys, index, parts, records, reducer, reducers, isOrdered);
    }

    /** Returns tasks that each read a part of this partition of a shuffle, and write to the lanes from an offset on. */
    public List<TaskReadSpec> reading(ShuffleId shuffle, int tasks, int laneOffset) {
        Redirect redirect = new Redirect(List.of(shuffle), false, part(0), firstLane + laneOffset);
        return IntStream.range(0, tasks)
                .mapToObj(task -> new TaskReadSpec(
                        reducer, List.of(new ShufflePartitionSpec(reducer, reducer + 1, task, tasks)), redirect))
                .toList();
    }

    /** Returns one of {@code count} parts of a lane. */
    public ShufflePartitionSpec lane(int lane, int part, int count) {
        return new ShufflePartitionSpec(firstLane + lane, firstLane + lane + 1, part, count);
    }
}
