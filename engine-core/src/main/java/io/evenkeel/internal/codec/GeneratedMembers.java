package io.evenkeel.internal.codec;

import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The members of a record class that are compiler-generated, which reflection can't determine; none if the class file
 * can't be read. Immutable.
 *
 * @param equality whether {@code equals} and {@code hashCode} consist of one call to
 *     {@code java.lang.runtime.ObjectMethods}, or to its {@linkplain Prelinked prelinked} form
 * @param constructor whether the canonical constructor only assigns each component
 */
record GeneratedMembers(boolean equality, boolean constructor) {

    private static final String OBJECT_METHODS = "java/lang/runtime/ObjectMethods";

    static GeneratedMembers of(Class<?> record) {
        RecordComponent[] components = record.getRecordComponents();
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        String constructor = MethodType.methodType(void.class, types).toMethodDescriptorString();
        return new GeneratedMembers(
                isGenerated(record, "equals", "(Ljava/lang/Object;)Z") && isGenerated(record, "hashCode", "()I"),
                onlyAssigns(instructions(record, "<init>", constructor), components));
    }

    /**
     * Returns whether the canonical constructor is proven to store each of its scalar arguments unchanged, as one that only validates
     * them does: it ends with the usual assignments, which no jump enters, and assigns neither a field nor such a parameter before.
     */
    static boolean keepsScalars(RecordShape record) {
        RecordComponent[] components = record.type().getRecordComponents();
        List<AbstractInsnNode> code = ClassFiles.code(
                        record.type(),
                        "<init>",
                        record.constructor().type().changeReturnType(void.class).toMethodDescriptorString())
                .map(method -> List.of(method.instructions.toArray()))
                .orElse(List.of());
        int assignments = code.size() - 1 - 3 * components.length;
        BitSet scalars = new BitSet();
        int variable = 1;
        for (RecordComponent component : components) {
            scalars.set(variable, RecordConstructors.isScalar(component.getType()));
            variable += Type.getType(component.getType()).getSize();
        }
        return assignments >= 0
                && assignsAll(code, assignments, components)
                && code.subList(0, assignments).stream().noneMatch(next -> mayChange(next, scalars));
    }

    private static boolean mayChange(AbstractInsnNode instruction, BitSet variables) {
        int opcode = instruction.getOpcode();
        return opcode == Opcodes.PUTFIELD
                || opcode == Opcodes.RETURN
                || (instruction instanceof IincInsnNode increment && variables.get(increment.var))
                || (instruction instanceof VarInsnNode store && opcode >= Opcodes.ISTORE && variables.get(store.var));
    }

    /** Returns the instructions of a method without its labels; none if its code is not found. */
    private static List<AbstractInsnNode> instructions(Class<?> record, String name, String descriptor) {
        return ClassFiles.code(record, name, descriptor).stream()
                .flatMap(method -> Arrays.stream(method.instructions.toArray()))
                .filter(next -> next.getOpcode() >= 0)
                .toList();
    }

    private static boolean isGenerated(Class<?> record, String name, String descriptor) {
        List<AbstractInsnNode> code = instructions(record, name, descriptor);
        return code.size() >= 2 && code.size() <= 4 && callsGeneratedCode(code.get(code.size() - 2), name);
    }

    private static boolean callsGeneratedCode(AbstractInsnNode instruction, String method) {
        return instruction instanceof InvokeDynamicInsnNode dynamic
                ? dynamic.bsm.getOwner().equals(OBJECT_METHODS)
                : instruction instanceof MethodInsnNode call
                        && call.name.equals(method + Prelinked.RECORD_METHOD_SUFFIX);
    }

    /** Returns whether the code only calls the superclass constructor, assigns each component in order, and returns. */
    private static boolean onlyAssigns(List<AbstractInsnNode> code, RecordComponent[] components) {
        return code.size() == 3 + 3 * components.length
                && code.get(1).getOpcode() == Opcodes.INVOKESPECIAL
                && assignsAll(code, 2, components);
    }

    /** Returns whether the instructions from an index on assign each parameter to its field, with three instructions each. */
    private static boolean assignsAll(List<AbstractInsnNode> code, int start, RecordComponent[] components) {
        int variable = 1;
        for (int i = 0; i < components.length; i++) {
            if (!(code.get(start + 1 + 3 * i) instanceof VarInsnNode loaded && loaded.var == variable)
                    || !(code.get(start + 2 + 3 * i) instanceof FieldInsnNode stored)
                    || stored.getOpcode() != Opcodes.PUTFIELD
                    || !stored.name.equals(components[i].getName())) {
                return false;
            }
            variable += Type.getType(components[i].getType()).getSize();
        }
        return true;
    }
}
