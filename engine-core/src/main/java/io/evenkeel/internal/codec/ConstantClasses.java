package io.evenkeel.internal.codec;

import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Classes of the JDK whose instances are immutable, which functions may hold and share. Stateless. */
public final class ConstantClasses {

    private static final Set<Class<?>> VALUES = Set.of(
            String.class,
            Boolean.class,
            Byte.class,
            Short.class,
            Character.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            UUID.class,
            URI.class,
            Duration.class,
            Instant.class,
            LocalDate.class,
            LocalDateTime.class,
            LocalTime.class,
            MonthDay.class,
            OffsetDateTime.class,
            Period.class,
            Year.class,
            YearMonth.class,
            ZonedDateTime.class);

    private static final Set<Class<?>> HOLDERS = Set.of(
            List.of().getClass(),
            List.of(0).getClass(),
            Set.of().getClass(),
            Set.of(0).getClass(),
            Map.of().getClass(),
            Map.of(0, 0).getClass());

    private static final Set<Class<?>> PLAIN_TABLES = Set.of(
            HashMap.class,
            LinkedHashMap.class,
            HashSet.class,
            LinkedHashSet.class,
            ArrayList.class,
            Arrays.asList().getClass());

    private ConstantClasses() {}

    /** Returns whether instances of the class are deeply immutable. */
    public static boolean isValue(Class<?> type) {
        return VALUES.contains(type);
    }

    /** Returns whether the class is a {@linkplain #isValue value} or an enum. The class of a constant with a body is neither. */
    public static boolean isValueOrEnum(Class<?> type) {
        return type.isEnum() || isValue(type);
    }

    /** Returns whether it is one of the engine's immutable classes for rows with a run-time schema. */
    public static boolean isRowOrSchema(Class<?> type) {
        return type == Row.class || type == Schema.class || type == ColumnType.class;
    }

    /** Returns whether instances of the class always hold the same objects, which may themselves be mutable. */
    public static boolean isHolder(Class<?> type) {
        return HOLDERS.contains(type) || LookupTable.class.isAssignableFrom(type);
    }

    /** Returns whether it is a mutable map, set or list whose lookups call only methods of their argument. */
    public static boolean isPlainTable(Class<?> type) {
        return PLAIN_TABLES.contains(type);
    }

    /** Returns whether a holder comes from {@code Stream.toList}, whose class {@code List.of} uses too but without nulls. */
    public static boolean acceptsNull(Object holder) {
        return CollectionKind.of(holder) == CollectionKind.STREAM_LIST;
    }
}
