package io.evenkeel.internal.codec;

import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An immutable class whose values are stored in one or two primitive columns: dates, timestamps, durations, UUIDs, enums
 * and decimals. Equal values have equal words. A value that does not {@linkplain #fits fit}, which is a decimal that
 * is too long for {@link DecimalWords}, has the words 0 and is stored in a further column of encoded values.
 *
 * <p>The words exist only within a session. Stored formats use the codecs. There is one instance per class. Immutable.
 */
public abstract class LogicalType {

    private static final ClassValue<Optional<LogicalType>> TYPES = new ClassValue<>() {
        @Override
        protected Optional<LogicalType> computeValue(Class<?> type) {
            if (type.isEnum()) {
                return type.getEnumConstants().length == 0
                        ? Optional.empty()
                        : Optional.of(new LogicalTypes.OfEnum(type));
            }
            return LogicalTypes.BUILT_IN.stream()
                    .filter(known -> known.type == type)
                    .findAny();
        }
    };

    private final Class<?> type;
    private final List<Class<?>> words;
    private final int wordBytes;
    private final KeyShape shape;

    LogicalType(Class<?> type, Class<?>... words) {
        this.type = type;
        this.words = List.of(words);
        this.wordBytes = Arrays.stream(words).mapToInt(Primitives::width).sum();
        this.shape = KeyShape.of(type);
    }

    /** Returns the logical type of a class, if it has one. */
    public static Optional<LogicalType> of(Class<?> type) {
        return TYPES.get(type);
    }

    /** Returns whether kernels can compute the values of a class: numbers, their boxes, strings and logical types. */
    public static boolean isSingleValue(Class<?> type) {
        Class<?> unboxed = MethodType.methodType(type).unwrap().returnType();
        return (unboxed.isPrimitive() && unboxed != void.class) || type == String.class || of(type).isPresent();
    }

    /** Returns the logical type of a value, if it has one. */
    public static Optional<LogicalType> ofValue(Object value) {
        return of(value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
    }

    public final Class<?> type() {
        return type;
    }

    /** Returns the primitive types of its one or two words. */
    public final List<Class<?>> words() {
        return words;
    }

    /** Returns whether a column of encoded values follows the words, for values that do not fit. */
    public boolean hasOverflow() {
        return false;
    }

    /** Returns whether a value is of this type, and not null. */
    public boolean accepts(@Nullable Object value) {
        return value != null && value.getClass() == type;
    }

    /** Returns whether the words can represent an instance of the class. */
    public boolean fits(Object value) {
        return true;
    }

    /** Returns the first word of a value that fits. */
    public abstract long first(Object value);

    /** Returns the second word of a value that fits, or 0 if there is only one. */
    public long second(Object value) {
        return 0;
    }

    /** Returns the value of the words. */
    public abstract Object make(long first, long second);

    /** Returns the {@link StructuralHash} of the value of the words. */
    public long hash(long first, long second) {
        return shape.hash(make(first, second));
    }

    /** Returns the usual length of a value's encoding. */
    public int encodedLength() {
        return wordBytes;
    }
}
