package io.evenkeel.internal.lambda;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The bytecode of a loop that starts with {@code iterator.hasNext()} and {@code iterator.next()}. Immutable.
 *
 * @param header the label that each iteration jumps back to
 * @param iterator the local with the iterator
 * @param instructions those after the call of {@code next}. They may include code after the loop, which then runs in its last
 *     iteration.
 * @param exits the other instructions that these jump to. The first one follows the last element.
 */
record ForEachLoop(LabelNode header, int iterator, Set<AbstractInsnNode> instructions, List<AbstractInsnNode> exits) {
    /** The types of the values that the opcodes from {@code ISTORE} on assign. */
    private static final List<Class<?>> KINDS = List.of(int.class, long.class, float.class, double.class, Object.class);

    /** Returns the loop whose first instruction loads its iterator; null if there is none. */
    static @Nullable ForEachLoop at(InsnList code, VarInsnNode load) {
        if (!(load.getPrevious() instanceof LabelNode header
                && isCall(load.getNext(), "hasNext")
                && load.getNext().getNext() instanceof JumpInsnNode test
                && test.getOpcode() == Opcodes.IFEQ
                && test.getNext() instanceof VarInsnNode again
                && again.var == load.var
                && again.getOpcode() == Opcodes.ALOAD
                && isCall(again.getNext(), "next"))) {
            return null;
        }
        int first = code.indexOf(again) + 2;
        int end = code.indexOf(test.label);
        // The last loop in the body of another one is left by a jump to the start of that.
        for (int i = code.size() - 1; end < first && i >= first; i--) {
            end = code.get(i) instanceof JumpInsnNode back && back.label.equals(header) ? i + 1 : end;
        }
        Set<AbstractInsnNode> body = new LinkedHashSet<>();
        for (int i = first; i < end; i++) {
            body.add(code.get(i));
        }
        List<AbstractInsnNode> exits = new ArrayList<>(List.of(test.label));
        for (AbstractInsnNode next : body) {
            if (next instanceof JumpInsnNode jump
                    && !body.contains(jump.label)
                    && !jump.label.equals(header)
                    && !exits.contains(jump.label)) {
                exits.add(jump.label);
            }
        }
        return body.isEmpty() ? null : new ForEachLoop(header, load.var, body, exits);
    }

    private static boolean isCall(@Nullable AbstractInsnNode next, String name) {
        return next instanceof MethodInsnNode call && call.name.equals(name) && call.owner.equals("java/util/Iterator");
    }

    /** Returns the instruction that finds the element on the stack. */
    AbstractInsnNode body() {
        return instructions.iterator().next();
    }

    boolean isInBody(AbstractInsnNode next) {
        return instructions.contains(next);
    }

    static boolean isReturn(AbstractInsnNode next) {
        return next.getOpcode() >= Opcodes.IRETURN && next.getOpcode() <= Opcodes.RETURN;
    }

    /** Returns any instruction of the body that returns; null if there is none. */
    @Nullable
    AbstractInsnNode returnInstruction() {
        return instructions.stream().filter(ForEachLoop::isReturn).findFirst().orElse(null);
    }

    boolean reads(int local) {
        return instructions.stream().anyMatch(next -> next instanceof VarInsnNode access && access.var == local);
    }

    /** Returns the type that the body assigns to a local, with {@code Object} for any reference; null if it assigns none. */
    @Nullable
    Class<?> assignedKind(int local) {
        return assignments(local)
                .map(next -> next instanceof IincInsnNode ? int.class : KINDS.get(next.getOpcode() - Opcodes.ISTORE))
                .findFirst()
                .orElse(null);
    }

    /** Returns the instruction before the first assignment to a local; null if there is none. */
    @Nullable
    AbstractInsnNode beforeAssignment(int local) {
        return assignments(local)
                .findFirst()
                .map(AbstractInsnNode::getPrevious)
                .map(previous -> previous instanceof LabelNode ? previous.getPrevious() : previous)
                .orElse(null);
    }

    private Stream<AbstractInsnNode> assignments(int local) {
        return instructions.stream()
                .filter(next -> next instanceof IincInsnNode increment
                        ? increment.var == local
                        : next instanceof VarInsnNode store
                                && store.var == local
                                && store.getOpcode() >= Opcodes.ISTORE
                                && store.getOpcode() <= Opcodes.ASTORE);
    }
}
