package io.evenkeel.avro;

import java.io.Serializable;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/**
 * The common types of values whose type differs between files or the branches of a union, so that equal values are
 * {@code equals} whichever file they come from. Fields are identified by their dotted paths. Immutable.
 *
 * @param classes {@code Long} or {@code Double}
 * @param scales the largest scale of decimals
 * @param fields all field names of the nested records that lack some in a file
 */
record Widening(Map<String, Class<?>> classes, Map<String, Integer> scales, Map<String, List<String>> fields)
        implements Serializable {

    static final Widening NONE = new Widening(Map.of(), Map.of(), Map.of());

    /** Compares the record schemas of files. */
    static Widening of(Collection<Schema> files) {
        Map<String, Set<Schema>> found = new HashMap<>();
        Map<String, Set<Schema>> records = new HashMap<>();
        files.forEach(file -> collect(file, "", new HashSet<>(), found, records));
        Map<String, List<String>> fields = new HashMap<>();
        records.forEach((place, types) -> {
            List<String> names = types.stream()
                    .flatMap(type -> type.getFields().stream().map(Schema.Field::name))
                    .distinct()
                    .toList();
            if (types.stream().anyMatch(type -> type.getFields().size() < names.size())) {
                fields.put(place, names);
            }
        });
        Map<String, Class<?>> classes = new HashMap<>();
        Map<String, Integer> scales = new HashMap<>();
        found.forEach((place, types) -> {
            if (types.size() < 2) {
                return;
            }
            Class<?> merged = types.stream()
                    .map(AvroTypes::columnType)
                    .reduce(AvroTypes::merged)
                    .orElseThrow()
                    .javaClass();
            if (merged == Long.class || merged == Double.class) {
                classes.put(place, merged);
            } else if (types.stream().allMatch(type -> type.getLogicalType() instanceof LogicalTypes.Decimal)) {
                types.forEach(type ->
                        scales.merge(place, ((LogicalTypes.Decimal) type.getLogicalType()).getScale(), Math::max));
            }
        });
        return new Widening(Map.copyOf(classes), Map.copyOf(scales), Map.copyOf(fields));
    }

    private static void collect(
            Schema type,
            String place,
            Set<String> enclosing,
            Map<String, Set<Schema>> found,
            Map<String, Set<Schema>> records) {
        List<Schema> branches = AvroTypes.branches(type);
        for (Schema branch : branches) {
            if (branch.getType() == Schema.Type.ARRAY) {
                collect(branch.getElementType(), place + "[]", enclosing, found, records);
            } else if (branch.getType() == Schema.Type.MAP) {
                collect(branch.getValueType(), place + ".value", enclosing, found, records);
            } else if (branch.getType() != Schema.Type.RECORD) {
                found.computeIfAbsent(place, unused -> new HashSet<>()).add(branch);
            } else if (enclosing.add(branch.getFullName())) {
                // The keys of a map tell which record of a union it is.
                if (branches.size() == 1 && !place.isEmpty()) {
                    records.computeIfAbsent(place, unused -> new LinkedHashSet<>())
                            .add(branch);
                }
                for (Schema.Field field : branch.getFields()) {
                    collect(field.schema(), FieldException.below(place, field.name()), enclosing, found, records);
                }
                enclosing.remove(branch.getFullName());
            }
        }
    }

    /** Returns whether a field of the record at a path, at any depth, is widened. */
    boolean appliesBelow(String place) {
        String prefix = place + ".";
        return Stream.of(classes.keySet(), scales.keySet(), fields.keySet())
                .flatMap(Set::stream)
                .anyMatch(path -> path.startsWith(prefix));
    }

    /** Returns the conversion of a field's natural values. A long that no double equals stays a long. */
    UnaryOperator<Object> at(String place) {
        Integer scale = scales.get(place);
        Class<?> common = classes.get(place);
        if (scale != null) {
            return value ->
                    value instanceof BigDecimal decimal && decimal.scale() < scale ? decimal.setScale(scale) : value;
        } else if (common == Long.class) {
            return value -> value instanceof Integer number ? (Object) number.longValue() : value;
        } else if (common == Double.class) {
            return value -> value instanceof Integer
                            || value instanceof Float
                            || (value instanceof Long number && ValueReaders.isExactDouble(number))
                    ? (Object) ((Number) value).doubleValue()
                    : value;
        }
        return value -> value;
    }
}
