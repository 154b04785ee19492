package io.evenkeel.dataset;

import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The classes in an example of a join key. Immutable.
 *
 * @param parts the components of a pair, a row or a list, or the types inside a nested column
 * @param column the type of a nested column that is used as one value; otherwise null
 */
record JoinKeyType(
        Class<?> type, List<JoinKeyType> parts, @Nullable ColumnType column) {

    static final JoinKeyType UNKNOWN = new JoinKeyType(Object.class, List.of(), null);

    /** Returns the type of a key, given the columns that its nested values come from. */
    static JoinKeyType of(@Nullable Object key, IdentityHashMap<Object, ColumnType> nested) {
        if (key == null) {
            return UNKNOWN;
        } else if (nested.containsKey(key)) {
            return of(nested.get(key));
        } else if (key instanceof Pair<?, ?> pair) {
            return of(Pair.class, Arrays.asList(pair.key(), pair.value()), nested);
        } else if (key instanceof Row row) {
            return of(Row.class, row.values(), nested);
        } else if (key instanceof Enum<?> constant) {
            return of(constant.getDeclaringClass(), List.of(), nested);
        }
        return key instanceof List<?> list ? of(List.class, list, nested) : of(key.getClass(), List.of(), nested);
    }

    private static JoinKeyType of(Class<?> type, List<?> parts, IdentityHashMap<Object, ColumnType> nested) {
        return new JoinKeyType(
                type, parts.stream().map(part -> of(part, nested)).toList(), null);
    }

    static JoinKeyType of(ColumnType type) {
        Stream<ColumnType> parts = type.fields()
                .map(fields -> fields.columns().stream().map(Schema.Column::type))
                .orElse(type.arguments().stream());
        return new JoinKeyType(type.javaClass(), parts.map(JoinKeyType::of).toList(), isNested(type) ? type : null);
    }

    static boolean isNested(ColumnType type) {
        return type.fields().isPresent() || !type.arguments().isEmpty();
    }

    boolean mayEqual(JoinKeyType other) {
        if (!isKnown() || !other.isKnown()) {
            return true;
        } else if (!isContainer() || !other.isContainer()) {
            return TypeEquality.KEY_COLUMNS.mayBeEqual(type, other.type);
        } else if (column != null && other.column != null) {
            return type == other.type && !movesField(column, other.column) && partsMayEqual(other);
        } else if (!isSequence() || !other.isSequence()) {
            return type == other.type && partsMayEqual(other);
        }
        return column != null
                || other.column != null
                || (parts.size() == other.parts.size() ? partsMayEqual(other) : mayBeSplit() || other.mayBeSplit());
    }

    private boolean partsMayEqual(JoinKeyType other) {
        return parts.size() == other.parts.size()
                && IntStream.range(0, parts.size()).allMatch(i -> parts.get(i).mayEqual(other.parts.get(i)));
    }

    /** A list of one element may come from splitting the example string, and have another size for other rows. */
    private boolean mayBeSplit() {
        return type == List.class && parts.size() == 1;
    }

    /** Returns whether two structs have a field of one name at different positions. */
    private static boolean movesField(ColumnType one, ColumnType other) {
        Schema left = one.fields().orElse(Schema.of());
        Schema right = other.fields().orElse(Schema.of());
        return left.names().stream().anyMatch(name -> right.has(name) && right.indexOf(name) != left.indexOf(name));
    }

    private boolean isKnown() {
        return isContainer() || Number.class.isAssignableFrom(type) || ExampleValues.scalar(type) != null;
    }

    private boolean isContainer() {
        return isSequence() || type == Pair.class || type == Map.class;
    }

    /** A key of several fields may be a row on one side and a list on the other. */
    private boolean isSequence() {
        return type == Row.class || type == List.class;
    }

    boolean hasSequence() {
        return isSequence() || parts.stream().anyMatch(JoinKeyType::hasSequence);
    }

    boolean hasNestedColumn() {
        return column != null || parts.stream().anyMatch(JoinKeyType::hasNestedColumn);
    }

    /** Returns the number of single values and nested columns. */
    int width() {
        return column == null && isContainer()
                ? parts.stream().mapToInt(JoinKeyType::width).sum()
                : 1;
    }

    @Override
    public String toString() {
        return column != null ? column.toString() : type.getSimpleName() + (isContainer() ? parts : "");
    }
}
