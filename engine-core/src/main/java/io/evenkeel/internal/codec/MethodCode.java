package io.evenkeel.internal.codec;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The instructions of a method, as its class file has them. Immutable.
 *
 * @param instructions in their order, without labels and lines
 */
record MethodCode(List<Instruction> instructions) {
    /** Kept with each class, so that they go when it goes: every task asks for the same ones. */
    private static final ClassValue<Map<String, Optional<MethodCode>>> KNOWN = new ClassValue<>() {
        @Override
        protected Map<String, Optional<MethodCode>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    /**
     * One instruction.
     *
     * @param opcode as {@link Opcodes} names them; short forms as the long ones
     * @param owner the class of the bootstrap method of a dynamic call, else empty
     * @param name of a field, else empty
     * @param variable which one is loaded or stored; below 0 for other instructions
     */
    record Instruction(int opcode, String owner, String name, int variable) {}

    /** Copies the list. */
    MethodCode {
        instructions = List.copyOf(instructions);
    }

    /** The code of a method; none if it has none, or its class file can't be found, or is newer than what can be read. */
    static Optional<MethodCode> of(Class<?> type, String name, String descriptor) {
        return KNOWN.get(type).computeIfAbsent(name + descriptor, unknown -> read(type, name, descriptor));
    }

    private static Optional<MethodCode> read(Class<?> type, String name, String descriptor) {
        String file = type.getName().substring(type.getName().lastIndexOf('.') + 1) + ".class";
        ClassNode node = new ClassNode();
        try (InputStream bytes = type.getResourceAsStream(file)) {
            if (bytes == null) {
                return Optional.empty();
            }
            new ClassReader(bytes).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
        List<Instruction> found = new ArrayList<>();
        for (MethodNode method : node.methods) {
            if (method.name.equals(name) && method.desc.equals(descriptor)) {
                for (AbstractInsnNode next : method.instructions) {
                    if (next.getOpcode() >= 0) {
                        found.add(instruction(next));
                    }
                }
            }
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(new MethodCode(found));
    }

    private static Instruction instruction(AbstractInsnNode node) {
        return new Instruction(
                node.getOpcode(),
                node instanceof InvokeDynamicInsnNode call ? call.bsm.getOwner() : "",
                node instanceof FieldInsnNode field ? field.name : "",
                node instanceof VarInsnNode access ? access.var : -1);
    }
}
