package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.RecordShape;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The fields of the objects that a function allocates on a traced {@link ExecutionPath}, such as a JavaBean that it fills by
 * setters. A path has no loops and merges no values, so the identity of an abstract value is that of its object. It ends before
 * any code that is not interpreted can change one. Confined to one thread.
 */
final class LocalObjects {
    private final IdentityHashMap<Value, Map<Field, Value>> objects = new IdentityHashMap<>();

    /** Starts to track an object, before its constructor runs. */
    void allocate(Value object) {
        objects.put(object, new HashMap<>());
    }

    boolean contains(Value object) {
        return objects.containsKey(object);
    }

    void put(Value object, Field field, Value value) {
        fieldsOf(object).put(field, value);
    }

    Value get(Value object, Field field) {
        Class<?> type = field.getType();
        return fieldsOf(object)
                .getOrDefault(field, type.isPrimitive() ? new Value.Constant(0, type) : Value.Special.NULL);
    }

    private Map<Field, Value> fieldsOf(Value object) {
        return Objects.requireNonNull(objects.get(object));
    }

    /** Returns a result in which each tracked bean is replaced by the final values of its fields. */
    Value resolve(Value result) {
        if (result instanceof Value.Container list && contains(list.elements())) {
            return new Value.Container(list.type(), resolve(list.elements()), list.site());
        } else if (result instanceof Value.Struct struct) {
            return new Value.Struct(
                    struct.type(), struct.parts().stream().map(this::resolve).toList());
        }
        return contains(result) && RecordShape.isPlainBean(result.type())
                ? new Value.Struct(
                        result.type(),
                        RecordShape.of(result.type()).fields().stream()
                                .map(field -> get(result, field))
                                .toList())
                : result;
    }
}
