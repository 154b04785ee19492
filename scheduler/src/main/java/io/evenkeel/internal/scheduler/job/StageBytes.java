package io.evenkeel.internal.scheduler.job;

import io.evenkeel.event.AccumulatorUpdate;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.event.EventDetail;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.scheduler.dag.PlannedStage;
import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.internal.task.RowCounts;
import io.evenkeel.internal.task.StageProgram;
import io.evenkeel.internal.task.Step;
import io.evenkeel.internal.task.TaskDescription;
import io.evenkeel.internal.task.TaskInput;
import io.evenkeel.internal.task.TaskPayload;
import io.evenkeel.stats.Accumulator;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The programs of stages that may still run, each serialised at most once. Thread-safe: one lock.
 */
public final class StageBytes {

    /** A program and its serialised form. */
    private record Entry(String name, int tasks, StageProgram program, ProgramBytes bytes, long stackBytes) {}

    private final Map<StageId, Entry> entries = new HashMap<>();

    private final ClassLoader loader;

    /** @param loader finds the application's classes */
    public StageBytes(ClassLoader loader) {
        this.loader = loader;
    }

    /** Adds a stage, unless it is already known. */
    public void add(PlannedStage stage) {
        StageId id = stage.spec().id();
        synchronized (this) {
            if (entries.containsKey(id)) {
                return;
            }
        }
        StageProgram program = stage.program();
        ProgramBytes bytes = new ProgramBytes(program, stage.spec().tasks(), loader);
        Entry entry = new Entry(stage.spec().name(), stage.spec().tasks(), program, bytes, program.stackBytes());
        synchronized (this) {
            entries.putIfAbsent(id, entry);
        }
    }

    synchronized boolean contains(StageId id) {
        return entries.containsKey(id);
    }

    public synchronized void remove(StageId id) {
        entries.remove(id);
    }

    /** Returns the program for the task of one partition, as it was planned. */
    public TaskPayload program(StageId id, int partition) {
        return entry(id).bytes().of(partition);
    }

    /** Returns the stack size that a task may need; 0 for the default. */
    public long stackBytes(StageId id) {
        return entry(id).stackBytes();
    }

    /** Returns the number of tasks that a stage was planned with; 0 once it is removed. */
    public synchronized int tasks(StageId id) {
        Entry entry = entries.get(id);
        return entry == null ? 0 : entry.tasks();
    }

    public String name(StageId id) {
        return entry(id).name();
    }

    /** Returns a lazy supplier of one partition's split, which is null if it reads shuffles only. */
    public Supplier<@Nullable TaskPayload> split(StageId id, int partition) {
        StageProgram program = entry(id).program();
        if (program.steps().stream().noneMatch(step -> step instanceof Step.SourceStep)) {
            return TaskDescription.NO_SPLIT;
        }
        return () -> {
            Serializable split = program.split(partition);
            return split == null ? null : TaskPayload.of(split, () -> JavaBytes.write(split));
        };
    }

    /** Returns the cached blocks that a task may read. */
    public List<BlockId> kept(StageId id, TaskReadSpec task) {
        StageProgram program = entry(id).program();
        if (program.steps().stream().noneMatch(step -> step instanceof Step.CacheStep)) {
            return List.of();
        }
        List<BlockId> blocks = new ArrayList<>();
        for (TaskInput input : TaskInput.all(program, task)) {
            if (program.steps().get(input.place().step()) instanceof Step.CacheStep cache) {
                blocks.add(input.block(cache.dataset()));
            }
        }
        return Collections.unmodifiableList(blocks);
    }

    /**
     * Returns the program's accumulators that the functions of a stage add to; none once the stage is removed. A cancelled
     * attempt may succeed after that, and its updates do not count.
     */
    public synchronized List<Accumulator> accumulators(StageId id) {
        Entry entry = entries.get(id);
        return entry == null ? List.of() : entry.bytes().accumulators();
    }

    /** Returns a task's numeric accumulator updates, for listeners. */
    public List<AccumulatorUpdate> updates(StageId id, Map<AccumulatorId, Object> added) {
        if (added.isEmpty()) {
            return List.of();
        }
        List<AccumulatorUpdate> updates = new ArrayList<>();
        for (Accumulator accumulator : accumulators(id)) {
            if (added.get(accumulator.identity()) instanceof Long amount) {
                updates.add(new AccumulatorUpdate(accumulator.id(), accumulator.name(), amount));
            }
        }
        return Collections.unmodifiableList(updates);
    }

    /** Returns what the event log records of a successful attempt in addition to its {@link #updates}. */
    public EventDetail detail(StageId id, Map<AccumulatorId, Object> added, RowCounts rows) {
        List<EventDetail.Update> updates = new ArrayList<>();
        for (Accumulator accumulator : added.isEmpty() ? List.<Accumulator>of() : accumulators(id)) {
            if (added.get(accumulator.identity()) instanceof Double amount) {
                updates.add(new EventDetail.Update(accumulator.id(), accumulator.name(), amount));
            }
        }
        return new EventDetail.Success(rows.cached(), updates);
    }

    private synchronized Entry entry(StageId id) {
        Entry entry = entries.get(id);
        if (entry == null) {
            throw new IllegalStateException("no program for " + id);
        }
        return entry;
    }
}
