package io.evenkeel.internal.task;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.exec.broadcast.BroadcastLookup;
import io.evenkeel.internal.lambda.IdentityComparisons;
import io.evenkeel.stats.Accumulator;
import java.util.ArrayList;
import java.util.List;

/**
 * A stage's program as opened by a task, with private copies of the mutable objects that its functions capture.
 *
 * <p>A later task can reuse it if no function can observe that: if it consists only of records, enums, lambdas,
 * immutable values and resettable accumulators. A function's changes to captured objects stay within its task.
 */
final class OpenedProgram {

    private final TaskPayload payload;
    private final List<Accumulator> accumulators = new ArrayList<>();
    private final List<Object> functions = new ArrayList<>();
    private final boolean comparesIdentity;
    private final BroadcastLookup broadcasts;
    private final StageProgram program;
    private int lambdas;
    private int arrays;
    private boolean hasState;

    /** Reads a program; its accumulators start empty, and its broadcasts are read for this task. */
    OpenedProgram(TaskPayload payload, ClassLoader loader, BroadcastLookup broadcasts) {
        this.payload = payload;
        this.broadcasts = broadcasts;
        this.program = (StageProgram) payload.open(loader, this::see);
        this.comparesIdentity = functions.stream().anyMatch(IdentityComparisons::areIn);
    }

    private void see(Object value) {
        if (IdentityComparisons.isUserFunction(value)) {
            functions.add(value);
        }
        if (value instanceof Accumulator accumulator) {
            accumulators.add(accumulator);
        } else if (value instanceof Broadcast<?> broadcast) {
            broadcast.attach((id, createdAt) -> broadcasts.read(broadcast.identity(), createdAt));
            hasState = true;
        } else if (value.getClass().isHidden()) {
            lambdas++;
        } else if (value.getClass() == Object[].class) {
            arrays++;
        } else {
            hasState |= !(value instanceof Record
                    || value instanceof Enum<?>
                    || ConstantClasses.isValue(value.getClass())
                    || ConstantClasses.isHolder(value.getClass())); // their contents are checked separately
        }
    }

    byte[] bytes() {
        return payload.bytes();
    }

    StageProgram program() {
        return program;
    }

    /** Returns whether any of its functions has {@link IdentityComparisons}. */
    boolean comparesIdentity() {
        return comparesIdentity;
    }

    /** Returns the accumulator copies that the program's functions add to. */
    List<Accumulator> accumulators() {
        return accumulators;
    }

    /** Returns whether it was opened from this payload. */
    boolean isOf(TaskPayload other) {
        return payload.isSameAs(other);
    }

    /**
     * Returns whether another task may reuse it. Each lambda is deserialized with one array, for its captured values;
     * any other array is mutable state.
     */
    boolean isReusable() {
        return !hasState && (payload.isShared() || arrays == lambdas);
    }

    /** Resets it to its freshly deserialized state; returns false if that is impossible. */
    boolean startAgain() {
        for (Accumulator accumulator : accumulators) {
            if (!accumulator.startAgain()) {
                return false;
            }
        }
        return true;
    }
}
