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
import org.jspecify.annotations.Nullable;

/**
 * The column type of some Java objects. Immutable.
 *
 * @param isGuess whether it stands in for a part that was always null or empty, and so yields to any other type
 */
public record ObservedType(ColumnType type, boolean isGuess) implements Serializable {

    /** The type of null. */
    public static final ObservedType UNKNOWN = new ObservedType(ColumnType.STRING, true);

    static final ObservedType ANY = new ObservedType(ColumnType.ANY, false);

    /** Bounds the recursion for objects that contain themselves. */
    private static final int MAX_DEPTH = 8;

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
            return new ObservedType(ColumnType.of(type), false);
        } else if (depth > MAX_DEPTH) {
            return ANY;
        } else if (value instanceof Map<?, ?> map) {
            ObservedType keys = ofAll(map.keySet(), depth);
            ObservedType values = ofAll(map.values(), depth);
            return new ObservedType(ColumnType.map(keys.type, values.type), values.isGuess);
        } else if (value instanceof Collection<?> || type.isArray()) {
            ObservedType elements =
                    ofAll(value instanceof Collection<?> all ? all : ScalarConversions.elementsOf(value), depth);
            return new ObservedType(ColumnType.list(elements.type), elements.isGuess);
        } else if (!(value instanceof Row) && !RowClass.isRowClass(type)) {
            return ANY;
        }
        Map<String, ObservedType> fields = ofFields(value, depth);
        List<Schema.Column> columns = new ArrayList<>();
        fields.forEach((name, field) -> columns.add(new Schema.Column(name, field.type)));
        return new ObservedType(
                ColumnType.struct(Schema.of(columns)), fields.values().stream().anyMatch(ObservedType::isGuess));
    }

    private static ObservedType ofAll(Collection<?> values, int depth) {
        return values.stream().map(value -> of(value, depth + 1)).reduce(UNKNOWN, ObservedType::merge);
    }

    /** Returns the types of the columns of a {@link Row} or of a row class's instance: the declared ones, if there are any. */
    static Map<String, ObservedType> ofFields(Object value, int depth) {
        Map<String, ObservedType> fields = new LinkedHashMap<>();
        if (value instanceof Row row) {
            row.schema().columns().forEach(column -> fields.put(column.name(), new ObservedType(column.type(), false)));
            return fields;
        }
        RowClass rowClass = RowClass.of(value.getClass());
        for (Property property : rowClass.properties()) {
            fields.put(
                    property.column(),
                    ColumnTypes.of(property)
                            .map(declared -> hasAny(declared)
                                    ? of(property.get(value), depth + 1)
                                    : new ObservedType(declared, false))
                            .orElse(ANY));
        }
        return fields;
    }

    private static boolean hasAny(ColumnType type) {
        return type.equals(ColumnType.ANY)
                || type.arguments().stream().anyMatch(ObservedType::hasAny)
                || type.fields().stream()
                        .flatMap(schema -> schema.columns().stream())
                        .anyMatch(column -> hasAny(column.type()));
    }

    /** Returns the type of the values of both. */
    public ObservedType merge(ObservedType other) {
        if (equals(UNKNOWN) || (isGuess && !other.isGuess && type.javaClass() == other.type.javaClass())) {
            return other;
        } else if (other.equals(UNKNOWN) || (other.isGuess && !isGuess && type.javaClass() == other.type.javaClass())) {
            return this;
        }
        return ColumnTypes.commonOfSamples(type, other.type)
                .map(common -> new ObservedType(common, isGuess && other.isGuess))
                .orElse(ANY);
    }
}
