package io.evenkeel.avro;

import java.io.Serializable;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/**
 * The common types of numbers whose type differs between files or the branches of a union, so that equal numbers are
 * {@code equals} whichever file they come from. Fields are identified by their dotted paths. Immutable.
 *
 * @param classes {@code Long} or {@code Double}
 * @param scales the largest scale of decimals
 */
record Widening(Map<String, Class<?>> classes, Map<String, Integer> scales) implements Serializable {

    static final Widening NONE = new Widening(Map.of(), Map.of());

    /** Compares the record schemas of files. */
    static Widening of(Collection<Schema> files) {
        Map<String, Set<Schema>> found = new HashMap<>();
        files.forEach(file -> collect(file, "", new HashSet<>(), found));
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
        return new Widening(Map.copyOf(classes), Map.copyOf(scales));
    }

    private static void collect(Schema type, String place, Set<String> enclosing, Map<String, Set<Schema>> found) {
        for (Schema branch : AvroTypes.branches(type)) {
            if (branch.getType() == Schema.Type.ARRAY) {
                collect(branch.getElementType(), place + "[]", enclosing, found);
            } else if (branch.getType() == Schema.Type.MAP) {
                collect(branch.getValueType(), place + ".value", enclosing, found);
            } else if (branch.getType() != Schema.Type.RECORD) {
                found.computeIfAbsent(place, unused -> new HashSet<>()).add(branch);
            } else if (enclosing.add(branch.getFullName())) {
                for (Schema.Field field : branch.getFields()) {
                    collect(field.schema(), FieldException.below(place, field.name()), enclosing, found);
                }
                enclosing.remove(branch.getFullName());
            }
        }
    }

    /** Returns whether a field of the record at a path, at any depth, is widened. */
    boolean appliesBelow(String place) {
        String prefix = place + ".";
        return classes.keySet().stream().anyMatch(path -> path.startsWith(prefix))
                || scales.keySet().stream().anyMatch(path -> path.startsWith(prefix));
    }

    /** Returns the conversion of a field's natural values. A long that no double equals stays a long. */
    UnaryOperator<Object> at(String place) {
        Integer scale = scales.get(place);
        Class<?> common = classes.get(place);
        if (scale != null) {
            return value -> value instanceof BigDecimal decimal && decimal.scale() < scale
                    ? decimal.setScale(scale)
                    : value;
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
