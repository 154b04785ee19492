package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.skew.spark.ScalaSeq;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.spark.sql.catalyst.trees.TreeNode;
import scala.collection.immutable.$colon$colon;
import scala.collection.immutable.Nil$;

/**
 * Calls the parts of Spark whose signatures differ between versions: {@code Seq} is another type in each version of
 * Scala, and case classes gain parameters with default values. Java lists among arguments become Scala lists.
 * Stateless.
 */
final class Reflection {

    private Reflection() {}

    /** Returns the result of a public method, which must not be null. */
    static Object call(Object target, String name, Object... arguments) {
        Object[] converted = converted(arguments);
        try {
            if (converted.length == 0) {
                return target.getClass().getMethod(name).invoke(target);
            }
            for (Method method : target.getClass().getMethods()) {
                if (method.getName().equals(name) && accepts(method, converted)) {
                    return method.invoke(target, converted);
                }
            }
            throw new NoSuchMethodException(target.getClass().getName() + "." + name);
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    /** Returns the elements of the {@code Seq} that a method without parameters returns. */
    static <T> List<T> list(Object target, String name, Class<T> type) {
        return elements(call(target, name), type);
    }

    static <T> List<T> elements(Object seq, Class<T> type) {
        return ScalaSeq.toList(seq).stream().map(type::cast).toList();
    }

    /** Calls the primary constructor, with the default values of the parameters after those given. */
    static <T> T create(Class<T> type, Object... arguments) {
        Constructor<?> primary = Collections.max(
                Arrays.asList(type.getConstructors()), Comparator.comparingInt(Constructor::getParameterCount));
        Object[] all = Arrays.copyOf(converted(arguments), primary.getParameterCount());
        try {
            for (int i = arguments.length; i < all.length; i++) {
                all[i] = defaultValue(type, i, all);
            }
            return type.cast(primary.newInstance(all));
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    /** Returns the Scala object with the name of a class. */
    static Object companion(Class<?> type) {
        try {
            return Class.forName(type.getName() + "$", true, type.getClassLoader())
                    .getField("MODULE$")
                    .get(null);
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    /** Returns a copy of a plan or an expression with other values for some fields, given by their accessors. */
    static <T extends TreeNode<?>> T copy(T node, Class<T> type, Map<String, Object> changes) {
        // Both Scala versions keep the names of constructor parameters in class files.
        Parameter[] parameters = Collections.max(
                        Arrays.asList(node.getClass().getConstructors()),
                        Comparator.comparingInt(Constructor::getParameterCount))
                .getParameters();
        Object[] arguments = new Object[node.productArity()];
        int changed = 0;
        for (int i = 0; i < arguments.length; i++) {
            Object value = changes.get(parameters[i].getName());
            arguments[i] = value == null ? node.productElement(i) : value;
            changed += value == null ? 0 : 1;
        }
        if (changed != changes.size()) {
            throw new IllegalStateException(node.nodeName() + " lacks one of the fields " + changes.keySet());
        }
        return type.cast(node.makeCopy(converted(arguments)));
    }

    private static Object defaultValue(Class<?> type, int index, Object[] earlier) throws ReflectiveOperationException {
        Object companion = companion(type);
        for (Method method : companion.getClass().getMethods()) {
            if (method.getName().equals("$lessinit$greater$default$" + (index + 1))) {
                return method.invoke(companion, Arrays.copyOf(earlier, method.getParameterCount()));
            }
        }
        throw new NoSuchMethodException("parameter " + (index + 1) + " of " + type.getName() + " has no default");
    }

    private static boolean accepts(Method method, Object[] arguments) {
        Class<?>[] types = method.getParameterTypes();
        return types.length == arguments.length
                && IntStream.range(0, types.length)
                        .allMatch(i -> types[i].isPrimitive() || types[i].isInstance(arguments[i]));
    }

    private static Object[] converted(Object[] arguments) {
        return Arrays.stream(arguments)
                .map(argument -> argument instanceof List<?> list ? scalaList(list) : argument)
                .toArray();
    }

    @SuppressWarnings("unchecked") // Nil is a list of anything
    static <T> scala.collection.immutable.List<T> scalaList(List<T> elements) {
        var list = (scala.collection.immutable.List<T>) (Object) Nil$.MODULE$;
        for (int i = elements.size() - 1; i >= 0; i--) {
            list = new $colon$colon<>(elements.get(i), list);
        }
        return list;
    }

    private static RuntimeException failure(ReflectiveOperationException e) {
        Throwable cause = e instanceof InvocationTargetException && e.getCause() != null ? e.getCause() : e;
        return cause instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(cause);
    }
}
