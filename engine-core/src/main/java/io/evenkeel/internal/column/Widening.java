package io.evenkeel.internal.column;

import io.evenkeel.internal.codec.MethodCode.Instruction;
import java.lang.invoke.MethodType;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Follows a number through the instructions that box it, take it out of its box, or widen it: whatever their order, a number
 * becomes what a single assignment would make of it. Stateless.
 */
final class Widening {

    private static final Set<Class<?>> SMALL = Set.of(byte.class, short.class, char.class);
    private static final Set<Class<?>> NUMBERS =
            Set.of(byte.class, short.class, char.class, int.class, long.class, float.class);

    private Widening() {}

    /**
     * What a value is behind an instruction.
     *
     * @param type a primitive type, the class of a box, or {@code Object} for any other object
     * @return null if the instruction does anything else with it
     */
    static @Nullable Class<?> after(Instruction next, Class<?> type) {
        return switch (next.opcode()) {
            case Opcodes.I2L -> to(long.class, type);
            case Opcodes.I2D, Opcodes.L2D, Opcodes.F2D -> to(double.class, type);
            case Opcodes.INVOKESTATIC -> next.name().equals("valueOf") ? boxed(next, type) : null;
            case Opcodes.INVOKEVIRTUAL -> next.name().endsWith("Value") ? unboxed(next, type) : null;
            case Opcodes.CHECKCAST,
                    Opcodes.ARETURN,
                    Opcodes.IRETURN,
                    Opcodes.LRETURN,
                    Opcodes.FRETURN,
                    Opcodes.DRETURN -> type;
            default -> null;
        };
    }

    /** What is given where a type is asked for: a box where that is no primitive one. */
    static @Nullable Class<?> given(Type asked, Class<?> type) {
        Class<?> primitive = primitive(asked);
        return primitive != null ? to(primitive, unbox(type)) : type.isPrimitive() ? box(type) : type;
    }

    private static @Nullable Class<?> to(Class<?> wider, Class<?> type) {
        boolean isWider = type == wider
                || (wider == int.class && SMALL.contains(type))
                || (wider == long.class && (SMALL.contains(type) || type == int.class))
                || (wider == double.class && NUMBERS.contains(type));
        return isWider ? wider : null;
    }

    private static @Nullable Class<?> boxed(Instruction call, Class<?> type) {
        Type[] parameters = Type.getArgumentTypes(call.type());
        Class<?> number = parameters.length == 1 ? primitive(parameters[0]) : null;
        Class<?> widened = number == null ? null : to(number, type);
        return widened != null && call.owner().equals(Type.getInternalName(box(widened))) ? box(widened) : null;
    }

    private static @Nullable Class<?> unboxed(Instruction call, Class<?> type) {
        Class<?> number = primitive(Type.getReturnType(call.type()));
        return number != null && !type.isPrimitive() && call.owner().equals(Type.getInternalName(type))
                ? to(number, unbox(type))
                : null;
    }

    /** The class of the objects that hold numbers of a primitive type. */
    static Class<?> box(Class<?> primitive) {
        return MethodType.methodType(primitive).wrap().returnType();
    }

    /** The primitive type whose numbers a class holds; the class itself for any other. */
    static Class<?> unbox(Class<?> box) {
        return MethodType.methodType(box).unwrap().returnType();
    }

    /** The primitive type that one is; null for others. */
    static @Nullable Class<?> primitive(Type type) {
        return switch (type.getSort()) {
            case Type.BOOLEAN -> boolean.class;
            case Type.CHAR -> char.class;
            case Type.BYTE -> byte.class;
            case Type.SHORT -> short.class;
            case Type.INT -> int.class;
            case Type.FLOAT -> float.class;
            case Type.LONG -> long.class;
            case Type.DOUBLE -> double.class;
            default -> null;
        };
    }
}
