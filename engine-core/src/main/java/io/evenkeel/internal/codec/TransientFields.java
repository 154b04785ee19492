package io.evenkeel.internal.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds transient fields, which a copy loses, in the application's objects within a value. Stateless. */
final class TransientFields {
    /** Ends the search in a cyclic value. Only objects that can refer to others count. */
    private static final int MAX_OBJECTS = 256;

    private static final int FOUND = -1;

    /** The fields of a class that can lead to a transient field; empty if it has one itself. */
    private static final ClassValue<Optional<List<Field>>> REFERENCES = new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
            List<Field> fields = ClassTraits.hierarchy(type)
                    .filter(owner -> !ClassTraits.isOfJdk(owner) && !Enum.class.isAssignableFrom(owner))
                    .flatMap(ClassTraits::fields)
                    .toList();
            return fields.stream().anyMatch(field -> Modifier.isTransient(field.getModifiers()))
                    ? Optional.empty()
                    : Optional.of(fields.stream()
                            .filter(field -> !BeanShapes.isImmutable(field.getType()) && field.trySetAccessible())
                            .toList());
        }
    };

    /** Known per class, because a failing test for an interface scans all supertypes. */
    private static final ClassValue<Boolean> IS_CONTAINER = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Stream.of(Collection.class, Map.class, Map.Entry.class, Optional.class, Object[].class)
                    .anyMatch(container -> container.isAssignableFrom(type));
        }
    };

    private TransientFields() {}

    /** Returns whether a value has one, or is too large to search. */
    static boolean mayBeIn(@Nullable Object value) {
        return search(value, MAX_OBJECTS) == FOUND;
    }

    /** Returns how many more objects may be visited, or {@link #FOUND}. */
    private static int search(@Nullable Object value, int budget) {
        if (value == null || isCommonLeaf(value) || budget == FOUND) {
            return budget;
        }
        List<Field> fields = REFERENCES.get(value.getClass()).orElse(null);
        if (fields == null) {
            return FOUND;
        }
        Collection<?> elements = IS_CONTAINER.get(value.getClass()) ? elementsOf(value) : List.of();
        if (fields.isEmpty() && elements.isEmpty()) {
            return budget;
        }
        int left = budget - 1;
        for (Field field : fields) {
            left = search(read(field, value), left);
        }
        for (Object element : elements) {
            left = search(element, left);
        }
        return left;
    }

    /** Saves the lookups by class for most elements of keys. */
    private static boolean isCommonLeaf(Object value) {
        return value instanceof String || value instanceof Integer || value instanceof Long;
    }

    private static Collection<?> elementsOf(Object value) {
        if (value instanceof Collection<?> elements) {
            return elements;
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet();
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Arrays.asList(entry.getKey(), entry.getValue());
        } else if (value instanceof Optional<?> optional && optional.isPresent()) {
            return List.of(optional.get());
        }
        return value instanceof Object[] array ? Arrays.asList(array) : List.of();
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new LinkageError(field.toString(), e);
        }
    }
}
