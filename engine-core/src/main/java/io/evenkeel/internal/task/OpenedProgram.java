package io.evenkeel.internal.task;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.exec.broadcast.BroadcastLookup;
import io.evenkeel.stats.Accumulator;
import java.util.ArrayList;
import java.util.List;

/**
 * A stage's program as a task has read it, with copies of its own of all that the functions hold.
 *
 * <p>It can serve another task after this one if no function can tell: if all it is made of are records, enums, lambdas and
 * values that never change, beside accumulators that start again. What a function changes of the objects it holds is for its
 * own task only.
 */
final class OpenedProgram {

    private final byte[] bytes;
    private final List<Accumulator> accumulators = new ArrayList<>();
    private final BroadcastLookup broadcasts;
    private final StageProgram program;
    private int lambdas;
    private int arrays;
    private boolean hasState;

    /** Reads a program; its accumulators start empty, and its broadcasts are read for this task. */
    OpenedProgram(byte[] bytes, ClassLoader loader, BroadcastLookup broadcasts) {
        this.bytes = bytes;
        this.broadcasts = broadcasts;
        this.program = (StageProgram) JavaBytes.read(bytes, loader, this::see);
    }

    private void see(Object value) {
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
                    || ConstantClasses.isHolder(value.getClass())); // what they hold is read, and looked at, itself
        }
    }

    byte[] bytes() {
        return bytes;
    }

    StageProgram program() {
        return program;
    }

    /** The copies that the program's functions add to. */
    List<Accumulator> accumulators() {
        return accumulators;
    }

    /** Whether it was read from this very array. */
    boolean isOf(byte[] other) {
        return bytes == other;
    }

    /** Whether another task may have it. Each lambda is read with one array, that of what it holds; any other can change. */
    boolean isReusable() {
        return !hasState && arrays == lambdas;
    }

    /** Makes it as if it had just been read; false if that can't be. */
    boolean startAgain() {
        for (Accumulator accumulator : accumulators) {
            if (!accumulator.startAgain()) {
                return false;
            }
        }
        return true;
    }
}
