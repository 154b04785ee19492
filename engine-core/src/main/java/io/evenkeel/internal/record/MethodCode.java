package io.evenkeel.internal.record;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Reads the bytecode of the constructors and accessors of row classes. Stateless. */
final class MethodCode {

    /** A class with many properties is read several times for each. */
    private static final ClassValue<Optional<ClassReader>> FILES = new ClassValue<>() {
        @Override
        protected Optional<ClassReader> computeValue(Class<?> type) {
            try (InputStream file = type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")) {
                return file == null ? Optional.empty() : Optional.of(new ClassReader(file));
            } catch (IOException | IllegalArgumentException e) {
                return Optional.empty();
            }
        }
    };

    private MethodCode() {}

    /** Passes the instructions of a method to a visitor; false if the class file cannot be read. */
    static boolean visit(Class<?> type, String name, String descriptor, MethodVisitor visitor) {
        ClassVisitor methods = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access, String ownName, String ownDescriptor, String signature, String[] exceptions) {
                return ownName.equals(name) && ownDescriptor.equals(descriptor) ? visitor : null;
            }
        };
        Optional<ClassReader> file = FILES.get(type);
        try {
            file.ifPresent(reader -> reader.accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES));
            return file.isPresent();
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return false;
        }
    }

    /** Returns whether a getter loads a field of its object, of its own result type, and does nothing but return it. */
    static boolean onlyReturns(Method getter, String field) {
        AbstractInsnNode[] code = instructions(getter);
        return code.length == 3
                && code[0] instanceof VarInsnNode
                && code[1] instanceof FieldInsnNode load
                && load.getOpcode() == Opcodes.GETFIELD
                && load.name.equals(field)
                && load.desc.equals(Type.getDescriptor(getter.getReturnType()));
    }

    private static AbstractInsnNode[] instructions(Method method) {
        MethodNode node = new MethodNode();
        return visit(method.getDeclaringClass(), method.getName(), Type.getMethodDescriptor(method), node)
                ? node.instructions.toArray()
                : new AbstractInsnNode[0];
    }

    /** Returns whether a method uses one field, computes nothing, and calls nothing but null checks. */
    static boolean onlyAccesses(Method method, String field) {
        return onlyAccesses(method, field, true);
    }

    /** Returns whether a getter returns a field as it is, and not a value that it chooses by it, such as {@code !field}. */
    static boolean returnsField(Method getter, String field) {
        return onlyAccesses(getter, field, false);
    }

    /** Returns whether a setter stores its argument in a field and does nothing else, except that it may return its object. */
    static boolean onlyAssigns(Method setter, Field field) {
        AbstractInsnNode[] code = instructions(setter);
        return (code.length == 4 || (code.length == 5 && code[3] instanceof VarInsnNode))
                && code[0] instanceof VarInsnNode owner
                && owner.var == 0
                && code[1] instanceof VarInsnNode argument
                && argument.var == 1
                && code[2] instanceof FieldInsnNode store
                && store.getOpcode() == Opcodes.PUTFIELD
                && store.name.equals(field.getName())
                && store.owner.equals(Type.getInternalName(field.getDeclaringClass()));
    }

    private static boolean onlyAccesses(Method method, String field, boolean mayBranch) {
        Set<String> used = new HashSet<>();
        MethodVisitor uses = new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitInsn(int opcode) {
                if (opcode >= Opcodes.IADD && opcode <= Opcodes.I2S) {
                    used.add("<arithmetic>");
                }
            }

            @Override
            public void visitJumpInsn(int opcode, Label target) {
                if (!mayBranch) {
                    used.add("<branch>");
                }
            }

            @Override
            public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
                used.add(name + descriptor);
            }

            @Override
            public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
                used.add(name);
            }

            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                if (!name.equals("requireNonNull") && !owner.equals("kotlin/jvm/internal/Intrinsics")) {
                    used.add(name + descriptor);
                }
            }
        };
        return visit(method.getDeclaringClass(), method.getName(), Type.getMethodDescriptor(method), uses)
                && used.equals(Set.of(field));
    }
}
