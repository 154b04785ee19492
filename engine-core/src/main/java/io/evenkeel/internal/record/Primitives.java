package io.evenkeel.internal.record;

import java.lang.invoke.MethodType;
import java.util.Set;

/** Relates primitive types to their boxes and to each other. Stateless. */
public final class Primitives {

    private static final Set<Class<?>> BELOW_INT = Set.of(byte.class, short.class, char.class);

    private Primitives() {}

    /** Returns the box of a primitive type, or the class itself. */
    public static Class<?> box(Class<?> type) {
        return type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
    }

    /** Returns the primitive type of a box, or the class itself. */
    public static Class<?> unbox(Class<?> type) {
        return MethodType.methodType(type).unwrap().returnType();
    }

    /** Returns whether this is a widening conversion that gives the same number in one step as in several. */
    public static boolean widens(Class<?> from, Class<?> to) {
        boolean isInt = BELOW_INT.contains(from) || from == int.class;
        return (to == int.class && BELOW_INT.contains(from))
                || (to == long.class && isInt)
                || (to == double.class && (isInt || from == long.class || from == float.class));
    }

    /** Returns the type as which the JVM holds a value on its stack. */
    public static Class<?> onStack(Class<?> type) {
        if (!type.isPrimitive()) {
            return Object.class;
        }
        return type == boolean.class || BELOW_INT.contains(type) ? int.class : type;
    }
}
