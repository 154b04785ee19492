package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.TemplateClass;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Gives a generated class of this package a static final field for each function that it calls, so that the JIT inlines
 * them. Confined to one thread.
 */
final class ConstantFieldsCode {
    private final String owner;
    private final Type type;
    private final List<Object> values = new ArrayList<>();

    /** @param owner the internal name of the generated class */
    ConstantFieldsCode(String owner, Class<?> type) {
        this.owner = owner;
        this.type = Type.getType(type);
    }

    /** Leaves a value on the stack. */
    void push(MethodVisitor method, Object value) {
        if (!values.contains(value)) {
            values.add(value);
        }
        method.visitFieldInsn(Opcodes.GETSTATIC, owner, field(values.indexOf(value)), type.getDescriptor());
    }

    private static String field(int index) {
        return "constant" + index;
    }

    /** Adds the fields and a constructor to the class, defines it, and returns an instance. */
    Object instance(ClassWriter writer, String superclass) {
        MethodVisitor constructor = writer.visitMethod(0, "<init>", "()V", null, null);
        constructor.visitVarInsn(Opcodes.ALOAD, 0);
        constructor.visitMethodInsn(Opcodes.INVOKESPECIAL, superclass, "<init>", "()V", false);
        end(constructor);
        addFields(writer);
        return TemplateClass.instance(MethodHandles.lookup(), writer.toByteArray(), List.copyOf(values));
    }

    private void addFields(ClassWriter writer) {
        MethodVisitor method = writer.visitMethod(Opcodes.ACC_STATIC, "<clinit>", "()V", null, null);
        String lookup = Type.getDescriptor(MethodHandles.Lookup.class);
        for (int index = 0; index < values.size(); index++) {
            writer.visitField(Opcodes.ACC_STATIC | Opcodes.ACC_FINAL, field(index), type.getDescriptor(), null, null);
            method.visitMethodInsn(
                    Opcodes.INVOKESTATIC, Type.getInternalName(MethodHandles.class), "lookup", "()" + lookup, false);
            method.visitLdcInsn(index);
            method.visitLdcInsn(type);
            method.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    Type.getInternalName(TemplateClass.class),
                    "constant",
                    "(" + lookup + "ILjava/lang/Class;)Ljava/lang/Object;",
                    false);
            method.visitFieldInsn(Opcodes.PUTSTATIC, owner, field(index), type.getDescriptor());
        }
        end(method);
    }

    private static void end(MethodVisitor method) {
        method.visitInsn(Opcodes.RETURN);
        method.visitMaxs(0, 0);
        method.visitEnd();
    }
}
