package io.evenkeel.internal.scheduler.job;

import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.internal.task.StageProgram;
import io.evenkeel.internal.task.Step;
import io.evenkeel.internal.task.TaskPayload;
import io.evenkeel.stats.Accumulator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * A stage's program, ready for its tasks. One that unites many inputs is split into parts, each for neighbouring partitions, so
 * that tasks do not all read the steps of all inputs. Immutable.
 */
final class ProgramBytes {

    /** A program with fewer steps is cheap to deserialise. */
    private static final int FEWEST_STEPS = 50;

    /** The program's functions may capture large values, which each part that has them repeats. */
    private static final long MOST_BYTES = 32 << 20;

    private final int partitions;
    private final List<TaskPayload> parts = new ArrayList<>();
    private final List<Accumulator> accumulators = new ArrayList<>();

    /** @param partitions how many the stage has */
    ProgramBytes(StageProgram program, int partitions, ClassLoader loader) {
        this.partitions = Math.max(1, partitions);
        Set<Accumulator> known = Collections.newSetFromMap(new IdentityHashMap<>());
        int count = mostParts(program);
        if (count > 1) {
            long bytes = JavaBytes.write(program.part(0, first(1, count))).length;
            count = (int) Math.max(1, Math.min(count, MOST_BYTES / bytes));
        }
        for (int part = 0; part < count; part++) {
            StageProgram some = count == 1 ? program : program.part(first(part, count), first(part + 1, count));
            parts.add(TaskPayload.of(
                    some,
                    () -> JavaBytes.writeProgram(some, loader, accumulator -> {
                        if (known.add(accumulator)) {
                            accumulators.add(accumulator);
                        }
                    })));
        }
    }

    private int mostParts(StageProgram program) {
        boolean unites = program.steps().stream().anyMatch(step -> step instanceof Step.UnionStep);
        return unites && program.steps().size() >= FEWEST_STEPS
                ? Math.min(partitions, program.steps().size())
                : 1;
    }

    /** Returns the first partition of a part. */
    private int first(int part, int count) {
        return (int) (((long) part * partitions + count - 1) / count);
    }

    /** Returns the program for the task of a partition; one payload for all that read the same. */
    TaskPayload of(int partition) {
        return parts.get((int) ((long) partition * parts.size() / partitions));
    }

    /** Returns the accumulators that the functions add to, each once. */
    List<Accumulator> accumulators() {
        return accumulators;
    }
}
