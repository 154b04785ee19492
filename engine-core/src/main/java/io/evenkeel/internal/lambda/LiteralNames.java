package io.evenkeel.internal.lambda;

import io.evenkeel.record.Row;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Recognises the array that the compiler builds for a call such as {@code row.select("a", "b")}, which no other code can see. Stateless. */
final class LiteralNames {
    private LiteralNames() {}

    /** Returns the elements of the array that an {@code ANEWARRAY} creates, or null if it is any other array. */
    static Value.@Nullable Names of(AbstractInsnNode allocation) {
        List<String> names = new ArrayList<>();
        AbstractInsnNode next = allocation.getNext();
        // A jump into this sequence would put a label between its instructions.
        while (next.getOpcode() == Opcodes.DUP
                && pushes(next.getNext(), names.size())
                && next.getNext().getNext() instanceof LdcInsnNode literal
                && literal.cst instanceof String name
                && literal.getNext().getOpcode() == Opcodes.AASTORE) {
            names.add(name);
            next = literal.getNext().getNext();
        }
        boolean isComplete = pushes(allocation.getPrevious(), names.size())
                && next instanceof MethodInsnNode call
                && call.owner.equals(Type.getInternalName(Row.class))
                && (call.name.equals("select") || call.name.equals("drop"));
        return isComplete ? new Value.Names(List.copyOf(names)) : null;
    }

    private static boolean pushes(AbstractInsnNode instruction, int number) {
        int opcode = instruction.getOpcode();
        return (opcode == Opcodes.BIPUSH || opcode == Opcodes.SIPUSH)
                ? ((IntInsnNode) instruction).operand == number
                : (opcode <= Opcodes.ICONST_5 && opcode == Opcodes.ICONST_0 + number);
    }
}
