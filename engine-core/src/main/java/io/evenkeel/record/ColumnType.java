package io.evenkeel.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.DecimalType;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.ScalarType;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The type of a column of a {@link Schema}. Every type also holds null. Immutable. */
public final class ColumnType implements Serializable {

    private static final long serialVersionUID = 1;

    public static final ColumnType BOOLEAN = of(Boolean.class);
    public static final ColumnType INT = of(Integer.class);
    public static final ColumnType LONG = of(Long.class);
    public static final ColumnType DOUBLE = of(Double.class);
    public static final ColumnType STRING = of(String.class);
    public static final ColumnType DATE = of(LocalDate.class);
    public static final ColumnType DATE_TIME = of(LocalDateTime.class);
    public static final ColumnType INSTANT = of(Instant.class);

    /** Decimals of any precision and scale. */
    public static final ColumnType DECIMAL = of(BigDecimal.class);

    /** Values of any column type, which may differ from row to row. */
    public static final ColumnType ANY = of(Object.class);

    private final Class<?> javaClass;

    /** The element of a list, or the key and value of a map. */
    private final ColumnType[] arguments;

    private final @Nullable Schema fields;
    private final int precision;
    private final int scale;

    private ColumnType(Class<?> javaClass, @Nullable Schema fields, int precision, int scale, ColumnType... arguments) {
        this.javaClass = javaClass;
        this.arguments = arguments;
        this.fields = fields;
        this.precision = precision;
        this.scale = scale;
    }

    /**
     * Returns the type of single values of a class, such as {@code UUID}. A primitive class stands for its wrapper, and
     * an enum for {@link #STRING}.
     *
     * @throws EngineException if formats do not store the class as a single value
     */
    public static ColumnType of(Class<?> type) {
        if (type != Object.class && ScalarType.of(type).isEmpty()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    type.getTypeName() + " is not a scalar type; use list(…), map(…) or struct(…)");
        }
        Class<?> boxed = Primitives.box(type);
        return new ColumnType(type.isEnum() ? String.class : boxed, null, 0, 0);
    }

    /** Returns SQL's {@code DECIMAL(precision, scale)}. Its values have exactly that scale. */
    public static ColumnType decimal(int precision, int scale) {
        if (!new DecimalType(precision, scale).isValid()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "a decimal needs a precision from 1 to 38 and a scale from 0 to the precision, not (" + precision
                            + "," + scale + ")");
        }
        return new ColumnType(BigDecimal.class, null, precision, scale);
    }

    /** Returns the type of lists. */
    public static ColumnType list(ColumnType element) {
        return new ColumnType(List.class, null, 0, 0, Objects.requireNonNull(element));
    }

    /** Returns the type of maps. */
    public static ColumnType map(ColumnType key, ColumnType value) {
        return new ColumnType(Map.class, null, 0, 0, Objects.requireNonNull(key), Objects.requireNonNull(value));
    }

    /** Returns the type of nested rows. */
    public static ColumnType struct(Schema fields) {
        return new ColumnType(Row.class, Objects.requireNonNull(fields), 0, 0);
    }

    /** Returns the class of the values: that of single values, {@code List}, {@code Map}, {@code Row} or {@code Object}. */
    public Class<?> javaClass() {
        return javaClass;
    }

    /** Returns the element type of a list, the key and value types of a map, and otherwise no types. */
    public List<ColumnType> arguments() {
        return List.of(arguments);
    }

    /** Returns the schema of a struct. */
    public Optional<Schema> fields() {
        return Optional.ofNullable(fields);
    }

    /** Returns the precision of a {@link #decimal}, and otherwise 0. */
    public int precision() {
        return precision;
    }

    /** Returns the scale of a {@link #decimal}, and otherwise 0. */
    public int scale() {
        return scale;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ColumnType that
                && javaClass == that.javaClass
                && precision == that.precision
                && scale == that.scale
                && Arrays.equals(arguments, that.arguments)
                && Objects.equals(fields, that.fields);
    }

    @Override
    public int hashCode() {
        return Objects.hash(javaClass.getName(), precision, scale, Arrays.hashCode(arguments), fields);
    }

    /** Returns the type much as Java writes it: {@code List<Long>}, {@code BigDecimal(12,2)}, {@code Row(id Long)}. */
    @Override
    public String toString() {
        String name = javaClass.getSimpleName();
        if (fields != null) {
            return name + fields;
        } else if (precision > 0) {
            return name + "(" + precision + "," + scale + ")";
        } else if (arguments.length > 0) {
            return name + "<" + arguments[0] + (arguments.length > 1 ? ", " + arguments[1] : "") + ">";
        }
        return name;
    }
}
