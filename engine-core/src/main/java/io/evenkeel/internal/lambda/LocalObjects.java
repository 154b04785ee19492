package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.RecordShape;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The fields of the objects that a function allocates, such as a JavaBean that it fills by setters. They are tracked on a
 * traced {@link ExecutionPath}, and on each of the {@link BeanPaths}. Neither has loops or merges
 * values, so the identity of an abstract value is that of its object. Both analyses end before any code that is not interpreted
 * can change one. Confined to one thread.
 */
final class LocalObjects {
    private final IdentityHashMap<Value, Map<Field, Value>> objects = new IdentityHashMap<>();
    private final boolean isOnPath;

    LocalObjects(boolean isOnPath) {
        this.isOnPath = isOnPath;
    }

    /** Starts to track an object, before its constructor runs. */
    void allocate(Value object) {
        objects.put(object, new HashMap<>());
    }

    /** Returns a tracked copy of a value if it is a plain bean of the input, and otherwise the value itself. */
    Value adopt(Value value, Findings findings) {
        if (!(value instanceof Value.Input bean && findings.isBean(bean) && RecordShape.isPlainBean(bean.type()))
                || findings.isNullable(bean)) {
            return value;
        }
        Value copy = new Value.Instance(bean.type(), true);
        allocate(copy);
        for (Field field : RecordShape.of(bean.type()).fields()) {
            String accessor = PartsRead.accessor(field.getDeclaringClass(), field.getName());
            put(copy, field, findings.typed(bean.part(accessor, field.getType())));
        }
        return copy;
    }

    boolean contains(Value object) {
        return objects.containsKey(object);
    }

    void put(Value object, Field field, Value value) {
        fieldsOf(object).put(field, value);
    }

    Value get(Value object, Field field) {
        Class<?> type = field.getType();
        Value zero = isOnPath ? new Value.Constant(0, type) : new Value.Computed(type);
        return fieldsOf(object).getOrDefault(field, type.isPrimitive() ? zero : Value.Special.NULL);
    }

    private Map<Field, Value> fieldsOf(Value object) {
        return Objects.requireNonNull(objects.get(object));
    }

    /**
     * Returns a result in which each tracked bean is replaced by the final values of its fields. That ends its tracking, so a
     * second reference to it stays as it is.
     */
    Value resolve(Value result) {
        if (result instanceof Value.Container list && contains(list.elements())) {
            return new Value.Container(list.type(), resolve(list.elements()), list.site());
        } else if (result instanceof Value.Struct struct) {
            return new Value.Struct(
                    struct.type(), struct.parts().stream().map(this::resolve).toList());
        } else if (!contains(result) || !isNewBean(result)) {
            return result;
        }
        List<Value> fields = RecordShape.of(result.type()).fields().stream()
                .map(field -> get(result, field))
                .toList();
        objects.remove(result);
        return resolve(new Value.Struct(result.type(), fields));
    }

    /** Returns whether a value is a plain bean that the function has allocated, or may be a record with one. */
    static boolean hasNewBean(Value value) {
        if (value instanceof Value.Struct struct) {
            return struct.parts().stream().anyMatch(LocalObjects::hasNewBean);
        }
        if (value instanceof Value.Choice choice) {
            return choice.alternatives().stream().anyMatch(LocalObjects::hasNewBean);
        }
        return value instanceof Value.Selected some ? hasNewBean(some.value()) : isNewBean(value);
    }

    private static boolean isNewBean(Value value) {
        return value instanceof Value.Instance created && created.isLocal() && RecordShape.isPlainBean(created.type());
    }
}
