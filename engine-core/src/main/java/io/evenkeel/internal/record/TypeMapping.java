package io.evenkeel.internal.record;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps a declared Java type to the {@link ValueType} that formats store, and converts values both ways. So formats know nothing of
 * optionals, arrays, sets and the date classes that precede {@code java.time}. Immutable.
 *
 * @param valueClass the declared class, or the one inside an optional
 * @param conversion null if values are stored as they are
 */
public record TypeMapping(
        Class<?> declaredClass,
        Class<?> valueClass,
        ValueType stored,
        @Nullable Conversion conversion) {

    private static final TypeMapping ANY = same(new ValueType.Any());

    /** The conversion of an {@code Optional} whose value is stored as it is. */
    private static final Conversion OPTIONAL =
            new Conversion(value -> ((Optional<?>) value).orElse(null), Optional::of, Optional.empty());

    /** The classes that are stored as another one, except collections and {@code Optional}. */
    private static final Map<Class<?>, TypeMapping> CONVERTED = Stream.of(
                    converted(
                            OptionalInt.class,
                            Integer.class,
                            OptionalInt.empty(),
                            value -> value.isPresent() ? value.getAsInt() : null,
                            OptionalInt::of),
                    converted(
                            OptionalLong.class,
                            Long.class,
                            OptionalLong.empty(),
                            value -> value.isPresent() ? value.getAsLong() : null,
                            OptionalLong::of),
                    converted(
                            OptionalDouble.class,
                            Double.class,
                            OptionalDouble.empty(),
                            value -> value.isPresent() ? value.getAsDouble() : null,
                            OptionalDouble::of),
                    converted(Date.class, Instant.class, null, TypeMapping::instant, Date::from),
                    converted(Timestamp.class, Instant.class, null, Timestamp::toInstant, Timestamp::from),
                    converted(
                            java.sql.Date.class,
                            LocalDate.class,
                            null,
                            java.sql.Date::toLocalDate,
                            java.sql.Date::valueOf),
                    converted(Time.class, LocalTime.class, null, TypeMapping::localTime, TypeMapping::sqlTime))
            .collect(Collectors.toUnmodifiableMap(TypeMapping::declaredClass, mapping -> mapping));

    /**
     * Converts values that are not null.
     *
     * @param absent the declared value for a stored null
     */
    record Conversion(
            Function<Object, @Nullable Object> toStored,
            Function<Object, @Nullable Object> fromStored,
            @Nullable Object absent) {}

    /** Converts a value of the declared type to the stored one. */
    public @Nullable Object toStored(@Nullable Object value) {
        return conversion == null || value == null
                ? value
                : conversion.toStored().apply(value);
    }

    /** Converts a stored value to the declared type. Throws an unchecked exception if that type cannot hold it. */
    public @Nullable Object fromStored(@Nullable Object value) {
        if (conversion == null) {
            return value;
        }
        return value == null ? conversion.absent() : conversion.fromStored().apply(value);
    }

    /** Returns whether values are stored as they are. */
    public boolean isIdentity() {
        return conversion == null;
    }

    /** Returns whether the declared type is an {@code Optional} of values that are stored as they are. */
    public boolean isPlainOptional() {
        return OPTIONAL.equals(conversion);
    }

    /** Returns whether vectors hold other values than the stored ones. They hold the content of a plain {@code Optional}. */
    public boolean isConvertedInVectors() {
        return !isIdentity() && !isPlainOptional();
    }

    /** Returns the class of the content if a field is a {@linkplain #isPlainOptional plain} {@code Optional}. */
    public static Optional<Class<?>> contentOf(Field field) {
        TypeMapping mapping = field.getType() == Optional.class ? of(field.getGenericType()) : ANY;
        return mapping.isPlainOptional() ? Optional.of(mapping.valueClass) : Optional.empty();
    }

    /** Converts a single value without a declared type, such as one in a map or a condition, to its stored form. */
    public static @Nullable Object storedForm(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return storedForm(optional.orElse(null));
        }
        TypeMapping mapping = value == null ? null : CONVERTED.get(value.getClass());
        return mapping == null ? value : mapping.toStored(value);
    }

    /** Returns the classes that are stored as a scalar of another class. */
    public static Set<Class<?>> convertedClasses() {
        return CONVERTED.keySet();
    }

    /** Maps a type whose variables are unknown. */
    public static TypeMapping of(Type type) {
        return of(type, Map.of(), false);
    }

    /**
     * Maps a type.
     *
     * @param variables the arguments of the class that declares it; other variables stand for their bounds
     * @param isMutable whether lists, sets and maps that are read can be modified
     */
    static TypeMapping of(Type type, Map<TypeVariable<?>, TypeMapping> variables, boolean isMutable) {
        if (type instanceof TypeVariable<?> variable) {
            TypeMapping known = variables.get(variable);
            Type bound = variable.getBounds()[0];
            // The arguments of a bound may name the variable itself.
            return known != null
                    ? known
                    : of(
                            bound instanceof ParameterizedType generic ? generic.getRawType() : bound,
                            variables,
                            isMutable);
        } else if (type instanceof WildcardType wildcard) {
            return of(wildcard.getUpperBounds()[0], variables, isMutable);
        } else if (type instanceof GenericArrayType array) {
            return array(of(array.getGenericComponentType(), variables, isMutable));
        } else if (type instanceof ParameterizedType generic) {
            List<TypeMapping> arguments = Arrays.stream(generic.getActualTypeArguments())
                    .map(argument -> of(argument, variables, isMutable))
                    .toList();
            return ofClass((Class<?>) generic.getRawType(), arguments, isMutable);
        }
        return ofClass((Class<?>) type, List.of(), isMutable);
    }

    private static TypeMapping ofClass(Class<?> type, List<TypeMapping> arguments, boolean isMutable) {
        Optional<ScalarType> scalar = ScalarType.of(type);
        TypeMapping converted = CONVERTED.get(type);
        TypeMapping first = arguments.isEmpty() ? ANY : arguments.get(0);
        if (scalar.isPresent()) {
            return same(new ValueType.Scalar(type, scalar.get()));
        } else if (converted != null) {
            return converted;
        } else if (type == Object.class) {
            return ANY;
        } else if (type.isArray()) {
            return array(ofClass(type.componentType(), List.of(), isMutable));
        } else if (type == Optional.class) {
            return new TypeMapping(
                    type,
                    first.valueClass,
                    first.stored,
                    first.isIdentity()
                            ? OPTIONAL
                            : new Conversion(
                                    value -> first.toStored(((Optional<?>) value).orElse(null)),
                                    value -> Optional.ofNullable(first.fromStored(value)),
                                    Optional.empty()));
        } else if (RowClass.isRowClass(type)) {
            return same(new ValueType.Row(type, bind(type, arguments)));
        }
        return CollectionMappings.ofCollection(type, first, isMutable)
                .or(() ->
                        CollectionMappings.ofMap(type, first, arguments.size() < 2 ? ANY : arguments.get(1), isMutable))
                .orElseGet(() -> same(new ValueType.Other(type)));
    }

    /** Pairs the type parameters of a class with arguments, of which a raw type has none. */
    static Map<TypeVariable<?>, TypeMapping> bind(Class<?> type, List<TypeMapping> arguments) {
        Map<TypeVariable<?>, TypeMapping> bound = new HashMap<>();
        for (int i = 0; i < arguments.size(); i++) {
            bound.put(type.getTypeParameters()[i], arguments.get(i));
        }
        return Map.copyOf(bound);
    }

    private static TypeMapping array(TypeMapping element) {
        Class<?> type = element.declaredClass.arrayType();
        Function<Object, @Nullable Object> toList = array -> {
            List<@Nullable Object> list = new ArrayList<>(Array.getLength(array));
            for (int i = 0; i < Array.getLength(array); i++) {
                list.add(element.toStored(ArrayElements.get(array, i)));
            }
            return list;
        };
        Function<Object, @Nullable Object> toArray = stored -> {
            List<?> list = (List<?>) stored;
            Object array = Array.newInstance(element.declaredClass, list.size());
            for (int i = 0; i < list.size(); i++) {
                if (list.get(i) == null && element.declaredClass.isPrimitive()) {
                    throw new IllegalArgumentException("element " + i + " is null; declare an array of the boxed type");
                }
                ArrayElements.set(array, i, element.fromStored(list.get(i)));
            }
            return array;
        };
        return new TypeMapping(type, type, new ValueType.ListOf(element.stored), new Conversion(toList, toArray, null));
    }

    static TypeMapping same(ValueType type) {
        return new TypeMapping(type.javaClass(), type.javaClass(), type, null);
    }

    private static <D, S> TypeMapping converted(
            Class<D> declared,
            Class<S> stored,
            @Nullable D absent,
            Function<D, @Nullable S> toStored,
            Function<S, D> fromStored) {
        return new TypeMapping(
                declared,
                absent == null ? declared : stored,
                new ValueType.Scalar(stored, ScalarType.of(stored).orElseThrow()),
                new Conversion(
                        value -> toStored.apply(declared.cast(value)),
                        value -> fromStored.apply(stored.cast(value)),
                        absent));
    }

    @SuppressWarnings("JavaUtilDate") // toLocalTime() drops the milliseconds
    private static LocalTime localTime(Time time) {
        return time.toLocalTime().plus(Math.floorMod(time.getTime(), 1000L), ChronoUnit.MILLIS);
    }

    @SuppressWarnings("JavaUtilDate") // valueOf() drops the milliseconds
    private static Time sqlTime(LocalTime time) {
        return new Time(Time.valueOf(time).getTime() + time.get(ChronoField.MILLI_OF_SECOND));
    }

    @SuppressWarnings("JavaUtilDate") // toInstant() throws for the subclasses in java.sql
    private static Instant instant(Date date) {
        return date instanceof Timestamp ? date.toInstant() : Instant.ofEpochMilli(date.getTime());
    }
}
