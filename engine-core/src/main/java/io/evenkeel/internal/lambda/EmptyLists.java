package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.lambda.Value.Container;
import io.evenkeel.internal.lambda.Value.Special;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Models the lists of a traced path that adds to none of them. They are all empty, so their streams and loops call no
 * function. Any other call on them, such as {@code add}, ends the path. Confined to one thread.
 */
final class EmptyLists {
    private static final Value LIST = new Container(List.class, Special.UNSET, null);
    private static final Value ARRAY_LIST = new Container(ArrayList.class, Special.UNSET, null);
    private static final Value ITERATOR = new Container(Iterator.class, Special.UNSET, null);
    private static final Set<String> FACTORIES = Set.of("List.of", "Collections.emptyList");
    private static final Set<String> STREAM_STEPS = Set.of("map", "filter", "flatMap");

    private final ExecutionPath path;

    /** The only stream that may still be used, since a second operation on a stream throws; otherwise null. */
    private @Nullable Value stream;

    EmptyLists(ExecutionPath path) {
        this.path = path;
    }

    /** Returns whether a value is known to be an empty collection. */
    static boolean isEmpty(Value value) {
        return value.equals(LIST) || value.equals(ARRAY_LIST) || isEmptyConstant(value);
    }

    /** Returns whether a value is a captured collection that is empty and immutable. */
    static boolean isEmptyConstant(Value value) {
        return value instanceof Value.Captured constant
                && ConstantClasses.isHolder(constant.type())
                && constant.object() instanceof Collection<?> values
                && values.isEmpty();
    }

    /** Returns the list that a constructor creates; null for any other object. */
    @Nullable
    Value construct(Class<?> type, List<Value> arguments) {
        boolean cannotFail = arguments.stream()
                .allMatch(capacity -> capacity instanceof Value.Constant size
                        && size.number().intValue() >= 0
                        && size.number().intValue() <= Short.MAX_VALUE);
        return type == ArrayList.class && cannotFail ? ARRAY_LIST : null;
    }

    /** Returns the result of a call that it understands; otherwise null. */
    @Nullable
    @SuppressWarnings("ReferenceEquality") // identifies the stream
    Value call(Method method, List<Value> arguments) {
        if (Modifier.isStatic(method.getModifiers())) {
            return arguments.isEmpty()
                            && FACTORIES.contains(ExpressionBuilder.nameOf(method))
                            && method.getDeclaringClass().getPackageName().equals("java.util")
                    ? LIST
                    : null;
        }
        Value receiver = arguments.get(0);
        String name = method.getName();
        Value last = arguments.get(arguments.size() - 1);
        if (receiver == stream) {
            stream = null;
            if (STREAM_STEPS.contains(name) && last instanceof Value.Closure) {
                return newStream();
            }
            return name.equals("toList") || (name.equals("collect") && path.streams.isListCollector(last))
                    ? LIST
                    : null;
        } else if (receiver.equals(ITERATOR)) {
            return name.equals("hasNext") ? ComparisonCalls.truth(false) : null;
        }
        return isEmpty(receiver) ? ofList(name, last) : null;
    }

    private @Nullable Value ofList(String method, Value argument) {
        return switch (method) {
            case "isEmpty" -> ComparisonCalls.truth(true);
            case "size" -> new Value.Constant(0, int.class);
            case "iterator" -> ITERATOR;
            case "stream" -> newStream();
            case "forEach" -> argument instanceof Value.Closure ? new Value.Computed(void.class) : null;
            default -> null;
        };
    }

    private Value newStream() {
        Value created = new Container(Stream.class, Special.UNSET, null);
        stream = created;
        return created;
    }
}
