package io.evenkeel.dataset;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.ScalarType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Example inputs for a pure function, whose result shows which classes it returns. Stateless. */
final class ExampleValues {

    private ExampleValues() {}

    /** Returns a single value of a class; null if there is no example of it. */
    static @Nullable Object scalar(Class<?> type) {
        return ScalarType.of(type).map(scalar -> example(scalar, type)).orElse(null);
    }

    private static @Nullable Object example(ScalarType scalar, Class<?> type) {
        return switch (scalar) {
            case BOOLEAN -> true;
            case BYTE -> (byte) 1;
            case SHORT -> (short) 1;
            case INT -> 1;
            case LONG -> 1L;
            case FLOAT -> 1f;
            case DOUBLE -> 1d;
            case BIG_INTEGER -> BigInteger.ONE;
            case BIG_DECIMAL -> BigDecimal.ONE;
            case CHARACTER -> '1';
            case STRING -> "1";
            case ENUM -> type.getEnumConstants().length > 0 ? type.getEnumConstants()[0] : null;
            case BYTES -> new byte[] {'1'};
            case UUID -> new UUID(0, 0);
            case LOCAL_DATE -> LocalDate.EPOCH;
            case LOCAL_TIME -> LocalTime.NOON;
            case LOCAL_DATE_TIME -> LocalDate.EPOCH.atStartOfDay();
            case INSTANT -> Instant.EPOCH;
            case OFFSET_DATE_TIME -> Instant.EPOCH.atOffset(ZoneOffset.UTC);
            case ZONED_DATE_TIME -> Instant.EPOCH.atZone(ZoneOffset.UTC);
            case OFFSET_TIME -> LocalTime.NOON.atOffset(ZoneOffset.UTC);
            case YEAR -> Year.of(1970);
            case YEAR_MONTH -> YearMonth.of(1970, 1);
            case MONTH_DAY -> MonthDay.of(1, 1);
            case DURATION -> Duration.ofSeconds(1);
        };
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
