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
 * Calls the canonical constructor of a record class without a box around numbers. Each record class has a factory class of
 * its own, to which the constructor is a constant. Stateless.
 */
public abstract class RecordFactory {

    private static final MethodType MAKE =
            MethodType.methodType(Object.class, long[].class, double[].class, Object[].class);

    /** Kept with each record class, so that its factory goes when it goes. */
    private static final ClassValue<RecordFactory> KNOWN = new ClassValue<>() {
        @Override
        protected RecordFactory computeValue(Class<?> type) {
            return TemplateClass.instance(MethodHandles.lookup(), Template.class, List.of(maker(type)));
        }
    };

    RecordFactory() {}

    /**
     * The factory of a record class.
     *
     * @throws EngineException if the class's module does not let its constructor be called
     */
    public static RecordFactory of(Class<?> type) {
        return KNOWN.get(type);
    }

    private static MethodHandle maker(Class<?> type) {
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
                    ErrorCode.INVALID_ARGUMENT, "records of " + type.getName() + " can't be made: " + e, e);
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

    /** Whether a component's value is looked for among the decimals. */
    public static boolean isDecimal(Class<?> component) {
        return component == double.class || component == float.class;
    }

    /**
     * Makes a record. Each component has the same place in all three arrays, and its value stands in one of them: decimals,
     * objects, or whole numbers, with characters by their code and {@code true} as 1. Throws what the constructor throws.
     */
    public abstract Object make(long[] wholes, double[] decimals, @Nullable Object[] objects) throws Throwable;

    /** What each factory class is a copy of. */
    static final class Template extends RecordFactory {

        private static final MethodHandle MAKER = TemplateClass.constant(MethodHandles.lookup(), 0, MethodHandle.class);

        @Override
        public Object make(long[] wholes, double[] decimals, @Nullable Object[] objects) throws Throwable {
            return (Object) MAKER.invokeExact(wholes, decimals, objects);
        }
    }
}
