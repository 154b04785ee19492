package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Record constructors for decoding. A record can only be rebuilt by its canonical constructor, which runs again on components
 * that it has already processed. That is harmless if it validates or normalizes them, but one that scales a number or draws an
 * id would change the value in every shuffle. Stateless.
 */
final class RecordConstructors {

    private RecordConstructors() {}

    /** Whether values of this class are immutable, refer to nothing of the application, and compare by content. */
    static boolean isScalar(Class<?> type) {
        return type.isPrimitive()
                || MethodType.methodType(type).hasWrappers()
                || type.isEnum()
                || type == String.class
                || type == UUID.class
                || type == BigDecimal.class
                || type == BigInteger.class
                || type.getPackageName().equals("java.time");
    }

    /** The canonical constructor, failing if it changes a scalar component, followed by the record's {@code readResolve}. */
    static MethodHandle checked(RecordShape shape) {
        MethodHandle constructor = unchanging(shape);
        Class<?> type = shape.type();
        if (!Serializable.class.isAssignableFrom(type) || !ClassTraits.has(type, "readResolve")) {
            return constructor;
        }
        try {
            Method resolve = type.getDeclaredMethod("readResolve");
            resolve.setAccessible(true);
            Class<?> result = constructor.type().returnType();
            return MethodHandles.filterReturnValue(
                    constructor,
                    MethodHandles.lookup().unreflect(resolve).asType(MethodType.methodType(result, result)));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("readResolve of " + type.getName(), e);
        }
    }

    private static MethodHandle unchanging(RecordShape shape) {
        MethodHandle constructor = shape.constructor();
        if (shape.compilersConstructor() || shape.components().isEmpty()) {
            return constructor;
        }
        // (record, components...) -> record, with one check folded in for each scalar component
        MethodType type = constructor.type().insertParameterTypes(0, Object.class);
        MethodHandle checks = MethodHandles.dropArguments(
                MethodHandles.identity(Object.class), 1, constructor.type().parameterList());
        for (int i = 0; i < shape.components().size(); i++) {
            RecordShape.Component component = shape.components().get(i);
            if (isScalar(component.type())) {
                String name = shape.type().getRecordComponents()[i].getName();
                Class<?> compared =
                        component.type() == long.class || component.type() == int.class ? long.class : Object.class;
                MethodHandle check = MethodHandles.insertArguments(check(compared), 0, shape.type(), name);
                MethodHandle getter = component.getter().asType(MethodType.methodType(compared, Object.class));
                check = MethodHandles.filterArguments(check, 0, getter)
                        .asType(MethodType.methodType(void.class, Object.class, component.type()));
                checks = MethodHandles.foldArguments(
                        checks, MethodHandles.permuteArguments(check, type.changeReturnType(void.class), 0, i + 1));
            }
        }
        return MethodHandles.foldArguments(checks, constructor);
    }

    private static MethodHandle check(Class<?> compared) {
        try {
            return MethodHandles.lookup()
                    .findStatic(
                            RecordConstructors.class,
                            "requireUnchanged",
                            MethodType.methodType(void.class, Class.class, String.class, compared, compared));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("requireUnchanged", e);
        }
    }

    static void requireUnchanged(Class<?> type, String component, long built, long written) {
        if (built != written) {
            requireUnchanged(type, component, (Object) built, (Object) written);
        }
    }

    static void requireUnchanged(Class<?> type, String component, @Nullable Object built, @Nullable Object written) {
        if (!Objects.equals(built, written)) {
            throw new EngineException(
                    ErrorCode.VALUE_NOT_SERIALIZABLE,
                    "the constructor of record " + type.getName() + " changes component " + component + " from "
                            + written + " to " + built + " when the record is decoded; move the conversion to a static"
                            + " factory method");
        }
    }
}
