package io.evenkeel.internal.record;

import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates between the public {@link ColumnType} and the {@link ValueType} of formats, and widens types. Stateless. */
public final class ColumnTypes {

    /** Also bounds the recursion for classes that contain themselves. */
    private static final int MAX_DEPTH = 64;

    private static final List<Class<?>> INTEGERS = List.of(Byte.class, Short.class, Integer.class, Long.class);
    private static final List<Integer> INTEGER_DIGITS = List.of(3, 5, 10, 19);

    /** A double keeps the digits of every decimal of this precision. */
    private static final int DOUBLE_DIGITS = 15;

    private ColumnTypes() {}

    /** Returns the type that formats store for a column. */
    static ValueType stored(ColumnType type, boolean isInferred) {
        List<ValueType> arguments =
                type.arguments().stream().map(each -> stored(each, isInferred)).toList();
        if (type.javaClass() == Row.class) {
            return new ValueType.Row(
                    Row.class, Map.of(), RowClass.of(type.fields().orElseThrow(), isInferred));
        } else if (type.javaClass() == List.class) {
            return new ValueType.ListOf(arguments.get(0));
        } else if (type.javaClass() == Map.class) {
            return new ValueType.MapOf(arguments.get(0), arguments.get(1));
        }
        return TypeMapping.of(type.javaClass()).stored();
    }

    /** Returns the declared type of the decimals in a column, or in its lists and maps; the wider one if there are two. */
    static Optional<DecimalType> decimal(ColumnType type) {
        if (type.precision() > 0) {
            return Optional.of(new DecimalType(type.precision(), type.scale()));
        }
        return type.arguments().stream().flatMap(each -> decimal(each).stream()).reduce(DecimalType::widen);
    }

    /** Returns the column type of a property; empty if it contains itself, or a class that no format stores. */
    public static Optional<ColumnType> of(Property property) {
        return of(property.type(), property, List.of());
    }

    private static Optional<ColumnType> of(ValueType type, Property owner, List<ValueType> enclosing) {
        if (type instanceof ValueType.ListOf list) {
            return of(list.element(), owner, enclosing).map(ColumnType::list);
        } else if (type instanceof ValueType.MapOf map) {
            return of(map.key(), owner, enclosing)
                    .flatMap(key -> of(map.value(), owner, enclosing).map(value -> ColumnType.map(key, value)));
        } else if (type instanceof ValueType.Row row) {
            return enclosing.contains(row) || enclosing.size() > MAX_DEPTH ? Optional.empty() : struct(row, enclosing);
        } else if (type instanceof ValueType.Other) {
            return type.javaClass() == Row.class ? Optional.of(ColumnType.ANY) : Optional.empty();
        }
        return Optional.of(owner.decimal()
                .filter(declared -> type.javaClass() == BigDecimal.class)
                .map(declared -> ColumnType.decimal(declared.precision(), declared.scale()))
                .orElseGet(() -> ColumnType.of(type.javaClass())));
    }

    private static Optional<ColumnType> struct(ValueType.Row row, List<ValueType> enclosing) {
        List<ValueType> path = new ArrayList<>(enclosing);
        path.add(row);
        List<Schema.Column> columns = new ArrayList<>();
        for (Property property : row.rowClass().properties()) {
            Optional<ColumnType> type = of(property.type(), property, path);
            if (type.isEmpty()) {
                return type;
            }
            columns.add(new Schema.Column(property.column(), type.get()));
        }
        return Optional.of(ColumnType.struct(Schema.of(columns)));
    }

    /** Returns the narrowest type for the values of two types; empty if only {@link ColumnType#ANY} holds both. */
    public static Optional<ColumnType> common(ColumnType one, ColumnType other) {
        return common(one, other, false);
    }

    /**
     * Returns the {@link #common} type, but finds one for decimals and doubles too, at any depth: a double if that
     * keeps the digits of the decimals, and otherwise a decimal of any scale, which holds every finite double.
     */
    static Optional<ColumnType> commonOfSamples(ColumnType one, ColumnType other) {
        return common(one, other, true);
    }

    private static Optional<ColumnType> common(ColumnType one, ColumnType other, boolean mixesNumbers) {
        if (one.equals(other)) {
            return Optional.of(one);
        } else if (Number.class.isAssignableFrom(one.javaClass()) && Number.class.isAssignableFrom(other.javaClass())) {
            ColumnType mixed = fitsDouble(one) || fitsDouble(other) ? ColumnType.DOUBLE : ColumnType.DECIMAL;
            return commonNumber(one, other)
                    .or(() -> commonNumber(other, one))
                    .or(() -> mixesNumbers ? Optional.of(mixed) : Optional.empty());
        } else if (one.javaClass() != other.javaClass()) {
            return Optional.empty();
        } else if (one.javaClass() == Row.class) {
            return commonStruct(one.fields().orElseThrow(), other.fields().orElseThrow(), mixesNumbers);
        }
        Optional<ColumnType> first =
                common(one.arguments().get(0), other.arguments().get(0), mixesNumbers);
        return one.javaClass() == List.class
                ? first.map(ColumnType::list)
                : first.flatMap(
                        key -> common(one.arguments().get(1), other.arguments().get(1), mixesNumbers)
                                .map(value -> ColumnType.map(key, value)));
    }

    private static boolean fitsDouble(ColumnType type) {
        return type.precision() > 0 && type.precision() <= DOUBLE_DIGITS;
    }

    private static Optional<ColumnType> commonStruct(Schema one, Schema other, boolean mixesNumbers) {
        Map<String, Schema.Column> columns = new LinkedHashMap<>();
        one.columns().forEach(column -> columns.put(column.name(), column));
        for (Schema.Column column : other.columns()) {
            Optional<ColumnType> type =
                    common(columns.getOrDefault(column.name(), column).type(), column.type(), mixesNumbers);
            if (type.isEmpty()) {
                return type;
            }
            columns.put(column.name(), new Schema.Column(column.name(), type.get()));
        }
        return Optional.of(ColumnType.struct(Schema.of(List.copyOf(columns.values()))));
    }

    /** Returns the common type if it is {@code wide}, or a decimal with more digits. */
    private static Optional<ColumnType> commonNumber(ColumnType wide, ColumnType narrow) {
        int rank = INTEGERS.indexOf(narrow.javaClass());
        Class<?> type = wide.javaClass();
        if (type == BigDecimal.class && (rank >= 0 || narrow.javaClass() == type)) {
            Optional<DecimalType> digits =
                    rank >= 0 ? Optional.of(new DecimalType(INTEGER_DIGITS.get(rank), 0)) : decimal(narrow);
            return digits.flatMap(those -> decimal(wide).map(those::widen))
                    .filter(DecimalType::isValid)
                    .map(both -> ColumnType.decimal(both.precision(), both.scale()))
                    .or(() -> Optional.of(ColumnType.DECIMAL));
        } else if (type == BigDecimal.class && narrow.javaClass() == BigInteger.class) {
            return Optional.of(ColumnType.DECIMAL);
        } else if ((type == Double.class || type == Float.class) && (rank >= 0 || narrow.javaClass() == Float.class)) {
            return Optional.of(ColumnType.DOUBLE);
        }
        return rank >= 0 && (type == BigInteger.class || INTEGERS.indexOf(type) > rank)
                ? Optional.of(wide)
                : Optional.empty();
    }
}
