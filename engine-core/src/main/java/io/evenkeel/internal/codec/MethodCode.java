package io.evenkeel.internal.codec;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The instructions of a method, as its class file has them. Immutable.
 *
 * @param instructions in their order, without labels and lines
 */
public record MethodCode(List<Instruction> instructions) {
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
     * @param owner the class of a field or method, that of the bootstrap method of a dynamic call, or the type of a cast; else empty
     * @param name of a field or method, else empty
     * @param type of a field or method as class files write it, else empty
     * @param variable which one is loaded or stored; below 0 for other instructions
     * @param isTarget whether the code may come to it from elsewhere than from the instruction before
     * @param jump the place of the instruction that it may jump ahead to; below 0 for all others
     */
    public record Instruction(
            int opcode, String owner, String name, String type, int variable, boolean isTarget, int jump) {
        /** One that goes on with the next. */
        public Instruction(int opcode, String owner, String name, String type, int variable, boolean isTarget) {
            this(opcode, owner, name, type, variable, isTarget, -1);
        }
    }

    /** Copies the list. */
    public MethodCode {
        instructions = List.copyOf(instructions);
    }

    /** The class that an instruction names; none if it is not to be had. It is not initialised. */
    public static Optional<Class<?>> named(String owner, @Nullable ClassLoader loader) {
        try {
            return Optional.of(Class.forName(owner.replace('/', '.'), false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }

    /** The code of a method; none if it has none, or its class file can't be found, or is newer than what can be read. */
    public static Optional<MethodCode> of(Class<?> type, String name, String descriptor) {
        return KNOWN.get(type).computeIfAbsent(name + descriptor, unknown -> read(type, name, descriptor));
    }

    private static Optional<MethodCode> read(Class<?> type, String name, String descriptor) {
        String file = type.getName().substring(type.getName().lastIndexOf('.') + 1) + ".class";
        try (InputStream bytes = type.getResourceAsStream(file)) {
            if (bytes == null) {
                return Optional.empty();
            }
            Finding finding = new Finding(name, descriptor);
            new ClassReader(bytes).accept(finding, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            return finding.found.isEmpty() ? Optional.empty() : Optional.of(new MethodCode(finding.found));
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    /** Looks at one method of the class. */
    private static final class Finding extends ClassVisitor {

        private final String name;
        private final String descriptor;
        private final List<Instruction> found = new ArrayList<>();

        Finding(String name, String descriptor) {
            super(Opcodes.ASM9);
            this.name = name;
            this.descriptor = descriptor;
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int access, String of, String type, String signature, String[] exceptions) {
            return of.equals(name) && type.equals(descriptor) ? new Recording(found) : null;
        }
    }

    private static final class Recording extends MethodVisitor {

        private final List<Instruction> found;
        private boolean isTarget;

        /** The places of jumps, by where they lead. */
        private final Map<Label, List<Integer>> jumps = new HashMap<>();

        Recording(List<Instruction> found) {
            super(Opcodes.ASM9);
            this.found = found;
        }

        private void add(int opcode, String owner, String name, String type) {
            add(opcode, owner, name, type, -1);
        }

        private void add(int opcode, String owner, String name, String type, int variable) {
            found.add(new Instruction(opcode, owner, name, type, variable, isTarget));
            isTarget = false;
        }

        @Override
        public void visitLabel(Label label) {
            for (int place : jumps.getOrDefault(label, List.of())) {
                Instruction jump = found.get(place);
                found.set(place, new Instruction(jump.opcode(), "", "", "", -1, jump.isTarget(), found.size()));
            }
            isTarget = true; // labels of lines are left out
        }

        private void add(int opcode) {
            add(opcode, "", "", "");
        }

        @Override
        public void visitInsn(int opcode) {
            add(opcode);
        }

        @Override
        public void visitIntInsn(int opcode, int operand) {
            add(opcode);
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            add(opcode, "", "", "", variable);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            add(opcode, type, "", "");
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String type) {
            add(opcode, owner, name, type);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
            add(opcode, owner, name, type);
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String type, Handle bootstrap, Object... arguments) {
            add(Opcodes.INVOKEDYNAMIC, bootstrap.getOwner(), name, type);
        }

        @Override
        public void visitJumpInsn(int opcode, Label label) {
            jumps.computeIfAbsent(label, unknown -> new ArrayList<>()).add(found.size());
            add(opcode);
        }

        @Override
        public void visitLdcInsn(Object value) {
            add(Opcodes.LDC);
        }

        @Override
        public void visitIincInsn(int variable, int increment) {
            add(Opcodes.IINC, "", "", "", variable);
        }

        @Override
        public void visitTableSwitchInsn(int least, int most, Label other, Label... labels) {
            add(Opcodes.TABLESWITCH);
        }

        @Override
        public void visitLookupSwitchInsn(Label other, int[] keys, Label[] labels) {
            add(Opcodes.LOOKUPSWITCH);
        }

        @Override
        public void visitMultiANewArrayInsn(String type, int dimensions) {
            add(Opcodes.MULTIANEWARRAY, type, "", "");
        }
    }
}
