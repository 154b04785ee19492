package io.evenkeel.internal.lambda;

import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.util.Optional;

/** Describes serialisable lambdas and method references. Stateless. */
public final class SerializedLambdas {

    /** Every task describes each of its functions several times, and the reflective lookup costs more than the call. */
    private static final ClassValue<Optional<Method>> WRITE_REPLACE = new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> type) {
            try {
                Method method = type.getDeclaredMethod("writeReplace");
                method.setAccessible(true);
                return Optional.of(method);
            } catch (NoSuchMethodException | InaccessibleObjectException | SecurityException e) {
                return Optional.empty();
            }
        }
    };

    private SerializedLambdas() {}

    /** Returns the implementation and the captured values of a lambda; empty for any other object. */
    public static Optional<SerializedLambda> of(Object function) {
        Class<?> type = function.getClass();
        if (!type.isHidden() || !type.isSynthetic()) {
            return Optional.empty();
        }
        Optional<Method> writeReplace = WRITE_REPLACE.get(type);
        try {
            return writeReplace.isPresent() && writeReplace.get().invoke(function) instanceof SerializedLambda lambda
                    ? Optional.of(lambda)
                    : Optional.empty();
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    /** Returns whether a function is a lambda that a class has created, which is therefore initialised. */
    public static boolean isCreatedBy(Object function, Class<?> type) {
        return of(function)
                .filter(lambda -> lambda.getCapturingClass().replace('/', '.').equals(type.getName()))
                .isPresent();
    }
}
