package io.evenkeel.internal.record;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The types of single values that every format stores. Formats switch over them, so a new one breaks the build until all do. */
public enum ScalarType {
    BOOLEAN(Boolean.class, boolean.class),
    BYTE(Byte.class, byte.class),
    SHORT(Short.class, short.class),
    INT(Integer.class, int.class),
    LONG(Long.class, long.class),
    FLOAT(Float.class, float.class),
    DOUBLE(Double.class, double.class),
    BIG_INTEGER(BigInteger.class),
    BIG_DECIMAL(BigDecimal.class),
    CHARACTER(Character.class, char.class),
    STRING(String.class),
    ENUM(Enum.class),
    BYTES(byte[].class),
    UUID(java.util.UUID.class),
    LOCAL_DATE(LocalDate.class),
    LOCAL_TIME(LocalTime.class),
    LOCAL_DATE_TIME(LocalDateTime.class),
    INSTANT(Instant.class),
    OFFSET_DATE_TIME(OffsetDateTime.class),
    ZONED_DATE_TIME(ZonedDateTime.class),
    OFFSET_TIME(OffsetTime.class),
    YEAR(Year.class),
    YEAR_MONTH(YearMonth.class),
    MONTH_DAY(MonthDay.class),
    DURATION(Duration.class);

    private static final Map<Class<?>, ScalarType> BY_CLASS = Arrays.stream(values())
            .filter(type -> type != ENUM)
            .flatMap(type -> type.classes().stream().map(each -> Map.entry(each, type)))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private final Class<?> boxed;
    private final @Nullable Class<?> primitive;

    ScalarType(Class<?> boxed) {
        this(boxed, null);
    }

    ScalarType(Class<?> boxed, @Nullable Class<?> primitive) {
        this.boxed = boxed;
        this.primitive = primitive;
    }

    /** Returns the type of a class, if it is a scalar one. */
    public static Optional<ScalarType> of(Class<?> type) {
        return type.isEnum() ? Optional.of(ENUM) : Optional.ofNullable(BY_CLASS.get(type));
    }

    /** Returns the classes of this type, the primitive one first. */
    public List<Class<?>> classes() {
        return primitive == null ? List.of(boxed) : List.of(primitive, boxed);
    }
}
