package io.evenkeel.internal.lambda;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Finds the target of a call as the JVM does: resolution of the symbolic reference (JVMS 5.4.3.3 and 5.4.3.4), then
 * selection on the class of the receiver (JVMS 5.4.6). Returns null where the answer is not certain. Thread-safe.
 */
final class MethodResolver {

    private static final ClassValue<Map<String, Method>> DECLARED = new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> type) {
            Map<String, Method> methods = new HashMap<>();
            for (Method method : type.getDeclaredMethods()) {
                methods.put(signature(method), method);
            }
            return Map.copyOf(methods);
        }
    };

    private MethodResolver() {}

    /** Returns the methods that a class declares, bridges included, by name and descriptor. */
    static Map<String, Method> declared(Class<?> type) {
        return DECLARED.get(type);
    }

    static String signature(Method method) {
        return method.getName() + Type.getMethodDescriptor(method);
    }

    /** Returns the abstract method that a functional interface declares, or else inherits from the first that it extends. */
    static Method functionalMethod(Class<?> type) {
        return declared(type).entrySet().stream()
                .filter(entry -> Modifier.isAbstract(entry.getValue().getModifiers())
                        && !declared(Object.class).containsKey(entry.getKey()))
                .findFirst()
                .map(Map.Entry::getValue)
                .orElseGet(() -> functionalMethod(type.getInterfaces()[0]));
    }

    /** Returns the method that a symbolic reference names; it may be abstract. */
    static @Nullable Method resolve(Class<?> owner, String signature) {
        for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            Method found = declared(type).get(signature);
            if (found != null) {
                return found;
            }
        }
        List<Method> inherited = mostSpecific(owner, signature);
        Method ofObject = declared(Object.class).get(signature);
        if (ofObject != null || inherited.isEmpty()) {
            return ofObject;
        }
        Method concrete = onlyDefault(inherited);
        return concrete != null ? concrete : inherited.get(0);
    }

    /** Returns the method that runs when a resolved method is called on an object of exactly this class. */
    static @Nullable Method select(Class<?> receiver, Method resolved) {
        if (Modifier.isPrivate(resolved.getModifiers())) {
            return resolved;
        } else if (!resolved.getDeclaringClass().isAssignableFrom(receiver)) {
            return null;
        }
        String signature = signature(resolved);
        for (Class<?> type = receiver; type != null; type = type.getSuperclass()) {
            Method found = declared(type).get(signature);
            if (found != null && (found.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0) {
                return certainlyOverrides(found, resolved) ? found : null;
            }
        }
        return onlyDefault(mostSpecific(receiver, signature));
    }

    /** A package-private method is overridden directly only from its own run-time package. */
    @SuppressWarnings("ReferenceEquality") // class loaders have no other equality
    private static boolean certainlyOverrides(Method found, Method resolved) {
        Class<?> below = found.getDeclaringClass();
        Class<?> above = resolved.getDeclaringClass();
        return (resolved.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                || (below.getClassLoader() == above.getClassLoader()
                        && below.getPackageName().equals(above.getPackageName()));
    }

    private static @Nullable Method onlyDefault(List<Method> methods) {
        List<Method> concrete = methods.stream().filter(Method::isDefault).toList();
        return concrete.size() == 1 ? concrete.get(0) : null;
    }

    /** Returns the maximally specific superinterface methods. */
    private static List<Method> mostSpecific(Class<?> type, String signature) {
        Set<Class<?>> interfaces = new LinkedHashSet<>();
        for (Class<?> at = type; at != null; at = at.getSuperclass()) {
            addInterfaces(at, interfaces);
        }
        List<Method> all = interfaces.stream()
                .map(each -> declared(each).get(signature))
                .filter(method -> method != null && (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0)
                .toList();
        return all.stream()
                .filter(method -> all.stream()
                        .noneMatch(other -> !other.equals(method)
                                && method.getDeclaringClass().isAssignableFrom(other.getDeclaringClass())))
                .toList();
    }

    private static void addInterfaces(Class<?> type, Set<Class<?>> found) {
        for (Class<?> each : type.getInterfaces()) {
            if (found.add(each)) {
                addInterfaces(each, found);
            }
        }
    }
}
