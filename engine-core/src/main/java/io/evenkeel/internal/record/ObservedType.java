package io.evenkeel.internal.record;

import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The column type of some Java objects. Immutable.
 *
 * @param isGuess whether it stands in for values that were always null or absent, and so yields to any other type
 * @param parts the types of its arguments or fields; empty if there is no guess in them
 */
public record ObservedType(ColumnType type, boolean isGuess, List<ObservedType> parts) implements Serializable {

    /** The type of null. */
    public static final ObservedType UNKNOWN = new ObservedType(ColumnType.STRING, true, List.of());

    static final ObservedType ANY = new ObservedType(ColumnType.ANY);

    /** Bounds the recursion for objects that contain themselves. */
    private static final int MAX_DEPTH = 8;

    /** Drops parts without a guess, so that equal observations are equal. */
    public ObservedType {
        parts = parts.stream().anyMatch(ObservedType::hasGuess) ? List.copyOf(parts) : List.of();
    }

    /** Creates a type that is known in all its parts. */
    public ObservedType(ColumnType type) {
        this(type, false, List.of());
    }

    /** Returns the type of a value. */
    public static ObservedType of(@Nullable Object value) {
        return of(value, 0);
    }

    private static ObservedType of(@Nullable Object given, int depth) {
        Object value = TypeMapping.storedForm(given);
        if (value == null) {
            return UNKNOWN;
        }
        Class<?> type = value instanceof Enum<?> ? String.class : value.getClass();
        if (ScalarType.of(type).isPresent()) {
            return new ObservedType(ColumnType.of(type));
        } else if (depth > MAX_DEPTH) {
            return ANY;
        } else if (value instanceof Map<?, ?> map) {
            return container(List.of(ofAll(map.keySet(), depth), ofAll(map.values(), depth)));
        } else if (value instanceof Collection<?> || type.isArray()) {
            return container(List.of(
                    ofAll(value instanceof Collection<?> all ? all : ScalarConversions.elementsOf(value), depth)));
        }
        return value instanceof Row || RowClass.isRowClass(type) ? struct(ofFields(value, depth)) : ANY;
    }

    private static ObservedType ofAll(Collection<?> values, int depth) {
        return values.stream().map(value -> of(value, depth + 1)).reduce(UNKNOWN, ObservedType::merge);
    }

    /** Returns the type of a list with one argument, or of a map with two. */
    private static ObservedType container(List<ObservedType> arguments) {
        ColumnType first = arguments.get(0).type;
        return new ObservedType(
                arguments.size() == 1 ? ColumnType.list(first) : ColumnType.map(first, arguments.get(1).type),
                false,
                arguments);
    }

    private static ObservedType struct(Map<String, ObservedType> fields) {
        List<Schema.Column> columns = new ArrayList<>();
        fields.forEach((name, field) -> columns.add(new Schema.Column(name, field.type)));
        return new ObservedType(ColumnType.struct(Schema.of(columns)), false, List.copyOf(fields.values()));
    }

    /** Returns the types of the columns of a {@link Row} or of a row class's instance: the declared ones, if there are any. */
    static Map<String, ObservedType> ofFields(Object value, int depth) {
        Map<String, ObservedType> fields = new LinkedHashMap<>();
        if (value instanceof Row row) {
            row.schema().columns().forEach(column -> fields.put(column.name(), new ObservedType(column.type())));
            return fields;
        }
        for (Property property : RowClass.of(value.getClass()).properties()) {
            ObservedType declared =
                    ColumnTypes.of(property).map(ObservedType::ofDeclared).orElse(ANY);
            Object part = declared.hasGuess() ? property.get(value) : null;
            fields.put(property.column(), declared.completedBy(of(part, depth + 1)));
        }
        return fields;
    }

    /** Replaces the guesses in this declared type with what a value shows. The rest stays, as values are converted to it. */
    private ObservedType completedBy(ObservedType observed) {
        boolean isScalar =
                !isGuess && type.fields().isEmpty() && type.arguments().isEmpty();
        if (isScalar || observed.isGuess) {
            return this;
        } else if (isGuess || type.javaClass() != observed.type.javaClass()) {
            return observed;
        } else if (type.fields().isPresent()) {
            Map<String, ObservedType> seen = observed.fields();
            Map<String, ObservedType> fields = fields();
            fields.replaceAll((name, field) -> field.completedBy(seen.getOrDefault(name, UNKNOWN)));
            return struct(fields);
        }
        return container(IntStream.range(0, type.arguments().size())
                .mapToObj(i -> argument(i).completedBy(observed.argument(i)))
                .toList());
    }

    /** Returns a declared type with a guess for each {@code Object} in it. */
    private static ObservedType ofDeclared(ColumnType type) {
        if (type.fields().isPresent()) {
            Map<String, ObservedType> fields = new LinkedHashMap<>();
            type.fields().get().columns().forEach(column -> fields.put(column.name(), ofDeclared(column.type())));
            return struct(fields);
        } else if (!type.arguments().isEmpty()) {
            return container(
                    type.arguments().stream().map(ObservedType::ofDeclared).toList());
        }
        return type.equals(ColumnType.ANY) ? UNKNOWN : new ObservedType(type);
    }

    private boolean hasGuess() {
        return isGuess || !parts.isEmpty();
    }

    private ObservedType part(int index, ColumnType known) {
        return parts.isEmpty() ? new ObservedType(known) : parts.get(index);
    }

    private ObservedType argument(int index) {
        return part(index, type.arguments().get(index));
    }

    private Map<String, ObservedType> fields() {
        Map<String, ObservedType> fields = new LinkedHashMap<>();
        for (Schema.Column column : type.fields().orElseThrow().columns()) {
            fields.put(column.name(), part(fields.size(), column.type()));
        }
        return fields;
    }

    /** Returns the type of the values of both. */
    public ObservedType merge(ObservedType other) {
        return common(other).orElse(ANY);
    }

    /** Returns empty if the types conflict at any depth. */
    private Optional<ObservedType> common(ObservedType other) {
        if (isGuess || other.isGuess) {
            return Optional.of(isGuess ? other : this);
        } else if (type.javaClass() != other.type.javaClass() || !(hasGuess() || other.hasGuess())) {
            return ColumnTypes.commonOfSamples(type, other.type).map(ObservedType::new);
        } else if (type.fields().isPresent()) {
            Map<String, ObservedType> both = fields();
            for (Map.Entry<String, ObservedType> field : other.fields().entrySet()) {
                Optional<ObservedType> common =
                        both.getOrDefault(field.getKey(), UNKNOWN).common(field.getValue());
                if (common.isEmpty()) {
                    return common;
                }
                both.put(field.getKey(), common.get());
            }
            return Optional.of(struct(both));
        }
        List<ObservedType> both = new ArrayList<>();
        for (int i = 0; i < type.arguments().size(); i++) {
            argument(i).common(other.argument(i)).ifPresent(both::add);
        }
        return both.size() == type.arguments().size() ? Optional.of(container(both)) : Optional.empty();
    }
}
