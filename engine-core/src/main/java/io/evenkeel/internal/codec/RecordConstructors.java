package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Record constructors for decoding. A record can only be rebuilt by its canonical constructor, which runs again on
 * components that it has already processed. That is harmless if it validates or normalizes them, but one that scales a
 * number or generates an id would change the value in every shuffle. Such a record is rejected, but not when it is read
 * from a file: earlier releases wrote it, and the class may have gained a normalization since. Stateless.
 */
final class RecordConstructors {

    private static final ClassValue<MethodHandle> CHECKED = new ClassValue<>() {
        @Override
        protected MethodHandle computeValue(Class<?> type) {
            return reporting(RecordShape.of(type), change -> {
                throw new EngineException(ErrorCode.VALUE_NOT_SERIALIZABLE, change);
            });
        }
    };

    private static final ClassValue<MethodHandle> SPREADING = new ClassValue<>() {
        @Override
        protected MethodHandle computeValue(Class<?> type) {
            MethodHandle checked = CHECKED.get(type).asFixedArity();
            return checked.asType(checked.type().generic())
                    .asSpreader(Object[].class, checked.type().parameterCount());
        }
    };

    private RecordConstructors() {}

    /** Returns whether values of this class are immutable, refer to no application object, and compare by content. */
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

    /**
     * Returns the canonical constructor, failing if it changes a scalar component, followed by the record's
     * {@code readResolve}.
     */
    static MethodHandle checked(RecordShape shape) {
        return CHECKED.get(shape.type());
    }

    /** Returns {@link #checked} as a handle from an {@code Object[]} of the components to an {@code Object}. */
    static MethodHandle spreading(RecordShape shape) {
        return SPREADING.get(shape.type());
    }

    /** Returns the constructor for stored records: it accepts changes, and warns about the first. */
    static MethodHandle lenient(RecordShape shape) {
        AtomicBoolean hasWarned = new AtomicBoolean();
        return reporting(shape, change -> {
            if (!hasWarned.getAndSet(true)) {
                LoggerFactory.getLogger(RecordConstructors.class)
                        .warn("stored rows are not read as they were written: {}", change);
            }
        });
    }

    /** Returns a handle that takes a record, and fails as {@link #checked} would when the record is decoded. */
    static MethodHandle trial(RecordShape shape) {
        MethodHandle[] getters =
                shape.components().stream().map(RecordShape.Component::getter).toArray(MethodHandle[]::new);
        MethodType erased = shape.constructor().type().erase().changeReturnType(void.class);
        return MethodHandles.permuteArguments(
                MethodHandles.filterArguments(checked(shape).asType(erased), 0, getters),
                MethodType.methodType(void.class, Object.class),
                new int[getters.length]);
    }

    private static MethodHandle reporting(RecordShape shape, Consumer<String> onChange) {
        return resolving(shape.type(), comparing(shape, onChange));
    }

    /** Returns a handle that passes the result of another one to the {@code readResolve} of a class, if it has one. */
    static MethodHandle resolving(Class<?> type, MethodHandle constructor) {
        if (!ClassTraits.resolvesOnRead(type)) {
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

    private static MethodHandle comparing(RecordShape shape, Consumer<String> onChange) {
        MethodHandle constructor = shape.constructor();
        if (shape.hasPlainConstructor() || shape.components().isEmpty() || GeneratedMembers.keepsScalars(shape)) {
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
                MethodHandle check = MethodHandles.insertArguments(check(compared), 0, onChange, shape.type(), name);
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
                            "compare",
                            MethodType.methodType(
                                    void.class, Consumer.class, Class.class, String.class, compared, compared));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("compare", e);
        }
    }

    static void compare(Consumer<String> onChange, Class<?> type, String component, long built, long written) {
        if (built != written) {
            compare(onChange, type, component, (Object) built, (Object) written);
        }
    }

    static void compare(
            Consumer<String> onChange,
            Class<?> type,
            String component,
            @Nullable Object built,
            @Nullable Object written) {
        if (!Objects.equals(built, written)) {
            onChange.accept("the constructor of record " + type.getName() + " changes component " + component + " from "
                    + written + " to " + built + " when the record is decoded; move the conversion to a static"
                    + " factory method");
        }
    }
}
