package io.evenkeel.internal.lambda;

import io.evenkeel.error.EngineException;
import io.evenkeel.record.ColumnType;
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

/** Recognises literal arguments for the methods of {@code Row} by the instructions that the compiler emits for them. Stateless. */
final class RowLiterals {
    private RowLiterals() {}

    /** Returns the type that a call such as {@code ColumnType.decimal(18, 2)} returns, or null if it is any other call or fails. */
    static @Nullable Value decimalType(MethodInsnNode call) {
        if (!call.name.equals("decimal")
                || !call.desc.startsWith("(II)")
                || !call.owner.equals(Type.getInternalName(ColumnType.class))) {
            return null;
        }
        int scale = pushed(call.getPrevious());
        try {
            return new Value.Captured(
                    ColumnType.decimal(pushed(call.getPrevious().getPrevious()), scale));
        } catch (EngineException invalid) {
            return null;
        }
    }

    /**
     * Returns the elements of the array that an {@code ANEWARRAY} creates for a call such as {@code row.select("a", "b")}, which no
     * other code can see. Returns null for any other array.
     */
    static Value.@Nullable Names names(AbstractInsnNode allocation) {
        List<String> names = new ArrayList<>();
        AbstractInsnNode next = allocation.getNext();
        // A jump into this sequence would put a label between its instructions.
        while (next.getOpcode() == Opcodes.DUP
                && pushed(next.getNext()) == names.size()
                && next.getNext().getNext() instanceof LdcInsnNode literal
                && literal.cst instanceof String name
                && literal.getNext().getOpcode() == Opcodes.AASTORE) {
            names.add(name);
            next = literal.getNext().getNext();
        }
        boolean isComplete = pushed(allocation.getPrevious()) == names.size()
                && next instanceof MethodInsnNode call
                && call.owner.equals(Type.getInternalName(Row.class))
                && (call.name.equals("select") || call.name.equals("drop"));
        return isComplete ? new Value.Names(List.copyOf(names)) : null;
    }

    /** Returns the small integer that an instruction pushes, or -1. */
    static int pushed(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (opcode == Opcodes.BIPUSH || opcode == Opcodes.SIPUSH) {
            return ((IntInsnNode) instruction).operand;
        }
        return opcode >= Opcodes.ICONST_0 && opcode <= Opcodes.ICONST_5 ? opcode - Opcodes.ICONST_0 : -1;
    }
}
