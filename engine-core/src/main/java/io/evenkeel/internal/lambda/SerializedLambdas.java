package io.evenkeel.internal.lambda;

import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.util.Optional;

/** Describes serialisable lambdas and method references. Stateless. */
public final class SerializedLambdas {

    private SerializedLambdas() {}

    /** Returns the implementation and the captured values of a lambda; empty for any other object. */
    public static Optional<SerializedLambda> of(Object function) {
        Class<?> type = function.getClass();
        if (!type.isHidden() || !type.isSynthetic()) {
            return Optional.empty();
        }
        try {
            Method writeReplace = type.getDeclaredMethod("writeReplace");
            writeReplace.setAccessible(true);
            return writeReplace.invoke(function) instanceof SerializedLambda lambda
                    ? Optional.of(lambda)
                    : Optional.empty();
        } catch (ReflectiveOperationException | InaccessibleObjectException | SecurityException e) {
            return Optional.empty();
        }
    }
}
