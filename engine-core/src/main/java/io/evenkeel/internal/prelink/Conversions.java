package io.evenkeel.internal.prelink;

import java.util.Map;
import java.util.Objects;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The adaptations of arguments and results that {@code LambdaMetafactory} specifies. Stateless. */
final class Conversions {

    private static final Map<Type, Type> BOXES = Map.of(
            Type.BOOLEAN_TYPE, Type.getType(Boolean.class),
            Type.CHAR_TYPE, Type.getType(Character.class),
            Type.BYTE_TYPE, Type.getType(Byte.class),
            Type.SHORT_TYPE, Type.getType(Short.class),
            Type.INT_TYPE, Type.getType(Integer.class),
            Type.LONG_TYPE, Type.getType(Long.class),
            Type.FLOAT_TYPE, Type.getType(Float.class),
            Type.DOUBLE_TYPE, Type.getType(Double.class));

    private Conversions() {}

    static boolean isPrimitive(Type type) {
        return BOXES.containsKey(type);
    }

    static Type boxOf(Type primitive) {
        return Objects.requireNonNull(BOXES.get(primitive));
    }

    /** Emits the code that converts the value on top of the stack, or drops it if the target is {@code void}. */
    static void convert(MethodVisitor code, Type from, Type to) {
        if (from.equals(to)) {
            return;
        }
        if (to.getSort() == Type.VOID) {
            code.visitInsn(from.getSize() == 2 ? Opcodes.POP2 : Opcodes.POP);
        } else if (isPrimitive(from) && isPrimitive(to)) {
            widen(code, from, to);
        } else if (isPrimitive(from)) {
            Type box = boxOf(from);
            String descriptor = Type.getMethodDescriptor(box, from);
            code.visitMethodInsn(Opcodes.INVOKESTATIC, box.getInternalName(), "valueOf", descriptor, false);
        } else if (isPrimitive(to)) {
            unbox(code, from, to);
        } else if (!to.equals(Type.getType(Object.class))) {
            code.visitTypeInsn(Opcodes.CHECKCAST, to.getInternalName());
        }
    }

    private static void unbox(MethodVisitor code, Type from, Type to) {
        Type primitive = from.equals(boxOf(Type.CHAR_TYPE)) ? Type.CHAR_TYPE : to;
        boolean isNumber = primitive.getSort() != Type.BOOLEAN && primitive.getSort() != Type.CHAR;
        Type owner = isNumber ? Type.getType(Number.class) : boxOf(primitive);
        convert(code, from, owner);
        String getter = primitive.getClassName() + "Value";
        code.visitMethodInsn(
                Opcodes.INVOKEVIRTUAL, owner.getInternalName(), getter, Type.getMethodDescriptor(primitive), false);
        convert(code, primitive, to);
    }

    /** The types narrower than {@code int} are an {@code int} on the stack. */
    private static void widen(MethodVisitor code, Type from, Type to) {
        boolean isLong = from.getSort() == Type.LONG;
        if (to.getSort() == Type.LONG) {
            code.visitInsn(Opcodes.I2L);
        } else if (to.getSort() == Type.FLOAT) {
            code.visitInsn(isLong ? Opcodes.L2F : Opcodes.I2F);
        } else if (to.getSort() == Type.DOUBLE && from.getSort() == Type.FLOAT) {
            code.visitInsn(Opcodes.F2D);
        } else if (to.getSort() == Type.DOUBLE) {
            code.visitInsn(isLong ? Opcodes.L2D : Opcodes.I2D);
        }
    }
}
