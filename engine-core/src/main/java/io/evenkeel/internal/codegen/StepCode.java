package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The parts of a list of steps by index, from which a loop class initialises its constants. Immutable. */
record StepCode(List<RowWork.Step> steps, List<Optional<RowAssembler>> assemblers) {

    StepCode(List<RowWork.Step> steps) {
        this(
                steps,
                steps.stream()
                        .map(step -> Optional.ofNullable(step.assembler()))
                        .toList());
    }

    /** Loads the lazy vectors that the steps read. */
    void preload(Vector[] columns) {
        assemblers.forEach(assembler -> assembler.ifPresent(code -> code.preload(columns)));
    }

    /** Returns the {@linkplain RowWork.Step#mark mark} of the first step. */
    int mark() {
        return steps.isEmpty() ? RowWork.Step.UNMARKED : steps.get(0).mark();
    }

    int count() {
        return steps.size();
    }

    /**
     * Returns the code that creates a step's argument; null if there is no such step or it takes the previous result.
     */
    @Nullable
    RowAssembler assembler(int step) {
        return step < count() ? assemblers.get(step).orElse(null) : null;
    }

    @Nullable
    SerializableFunction<Object, Object> function(int step) {
        return step < count() ? steps.get(step).function() : null;
    }

    @Nullable
    SerializablePredicate<Object> condition(int step) {
        return step < count() ? steps.get(step).condition() : null;
    }
}
