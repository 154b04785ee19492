package io.evenkeel.internal.task;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.Shareable;
import io.evenkeel.internal.lambda.ApplicationClasses;
import io.evenkeel.internal.lambda.FunctionUse;
import io.evenkeel.internal.lambda.IdentityComparisons;
import io.evenkeel.internal.lambda.SerializedLambdas;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A small object graph that is proven to be serializable and deeply immutable. The tasks of this JVM can share it, which spares
 * a short job the warm-up of Java serialization. Immutable.
 *
 * <p>It consists of values, enums, classes, {@code List.of} and its like, lambdas, records without serialization hooks or constructor code, aggregators and
 * {@link Shareable} objects. The engine's own records may also hold a {@link Broadcast}, which belongs to one task: each task
 * gets a copy of the handle and of the records and lists on the way to it. A {@link FunctionUse} is unwrapped in the same way. The proof runs no code of the application.
 */
public final class ImmutableGraph {

    /** Counts characters, the bytes of big numbers, and references. A larger graph is serialized, so that its size is measured. */
    private static final int MAX_SIZE = 50_000;

    private static final int MAX_DEPTH = 100;

    /** The serialized fields of a record, in the order of its components, or of a shareable class. */
    private static final ClassValue<Optional<List<Field>>> FIELDS = new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
            try {
                return fieldsOf(type);
            } catch (NoSuchFieldException | RuntimeException | LinkageError e) {
                return Optional.empty(); // its module is closed, or it names a missing class
            }
        }
    };

    /** What tasks get of an object, in the order of increasing demands. */
    private enum Access {
        SHARED,
        REBUILT,
        SERIALIZED
    }

    private final Object root;
    private final IdentityHashMap<Object, Access> visited = new IdentityHashMap<>();
    private final List<Object> functions = new ArrayList<>();
    private long size;

    private ImmutableGraph(Object root) {
        this.root = root;
    }

    /** Returns empty if the object has to be serialized. */
    public static Optional<ImmutableGraph> of(Object root) {
        ImmutableGraph graph = new ImmutableGraph(root);
        return graph.visit(root, 0) == Access.SERIALIZED ? Optional.empty() : Optional.of(graph);
    }

    Object root() {
        return root;
    }

    /** Returns whether any of the user's functions in it has {@link IdentityComparisons}. */
    boolean comparesIdentity() {
        return functions.stream().anyMatch(IdentityComparisons::areIn);
    }

    /** Returns the graph for one task, and passes it the user's functions and the new broadcast handles. */
    Object open(Consumer<Object> parts) {
        functions.forEach(parts);
        return rebuild(root, new IdentityHashMap<>(), parts);
    }

    private Access visit(@Nullable Object value, int depth) {
        size += sizeOf(value);
        if (size > MAX_SIZE || depth > MAX_DEPTH) {
            return Access.SERIALIZED;
        } else if (value == null || isLeaf(value)) {
            return Access.SHARED;
        }
        Access access = visited.get(value);
        if (access == null) {
            access = value instanceof Serializable ? visitParts(value, depth + 1) : Access.SERIALIZED;
            visited.put(value, access);
            if (access != Access.SERIALIZED && IdentityComparisons.isUserFunction(value)) {
                functions.add(value);
            }
        }
        return access;
    }

    private static int sizeOf(@Nullable Object value) {
        if (value instanceof String string) {
            return string.length();
        } else if (value != null && value.getClass() == BigDecimal.class) {
            return sizeOf(((BigDecimal) value).unscaledValue());
        }
        return value != null && value.getClass() == BigInteger.class
                ? 1 + ((BigInteger) value).bitLength() / Byte.SIZE
                : 1;
    }

    private static boolean isLeaf(Object value) {
        return ConstantClasses.isValue(value.getClass())
                || value instanceof Class<?>
                || value instanceof RowClass
                || value instanceof Schema
                || value instanceof ColumnType;
    }

    private Access visitParts(Object value, int depth) {
        Class<?> type = value.getClass();
        if (value instanceof Enum<?>) {
            return Access.SHARED; // serialization does not copy it either
        } else if (value instanceof Broadcast<?>) {
            return Access.REBUILT;
        } else if (value instanceof FunctionUse<?, ?> use) {
            return max(Access.REBUILT, visit(use.function(), depth));
        } else if (type.isHidden()) {
            return SerializedLambdas.of(value)
                    .map(lambda -> visitAll(capturedBy(lambda), false, depth))
                    .orElse(Access.SERIALIZED);
        } else if (ConstantClasses.isHolder(type)) {
            return value instanceof Map<?, ?> map
                    ? max(visitAll(map.keySet(), false, depth), visitAll(map.values(), false, depth))
                    : visitAll((Collection<?>) value, value instanceof List<?>, depth);
        }
        List<Field> fields = FIELDS.get(type).orElse(null);
        if (fields == null) {
            return Access.SERIALIZED;
        }
        List<@Nullable Object> parts = valuesOf(fields, value);
        if (value instanceof Shareable) {
            parts.removeIf(part -> part instanceof BitSet);
            return visitAll(parts, false, depth);
        }
        return visitAll(parts, type.isRecord() && isInternal(type), depth);
    }

    private Access visitAll(Collection<? extends @Nullable Object> parts, boolean canRebuild, int depth) {
        Access all = Access.SHARED;
        for (Object part : parts) {
            all = max(all, visit(part, depth));
            if (all == Access.SERIALIZED || (all == Access.REBUILT && !canRebuild)) {
                return Access.SERIALIZED;
            }
        }
        return all;
    }

    private static Access max(Access left, Access right) {
        return left.compareTo(right) >= 0 ? left : right;
    }

    private static List<@Nullable Object> capturedBy(SerializedLambda lambda) {
        List<@Nullable Object> captured = new ArrayList<>();
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            captured.add(lambda.getCapturedArg(i));
        }
        return captured;
    }

    private static Optional<List<Field>> fieldsOf(Class<?> type) throws NoSuchFieldException {
        List<Field> fields = new ArrayList<>();
        if (type.isRecord() && !hasHooks(type) && copiesAreEqual(type)) {
            for (RecordComponent component : type.getRecordComponents()) {
                fields.add(type.getDeclaredField(component.getName()));
            }
        } else if (type == Aggregator.class
                || (Shareable.class.isAssignableFrom(type) && type.getSuperclass() == Object.class)) {
            fields.addAll(Arrays.asList(type.getDeclaredFields()));
            fields.removeIf(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) != 0);
        } else {
            return Optional.empty();
        }
        fields.forEach(field -> field.setAccessible(true));
        return Optional.of(fields);
    }

    /** Deserialization calls the constructor of a record again. Those of the engine only check and copy their arguments. */
    private static boolean copiesAreEqual(Class<?> record) {
        return isInternal(record)
                || ApplicationClasses.isEngineOrJdk(record)
                || RecordShape.of(record).hasPlainConstructor();
    }

    private static boolean isInternal(Class<?> type) {
        return type.getName().startsWith("io.evenkeel.internal.");
    }

    private static boolean hasHooks(Class<?> type) {
        for (Method method : type.getDeclaredMethods()) {
            if (method.getName().equals("writeReplace") || method.getName().equals("readResolve")) {
                return true;
            }
        }
        return false;
    }

    private static List<@Nullable Object> valuesOf(List<Field> fields, Object owner) {
        List<@Nullable Object> values = new ArrayList<>(fields.size());
        try {
            for (Field field : fields) {
                values.add(field.get(owner));
            }
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read a field of " + owner.getClass().getName(), e);
        }
        return values;
    }

    private Object rebuild(Object value, IdentityHashMap<Object, Object> copies, Consumer<Object> handles) {
        Object copy = visited.get(value) == Access.REBUILT ? copies.get(value) : value;
        if (copy != null) {
            return copy;
        } else if (value instanceof Broadcast<?> broadcast) {
            copy = broadcast.detached();
            handles.accept(copy);
        } else if (value instanceof FunctionUse<?, ?> use) {
            copy = rebuild(use.function(), copies, handles);
        } else {
            List<@Nullable Object> parts = value instanceof List<?> list
                    ? new ArrayList<>(list)
                    : valuesOf(FIELDS.get(value.getClass()).orElseThrow(), value);
            parts.replaceAll(part -> part == null ? null : rebuild(part, copies, handles));
            copy = value instanceof List<?> ? parts.stream().toList() : construct(value.getClass(), parts);
        }
        copies.put(value, copy);
        return copy;
    }

    private static Object construct(Class<?> record, List<@Nullable Object> components) {
        try {
            Constructor<?> canonical = record.getDeclaredConstructor(FIELDS.get(record).orElseThrow().stream()
                    .map(Field::getType)
                    .toArray(Class<?>[]::new));
            canonical.setAccessible(true);
            return canonical.newInstance(components.toArray());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot copy a " + record.getName(), e);
        }
    }
}
