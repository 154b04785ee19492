package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.id.JobId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A job divided into stages: the result stage, and the producer of every shuffle that it needs, also indirectly.
 * Immutable.
 *
 * @param job the job
 * @param result its last stage
 * @param producers the stage that writes each shuffle, sorted by shuffle
 * @param partitions the partitions of the result stage that are wanted, in the order in which to start them
 */
public record StageGraph(
        JobId job,
        ResultStage result,
        SortedMap<ShuffleId, ShuffleMapStage> producers,
        List<PartitionIndex> partitions) {

    /**
     * Rejects a graph with a missing producer, with a cycle, or with partitions that the result stage does not have.
     */
    public StageGraph {
        producers = Collections.unmodifiableSortedMap(new TreeMap<>(producers));
        partitions = List.copyOf(new LinkedHashSet<>(partitions));
        Set<StageId> ids = new LinkedHashSet<>();
        ids.add(result.id());
        producers.forEach((shuffle, stage) -> {
            if (!ids.add(stage.id())) {
                throw new IllegalArgumentException(job + " has two stages called " + stage.id());
            }
            if (!stage.output().equals(shuffle)) {
                throw new IllegalArgumentException(stage + " writes " + stage.output() + ", not " + shuffle);
            }
        });
        for (PartitionIndex partition : partitions) {
            if (partition.value() >= result.tasks()) {
                throw new IllegalArgumentException(job + ": " + result + " has no " + partition);
            }
        }
        requireComplete(job, result, producers);
    }

    /** Returns the graph of a job that wants every partition. */
    public static StageGraph whole(JobId job, ResultStage result, Map<ShuffleId, ShuffleMapStage> producers) {
        List<PartitionIndex> all =
                IntStream.range(0, result.tasks()).mapToObj(PartitionIndex::new).toList();
        return new StageGraph(job, result, new TreeMap<>(producers), all);
    }

    /** Traverses the stage dependencies depth first; a stage is left after all its dependencies. */
    private static void requireComplete(JobId job, ResultStage result, Map<ShuffleId, ShuffleMapStage> producers) {
        Set<StageId> entered = new HashSet<>();
        Set<StageId> left = new HashSet<>();
        Deque<StageSpec> path = new ArrayDeque<>();
        path.push(result);
        while (!path.isEmpty()) {
            StageSpec stage = path.element();
            if (!entered.add(stage.id())) {
                path.pop();
                left.add(stage.id());
                continue;
            }
            for (ShuffleId input : stage.inputs()) {
                ShuffleMapStage producer = producers.get(input);
                if (producer == null) {
                    throw new IllegalArgumentException(
                            job + ": nothing produces " + input + ", which " + stage + " reads");
                } else if (!entered.contains(producer.id())) {
                    path.push(producer);
                } else if (!left.contains(producer.id())) {
                    throw new IllegalArgumentException(job + ": " + producer + " needs its own output");
                }
            }
        }
    }

    static List<ShuffleId> distinct(StageId stage, List<ShuffleId> inputs) {
        if (new LinkedHashSet<>(inputs).size() != inputs.size()) {
            throw new IllegalArgumentException(stage + " names an input twice: " + inputs);
        }
        return List.copyOf(inputs);
    }
}
