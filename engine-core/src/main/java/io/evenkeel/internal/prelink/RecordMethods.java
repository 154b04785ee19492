package io.evenkeel.internal.prelink;

import io.evenkeel.internal.codec.Prelinked;
import java.util.Arrays;
import java.util.List;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Writes {@code equals} and {@code hashCode} of a record, with the results of {@code ObjectMethods}. Stateless. */
final class RecordMethods {

    private static final String OBJECTS = "java/util/Objects";

    /** The bootstrap arguments are the class, the names of the components, and then their getters. */
    private static final int FIRST_GETTER = 2;

    private RecordMethods() {}

    /** {@code toString} is left to the JVM, as jobs rarely call it. */
    static boolean isEqualsOrHashCode(InvokeDynamicInsnNode site) {
        return site.bsm.getOwner().equals("java/lang/runtime/ObjectMethods")
                && (site.name.equals("equals") || site.name.equals("hashCode"));
    }

    /** Adds a static method to the record, and returns the instruction that replaces the call site. */
    static AbstractInsnNode add(ClassNode record, InvokeDynamicInsnNode site) {
        String name = site.name + Prelinked.RECORD_METHOD_SUFFIX;
        int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
        MethodVisitor code = record.visitMethod(access, name, site.desc, null, null);
        List<Handle> fields = Arrays.stream(site.bsmArgs)
                .skip(FIRST_GETTER)
                .map(Handle.class::cast)
                .toList();
        if (site.name.equals("equals")) {
            writeEquals(code, record.name, fields);
        } else {
            writeHashCode(code, fields);
        }
        return new MethodInsnNode(Opcodes.INVOKESTATIC, record.name, name, site.desc);
    }

    private static void writeEquals(MethodVisitor code, String record, List<Handle> fields) {
        Label equal = new Label();
        Label different = new Label();
        code.visitVarInsn(Opcodes.ALOAD, 0);
        code.visitVarInsn(Opcodes.ALOAD, 1);
        code.visitJumpInsn(Opcodes.IF_ACMPEQ, equal);
        code.visitVarInsn(Opcodes.ALOAD, 1);
        code.visitTypeInsn(Opcodes.INSTANCEOF, record);
        code.visitJumpInsn(Opcodes.IFEQ, different);
        for (Handle field : fields) {
            code.visitVarInsn(Opcodes.ALOAD, 0);
            read(code, field);
            code.visitVarInsn(Opcodes.ALOAD, 1);
            code.visitTypeInsn(Opcodes.CHECKCAST, record);
            read(code, field);
            jumpIfDifferent(code, Type.getType(field.getDesc()), different);
        }
        writeExit(code, equal, Opcodes.ICONST_1);
        writeExit(code, different, Opcodes.ICONST_0);
    }

    private static void jumpIfDifferent(MethodVisitor code, Type type, Label different) {
        if (Conversions.isPrimitive(type)) {
            callBox(code, type, "compare", Type.getMethodDescriptor(Type.INT_TYPE, type, type));
            code.visitJumpInsn(Opcodes.IFNE, different);
        } else {
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC, OBJECTS, "equals", "(Ljava/lang/Object;Ljava/lang/Object;)Z", false);
            code.visitJumpInsn(Opcodes.IFEQ, different);
        }
    }

    private static void writeExit(MethodVisitor code, Label label, int constant) {
        code.visitLabel(label);
        code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        code.visitInsn(constant);
        code.visitInsn(Opcodes.IRETURN);
    }

    private static void writeHashCode(MethodVisitor code, List<Handle> fields) {
        code.visitInsn(Opcodes.ICONST_0);
        for (Handle field : fields) {
            code.visitIntInsn(Opcodes.BIPUSH, 31);
            code.visitInsn(Opcodes.IMUL);
            code.visitVarInsn(Opcodes.ALOAD, 0);
            read(code, field);
            Type type = Type.getType(field.getDesc());
            if (Conversions.isPrimitive(type)) {
                callBox(code, type, "hashCode", Type.getMethodDescriptor(Type.INT_TYPE, type));
            } else {
                code.visitMethodInsn(Opcodes.INVOKESTATIC, OBJECTS, "hashCode", "(Ljava/lang/Object;)I", false);
            }
            code.visitInsn(Opcodes.IADD);
        }
        code.visitInsn(Opcodes.IRETURN);
    }

    private static void read(MethodVisitor code, Handle field) {
        code.visitFieldInsn(Opcodes.GETFIELD, field.getOwner(), field.getName(), field.getDesc());
    }

    private static void callBox(MethodVisitor code, Type primitive, String name, String descriptor) {
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC, Conversions.boxOf(primitive).getInternalName(), name, descriptor, false);
    }
}
