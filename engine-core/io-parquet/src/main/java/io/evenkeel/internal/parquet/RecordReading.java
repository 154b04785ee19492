package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Creates records from the values of their components. Immutable. */
final class RecordReading implements GroupReading.Maker {

    private final RowClass type;
    private final String place;
    private final List<String> names;

    private final Class<?>[] parameters;

    RecordReading(RowClass type, String place, List<String> names) {
        this.type = type;
        this.place = place;
        this.names = names;
        this.parameters = type.properties().stream()
                .map(property -> property.type().javaClass())
                .toArray(Class<?>[]::new);
    }

    /** Reads a group of columns as a record: each component from its column, as {@link RecordColumns} finds it. */
    static GroupReading of(RowClass type, Type stored, String place) {
        if (stored.isPrimitive() || stored.getLogicalTypeAnnotation() != null) {
            throw new BadValueException(
                    place,
                    "it is '" + ColumnReading.shown(stored) + "', which can't be the record "
                            + type.type().getSimpleName());
        }
        return of(type, stored.asGroupType(), List.of(), place);
    }

    /**
     * Reads the rows of a file as records.
     *
     * @param path the partition columns, which take precedence over stored columns
     */
    static GroupReading of(RowClass type, GroupType group, List<PathColumn> path, String place) {
        Map<String, PathColumn> outside = new LinkedHashMap<>();
        path.forEach(column -> outside.put(column.name(), column));
        List<String> all = Stream.concat(
                        group.getFields().stream().map(Type::getName),
                        outside.keySet().stream().filter(name -> !group.containsField(name)))
                .toList();
        int[] places = places(type, all, place);
        List<ColumnReading> columns = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (Property component : type.properties()) {
            if (places[columns.size()] < 0) {
                BadValueException missing = new BadValueException(
                        place, "it has " + RecordColumns.of(type).missing(columns.size(), all));
                // A nested group needs one stored column, which indicates whether the group is null.
                if (component.type().javaClass().isPrimitive()
                        || (!place.isEmpty() && Arrays.stream(places).allMatch(at -> at < 0))) {
                    throw missing;
                }
                names.add(component.column());
                columns.add(new FixedReading(null, missing.reason()));
                continue;
            }
            String name = all.get(places[columns.size()]);
            PathColumn fixed = outside.get(name);
            names.add(name);
            columns.add(
                    fixed == null
                            ? ColumnReading.of(component.type(), group.getType(name), ColumnReading.below(place, name))
                            : FixedReading.of(component.type(), fixed));
        }
        if (columns.isEmpty()) {
            throw new BadValueException(
                    place, type.type().getName() + " has no components, so there is nothing to read");
        }
        return GroupReading.of(group, columns, new RecordReading(type, place, names));
    }

    private static int[] places(RowClass type, List<String> columns, String place) {
        try {
            return RecordColumns.of(type).findPresent(columns);
        } catch (IllegalArgumentException e) {
            throw new BadValueException(place, "it has " + e.getMessage());
        }
    }

    /** Returns the exception for a null in a primitive component. */
    static BadValueException nullIn(String place, Property property) {
        Class<?> type = property.type().javaClass();
        return new BadValueException(
                place,
                "it is null, which a " + type + " can't be (" + property + "); " + RecordColumns.boxedTypeAdvice(type));
    }

    @Override
    public Object make(@Nullable Object[] values) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null && parameters[i].isPrimitive()) {
                throw nullIn(
                        ColumnReading.below(place, names.get(i)),
                        type.properties().get(i));
            }
        }
        try {
            return type.create(values);
        } catch (RowCreationException e) {
            throw new BadValueException(place, e.reason());
        }
    }
}
