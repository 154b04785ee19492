package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.record.DecimalType;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ValueType;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;

/**
 * Collects the types of the columns that the decimals of a row class are read from, over all files. Confined to one
 * thread.
 */
final class StoredDecimals {

    private final Map<List<String>, DecimalType> types = new HashMap<>();

    /** The paths that some file fills from another kind of column. */
    private final Set<List<String>> unknown = new HashSet<>();

    private final Map<Property, Boolean> isPlain = new HashMap<>();

    /** Adds how a file, or a nested column of it, is read. */
    void add(ValueType type, ColumnReading reading, List<String> path) {
        if (type instanceof ValueType.Row row && reading instanceof GroupReading group) {
            addProperties(row.rowClass(), group, path);
        } else if (type instanceof ValueType.ListOf list && reading instanceof ListReading elements) {
            add(list.element(), elements.element(), path);
        } else if (type instanceof ValueType.MapOf map
                && reading instanceof MapReading entries
                && entries.entry().size() == 2) {
            add(map.key(), entries.entry().get(0), path);
            add(map.value(), entries.entry().get(1), path);
        } else if (type.javaClass() == BigDecimal.class
                && reading instanceof ScalarReading scalar
                && scalar.projection().getLogicalTypeAnnotation() instanceof DecimalLogicalTypeAnnotation decimal) {
            types.merge(path, new DecimalType(decimal.getPrecision(), decimal.getScale()), DecimalType::widen);
        } else if (!(reading instanceof FixedReading fixed && fixed.value() == null) && mayHaveDecimals(type)) {
            unknown.add(path);
        }
    }

    private static boolean mayHaveDecimals(ValueType type) {
        return !(type instanceof ValueType.Scalar) || type.javaClass() == BigDecimal.class;
    }

    private void addProperties(RowClass rowClass, GroupReading group, List<String> path) {
        if (rowClass.type().isRecord() && !RecordShape.isPlain(rowClass.type())) {
            return; // Its constructor may compute other values.
        }
        for (int i = 0; i < rowClass.properties().size(); i++) {
            Property property = rowClass.properties().get(i);
            if (mayHaveDecimals(property.type())
                    && (rowClass.type().isRecord() || isPlain.computeIfAbsent(property, Property::hasPlainAccessors))) {
                add(
                        property.type(),
                        group.parts().get(i),
                        Stream.concat(path.stream(), Stream.of(DecimalTypes.step(rowClass, property)))
                                .toList());
            }
        }
    }

    DecimalTypes result() {
        Map<List<String>, DecimalType> known = new HashMap<>(types);
        known.keySet()
                .removeIf(path -> IntStream.rangeClosed(0, path.size())
                        .anyMatch(length -> unknown.contains(path.subList(0, length))));
        return new DecimalTypes(known);
    }
}
