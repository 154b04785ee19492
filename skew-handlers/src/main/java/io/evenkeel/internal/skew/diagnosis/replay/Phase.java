package io.evenkeel.internal.skew.diagnosis.replay;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Stages that overlap in time, and so compete for cores. No stage runs between two phases, which is why each can be replayed
 * alone. Immutable.
 */
public final class Phase {

    /** The parts that task metrics measure, in the order in which they are removed. */
    private static final List<TimePart> MEASURED =
            List.of(TimePart.GARBAGE_COLLECTION, TimePart.FETCH_WAIT, TimePart.SCHEDULING);

    private final List<StageLoad> stages;
    private final long end;
    private final long replayed;

    /** Accepts stages in the order of their starts. */
    Phase(List<StageLoad> stages) {
        this.stages = List.copyOf(stages);
        this.end = stages.stream().mapToLong(StageLoad::end).max().orElseThrow();
        this.replayed = replay(stages);
    }

    public long start() {
        return stages.get(0).start();
    }

    public long end() {
        return end;
    }

    public List<StageLoad> stages() {
        return stages;
    }

    /** Returns how much shorter the phase is with changed stages; negative if it is longer. */
    long saving(UnaryOperator<StageLoad> change) {
        long after = replay(stages.stream().map(change).toList());
        return Math.round((replayed - after) * scale(end - start()));
    }

    /**
     * Divides the time of the phase in which there were executors into parts that add up to it. Failed attempts are removed first,
     * then the causes of findings, then the measured parts. Time that two causes share counts for the first.
     *
     * @param repairs by part, the stages as they would be without the findings that belong to it
     */
    public Map<TimePart, Long> parts(long millis, Map<TimePart, Map<StageLoad, StageLoad>> repairs) {
        Map<TimePart, Long> parts = new EnumMap<>(TimePart.class);
        double scale = scale(millis);
        long left = Math.min(millis, Math.round(replayed * scale));
        parts.put(TimePart.SCHEDULING, millis - left); // between tasks, where the replay has no delay
        List<StageLoad> rest = stages.stream()
                .map(stage -> stage.without(TimePart.FAILED_ATTEMPTS))
                .toList();
        long succeeded = Math.min(left, Math.round(replay(rest) * scale));
        parts.put(TimePart.FAILED_ATTEMPTS, left - succeeded);
        left = succeeded;
        for (TimePart part : TimePart.values()) {
            Map<StageLoad, StageLoad> repaired = repairs.getOrDefault(part, Map.of());
            if (stages.stream().anyMatch(repaired::containsKey)) {
                rest = shortened(rest, repaired);
                long after = Math.min(left, Math.round(replay(rest) * scale));
                parts.merge(part, left - after, Long::sum);
                left = after;
            }
        }
        for (TimePart part : MEASURED) {
            rest = rest.stream().map(stage -> stage.without(part)).toList();
            long after = Math.min(left, Math.round(replay(rest) * scale));
            parts.merge(part, left - after, Long::sum);
            left = after;
        }
        List<StageLoad> even =
                rest.stream().map(stage -> stage.withWork(stage.evenWork())).toList();
        long useful = Math.min(left, Math.round(replay(even) * scale));
        parts.merge(TimePart.IMBALANCE, left - useful, Long::sum);
        parts.put(TimePart.USEFUL_WORK, useful);
        return parts;
    }

    /** Accepts the remaining load of each stage of the phase, in their order. */
    private List<StageLoad> shortened(List<StageLoad> rest, Map<StageLoad, StageLoad> repaired) {
        return IntStream.range(0, rest.size())
                .mapToObj(i -> {
                    StageLoad after = repaired.get(stages.get(i));
                    return after == null ? rest.get(i) : rest.get(i).shortenedTo(after);
                })
                .toList();
    }

    /** A replay that takes longer than the real run, as it does if the log lacks executors, is scaled down to it. */
    private double scale(long observed) {
        return replayed <= observed ? 1 : (double) observed / replayed;
    }

    /**
     * Returns the time until the last task ends. Each task goes to the core that is free first, stage by stage, as Spark's FIFO
     * scheduler does. The log does not show what the driver waited for, so a stage is taken to depend on all stages that had ended
     * when it started, and to follow them with the same delay.
     */
    static long replay(List<StageLoad> stages) {
        long tasks = stages.stream().mapToLong(StageLoad::tasks).sum();
        int cores = stages.stream().mapToInt(StageLoad::cores).max().orElse(1);
        long[] free = new long[(int) Math.max(1, Math.min(cores, tasks))];
        PriorityQueue<Ended> running = new PriorityQueue<>(Comparator.comparingLong(Ended::observed));
        long lastObserved = stages.get(0).start();
        long lastReplayed = 0;
        long longest = 0;
        for (StageLoad stage : stages) {
            while (!running.isEmpty() && running.element().observed() <= stage.start()) {
                Ended ended = running.remove();
                lastObserved = Math.max(lastObserved, ended.observed());
                lastReplayed = Math.max(lastReplayed, ended.replayed());
            }
            long release = lastReplayed + stage.start() - lastObserved;
            long done = release;
            for (int task = 0; task < stage.tasks(); task++) {
                free[0] = Math.max(free[0], release) + stage.millis(task);
                done = Math.max(done, free[0]);
                sink(free);
            }
            done += stage.localityWait();
            running.add(new Ended(stage.end(), done));
            longest = Math.max(longest, done);
        }
        return longest;
    }

    /** Restores a binary min-heap whose first element has grown. */
    private static void sink(long[] heap) {
        int parent = 0;
        while (true) {
            int child = 2 * parent + 1;
            if (child >= heap.length) {
                return;
            }
            if (child + 1 < heap.length && heap[child + 1] < heap[child]) {
                child++;
            }
            if (heap[parent] <= heap[child]) {
                return;
            }
            long moved = heap[parent];
            heap[parent] = heap[child];
            heap[child] = moved;
            parent = child;
        }
    }

    private record Ended(long observed, long replayed) {}
}
