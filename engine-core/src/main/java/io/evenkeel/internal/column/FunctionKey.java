package io.evenkeel.internal.column;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.SerializedLambdas;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What makes two copies of a function the same: its code, and the values that it holds. Functions that hold anything that may
 * change, or that this can't see, have no key. Immutable.
 *
 * @param loader of the function's class
 * @param code names the code
 * @param held what it holds: values, and the keys of functions
 */
public record FunctionKey(ClassLoader loader, Object code, List<Object> held) {

    /** The key of a function, if it has one. */
    public static Optional<FunctionKey> of(Object function) {
        Class<?> type = function.getClass();
        if (type.isHidden()) {
            return SerializedLambdas.of(function).flatMap(lambda -> key(type, lambda));
        }
        return type.isRecord() ? ofRecord(function, type) : Optional.empty();
    }

    private static Optional<FunctionKey> key(Class<?> type, SerializedLambda lambda) {
        List<Object> held = new ArrayList<>();
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            if (!hold(lambda.getCapturedArg(i), held)) {
                return Optional.empty();
            }
        }
        String code = lambda.getFunctionalInterfaceClass()
                + ' '
                + lambda.getImplMethodKind()
                + ' '
                + lambda.getImplClass()
                + '.'
                + lambda.getImplMethodName()
                + lambda.getImplMethodSignature()
                + ' '
                + lambda.getInstantiatedMethodType();
        return Optional.of(new FunctionKey(type.getClassLoader(), code, held));
    }

    private static Optional<FunctionKey> ofRecord(Object function, Class<?> type) {
        Map<String, Object> components = components(function);
        List<Object> held = new ArrayList<>();
        for (Object component : components.values()) {
            if (!hold(component, held)) {
                return Optional.empty();
            }
        }
        return components.size() == type.getRecordComponents().length
                ? Optional.of(new FunctionKey(type.getClassLoader(), type, held))
                : Optional.empty();
    }

    /** What a record holds, by name; without nulls, and nothing if its module keeps it closed. */
    private static Map<String, Object> components(Object record) {
        Map<String, Object> held = new LinkedHashMap<>();
        RecordComponent[] names = record.getClass().getRecordComponents();
        try {
            List<RecordShape.Component> components =
                    RecordShape.of(record.getClass()).components();
            for (int i = 0; i < names.length; i++) {
                Object value = components.get(i).valueOf(record);
                if (value != null) {
                    held.put(names[i].getName(), value);
                }
            }
        } catch (RuntimeException e) {
            return Map.of();
        }
        return held;
    }

    private static boolean hold(Object value, List<Object> held) {
        if (value == null) {
            return false;
        }
        if (ConstantClasses.isValue(value.getClass()) || value instanceof Enum<?>) {
            // URIs are equal although their strings differ in case
            held.add(value instanceof URI uri ? List.of(uri, uri.toString()) : value);
            return true;
        } else if (ConstantClasses.isHolder(value.getClass())) {
            held.add(value.getClass());
            return value instanceof Map<?, ?> map
                    ? holdAll(map.keySet(), held) && holdAll(map.values(), held)
                    : holdAll((Collection<?>) value, held);
        }
        Optional<FunctionKey> function = value instanceof Serializable ? of(value) : Optional.empty();
        function.ifPresent(held::add);
        return function.isPresent();
    }

    private static boolean holdAll(Collection<?> values, List<Object> held) {
        held.add(values.size());
        return values.stream().allMatch(value -> hold(value, held));
    }
}
