package io.evenkeel.avro;

import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ValueType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Walks the type of the rows and the schemas of all files together, and finds the {@link CommonType} of each position.
 * A position is a wanted type and the set of stored types that are read into it. These sets are finite, so the walk
 * ends in recursive records too. Confined to one call.
 */
final class CommonTypes {

    private static final ValueType ANY = new ValueType.Any();

    private final List<CommonType> found = new ArrayList<>(List.of(CommonType.AS_STORED, CommonType.AS_STORED));
    private final Map<Position, Integer> indexes = new HashMap<>();
    private final IdentityHashMap<Schema, Integer> ids = new IdentityHashMap<>();

    private record Position(ValueType wanted, Set<Integer> stored) {}

    private CommonTypes() {}

    /**
     * Returns the common types of all positions.
     *
     * @param isLoose whether top-level names are matched as for records, or else exactly
     * @param partitionColumns the columns that paths supply
     * @throws FieldException if a property, at any depth, has a field in no file, which is likely a typing error
     */
    static List<CommonType> of(RowClass rows, boolean isLoose, List<Schema> files, List<String> partitionColumns) {
        CommonTypes walk = new CommonTypes();
        Map<String, Integer> fields = walk.properties(rows, isLoose, files, partitionColumns);
        walk.found.set(
                CommonType.ROW, new CommonType(null, 0, CommonType.UNCHANGED, CommonType.UNCHANGED, fields, Map.of()));
        return List.copyOf(walk.found);
    }

    /** Returns the type of the fields of a record that is read as a map, or null if the wanted type is no such map. */
    static @Nullable ValueType fieldType(ValueType wanted) {
        if (wanted instanceof ValueType.MapOf map) {
            return map.key() instanceof ValueType.Any || map.key().javaClass() == String.class ? map.value() : null;
        }
        return wanted instanceof ValueType.Any ? ANY : null;
    }

    private int visit(String step, ValueType wanted, List<Schema> stored) {
        if (stored.isEmpty()) {
            return CommonType.UNCHANGED;
        }
        Position position = new Position(
                wanted,
                stored.stream()
                        .map(type -> ids.computeIfAbsent(type, unused -> ids.size()))
                        .collect(Collectors.toSet()));
        int index = indexes.computeIfAbsent(position, unused -> found.size());
        if (index == found.size()) {
            found.add(CommonType.AS_STORED);
            try {
                found.set(index, common(wanted, stored));
            } catch (FieldException e) {
                throw e.within(step);
            }
        }
        return index;
    }

    private CommonType common(ValueType wanted, List<Schema> stored) {
        List<Schema> branches = AvroTypes.branches(stored);
        List<Schema> records = only(Schema.Type.RECORD, branches, record -> record);
        Map<String, Integer> fields = new LinkedHashMap<>();
        ValueType values = fieldType(wanted);
        if (wanted instanceof ValueType.Row row) {
            fields.putAll(properties(row.rowClass(), true, records, List.of()));
        } else if (values != null) {
            AvroTypes.fields(records).forEach((name, types) -> fields.put(name, visit(name, values, types)));
        }
        return new CommonType(
                number(stored),
                branches.stream()
                        .mapToInt(type ->
                                type.getLogicalType() instanceof LogicalTypes.Decimal decimal ? decimal.getScale() : 0)
                        .max()
                        .orElse(0),
                visit(
                        FieldException.ELEMENT,
                        wanted instanceof ValueType.ListOf list ? list.element() : ANY,
                        only(Schema.Type.ARRAY, branches, Schema::getElementType)),
                visit(
                        "value",
                        wanted instanceof ValueType.MapOf map ? map.value() : ANY,
                        only(Schema.Type.MAP, branches, Schema::getValueType)),
                fields,
                values != null ? keys(stored, records) : Map.of());
    }

    private Map<String, Integer> properties(
            RowClass rows, boolean isLoose, List<Schema> records, List<String> partitionColumns) {
        RecordColumns components = RecordColumns.of(rows);
        List<List<Schema>> stored = new ArrayList<>();
        rows.properties().forEach(unused -> stored.add(new ArrayList<>()));
        for (Schema record : records) {
            for (Schema.Field field : record.getFields()) {
                OptionalInt index = components.exactly(field.name());
                if (index.isEmpty() && isLoose) {
                    index = components.loosely(field.name()).stream()
                            .filter(i -> record.getField(components.names().get(i)) == null)
                            .findFirst();
                }
                index.ifPresent(i -> stored.get(i).add(field.schema()));
            }
        }
        Map<String, Integer> fields = new LinkedHashMap<>();
        for (int i = 0; i < stored.size(); i++) {
            OptionalInt index = OptionalInt.of(i);
            if (stored.get(i).isEmpty()
                    && !records.isEmpty()
                    && partitionColumns.stream().map(components::componentOf).noneMatch(index::equals)) {
                List<String> names = Stream.concat(
                                AvroTypes.fields(records).keySet().stream(), partitionColumns.stream())
                        .toList();
                throw new FieldException("", "it has " + components.missing(i, names));
            }
            Property property = rows.properties().get(i);
            fields.put(property.column(), visit(property.column(), property.type(), stored.get(i)));
        }
        return fields;
    }

    /** Returns the class that numbers widen to. A union that has several of them beside other types keeps them apart. */
    private static @Nullable Class<?> number(List<Schema> stored) {
        List<Schema> branches = AvroTypes.branches(stored);
        List<Schema> numbers = numbers(branches);
        if (numbers.size() < branches.size()
                && stored.stream()
                        .anyMatch(type ->
                                numbers(AvroTypes.branches(List.of(type))).size() > 1)) {
            return null;
        }
        Class<?> common = AvroTypes.scalarType(numbers).javaClass();
        return common == Long.class || common == Double.class ? common : null;
    }

    private static List<Schema> numbers(List<Schema> types) {
        return types.stream().filter(AvroTypes::isNumber).toList();
    }

    /** Returns the fields of all files. The keys distinguish the records of a union, so these are merged by name. */
    private static Map<String, List<String>> keys(List<Schema> stored, List<Schema> records) {
        boolean isByName = stored.stream()
                .anyMatch(type -> only(Schema.Type.RECORD, AvroTypes.branches(List.of(type)), record -> record)
                                .size()
                        > 1);
        Map<String, List<String>> keys = new LinkedHashMap<>();
        for (Schema record : records) {
            keys.computeIfAbsent(
                    record.getFullName(),
                    name -> List.copyOf(AvroTypes.fields(records.stream()
                                    .filter(other ->
                                            !isByName || other.getFullName().equals(name))
                                    .toList())
                            .keySet()));
        }
        return keys;
    }

    private static List<Schema> only(Schema.Type kind, List<Schema> types, Function<Schema, Schema> part) {
        return types.stream().filter(type -> type.getType() == kind).map(part).toList();
    }
}
