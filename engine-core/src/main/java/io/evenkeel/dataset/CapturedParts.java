package io.evenkeel.dataset;

import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists the objects that are serialized with a value: lambda captures, fields and elements. Stateless. */
final class CapturedParts {

    private CapturedParts() {}

    /**
     * An object referenced by another.
     *
     * @param name the reference, for messages, such as {@code " → field table"}
     */
    record Part(String name, Object value) {}

    /** Returns the non-primitive parts of a value, or none if it is inaccessible. */
    static List<Part> of(Object value) {
        if (value instanceof Object[] array) {
            return elements(Arrays.asList(array));
        } else if (value instanceof Collection<?> collection) {
            return elements(collection);
        }
        Optional<SerializedLambda> lambda = lambdaForm(value);
        return lambda.isPresent() ? captured(lambda.get()) : fields(value);
    }

    private static List<Part> elements(Collection<?> elements) {
        List<Part> parts = new ArrayList<>();
        int place = 0;
        for (Object element : elements) {
            add(parts, "[" + place++ + "]", element);
        }
        return parts;
    }

    private static List<Part> captured(SerializedLambda lambda) {
        List<Part> parts = new ArrayList<>();
        String owner = lambda.getCapturingClass().replace('/', '.');
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            Object value = lambda.getCapturedArg(i);
            boolean isThis =
                    value != null && i == 0 && value.getClass().getName().equals(owner);
            add(parts, isThis ? " → captured 'this' (" + owner + ")" : " → captured value " + (i + 1), value);
        }
        return parts;
    }

    private static List<Part> fields(Object value) {
        List<Part> parts = new ArrayList<>();
        for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && !Modifier.isTransient(field.getModifiers())
                        && !field.getType().isPrimitive()) {
                    add(parts, " → field " + field.getName(), read(field, value));
                }
            }
        }
        return parts;
    }

    private static void add(List<Part> parts, String name, @Nullable Object value) {
        if (value != null) {
            parts.add(new Part(name, value));
        }
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException | InaccessibleObjectException e) {
            return null;
        }
    }

    private static Optional<SerializedLambda> lambdaForm(Object value) {
        try {
            Method method = value.getClass().getDeclaredMethod("writeReplace");
            method.setAccessible(true);
            return method.invoke(value) instanceof SerializedLambda lambda ? Optional.of(lambda) : Optional.empty();
        } catch (ReflectiveOperationException | RuntimeException e) {
            return Optional.empty();
        }
    }
}
