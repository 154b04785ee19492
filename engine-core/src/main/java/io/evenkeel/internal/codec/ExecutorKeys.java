package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rejects keys that hash an enum constant, a class or a currency in code that {@link StableHashCode} cannot follow, or any other
 * object by identity. Their hash differs between
 * JVMs, so they are rejected in executor processes only. Thread-safe; an instance checks one key.
 */
public final class ExecutorKeys {

    /** A system property, because this is a fact about the JVM and the hash functions of classes are shared by all its sessions. */
    private static final String ONE_OF_SEVERAL_JVMS = "io.evenkeel.oneOfSeveralJvms";

    private record Layout(List<Field> fields, Set<Class<?>> hashed) {}

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            boolean hashesAll = type.isRecord() && RecordShape.of(type).hasGeneratedEquals();
            return new Layout(fields(type), hashesAll ? Set.of(Object.class) : HashedTypes.of(type, false));
        }
    };

    private final Class<?> keyType;

    /** Whether each visited object was visited as a hashed one. */
    private final IdentityHashMap<Object, Boolean> visited = new IdentityHashMap<>(4);

    private ExecutorKeys(Class<?> keyType) {
        this.keyType = keyType;
    }

    /** Declares that other JVMs run tasks of the same jobs. An executor process calls this before it runs a task. */
    public static void requireSameHashInEveryJvm() {
        System.setProperty(ONE_OF_SEVERAL_JVMS, "true");
    }

    static boolean areChecked() {
        return Boolean.getBoolean(ONE_OF_SEVERAL_JVMS);
    }

    /** Returns a hash function that checks each key first, or the given one if keys of the class need no check. */
    static ToIntFunction<Object> checking(Class<?> type, boolean isFollowed, ToIntFunction<Object> hash) {
        if (!KeyShape.declares(type, "hashCode")) {
            return part -> {
                throw new EngineException(
                        ErrorCode.KEY_WITHOUT_EQUALITY,
                        type.getName()
                                + " can't be part of a key when tasks run in several JVMs: it has no hashCode of its"
                                + " own; write one, or hash the object's contents in the key");
            };
        }
        Set<Class<?>> hashed = ClassFiles.isJdk(type) ? Set.of() : HashedTypes.of(type, isFollowed);
        if (hashed.isEmpty()) {
            return hash;
        }
        return key -> {
            ExecutorKeys keys = new ExecutorKeys(type);
            keys.visitFields(key, hashed);
            elements(key).forEach(element -> keys.visit(element, hashed, true));
            return hash.applyAsInt(key);
        };
    }

    private void visitFields(Object owner, Set<Class<?>> hashed) {
        for (Class<?> type : hashed) {
            if (isHashedByIdentity(type)) {
                throw rejection(type);
            }
        }
        try {
            for (Field field : LAYOUTS.get(owner.getClass()).fields()) {
                visit(field.get(owner), hashed, false);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Also true for a class that the key reaches through a static method, as a Protobuf message does its descriptor. */
    private static boolean isHashedByIdentity(Class<?> type) {
        return type.isEnum()
                || (Modifier.isFinal(type.getModifiers()) && !type.isArray() && !KeyShape.declares(type, "hashCode"));
    }

    private void visit(@Nullable Object value, Set<Class<?>> hashed, boolean isInHashedCollection) {
        if (value == null || ConstantClasses.isValue(value.getClass())) {
            return;
        }
        boolean isHashed = isInHashedCollection || hashed.stream().anyMatch(type -> type.isInstance(value));
        if (value instanceof Enum<?> || value instanceof Class<?> || value instanceof Currency) {
            if (isHashed) {
                throw rejection(value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
            }
            return;
        }
        Boolean before = visited.get(value);
        if (before != null && (before || !isHashed)) {
            return;
        }
        visited.put(value, isHashed);
        for (Object element : elements(value)) {
            visit(element, hashed, isHashed);
        }
        if (!value.getClass().isArray() && !ClassFiles.isJdk(value.getClass())) {
            visitFields(value, isHashed ? LAYOUTS.get(value.getClass()).hashed() : hashed);
        }
    }

    private static Collection<?> elements(Object value) {
        if (value instanceof Object[] array) {
            return Arrays.asList(array);
        } else if (value instanceof Collection<?> collection) {
            return collection;
        } else if (value instanceof Map<?, ?> map) {
            return List.of(map.keySet(), map.values());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Arrays.asList(entry.getKey(), entry.getValue());
        }
        return value instanceof Optional<?> optional ? optional.stream().toList() : List.of();
    }

    private static List<Field> fields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> owner = type; owner != null && !ClassFiles.isJdk(owner); owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (mayBeHashed(field) && field.trySetAccessible()) {
                    fields.add(field);
                }
            }
        }
        return List.copyOf(fields);
    }

    /** Collection classes keep their elements in transient fields and serialize them themselves. */
    private static boolean mayBeHashed(Field field) {
        Class<?> type = field.getType();
        if (Modifier.isStatic(field.getModifiers()) || type.isPrimitive()) {
            return false;
        }
        return !Modifier.isTransient(field.getModifiers())
                || type.isArray()
                || Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type);
    }

    private EngineException rejection(Class<?> part) {
        return new EngineException(
                ErrorCode.KEY_WITHOUT_EQUALITY,
                keyType.getName()
                        + " can't be a key when tasks run in several JVMs: its hashCode may depend on that of a "
                        + part.getName() + ", which differs between JVMs; make the key a record, return"
                        + " Objects.hash(...) without storing it, or hash the name instead");
    }
}
