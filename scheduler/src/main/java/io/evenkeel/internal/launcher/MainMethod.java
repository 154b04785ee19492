package io.evenkeel.internal.launcher;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of a class, chosen as the {@code java} command of Java 25 does (JLS 12.1.4).
 *
 * @param constructor creates the receiver; null if the method is static
 */
record MainMethod(Method method, @Nullable Constructor<?> constructor) {

    /** @throws LaunchException if the class has no method that can be launched */
    static MainMethod of(Class<?> type) {
        Method method = find(type, List.of(String[].class))
                .or(() -> find(type, List.of()))
                .orElseThrow(() -> notFound(
                        type.getName() + " has no method 'public static void main(String[])' or 'void main()'"));
        method.setAccessible(true);
        return new MainMethod(method, Modifier.isStatic(method.getModifiers()) ? null : constructorOf(type));
    }

    private static Optional<Method> find(Class<?> type, List<Class<?>> parameters) {
        Optional<Method> found = select(type.getMethods(), parameters);
        for (Class<?> owner = type; owner != null && found.isEmpty(); owner = owner.getSuperclass()) {
            found = select(owner.getDeclaredMethods(), parameters);
        }
        return found;
    }

    private static Optional<Method> select(Method[] methods, List<Class<?>> parameters) {
        return Stream.of(methods)
                .filter(method -> method.getName().equals("main")
                        && Arrays.asList(method.getParameterTypes()).equals(parameters)
                        && method.getReturnType() == void.class
                        && !Modifier.isPrivate(method.getModifiers()))
                .findFirst();
    }

    private static Constructor<?> constructorOf(Class<?> type) {
        Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
                .filter(each -> each.getParameterCount() == 0
                        && !Modifier.isPrivate(each.getModifiers())
                        && !Modifier.isAbstract(type.getModifiers()))
                .findFirst()
                .orElseThrow(() -> notFound(type.getName()
                        + " has a method main that is not static, so it needs a constructor without parameters that"
                        + " is not private, and must not be abstract"));
        constructor.setAccessible(true);
        return constructor;
    }

    private static LaunchException notFound(String message) {
        return new LaunchException(ExitCode.PROGRAM_NOT_FOUND, message, null);
    }

    void invoke(String[] arguments) throws ReflectiveOperationException {
        Object receiver = constructor == null ? null : constructor.newInstance();
        method.invoke(receiver, method.getParameterCount() == 0 ? new Object[0] : new Object[] {arguments});
    }
}
