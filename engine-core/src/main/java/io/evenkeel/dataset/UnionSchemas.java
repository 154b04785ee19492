package io.evenkeel.dataset;

import io.evenkeel.internal.record.ColumnTypes;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the schemas of the inputs of a union, such that equal values have equal classes and positions at any depth.
 * Where types have nothing in common, each input keeps its own. Stateless.
 */
final class UnionSchemas {

    /** Schema inference chooses this precision, or none, for values that no double holds. */
    private static final int INFERRED_PRECISION = 38;

    private UnionSchemas() {}

    /** Returns the schema for one input: the columns of all inputs in the order of their first occurrence. */
    static Schema widened(Schema own, Collection<Schema> all) {
        Map<String, List<ColumnType>> types = new LinkedHashMap<>();
        for (Schema schema : all) {
            for (Schema.Column column : schema.columns()) {
                types.computeIfAbsent(column.name(), name -> new ArrayList<>()).add(column.type());
            }
        }
        Map<String, ColumnType> ownTypes = new LinkedHashMap<>();
        own.columns().forEach(column -> ownTypes.put(column.name(), column.type()));
        List<Schema.Column> columns = new ArrayList<>();
        types.forEach((name, found) ->
                columns.add(new Schema.Column(name, widened(ownTypes.getOrDefault(name, found.get(0)), found))));
        return Schema.of(columns);
    }

    private static ColumnType widened(ColumnType own, List<ColumnType> all) {
        if (Number.class.isAssignableFrom(own.javaClass())) {
            ColumnType wide = own;
            for (ColumnType other : all) {
                wide = common(wide, other).orElse(wide);
            }
            return wide;
        }
        List<ColumnType> alike =
                all.stream().filter(type -> type.javaClass() == own.javaClass()).toList();
        if (own.javaClass() == Row.class) {
            return ColumnType.struct(widened(
                    own.fields().orElseThrow(),
                    alike.stream().map(type -> type.fields().orElseThrow()).toList()));
        } else if (own.javaClass() == List.class) {
            return ColumnType.list(argument(0, own, alike));
        }
        return own.javaClass() == Map.class ? ColumnType.map(argument(0, own, alike), argument(1, own, alike)) : own;
    }

    private static ColumnType argument(int index, ColumnType own, List<ColumnType> alike) {
        return widened(
                own.arguments().get(index),
                alike.stream().map(type -> type.arguments().get(index)).toList());
    }

    /** Returns the type that two columns are widened to; empty if there is none. */
    static Optional<ColumnType> common(ColumnType one, ColumnType other) {
        return becomesDouble(one, other) || becomesDouble(other, one)
                ? Optional.of(ColumnType.DOUBLE)
                : ColumnTypes.common(one, other);
    }

    private static boolean becomesDouble(ColumnType decimal, ColumnType other) {
        return decimal.precision() > 0
                && decimal.precision() < INFERRED_PRECISION
                && (other.javaClass() == Double.class || other.javaClass() == Float.class);
    }
}
