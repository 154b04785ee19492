package io.evenkeel.internal.codegen;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.RecordCode;
import io.evenkeel.internal.codec.RecordShape;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Calls the canonical constructor of a record class without boxing. Each record class has its own factory class, in
 * which the constructor is a constant. Stateless.
 */
public abstract class RecordFactory {

    private static final MethodType MAKE =
            MethodType.methodType(Object.class, long[].class, double[].class, Object[].class);

    /** Stored with each record class, so that the factory is unloaded with it. */
    private static final ClassValue<RecordFactory> KNOWN = new ClassValue<>() {
        @Override
        protected RecordFactory computeValue(Class<?> type) {
            return generate(type);
        }
    };

    protected RecordFactory() {}

    /**
     * Returns the factory of a record class.
     *
     * @throws EngineException if the class's module does not open its constructor
     */
    public static RecordFactory of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** A record whose module exports its package without opening it has no shape, but its constructor can be called. */
    private static RecordFactory generate(Class<?> type) {
        RecordShape shape = RecordShape.isPlain(type) ? RecordShape.of(type) : null;
        RecordCode generated = new RecordCode(RecordFactory.class, shape == null ? List.of() : List.of(shape));
        generated.method("make", MAKE, method -> {
            if (shape != null) {
                generated.makeRecord(method, shape, (code, i) -> load(code, i, RecordCode.argument(shape, i)));
            } else {
                MethodHandle constructor = constructorOf(type);
                MethodType erased = constructor.type().erase();
                generated.invoke(method, constructor.asType(erased), () -> {
                    for (int i = 0; i < erased.parameterCount(); i++) {
                        load(method, i, erased.parameterType(i));
                    }
                });
            }
            method.visitInsn(Opcodes.ARETURN);
        });
        return (RecordFactory) generated.instance();
    }

    private static MethodHandle constructorOf(Class<?> type) {
        Class<?>[] types = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return MethodHandles.lookup().unreflectConstructor(constructor).asFixedArity();
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "records of " + type.getName() + " can't be created: " + e, e);
        }
    }

    private static void load(MethodVisitor code, int component, Class<?> type) {
        int array = !type.isPrimitive() ? 2 : isDecimal(type) ? 1 : 0;
        code.visitVarInsn(Opcodes.ALOAD, 1 + array);
        code.visitIntInsn(Opcodes.SIPUSH, component);
        code.visitInsn(Type.getType(MAKE.parameterType(array).componentType()).getOpcode(Opcodes.IALOAD));
        if (!type.isPrimitive()) {
            code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(type));
        } else if (type != long.class && type != double.class) {
            code.visitInsn(type == float.class ? Opcodes.D2F : Opcodes.L2I);
        }
    }

    /** Returns whether a component is passed in the array of doubles. */
    public static boolean isDecimal(Class<?> component) {
        return component == double.class || component == float.class;
    }

    /**
     * Creates a record, and throws what its constructor throws. Each component is read at its index from one of the
     * three arrays. Characters and booleans are passed as integers.
     */
    public abstract Object make(long[] integers, double[] decimals, @Nullable Object[] objects) throws Throwable;
}
