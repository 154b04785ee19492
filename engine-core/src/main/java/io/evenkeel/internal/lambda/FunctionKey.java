package io.evenkeel.internal.lambda;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.LookupTable;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import io.evenkeel.sort.Ordering;
import io.evenkeel.stats.Accumulator;
import io.evenkeel.stats.DoubleAccumulator;
import io.evenkeel.stats.LongAccumulator;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.MathContext;
import java.net.URI;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What makes two copies of a function the same: its code, and the values that it holds. Functions that hold anything that may
 * change or that this can't see, or more than {@value #MAX_VALUES} values, have no key. Immutable.
 *
 * @param host the class in which the function is written
 * @param code names the code
 * @param held what it holds: values, and the keys of functions
 */
public record FunctionKey(Class<?> host, Object code, List<Object> held) implements ClassScopedCache.Key {

    /** A key is built and compared whenever a pipeline is planned, and caches of generated code retain its values. */
    public static final int MAX_VALUES = 10_000;

    /** Immutable classes with value equality that configure a computation. */
    private static final Set<Class<?>> CONSTANTS =
            Set.of(Class.class, Locale.class, MathContext.class, Schema.class, ColumnType.class);

    /** With flags after its start, {@link Pattern#flags} does not tell those that a pattern was compiled with. */
    private static final Pattern LATER_FLAGS = Pattern.compile("(?s).\\(\\?[-a-zU]*\\)");

    /** Returns the key of a function, if it has one. */
    public static Optional<FunctionKey> of(Object function) {
        return of(function, MAX_VALUES);
    }

    /** Returns the key of a function that holds at most so many values. */
    static Optional<FunctionKey> of(Object function, int maxValues) {
        return of(function, new Walk(maxValues, false));
    }

    /**
     * Returns a key that is equal for copies with the same analysis. It also covers numeric accumulators and
     * broadcasts, whose state is in mutable fields, which the analysis does not read. Nor does it read a {@link
     * LookupTable}, other than a short list or set. Objects of any class are covered if their fields are final.
     *
     * @param maxValues the limit for the values of the function and of the functions that it holds
     */
    static Optional<FunctionKey> forAnalysis(Object function, int maxValues) {
        return of(function, new Walk(maxValues, true));
    }

    /**
     * Returns such a key, for generated code that is given each task's copy of the function instead of retaining one.
     */
    public static Optional<FunctionKey> withSharedVariables(Object function) {
        return of(function).or(() -> forAnalysis(function, MAX_VALUES));
    }

    /** Returns the numeric accumulators that a function holds; none if it has no such key. */
    static List<Accumulator> accumulatorsOf(Object function) {
        Walk walk = new Walk(MAX_VALUES, true);
        return of(function, walk).isPresent() ? walk.accumulators : List.of();
    }

    @Override
    public List<?> keyParts() {
        return List.of(host, held);
    }

    /** One traversal of a function's values. */
    private static final class Walk {
        private final boolean acceptsSharedVariables;

        /** The number of values that may still be visited. */
        private int left;

        /** The same for objects of ordinary classes, which can form a cycle. */
        private int objectsLeft = 32;

        /** Numbers the records and orderings, since a function can tell one that it holds twice from two equal ones. */
        private final IdentityHashMap<Object, Integer> records = new IdentityHashMap<>(4);

        private final List<Accumulator> accumulators = new ArrayList<>();

        Walk(int left, boolean acceptsSharedVariables) {
            this.left = left;
            this.acceptsSharedVariables = acceptsSharedVariables;
        }
    }

    private static Optional<FunctionKey> of(Object function, Walk walk) {
        Class<?> type = function.getClass();
        if (type.isHidden()) {
            return SerializedLambdas.of(function).flatMap(lambda -> key(type, lambda, walk));
        } else if (function instanceof ComponentSelection) {
            return Optional.of(new FunctionKey(type, function, List.of()));
        }
        if (type.isRecord()) {
            return ofRecord(function, type, walk);
        }
        // Functions may compare other objects by identity, so no copy of those may stand for another.
        return walk.acceptsSharedVariables || function instanceof Ordering
                ? ofObject(function, type, walk)
                : Optional.empty();
    }

    /** Returns the key of an object whose fields are all final. */
    private static Optional<FunctionKey> ofObject(Object object, Class<?> type, Walk walk) {
        List<Object> held = new ArrayList<>();
        if (type.isArray() || walk.objectsLeft-- <= 0) {
            return Optional.empty();
        }
        for (Class<?> owner = type; owner != Object.class; owner = owner.getSuperclass()) {
            if (ClassFiles.isJdk(owner) || !holdFields(object, owner, held, walk)) {
                return Optional.empty();
            }
        }
        return Optional.of(new FunctionKey(type, type, held));
    }

    private static boolean holdFields(Object object, Class<?> owner, List<Object> held, Walk walk) {
        try {
            for (Field field : owner.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && !(Modifier.isFinal(field.getModifiers())
                                && field.trySetAccessible()
                                && hold(field.get(object), held, walk))) {
                    return false;
                }
            }
            return true;
        } catch (IllegalAccessException | LinkageError e) {
            return false;
        }
    }

    private static Optional<FunctionKey> key(Class<?> type, SerializedLambda lambda, Walk walk) {
        List<Object> held = new ArrayList<>();
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            if (!hold(lambda.getCapturedArg(i), held, walk)) {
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
        return Optional.of(new FunctionKey(type.getNestHost(), code, held));
    }

    private static Optional<FunctionKey> ofRecord(Object function, Class<?> type, Walk walk) {
        List<Object> held = new ArrayList<>();
        try {
            for (RecordShape.Component component : RecordShape.of(type).components()) {
                if (!hold(component.valueOf(function), held, walk)) {
                    return Optional.empty();
                }
            }
        } catch (RuntimeException e) {
            return Optional.empty(); // its module keeps it closed
        }
        return Optional.of(new FunctionKey(type, type, held));
    }

    private static boolean hold(@Nullable Object value, List<Object> held, Walk walk) {
        if (walk.left-- == 0) {
            return false;
        } else if (value == null || isConstant(value)) {
            held.add(comparable(value));
            return true;
        } else if (walk.acceptsSharedVariables
                && value instanceof LookupTable
                && !(value instanceof Collection<?> elements && elements.size() <= ComparisonCalls.MAX_IN_LIST)) {
            held.add(List.of(value.getClass()));
            return true;
        } else if (value instanceof LookupTable.OfMap map
                && (map.size() > walk.left
                        || !map.values().stream().allMatch(each -> each == null || isConstant(each)))) {
            return false; // its values have an identity, and may refer back to it
        } else if (ConstantClasses.isHolder(value.getClass())) {
            held.add(value.getClass());
            held.add(ConstantClasses.acceptsNull(value));
            return value instanceof Map<?, ?> map
                    ? holdAll(map.keySet(), held, walk) && holdAll(map.values(), held, walk)
                    : holdAll((Collection<?>) value, held, walk);
        } else if (walk.acceptsSharedVariables
                && (value instanceof LongAccumulator || value instanceof DoubleAccumulator)) {
            Accumulator accumulator = (Accumulator) value;
            walk.accumulators.add(accumulator);
            held.add(List.of(value.getClass(), accumulator.identity(), accumulator.name()));
            return true;
        } else if (walk.acceptsSharedVariables && value instanceof Broadcast<?> broadcast) {
            held.add(broadcast.identity());
            return true;
        }
        if (value instanceof Record || value instanceof Ordering) {
            held.add(walk.records.computeIfAbsent(value, first -> walk.records.size()));
        }
        Optional<FunctionKey> function = value instanceof Serializable ? of(value, walk) : Optional.empty();
        function.ifPresent(held::add);
        return function.isPresent();
    }

    private static boolean isConstant(Object value) {
        return ConstantClasses.isValue(value.getClass())
                || value instanceof Enum<?>
                || value instanceof ZoneId
                || (value instanceof Pattern pattern
                        && !LATER_FLAGS.matcher(pattern.pattern()).find())
                || CONSTANTS.contains(value.getClass());
    }

    /** Returns an object that is equal exactly for constants that a function cannot tell apart. */
    private static Object comparable(@Nullable Object constant) {
        if (constant instanceof URI uri) {
            return List.of(uri, uri.toString()); // URIs are equal although their strings differ in case
        } else if (constant instanceof Pattern pattern) {
            return List.of(Pattern.class, pattern.pattern(), pattern.flags());
        }
        return constant == null ? Value.Special.NULL : constant;
    }

    private static boolean holdAll(Collection<?> values, List<Object> held, Walk walk) {
        if (values.size() > walk.left) {
            return false;
        }
        held.add(values.size());
        return values.stream().allMatch(value -> hold(value, held, walk));
    }
}
