package io.evenkeel.internal.plan.adapt;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.shuffle.MapSpan;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adjacent reducers that are read together, by one task or by several. Usually each input is divided into parts, and there is a
 * task for each combination of parts: one part of each input is a plain task, several parts of one input replicate the others,
 * and several of two form a grid. A hot reducer whose tasks read other shuffles lists them instead. Immutable.
 *
 * @param first the first reducer
 * @param end the reducer after the last one
 * @param parts the number of parts of each input; empty if the tasks are listed
 * @param weight the load of each task, in any unit; heavy tasks start first
 * @param listed the tasks, if they do not follow from the parts
 * @param spans the spans of the parts of each input; empty, for one input or for all, if the parts have equal numbers of rows
 */
public record ReadGroup(
        int first, int end, List<Integer> parts, long weight, List<TaskReadSpec> listed, List<List<MapSpan>> spans) {

    /** Copies the lists, and rejects a group without tasks. */
    public ReadGroup {
        parts = List.copyOf(parts);
        listed = List.copyOf(listed);
        spans = List.copyOf(spans);
        boolean isValid = first >= 0 && end > first && parts.isEmpty() != listed.isEmpty();
        for (int number : parts) { // without a stream, as there may be a group for each of many thousand reducers
            isValid &= number >= 1;
        }
        if (!isValid) {
            throw new IllegalArgumentException("reducers from " + first + " to " + end + " in " + parts + " parts");
        }
    }

    /** Creates a group with a task for each combination of parts. */
    public ReadGroup(int first, int end, List<Integer> parts, long weight) {
        this(first, end, parts, weight, List.of(), List.of());
    }

    /** Creates a group whose load is unknown. */
    public ReadGroup(int first, int end, List<Integer> parts) {
        this(first, end, parts, 0);
    }

    /** Returns a group that one task reads. */
    public static ReadGroup whole(int first, int end, int inputs, long weight) {
        return new ReadGroup(first, end, Collections.nCopies(Math.max(1, inputs), 1), weight);
    }

    /** Returns a group of the given tasks on one reducer. */
    public static ReadGroup of(int reducer, List<TaskReadSpec> tasks, long weight) {
        return new ReadGroup(reducer, reducer + 1, List.of(), weight, tasks, List.of());
    }

    /** Returns the number of tasks. */
    public int tasks() {
        int combinations = 1;
        for (int number : parts) {
            combinations = Math.multiplyExact(combinations, number);
        }
        return isListed() ? listed.size() : combinations;
    }

    public boolean isListed() {
        return !listed.isEmpty();
    }

    public boolean isSplit() {
        return tasks() > 1;
    }

    /** Returns whether it is one reducer that is read as planned. */
    public boolean isPlain() {
        return end == first + 1 && !isListed() && !isSplit();
    }

    public ReadGroup withWeight(long changed) {
        return new ReadGroup(first, end, parts, changed, listed, spans);
    }

    /** Returns the same tasks as a list, each of which names the shuffles that it reads. */
    public ReadGroup listedOn(List<ShuffleId> shuffles) {
        return isListed() ? this : of(first, combinations(0, new Redirect(shuffles)), weight);
    }

    /**
     * Returns what its tasks read.
     *
     * @param firstPartition the stage's partition that reducer 0 is
     */
    public List<TaskReadSpec> slices(int firstPartition) {
        return isListed()
                ? listed.stream()
                        .map(task -> task.withPartition(firstPartition + first))
                        .toList()
                : combinations(firstPartition, null);
    }

    private List<TaskReadSpec> combinations(int firstPartition, @Nullable Redirect redirect) {
        List<TaskReadSpec> slices = new ArrayList<>();
        for (int task = 0; task < tasks(); task++) {
            ShufflePartitionSpec[] shares = new ShufflePartitionSpec[parts.size()];
            int rest = task;
            for (int input = parts.size() - 1; input >= 0; input--) {
                int number = parts.get(input);
                shares[input] = ShufflePartitionSpec.of(
                        first, end, rest % number, number, spans.isEmpty() ? List.of() : spans.get(input));
                rest /= number;
            }
            slices.add(new TaskReadSpec(firstPartition + first, List.of(shares), redirect));
        }
        return slices;
    }
}
