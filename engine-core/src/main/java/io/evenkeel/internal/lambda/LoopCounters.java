package io.evenkeel.internal.lambda;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * The induction variables of the loop of a {@link ListTraversal}: integers that start as constants and are incremented in
 * its body, and the size of its results. Confined to one thread.
 *
 * <p>The path of an element assumes that each has grown by the element's position, and proves that its own iteration adds
 * 1. That holds by induction if the paths of all elements of a list are understood, without which none is used. The
 * variables are found in the code, so that all paths agree on them.
 */
final class LoopCounters {
    private static final Value ONE = new Value.Constant(1, int.class);

    /** The value of each variable at the start of the iteration. */
    private final Map<Integer, Value> starts = new HashMap<>();

    private boolean countsResults;

    /** Creates an instance without counters. */
    LoopCounters() {}

    /**
     * Finds the counters before the first iteration.
     *
     * @param test the loop's jump to its end, or an instruction before it
     * @param results the list that the loop adds to
     */
    LoopCounters(AbstractInsnNode test, Frame<Value> frame, Value results) {
        for (AbstractInsnNode next : body(test)) {
            if (next instanceof IincInsnNode increment && frame.getLocal(increment.var) instanceof Value.Constant) {
                starts.put(increment.var, frame.getLocal(increment.var));
            }
            countsResults |= next instanceof MethodInsnNode call
                    && call.name.equals("size")
                    && next.getPrevious() instanceof VarInsnNode load
                    && load.getOpcode() == Opcodes.ALOAD
                    && frame.getLocal(load.var).equals(results);
        }
    }

    /** Returns the instructions that the next jump skips. */
    private static List<AbstractInsnNode> body(AbstractInsnNode test) {
        AbstractInsnNode next = test;
        while (next != null && !(next instanceof JumpInsnNode)) {
            next = next.getNext();
        }
        List<AbstractInsnNode> body = new ArrayList<>();
        for (AbstractInsnNode exit = next == null ? null : ((JumpInsnNode) next).label;
                next != null && !next.equals(exit);
                next = next.getNext()) {
            body.add(next);
        }
        return body;
    }

    /** Returns whether a counter has this very value. */
    @SuppressWarnings("ReferenceEquality") // loading a variable copies the reference
    boolean startsAt(Value loaded) {
        return starts.values().stream().anyMatch(start -> start == loaded);
    }

    static boolean isZero(Value value) {
        return value instanceof Value.Constant constant && constant.number().intValue() == 0;
    }

    /** Gives the variables their values in the iteration of the element at a position. */
    void enter(Frame<Value> frame, Value position) {
        starts.replaceAll((local, first) -> isZero(first) ? position : sum(position, first));
        starts.forEach(frame::setLocal);
    }

    /** Forgets the variables after the loop, where they depend on the size of the list. */
    void leave(Frame<Value> frame) {
        starts.keySet().forEach(local -> frame.setLocal(local, new Value.Computed(int.class)));
    }

    boolean has(int local) {
        return starts.containsKey(local);
    }

    /** Returns whether the iteration has added 1 to each counter. */
    boolean haveAdvanced(Frame<Value> frame, int addedResults) {
        return (!countsResults || addedResults == 1)
                && starts.entrySet().stream()
                        .allMatch(start -> frame.getLocal(start.getKey()).equals(sum(start.getValue(), ONE)));
    }

    /** Returns the size of the results during an iteration; null if it is no counter. */
    @Nullable
    Value resultCount(Value position, int addedResults) {
        return countsResults ? sum(position, new Value.Constant(addedResults, int.class)) : null;
    }

    private static Value sum(Value left, Value right) {
        return new Value.Expression("+", null, List.of(left, right), int.class);
    }
}
