package io.evenkeel.internal.codegen;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.TemplateClass;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
            return TemplateClass.instance(MethodHandles.lookup(), Template.class, List.of(assembler(type)));
        }
    };

    RecordFactory() {}

    /**
     * Returns the factory of a record class.
     *
     * @throws EngineException if the class's module does not open its constructor
     */
    public static RecordFactory of(Class<?> type) {
        return KNOWN.get(type);
    }

    private static MethodHandle assembler(Class<?> type) {
        Class<?>[] types = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        MethodHandle record;
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            record = MethodHandles.lookup().unreflectConstructor(constructor);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "records of " + type.getName() + " can't be created: " + e, e);
        }
        int[] arrays = new int[types.length];
        for (int component = types.length - 1; component >= 0; component--) {
            Class<?> wanted = types[component];
            arrays[component] = !wanted.isPrimitive() ? 2 : isDecimal(wanted) ? 1 : 0;
            MethodHandle get = MethodHandles.arrayElementGetter(MAKE.parameterType(arrays[component]));
            get = MethodHandles.insertArguments(get, 1, component);
            record = MethodHandles.filterArguments(
                    record,
                    component,
                    MethodHandles.explicitCastArguments(get, get.type().changeReturnType(wanted)));
        }
        return MethodHandles.permuteArguments(
                record.asType(record.type().changeReturnType(Object.class)), MAKE, arrays);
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

    /** The template of which each factory class is a copy. */
    static final class Template extends RecordFactory {

        private static final MethodHandle ASSEMBLER =
                TemplateClass.constant(MethodHandles.lookup(), 0, MethodHandle.class);

        @Override
        public Object make(long[] integers, double[] decimals, @Nullable Object[] objects) throws Throwable {
            return (Object) ASSEMBLER.invokeExact(integers, decimals, objects);
        }
    }
}
