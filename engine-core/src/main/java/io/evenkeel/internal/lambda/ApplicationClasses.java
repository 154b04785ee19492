package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.ConstantClasses;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The classes of a function's application: those in its jar or directory, or of its organisation. Stateless. */
public final class ApplicationClasses {
    private static final int MAX_HELD_OBJECTS = 64;

    private ApplicationClasses() {}

    /** Returns the application's classes among the first objects that a function refers to, itself included. */
    static Set<Class<?>> heldBy(Object function) {
        Set<Class<?>> classes = new LinkedHashSet<>();
        List<@Nullable Object> objects = new ArrayList<>(List.of(function));
        for (int i = 0; i < Math.min(objects.size(), MAX_HELD_OBJECTS); i++) {
            Object next = objects.get(i);
            if (next instanceof Object[] array) {
                objects.addAll(Arrays.asList(array).subList(0, Math.min(array.length, MAX_HELD_OBJECTS)));
            } else if (next != null
                    && (ConstantClasses.isHolder(next.getClass()) || ConstantClasses.isPlainTable(next.getClass()))) {
                Iterator<?> elements = (next instanceof Map<?, ?> map ? map.values() : (Collection<?>) next).iterator();
                while (elements.hasNext() && objects.size() < MAX_HELD_OBJECTS) {
                    objects.add(elements.next());
                }
            } else if (next != null && includes(next.getClass(), function.getClass())) {
                classes.add(next.getClass());
                addFields(next, objects);
            }
        }
        return classes;
    }

    private static void addFields(Object object, List<@Nullable Object> values) {
        try {
            for (Class<?> owner = object.getClass(); !isEngineOrJdk(owner); owner = owner.getSuperclass()) {
                for (Field field : owner.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive()
                            && !ConstantClasses.isValue(field.getType())
                            && field.trySetAccessible()) {
                        values.add(field.get(object));
                    }
                }
            }
        } catch (IllegalAccessException | LinkageError ignored) {
            // The other fields stay unknown.
        }
    }

    static boolean includes(Class<?> type, Class<?> function) {
        return !isEngineOrJdk(type)
                && (haveOneSource(type, function) || organisation(type).equals(organisation(function)));
    }

    /** Returns whether a class belongs to the JDK or to the core of the engine. */
    public static boolean isEngineOrJdk(Class<?> type) {
        return ClassFiles.isJdk(type)
                || (type.getName().startsWith("io.evenkeel.") && haveOneSource(type, ApplicationClasses.class));
    }

    private static boolean haveOneSource(Class<?> one, Class<?> other) {
        return one.getProtectionDomain().equals(other.getProtectionDomain());
    }

    /** Returns the first two names of the package, such as {@code com.example}. */
    private static String organisation(Class<?> type) {
        String name = type.getPackageName();
        int end = name.indexOf('.', name.indexOf('.') + 1);
        return end < 0 ? name : name.substring(0, end);
    }
}
