package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.codec.SqlOrder;
import io.evenkeel.sort.Ordering;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Models the comparators that {@link Comparator#comparing} and its like build, and {@link Ordering}. Their own
 * bytecode is not followed, so each becomes a record with equivalent code, which is only interpreted and never runs.
 * Stateless.
 */
final class ComparatorCalls {
    static final Value NATURAL = new Value.Instance(Natural.class, false);

    private ComparatorCalls() {}

    private record Natural() implements Comparator<Object> {
        @Override
        @SuppressWarnings("unchecked") // it fails as the JDK's does
        public int compare(Object left, Object right) {
            return ((Comparable<Object>) left).compareTo(right);
        }
    }

    private record Reversed(Comparator<Object> order) implements Comparator<Object> {
        @Override
        public int compare(Object one, Object other) {
            return order.compare(other, one);
        }
    }

    private record Then(Comparator<Object> first, Comparator<Object> second) implements Comparator<Object> {
        @Override
        public int compare(Object left, Object right) {
            int sign = first.compare(left, right);
            return sign != 0 ? sign : second.compare(left, right);
        }
    }

    private record ByKey(Function<Object, Object> key, Comparator<Object> order) implements Comparator<Object> {
        @Override
        public int compare(Object left, Object right) {
            return order.compare(key.apply(left), key.apply(right));
        }
    }

    private record ByInt(ToIntFunction<Object> key) implements Comparator<Object> {
        @Override
        public int compare(Object left, Object right) {
            return Integer.compare(key.applyAsInt(left), key.applyAsInt(right));
        }
    }

    private record ByLong(ToLongFunction<Object> key) implements Comparator<Object> {
        @Override
        public int compare(Object left, Object right) {
            return Long.compare(key.applyAsLong(left), key.applyAsLong(right));
        }
    }

    private record ByDouble(ToDoubleFunction<Object> key) implements Comparator<Object> {
        @Override
        public int compare(Object left, Object right) {
            return Double.compare(key.applyAsDouble(left), key.applyAsDouble(right));
        }
    }

    private record ByField(SerializableFunction<Object, Object> key, Comparator<Object> order)
            implements Comparator<Object> {
        @Override
        public int compare(Object left, Object right) {
            try {
                return order.compare(key.apply(left), key.apply(right));
            } catch (Exception e) {
                throw new IllegalStateException("a sort field failed", e);
            }
        }
    }

    private record NullsFirst(Comparator<Object> order) implements Comparator<Object> {
        @Override
        public int compare(@Nullable Object left, @Nullable Object right) {
            return left == null ? right == null ? 0 : -1 : right == null ? 1 : order.compare(left, right);
        }
    }

    private record NullsLast(Comparator<Object> order) implements Comparator<Object> {
        @Override
        public int compare(@Nullable Object left, @Nullable Object right) {
            return left == null ? right == null ? 0 : 1 : right == null ? -1 : order.compare(left, right);
        }
    }

    /** The order of an {@link Ordering} on values of any class. A simpler one replaces it if their class is known. */
    private record AsInSql() implements Comparator<Object> {
        @Override
        public int compare(Object left, Object right) {
            return NaturalOrder.compare(SqlOrder.of(left), SqlOrder.of(right));
        }
    }

    private record ZerosTied() implements Comparator<Double> {
        @Override
        public int compare(Double left, Double right) {
            return Double.compare(left + 0.0, right + 0.0);
        }
    }

    /** Returns whether a value is such a comparator. */
    static boolean isModel(Value value) {
        return (value instanceof Value.Struct || value instanceof Value.Instance)
                && value.type().getNestHost() == ComparatorCalls.class;
    }

    /**
     * Returns the comparator whose code stands for a call of {@code compare}; null to follow the receiver's own.
     *
     * @param arguments the receiver and the two values
     */
    static @Nullable Value replacement(List<Value> arguments, ValueOperations values) {
        Value receiver = arguments.get(0);
        if (receiver.type() == AsInSql.class) {
            Class<?> type = arguments.get(1).type();
            boolean isPlain = (ConstantClasses.isValue(type) || type.isEnum()) && !SqlOrder.converts(type);
            return type != arguments.get(2).type()
                    ? null
                    : isPlain ? NATURAL : type == Double.class ? new Value.Instance(ZerosTied.class, false) : null;
        }
        return receiver instanceof Value.Captured known ? modelOf(known.object(), values) : null;
    }

    @SuppressWarnings("ReferenceEquality") // the JDK's are singletons, also after deserialization
    private static @Nullable Value modelOf(Object comparator, ValueOperations values) {
        if (comparator instanceof Ordering<?> ordering) {
            return ordering.fields().stream()
                    .map(field -> modelOf(field, values))
                    .reduce((first, second) -> values.struct(Then.class, List.of(first, second)))
                    .orElseThrow();
        }
        return comparator == Comparator.naturalOrder()
                ? NATURAL
                : comparator == Comparator.reverseOrder() ? create("reverseOrder", List.of(), values) : null;
    }

    /** Reversing the order of a field also moves its nulls. */
    private static Value modelOf(Ordering.SortField<?> field, ValueOperations values) {
        Value ascending = values.struct(
                field.nullsFirst() == field.isDescending() ? NullsLast.class : NullsFirst.class,
                List.of(new Value.Instance(AsInSql.class, false)));
        Value ofKeys = field.isDescending() ? values.struct(Reversed.class, List.of(ascending)) : ascending;
        return values.struct(ByField.class, List.of(new Value.Captured(field.function()), ofKeys));
    }

    /** Interprets a factory whose arguments are all lambdas or such comparators; returns null for any other call. */
    static @Nullable Value call(Method method, List<Value> arguments, ValueOperations values) {
        if (method.getDeclaringClass() != Comparator.class
                || !arguments.stream()
                        .allMatch(value ->
                                isModel(value) || (value instanceof Value.Closure && ClassFiles.isJdk(value.type())))) {
            return null;
        }
        String name = method.getName();
        if (!name.startsWith("thenComparing")) {
            return create(name, arguments, values);
        } else if (placesNulls(arguments.get(0))) {
            return null; // the JDK does not pass two nulls on to the second comparator
        }
        Value second = method.getParameterTypes()[0] == Comparator.class
                ? arguments.get(1)
                : create(name.replace("thenC", "c"), arguments.subList(1, arguments.size()), values);
        return second == null ? null : values.struct(Then.class, List.of(arguments.get(0), second));
    }

    private static boolean placesNulls(Value order) {
        if (order instanceof Value.Struct reversed && order.type() == Reversed.class) {
            return placesNulls(reversed.parts().get(0));
        }
        return order.type() == NullsFirst.class || order.type() == NullsLast.class;
    }

    private static @Nullable Value create(String factory, List<Value> arguments, ValueOperations values) {
        return switch (factory) {
            case "naturalOrder" -> NATURAL;
            case "reverseOrder" -> values.struct(Reversed.class, List.of(NATURAL));
            case "reversed" -> values.struct(Reversed.class, arguments);
            case "comparing" ->
                values.struct(ByKey.class, arguments.size() == 2 ? arguments : List.of(arguments.get(0), NATURAL));
            case "nullsFirst" -> values.struct(NullsFirst.class, arguments);
            case "nullsLast" -> values.struct(NullsLast.class, arguments);
            case "comparingInt" -> values.struct(ByInt.class, arguments);
            case "comparingLong" -> values.struct(ByLong.class, arguments);
            case "comparingDouble" -> values.struct(ByDouble.class, arguments);
            default -> null;
        };
    }

    /**
     * Returns the comparator in a static final field if one expression builds it from lambdas that capture nothing;
     * otherwise null.
     */
    static @Nullable Value constant(Field field, ValueOperations values) {
        List<AbstractInsnNode> stores = field.getType() == Comparator.class && Modifier.isFinal(field.getModifiers())
                ? ConstantFields.stores(field)
                : List.of();
        return stores.size() == 1
                ? before(
                        Stream.iterate(stores.get(0).getPrevious(), AbstractInsnNode::getPrevious)
                                .iterator(),
                        field.getDeclaringClass(),
                        values)
                : null;
    }

    /** Reads an expression backwards. A jump target is a node of its own, and ends that. */
    private static @Nullable Value before(Iterator<AbstractInsnNode> code, Class<?> owner, ValueOperations values) {
        AbstractInsnNode last = code.next();
        if (last instanceof InvokeDynamicInsnNode lambda && lambda.desc.startsWith("()")) {
            Class<?> type = ClassFiles.methodType(lambda.desc, owner).returnType();
            return LambdaTarget.of(lambda, owner)
                    .map(target -> new Value.Closure(type, lambda.name + lambda.bsmArgs[0], target, List.of()))
                    .orElse(null);
        }
        Method factory = last instanceof MethodInsnNode call && call.owner.equals("java/util/Comparator")
                ? MethodResolver.resolve(Comparator.class, call.name + call.desc)
                : null;
        if (factory == null) {
            return null;
        }
        List<Value> arguments = new ArrayList<>();
        for (int i = Modifier.isStatic(factory.getModifiers()) ? 0 : -1; i < factory.getParameterCount(); i++) {
            Value argument = before(code, owner, values);
            if (argument == null) {
                return null;
            }
            arguments.add(0, argument);
        }
        return call(factory, arguments, values);
    }
}
