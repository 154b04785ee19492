package io.evenkeel.internal.lambda;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.lambda.Value.Computed;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import org.jspecify.annotations.Nullable;

/**
 * Proves streams and loops pure if their source is the function's own: a local array or list, a constant or scanned list,
 * a string or a range. These are sequential and ordered, and implemented by the JDK, so they are as pure as the functions that
 * they call. Elements are not followed, but count as read at the source. Any other list in the input is no such source, since
 * its class is unknown. Confined to one thread.
 */
final class StreamCalls {
    /** A stream of any objects, whose methods the JDK must not call. */
    private static final Value OBJECTS = new Computed(ObjectStream.class);

    /** A stream of primitives or of {@linkplain JdkCalls#isInert inert} values. */
    private static final Value VALUES = new Computed(ValueStream.class);

    private static final Value ITERATOR = new Computed(OwnIterator.class);
    private static final Value JOINING = new Computed(JoiningCollector.class);

    private interface ObjectStream {}

    private interface ValueStream {}

    private interface OwnIterator {}

    private interface JoiningCollector {}

    private static final Set<Class<?>> OPTIONAL_NUMBERS =
            Set.of(OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    private static final Set<String> OF_OPTIONAL_NUMBERS = Set.of("orElse", "isPresent", "isEmpty");

    private final Calls calls;

    StreamCalls(Calls calls) {
        this.calls = calls;
    }

    /**
     * Interprets a step of such a stream or loop; returns null for any other call.
     *
     * @param owner the declared type of the receiver
     */
    @Nullable
    Value call(Class<?> owner, Method method, List<Value> arguments) {
        if (!ClassFiles.isJdk(owner) || !calls.findings.isPure()) {
            return null;
        }
        Value result = Modifier.isStatic(method.getModifiers())
                ? ofFactory(method, arguments)
                : ofReceiver(owner, method, arguments);
        if (result != null) {
            arguments.forEach(calls.findings::consume);
            calls.findings.mayThrow();
            if (isStream(result)) {
                calls.findings.branches();
            }
        }
        return result;
    }

    private @Nullable Value ofFactory(Method method, List<Value> arguments) {
        if (JdkCalls.createsTuple(method, arguments)) {
            return new Value.ListOf(arguments.stream()
                    .<Value>map(value -> new Computed(value.type()))
                    .toList());
        }
        boolean takesArray = method.getParameterCount() > 0 && method.getParameterTypes()[0].isArray();
        boolean areOwn = !takesArray || JdkCalls.isLocalContainer(arguments.get(0));
        return switch (ExpressionBuilder.nameOf(method)) {
            case "Arrays.stream", "Stream.of", "IntStream.range", "IntStream.rangeClosed", "LongStream.range" ->
                areOwn ? streamOf(arguments.get(0)) : null;
            case "List.of", "Arrays.asList", "Collections.singletonList", "Collections.emptyList" ->
                areOwn ? JdkCalls.IMMUTABLE_COLLECTION : null;
            case "String.join" ->
                arguments.get(0).type() == String.class && calls.findings.elementType(arguments.get(1)) == String.class
                        ? resultOf(method)
                        : null;
            case "Collectors.joining" -> JdkCalls.areInert(arguments) ? JOINING : null;
            default -> null;
        };
    }

    private @Nullable Value ofReceiver(Class<?> owner, Method method, List<Value> arguments) {
        Value receiver = arguments.get(0);
        String name = method.getName();
        if (isStream(receiver)) {
            return ofStream(method, arguments);
        } else if (receiver.equals(ITERATOR)) {
            return name.equals("hasNext") || name.equals("next") ? resultOf(method) : null;
        } else if (OPTIONAL_NUMBERS.contains(owner)) {
            return OF_OPTIONAL_NUMBERS.contains(name) || name.startsWith("getAs") ? resultOf(method) : null;
        } else if (owner == Map.class) {
            return ScannedMaps.pureCall(calls, method, arguments);
        } else if (owner == String.class || owner == Pattern.class) {
            return BaseStream.class.isAssignableFrom(method.getReturnType()) && JdkCalls.areInert(arguments)
                    ? VALUES
                    : null;
        }
        Class<?> elements = calls.findings.elementType(receiver);
        if (elements != null) {
            return switch (name) {
                case "stream" -> streamOf(new Computed(elements));
                case "iterator" -> ITERATOR;
                case "size", "isEmpty", "get" -> resultOf(method);
                case "contains" -> JdkCalls.isImmutable(arguments.get(1).type()) ? resultOf(method) : null;
                default -> null;
            };
        }
        // A constant set is left out, because it iterates in another order in each JVM.
        if (!List.class.isAssignableFrom(owner)
                || !(JdkCalls.isImmutableCollection(receiver) || JdkCalls.isLocalContainer(receiver))) {
            return null;
        }
        return name.equals("stream") ? streamOf(receiver) : name.equals("iterator") ? ITERATOR : null;
    }

    private @Nullable Value ofStream(Method method, List<Value> arguments) {
        Value stream = arguments.get(0);
        Value argument = arguments.get(arguments.size() - 1);
        boolean mayCompare = stream.equals(VALUES) && method.getParameterCount() == 0;
        return switch (method.getName()) {
            case "limit", "skip", "boxed" -> stream;
            case "filter", "takeWhile", "dropWhile" -> {
                apply(method, argument);
                yield stream;
            }
            case "anyMatch", "allMatch", "noneMatch" -> {
                apply(method, argument);
                yield resultOf(method);
            }
            case "map", "mapToObj", "mapToInt", "mapToLong", "mapToDouble" -> streamOf(apply(method, argument));
            case "flatMap" -> {
                Value inner = apply(method, argument);
                yield isStream(inner) ? inner : null;
            }
            case "distinct", "sorted" -> mayCompare ? stream : null;
            case "sum", "average" -> mayCompare ? resultOf(method) : null;
            case "min", "max" -> {
                if (method.getParameterCount() == 0 || argument.equals(ComparatorCalls.NATURAL)) {
                    yield stream.equals(VALUES) ? resultOf(method) : null;
                }
                apply(method, argument);
                yield resultOf(method);
            }
            case "reduce" -> method.getParameterCount() <= 2 ? reduce(method, arguments) : null;
            case "count", "findFirst" -> resultOf(method);
            case "toList" -> JdkCalls.IMMUTABLE_COLLECTION;
            case "collect" ->
                argument.equals(ContainerCalls.LIST_COLLECTOR)
                        ? JdkCalls.IMMUTABLE_COLLECTION
                        : argument.equals(JOINING) && stream.equals(VALUES) ? new Computed(String.class) : null;
            default -> null;
        };
    }

    /** With an identity, the result is that or one of the function. */
    private Value reduce(Method method, List<Value> arguments) {
        Class<?> type = apply(method, arguments.get(arguments.size() - 1)).type();
        boolean isKnown = arguments.size() == 3 && arguments.get(1).type() == type && JdkCalls.isImmutable(type);
        return isKnown ? new Computed(type) : resultOf(method);
    }

    /** Interprets the last argument of a method, which is a function, for any elements. */
    @CanIgnoreReturnValue
    private Value apply(Method method, Value function) {
        Method called = MethodResolver.functionalMethod(method.getParameterTypes()[method.getParameterCount() - 1]);
        List<Value> arguments = new ArrayList<>(List.of(function));
        Arrays.stream(called.getParameterTypes()).map(Computed::new).forEach(arguments::add);
        Value result = calls.virtual(called, arguments);
        calls.findings.consume(result);
        return result;
    }

    /** Returns the stream of such an element, or of the elements of such a container. */
    private static Value streamOf(Value content) {
        return JdkCalls.isInert(content) ? VALUES : OBJECTS;
    }

    private static boolean isStream(Value value) {
        return value.equals(OBJECTS) || value.equals(VALUES);
    }

    private static Value resultOf(Method method) {
        return new Computed(method.getReturnType());
    }
}
