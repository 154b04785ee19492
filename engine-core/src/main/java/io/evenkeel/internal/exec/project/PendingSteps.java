package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.codegen.WorkLoops;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The steps that a sink attaches to each batch. It remembers their loop, which is slow to look up. Confined to the task's thread. */
final class PendingSteps extends AbstractList<RowWork.Step> {
    private final List<RowWork.Step> steps;
    private @Nullable RecordLoops lastSource;
    private @Nullable RowAssembler lastAssembler;
    private Optional<WorkLoops> lastLoops = Optional.empty();

    /** @param steps at least one */
    PendingSteps(List<RowWork.Step> steps) {
        this.steps = steps;
    }

    /** Returns what {@link RecordLoops#steps} does. */
    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    Optional<WorkLoops> loops(RecordLoops source, @Nullable RowAssembler assembler) {
        if (source != lastSource || assembler != lastAssembler) {
            lastLoops = source.steps(steps, assembler);
            lastSource = source;
            lastAssembler = assembler;
        }
        return lastLoops;
    }

    @Override
    public RowWork.Step get(int index) {
        return steps.get(index);
    }

    @Override
    public int size() {
        return steps.size();
    }
}
