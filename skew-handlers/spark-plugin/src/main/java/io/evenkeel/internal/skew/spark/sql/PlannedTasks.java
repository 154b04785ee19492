package io.evenkeel.internal.skew.spark.sql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.spark.sql.execution.CoalescedPartitionSpec;
import org.apache.spark.sql.execution.PartialReducerPartitionSpec;
import org.apache.spark.sql.execution.ShufflePartitionSpec;

/** The tasks in which Spark's own plan reads the inputs of a region, after coalescing and splitting. Immutable. */
final class PlannedTasks {

    /** The reducers from {@code start} to {@code end}, exclusive, and what a task reads of each input. */
    record Task(int start, int end, List<ShufflePartitionSpec> reads) {}

    private final List<Task> tasks = new ArrayList<>();
    private final int[] tasksOfReducer;

    PlannedTasks(List<ShuffleInput> inputs) {
        List<List<ShufflePartitionSpec>> specs =
                inputs.stream().map(ShuffleInput::plannedTasks).toList();
        int count = specs.get(0).size();
        Declined.unless(specs.stream().allMatch(input -> input.size() == count), "its inputs are not aligned");
        tasksOfReducer = new int[inputs.get(0).reducers()];
        for (int i = 0; i < count; i++) {
            int index = i;
            List<ShufflePartitionSpec> reads =
                    specs.stream().map(input -> input.get(index)).toList();
            List<List<Integer>> ranges =
                    reads.stream().map(PlannedTasks::range).distinct().toList();
            Declined.unless(ranges.size() == 1, "its inputs are not aligned");
            Task task = new Task(ranges.get(0).get(0), ranges.get(0).get(1), reads);
            tasks.add(task);
            IntStream.range(task.start(), task.end()).forEach(reducer -> tasksOfReducer[reducer]++);
        }
    }

    private static List<Integer> range(ShufflePartitionSpec spec) {
        if (spec instanceof CoalescedPartitionSpec whole) {
            return List.of(whole.startReducerIndex(), whole.endReducerIndex());
        } else if (spec instanceof PartialReducerPartitionSpec part) {
            return List.of(part.reducerIndex(), part.reducerIndex() + 1);
        }
        throw new Declined("an input is read locally");
    }

    /** Returns into how many tasks Spark has split a reducer. */
    int splits(int reducer) {
        return Math.max(1, tasksOfReducer[reducer]);
    }

    /** Returns the tasks in their order, cut so that they do not read some reducers. */
    List<Task> without(Set<Integer> reducers) {
        List<Task> kept = new ArrayList<>();
        for (Task task : tasks) {
            if (IntStream.range(task.start(), task.end()).noneMatch(reducers::contains)) {
                kept.add(task);
                continue;
            }
            int start = task.start();
            for (int end = start; end <= task.end(); end++) {
                if (end == task.end() || reducers.contains(end)) {
                    if (start < end) {
                        ShufflePartitionSpec range = ShuffleInput.reducerRange(start, end);
                        kept.add(new Task(
                                start, end, Collections.nCopies(task.reads().size(), range)));
                    }
                    start = end + 1;
                }
            }
        }
        return kept;
    }

    /** Returns the load of the tasks without some reducers, given the work of each reducer. */
    Load load(double[] work, Set<Integer> excluded) {
        Load load = Load.NONE;
        for (Task task : without(excluded)) {
            double sum = IntStream.range(task.start(), task.end())
                    .mapToDouble(reducer -> work[reducer] / splits(reducer))
                    .sum();
            load = load.plus(new Load(sum, sum));
        }
        return load;
    }
}
