package io.evenkeel.dataset;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.PartsRead;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Example inputs for a pure function, whose result shows which classes it returns. Stateless. */
final class ExampleValues {

    private static final Map<Class<?>, Object> SCALARS = Stream.<Object>of(
                    "1",
                    '1',
                    true,
                    (byte) 1,
                    (short) 1,
                    1,
                    1L,
                    1f,
                    1d,
                    BigInteger.ONE,
                    BigDecimal.ONE,
                    LocalDate.EPOCH,
                    LocalTime.NOON,
                    LocalDate.EPOCH.atStartOfDay(),
                    Instant.EPOCH,
                    new UUID(0, 0))
            .collect(Collectors.toUnmodifiableMap(Object::getClass, value -> value));

    private ExampleValues() {}

    /** Returns a single value of a class; null if there is no example of it. */
    static @Nullable Object scalar(Class<?> type) {
        return type.isEnum() && type.getEnumConstants().length > 0
                ? type.getEnumConstants()[0]
                : SCALARS.get(MethodType.methodType(type).wrap().returnType());
    }

    /** Returns a single value, or a record with the components that are read. No user-written constructor runs. */
    static @Nullable Object of(Class<?> type, PartsRead read) {
        if (!RecordShape.isPlain(type)) {
            return scalar(type);
        }
        RecordShape shape = RecordShape.of(type);
        List<String> accessors = PartsRead.accessors(type);
        @Nullable Object[] components = new Object[accessors.size()];
        for (int i = 0; i < components.length; i++) {
            Class<?> declared = shape.components().get(i).type();
            PartsRead part = read.parts().get(accessors.get(i));
            components[i] = part == null ? scalar(declared) : of(declared, part);
        }
        try {
            return shape.constructor().invokeWithArguments(components);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot create a " + type.getName(), e);
        }
    }
}
