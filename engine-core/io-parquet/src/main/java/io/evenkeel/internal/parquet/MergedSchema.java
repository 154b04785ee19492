package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.record.ValueType;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.jspecify.annotations.Nullable;

/**
 * The types that the files of an evolved table must agree on, beyond the declared classes, so that equal values are
 * {@code equals} whichever file they come from. Columns are identified by their {@link ColumnVisitor} paths. Immutable.
 *
 * @param classes the common class of numbers that are read in their natural type
 * @param scales the common scale of decimals whose column types differ in scale
 * @param fields all fields of the groups that are read as maps
 */
record MergedSchema(
        Map<List<String>, Class<?>> classes, Map<List<String>, Integer> scales, Map<List<String>, List<String>> fields)
        implements Serializable {

    /** The files agree. */
    static final MergedSchema NONE = new MergedSchema(Map.of(), Map.of(), Map.of());

    /** Merges the schemas of the files. Pruned files count too, so that a row does not depend on the predicate. */
    static MergedSchema of(RowShape<?> shape, List<ValueType> types, Footers files) {
        if (types.stream().allMatch(type -> type instanceof ValueType.Scalar && type.javaClass() != BigDecimal.class)) {
            return NONE;
        }
        Differences found = new Differences();
        files.read().forEach(file -> found.add(shape, types, file));
        if (!found.classes.isEmpty() || !found.columnScales.isEmpty() || !found.fields.isEmpty()) {
            files.skipped().forEach(file -> found.add(shape, types, file));
        }
        return found.merged();
    }

    /** Returns the class to which numbers of several classes widen, or empty if there is none. */
    static Optional<Class<?>> widened(Set<Class<?>> classes) {
        return Stream.<List<Class<?>>>of(
                        List.of(Long.class, Integer.class),
                        List.of(Double.class, Float.class, Long.class, Integer.class),
                        List.of(BigInteger.class, Long.class, Integer.class),
                        List.of(BigDecimal.class, BigInteger.class, Long.class, Integer.class))
                .filter(family -> family.containsAll(classes))
                .findFirst()
                .map(family -> family.get(0));
    }

    /** Adapts how a file is read, given the types of the row's parts. */
    GroupReading applyTo(List<ValueType> types, GroupReading row) {
        return equals(NONE) ? row : new Widening().visitRow(types, row, List.of());
    }

    private final class Widening implements ColumnVisitor {

        @Override
        public ScalarReading scalar(ValueType type, ScalarReading reading, List<String> path) {
            Class<?> wide = classes.get(path);
            ScalarReading widened = wide == null || wide == naturalClass(reading)
                    ? reading
                    : ScalarReading.of(wide, reading.projection(), reading.place());
            Integer scale = scales.get(path);
            return scale == null
                    ? widened
                    : widened.mapped(
                            null,
                            value -> value instanceof BigDecimal decimal && decimal.scale() < scale
                                    ? decimal.setScale(scale)
                                    : value);
        }

        @Override
        public GroupReading structure(GroupReading reading, List<String> path) {
            List<String> names = fields.get(path);
            if (names == null) {
                return reading;
            }
            GroupReading.Maker completed = values -> {
                Map<Object, @Nullable Object> all = new LinkedHashMap<>();
                names.forEach(name -> all.put(name, null));
                all.putAll((Map<?, ?>) reading.maker().make(values));
                return Collections.unmodifiableMap(all);
            };
            return new GroupReading(reading.projection(), reading.columns(), completed, reading.parts());
        }
    }

    private static Class<?> naturalClass(ScalarReading reading) {
        return Decodings.natural(reading.projection()).orElse(Void.class);
    }

    /** Collects the types that each column has in the files. Confined to one thread. */
    private static final class Differences {
        private final Map<List<String>, Set<Class<?>>> classes = new HashMap<>();
        private final Map<List<String>, Set<Integer>> columnScales = new HashMap<>();
        private final Map<List<String>, Integer> valueScales = new HashMap<>();
        private final Map<List<String>, Set<List<String>>> fields = new HashMap<>();

        void add(RowShape<?> shape, List<ValueType> types, Footer file) {
            GroupReading row;
            try {
                row = ParquetSource.reading(file.file(), file.columns(), file.metadata(), shape);
            } catch (EngineException e) {
                return; // A pruned file need not fit the rows, and any other is reported when the scan is planned.
            }
            new ColumnVisitor() {
                @Override
                public ScalarReading scalar(ValueType type, ScalarReading reading, List<String> path) {
                    addScalar(type, reading, path, file);
                    return reading;
                }

                @Override
                public GroupReading structure(GroupReading reading, List<String> path) {
                    fields.computeIfAbsent(path, unused -> new LinkedHashSet<>())
                            .add(reading.fieldNames());
                    return reading;
                }
            }.visitRow(types, row, List.of());
        }

        private void addScalar(ValueType type, ScalarReading reading, List<String> path, Footer file) {
            boolean isAny = type instanceof ValueType.Any;
            if ((!isAny && type.javaClass() != BigDecimal.class) || naturalClass(reading) == Void.class) {
                return;
            }
            if (isAny) {
                classes.computeIfAbsent(path, unused -> new HashSet<>()).add(naturalClass(reading));
            }
            if (!file.rowGroups().isEmpty()) {
                int scale =
                        reading.projection().getLogicalTypeAnnotation() instanceof DecimalLogicalTypeAnnotation decimal
                                ? decimal.getScale()
                                : 0;
                columnScales.computeIfAbsent(path, unused -> new HashSet<>()).add(scale);
                valueScales.merge(path, file.metadata().decimalScale(reading).orElse(scale), Math::max);
            }
        }

        MergedSchema merged() {
            Map<List<String>, Class<?>> wide = new HashMap<>();
            classes.forEach((path, seen) -> {
                if (seen.size() > 1) {
                    widened(seen).ifPresent(common -> wide.put(path, common));
                }
            });
            // Files of one column type keep the scales that their footers restore, so they come back as written.
            Map<List<String>, Integer> scales = new HashMap<>(valueScales);
            scales.keySet()
                    .removeIf(path -> columnScales.getOrDefault(path, Set.of()).size() < 2);
            Map<List<String>, List<String>> names = new HashMap<>();
            fields.forEach((path, seen) -> {
                if (seen.size() > 1) {
                    names.put(
                            path, seen.stream().flatMap(List::stream).distinct().toList());
                }
            });
            return new MergedSchema(Map.copyOf(wide), Map.copyOf(scales), Map.copyOf(names));
        }
    }
}
