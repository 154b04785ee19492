package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.Comparator;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists the JDK methods that call no method of an element: they only move it, or pass it to their function arguments.
 * {@code contains}, {@code distinct}, {@code toString} and sorting by natural order must therefore not be listed.
 * Stateless.
 */
final class ContainerMethods {
    /** What a method does with the container that is its receiver or first argument. */
    enum Effect {
        /** Returns nothing that leads to an element. */
        SUMMARY,
        /** Returns a container of some of the elements. */
        VIEW,
        ELEMENT,
        ELEMENT_OR_ARGUMENT,
        /** Returns a container of the results of its function. */
        MAP,
        STORE,
        STORE_ALL,
        /** Passes the elements to a collector. */
        COLLECT
    }

    private ContainerMethods() {}

    /** Returns the effect of a method; null if it is not listed. */
    static @Nullable Effect effectOf(Method method) {
        if (!ClassFiles.isJdk(method.getDeclaringClass())) {
            return null;
        }
        return switch (signature(method)) {
            case "size()",
                    "isEmpty()",
                    "isPresent()",
                    "hasNext()",
                    "count()",
                    "clear()",
                    "sort(Comparator)",
                    "forEach(Consumer)",
                    "forEachOrdered(Consumer)",
                    "forEachRemaining(Consumer)",
                    "ifPresent(Consumer)",
                    "removeIf(Predicate)",
                    "anyMatch(Predicate)",
                    "allMatch(Predicate)",
                    "noneMatch(Predicate)",
                    "mapToInt(ToIntFunction)",
                    "mapToLong(ToLongFunction)",
                    "mapToDouble(ToDoubleFunction)",
                    "flatMap(Function)",
                    "Collections.sort(List,Comparator)",
                    "Collections.reverse(List)" -> Effect.SUMMARY;
            case "iterator()",
                    "descendingIterator()",
                    "spliterator()",
                    "stream()",
                    "subList(int,int)",
                    "filter(Predicate)",
                    "takeWhile(Predicate)",
                    "dropWhile(Predicate)",
                    "sorted(Comparator)",
                    "limit(long)",
                    "skip(long)",
                    "toList()",
                    "findFirst()",
                    "findAny()",
                    "min(Comparator)",
                    "max(Comparator)",
                    "List.copyOf(Collection)",
                    "Collections.unmodifiableList(List)",
                    "Spliterators.spliteratorUnknownSize(Iterator,int)",
                    "StreamSupport.stream(Spliterator,boolean)" -> Effect.VIEW;
            case "next()",
                    "get()",
                    "get(int)",
                    "getFirst()",
                    "getLast()",
                    "peek()",
                    "peekFirst()",
                    "peekLast()",
                    "poll()",
                    "pollFirst()",
                    "pollLast()",
                    "pop()",
                    "remove(int)",
                    "removeFirst()",
                    "removeLast()",
                    "orElseThrow()",
                    "Collections.min(Collection,Comparator)",
                    "Collections.max(Collection,Comparator)" -> Effect.ELEMENT;
            case "orElse(Object)" -> Effect.ELEMENT_OR_ARGUMENT;
            case "map(Function)" -> Effect.MAP;
            case "add(Object)",
                    "add(int,Object)",
                    "addFirst(Object)",
                    "addLast(Object)",
                    "offer(Object)",
                    "push(Object)" -> Effect.STORE;
            case "addAll(Collection)" -> Effect.STORE_ALL;
            case "collect(Collector)" -> Effect.COLLECT;
            default -> null;
        };
    }

    /** Returns whether a method makes a collector that puts the elements into a new list. */
    static boolean collectsToList(Method method) {
        return method.getDeclaringClass() == Collectors.class
                && (method.getName().equals("toList") || method.getName().equals("toUnmodifiableList"));
    }

    /**
     * For a method that makes a comparator or collector which keeps no element, returns how many of its first arguments,
     * counting the receiver, get the elements. Returns -1 for other methods.
     */
    static int callbacksOf(Method method) {
        Class<?> owner = method.getDeclaringClass();
        if (owner != Comparator.class && owner != Collectors.class && owner != Collections.class) {
            return -1;
        }
        return switch (method.getName().replaceFirst("(Int|Long|Double)$", "")) {
            case "counting" -> 0;
            case "comparing", "reversed", "nullsFirst", "nullsLast", "summing", "averaging", "summarizing", "mapping" ->
                1;
            case "reverseOrder" -> method.getParameterCount() == 1 ? 1 : -1;
            case "thenComparing", "toMap" -> 2;
            case "groupingBy", "partitioningBy" -> method.getParameterCount() == 2 ? 2 : -1;
            default -> -1;
        };
    }

    /** Returns the name and parameters of a method, after its class if it is static. */
    private static String signature(Method method) {
        String owner = Modifier.isStatic(method.getModifiers())
                ? method.getDeclaringClass().getSimpleName() + '.'
                : "";
        StringJoiner text = new StringJoiner(",", owner + method.getName() + '(', ")");
        for (Class<?> parameter : method.getParameterTypes()) {
            text.add(parameter.getSimpleName());
        }
        return text.toString();
    }
}
