package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ScalarText;
import io.evenkeel.internal.record.ValueType;
import java.lang.reflect.Array;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A property of a row class, or the elements of one, as JDBC binds it. Immutable.
 *
 * @param stored the type of the property, or of its elements
 */
record RecordField(Property property, ValueType stored) {

    /**
     * Returns the fields of a class.
     *
     * @throws io.evenkeel.error.EngineException if it is not a row class
     */
    static List<RecordField> of(RowClass type) {
        return type.properties().stream()
                .map(property -> new RecordField(property, property.type()))
                .toList();
    }

    String name() {
        return property.name();
    }

    /** Returns its declared type, for messages. */
    String title() {
        return property.typeName();
    }

    boolean isPrimitive() {
        return stored.javaClass().isPrimitive();
    }

    /**
     * Returns whether the driver converts its values: it has classes of its own, and reads those of {@code java.sql} in
     * the local zone.
     */
    boolean isForDriver() {
        Class<?> declared = property.mapping().valueClass();
        return Date.class.isAssignableFrom(declared) || (stored instanceof ValueType.ListOf && declared.isArray());
    }

    /**
     * Returns whether it or its elements are instants of the classes that precede {@code java.time}, which are stored
     * in the JVM's zone.
     */
    boolean hasLegacyInstants() {
        return property.declares(Timestamp.class) || property.declares(Date.class);
    }

    /** Returns whether it or its elements are of the class {@link java.sql.Date}. */
    boolean hasLegacyDates() {
        return property.declares(java.sql.Date.class);
    }

    /** Returns the class of the values that are bound, never a primitive one. */
    Class<?> type() {
        return isForDriver() ? property.mapping().valueClass() : Primitives.box(stored.javaClass());
    }

    /** Returns the elements, if it is a collection or an array. */
    Optional<RecordField> elements() {
        return stored instanceof ValueType.ListOf list
                ? Optional.of(new RecordField(property, list.element()))
                : Optional.empty();
    }

    /**
     * Returns the value that is bound for a row. Collections become arrays, which drivers bind to {@code ARRAY}
     * columns.
     */
    @Nullable
    Object value(Object row, SqlColumn column) {
        if (isForDriver() && !isArrayOfScalars(column)) {
            Object declared = property.getDeclared(row);
            Object value = declared instanceof Optional<?> optional ? optional.orElse(null) : declared;
            return value != null && value.getClass() == Date.class ? Timestamp.from(((Date) value).toInstant()) : value;
        }
        Object value = property.get(row);
        if (value instanceof List<?> list && stored instanceof ValueType.ListOf type) {
            Class<?> element = Primitives.box(type.element().javaClass());
            if (hasLegacyInstants()) {
                return list.stream()
                        .map(each -> each instanceof Instant instant ? Timestamp.from(instant) : null)
                        .toArray(Timestamp[]::new);
            }
            boolean isName = element.isEnum() || element == Character.class;
            Object[] array = (Object[]) Array.newInstance(isName ? String.class : element, list.size());
            Arrays.setAll(
                    array,
                    i -> isName && list.get(i) != null
                            ? ScalarText.of(list.get(i)).orElseThrow()
                            : list.get(i));
            return array;
        }
        return value;
    }

    /** Returns whether a column can hold its values. */
    boolean fits(SqlColumn column) {
        if (isArrayOfScalars(column)) {
            ColumnKind kind = column.elements().kind();
            return (kind != ColumnKind.TIMESTAMP && kind != ColumnKind.DATE)
                    || hasLegacyInstants()
                    || kind.holds(elements().orElseThrow().stored().javaClass());
        }
        return (isForDriver() || elements().isEmpty()) && column.kind().holds(type());
    }

    private boolean isArrayOfScalars(SqlColumn column) {
        return column.type() == Types.ARRAY
                && stored instanceof ValueType.ListOf list
                && list.element() instanceof ValueType.Scalar;
    }
}
