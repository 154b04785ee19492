package io.evenkeel.parquet;

import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.file.PathColumn;
import io.evenkeel.internal.record.RecordColumns;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Makes records of the values of their components. Immutable. */
final class RecordReading implements GroupReading.Maker {

    private final Class<?> type;
    private final String place;
    private final List<String> names;
    private final Constructor<?> constructor;
    private final Class<?>[] parameters;

    private RecordReading(Class<?> type, String place, List<String> names) {
        this.type = type;
        this.place = place;
        this.names = names;
        this.constructor = constructor(type, place);
        this.parameters = constructor.getParameterTypes();
    }

    /** Reads a group of columns as a record: each component from its column, as {@link RecordColumns} finds it. */
    static GroupReading of(Class<?> type, Type stored, String place) {
        if (stored.isPrimitive() || stored.getLogicalTypeAnnotation() != null) {
            throw new BadValueException(
                    place,
                    "it is '" + ColumnReading.shown(stored) + "', which can't be the record " + type.getSimpleName());
        }
        return of(type, stored.asGroupType(), List.of(), place);
    }

    /**
     * The same for rows of a file.
     *
     * @param path the columns that stand in its path; their values count more than those in the file
     */
    static GroupReading of(Class<?> type, GroupType group, List<PathColumn> path, String place) {
        Map<String, PathColumn> outside = new LinkedHashMap<>();
        path.forEach(column -> outside.put(column.name(), column));
        List<String> all = Stream.concat(
                        group.getFields().stream().map(Type::getName),
                        outside.keySet().stream().filter(name -> !group.containsField(name)))
                .toList();
        int[] places = places(type, all, place);
        List<ColumnReading> columns = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            if (places[columns.size()] < 0) {
                BadValueException missing = new BadValueException(
                        place, "it has " + RecordColumns.of(type).missing(columns.size(), all));
                // A nested group needs one stored column, which tells whether the group is null.
                if (component.getType().isPrimitive()
                        || (!place.isEmpty() && Arrays.stream(places).allMatch(at -> at < 0))) {
                    throw missing;
                }
                names.add(RecordColumns.name(component));
                columns.add(new FixedReading(
                        component.getType() == Optional.class ? Optional.empty() : null, missing.reason()));
                continue;
            }
            String name = all.get(places[columns.size()]);
            PathColumn fixed = outside.get(name);
            names.add(name);
            columns.add(
                    fixed == null
                            ? ColumnReading.of(
                                    component.getGenericType(), group.getType(name), ColumnReading.below(place, name))
                            : FixedReading.of(component.getGenericType(), fixed));
        }
        if (columns.isEmpty()) {
            throw new BadValueException(place, type.getName() + " has no components, so there is nothing to read");
        }
        return GroupReading.of(group, columns, new RecordReading(type, place, names));
    }

    private static int[] places(Class<?> type, List<String> columns, String place) {
        try {
            return RecordColumns.of(type).findPresent(columns);
        } catch (IllegalArgumentException e) {
            throw new BadValueException(place, "it has " + e.getMessage());
        }
    }

    private static Constructor<?> constructor(Class<?> type, String place) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor;
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new BadValueException(place, "records of " + type.getName() + " can't be made: " + e);
        }
    }

    /** What to throw where a component of a primitive type has no value. */
    static BadValueException nullIn(String place, Class<?> component, Class<?> record) {
        return new BadValueException(
                place,
                "it is null, which a " + component + " can't be; declare the component of " + record.getName()
                        + " as a boxed type");
    }

    @Override
    public Object make(@Nullable Object[] values) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null && parameters[i].isPrimitive()) {
                throw nullIn(ColumnReading.below(place, names.get(i)), parameters[i], type);
            }
        }
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            throw new BadValueException(
                    place,
                    "the constructor of " + type.getName() + " refused " + Arrays.toString(values) + ": "
                            + Thrown.textOf(e.getCause()));
        } catch (ReflectiveOperationException e) {
            throw new BadValueException(place, "records of " + type.getName() + " can't be made: " + e);
        }
    }
}
