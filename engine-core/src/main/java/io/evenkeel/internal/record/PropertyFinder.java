package io.evenkeel.internal.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.Property.Members;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the properties of a row class. Those of a class that is not a record are its instance fields that are not
 * private or have an accessor, followed by the other pairs of getter and setter in alphabetical order, and by private
 * fields that a getter of another name returns. Transient fields are excluded. Stateless.
 */
final class PropertyFinder {

    private PropertyFinder() {}

    static boolean hasProperties(Class<?> type) {
        boolean isValue = Stream.of(Iterable.class, Map.class, Number.class, Enum.class, CharSequence.class)
                .anyMatch(family -> family.isAssignableFrom(type));
        return !isValue
                && !type.isArray()
                && !type.isInterface()
                && !isOfJdk(type)
                && !members(type).isEmpty();
    }

    static List<Property> find(Class<?> type, Map<TypeVariable<?>, TypeMapping> arguments) {
        List<Property> properties = new ArrayList<>();
        if (type.isRecord()) {
            for (RecordComponent component : type.getRecordComponents()) {
                Members members = new Members(null, accessible(component.getAccessor(), type), null);
                TypeMapping mapping = TypeMapping.of(component.getGenericType(), arguments, false);
                properties.add(new Property(type, component.getName(), members, mapping, component));
            }
            return List.copyOf(properties);
        }
        Map<TypeVariable<?>, TypeMapping> variables = withInherited(type, arguments);
        members(type).forEach((name, members) -> {
            Stream.<@Nullable AccessibleObject>of(members.field(), members.getter(), members.setter())
                    .flatMap(Stream::ofNullable)
                    .forEach(member -> accessible(member, type));
            properties.add(
                    new Property(type, name, members, TypeMapping.of(members.genericType(), variables, true), null));
        });
        return List.copyOf(properties);
    }

    static <M extends AccessibleObject> M accessible(M member, Class<?> type) {
        if (!member.trySetAccessible()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    type.getName() + " is not accessible; its module must open the package " + type.getPackageName());
        }
        return member;
    }

    /** Returns the name of a property as used in accessors: {@code Active} for {@code active} and {@code isActive}. */
    static String stem(String name) {
        boolean hasPrefix = name.length() > 2 && name.startsWith("is") && Character.isUpperCase(name.charAt(2));
        return hasPrefix ? name.substring(2) : capitalized(name);
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader().equals(ClassLoader.getPlatformClassLoader());
    }

    /** Returns the class and its superclasses outside the JDK, from the top. */
    private static List<Class<?>> hierarchy(Class<?> type) {
        List<Class<?>> classes = new ArrayList<>();
        for (Class<?> each = type; each != null && !isOfJdk(each); each = each.getSuperclass()) {
            classes.add(0, each);
        }
        return classes;
    }

    private static Map<TypeVariable<?>, TypeMapping> withInherited(
            Class<?> type, Map<TypeVariable<?>, TypeMapping> own) {
        Map<TypeVariable<?>, TypeMapping> variables = new HashMap<>(own);
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            if (each.getGenericSuperclass() instanceof ParameterizedType parent) {
                List<TypeMapping> arguments = Arrays.stream(parent.getActualTypeArguments())
                        .map(argument -> TypeMapping.of(argument, variables, true))
                        .toList();
                variables.putAll(TypeMapping.bind((Class<?>) parent.getRawType(), arguments));
            }
        }
        return variables;
    }

    private static Map<String, Members> members(Class<?> type) {
        List<Method> methods = new ArrayList<>();
        for (Class<?> each : hierarchy(type)) {
            methods.addAll(
                    0,
                    Arrays.stream(each.getDeclaredMethods())
                            .filter(method -> !method.isSynthetic()
                                    && (method.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0)
                            .sorted(Comparator.comparing(Method::toString))
                            .toList());
        }
        Map<String, Members> found = new LinkedHashMap<>();
        Set<String> taken = new HashSet<>();
        for (Class<?> each : hierarchy(type)) {
            for (Field field : each.getDeclaredFields()) {
                if (!field.isSynthetic() && !Modifier.isStatic(field.getModifiers())) {
                    addField(field, methods, found, taken);
                }
            }
        }
        Map<String, Members> pairs = new TreeMap<>();
        for (Method method : methods) {
            String stem = stemOfGetter(method);
            Method setter = setter(methods, List.of(stem), method.getReturnType());
            if (!stem.equals(method.getName())
                    && method.getParameterCount() == 0
                    && setter != null
                    && !taken.contains(method.getName())) {
                pairs.putIfAbsent(decapitalized(stem), new Members(null, method, setter));
            }
        }
        pairs.forEach(found::putIfAbsent);
        hierarchy(type).stream()
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .forEach(field -> addRenamedField(field, methods, found));
        return found;
    }

    /** Adds a private field that only a getter of another name exposes, as {@code getName} does for {@code nm}. */
    private static void addRenamedField(Field field, List<Method> methods, Map<String, Members> found) {
        int modifiers = field.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.TRANSIENT);
        if (modifiers != Modifier.PRIVATE
                || field.isSynthetic()
                || found.values().stream().anyMatch(members -> field.equals(members.field()))) {
            return;
        }
        List<Method> getters = methods.stream()
                .filter(method -> !stemOfGetter(method).equals(method.getName())
                        && method.getParameterCount() == 0
                        && method.getReturnType() == field.getType()
                        && method.getDeclaringClass() == field.getDeclaringClass()
                        && MethodCode.returnsField(method, field.getName()))
                .toList();
        if (!getters.isEmpty()
                && found.values().stream().map(Members::getter).noneMatch(new HashSet<>(getters)::contains)) {
            found.putIfAbsent(decapitalized(stemOfGetter(getters.get(0))), new Members(field, getters.get(0), null));
        }
    }

    /** @param taken collects the names of the getters that belong to fields */
    private static void addField(Field field, List<Method> methods, Map<String, Members> found, Set<String> taken) {
        String name = propertyName(field, methods);
        Method getter = getter(methods, name);
        if (getter == null && !Modifier.isTransient(field.getModifiers())) {
            getter = plainGetter(field, methods);
            if (getter != null && !stemOfGetter(getter).equals(stem(name))) {
                if (!Modifier.isPublic(field.getModifiers())) {
                    return; // The pair of accessors names the property.
                }
                getter = null;
            }
        }
        if (getter != null) {
            taken.add(getter.getName());
        }
        List<String> stems = List.of(capitalized(name), name, stem(name));
        Method setter = getter == null ? null : setter(methods, stems, getter.getReturnType());
        boolean hasOwnType = getter != null && getter.getReturnType() != field.getType();
        setter = setter != null ? setter : setter(methods, stems, field.getType());
        boolean isHidden = Modifier.isPrivate(field.getModifiers()) && getter == null && setter == null;
        if (!isHidden && !Modifier.isTransient(field.getModifiers())) {
            // A getter of another type, such as Optional for a nullable field, counts only if the setter agrees with
            // it.
            boolean usesGetter = !hasOwnType
                    || (getter != null && setter != null && setter.getParameterTypes()[0] == getter.getReturnType());
            found.put(
                    name,
                    new Members(
                            field, usesGetter ? getter : null, Modifier.isFinal(field.getModifiers()) ? null : setter));
        }
    }

    /**
     * Returns the name of a field, without an affix as in {@code _name}, {@code name_} or {@code mName} if its getter
     * has none.
     */
    private static String propertyName(Field field, List<Method> methods) {
        String bare = decapitalized(field.getName().replaceFirst("^_(?=.)|^m(?=\\p{Lu})|(?<=.)_$", ""));
        boolean hasAffix = Modifier.isPrivate(field.getModifiers())
                && getter(methods, field.getName()) == null
                && getter(methods, bare) != null;
        return hasAffix ? bare : field.getName();
    }

    private static @Nullable Method getter(List<Method> methods, String name) {
        return Stream.of("get" + capitalized(name), "get" + name, "is" + capitalized(name), name)
                .flatMap(wanted ->
                        methods.stream().filter(method -> method.getName().equals(wanted)))
                .filter(method -> method.getParameterCount() == 0
                        && method.getReturnType() != void.class
                        && !method.getName().equals("hashCode"))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the getter of a pair of accessors that pass a field on unchanged under another name, as {@code getActive}
     * for {@code isActive}.
     */
    private static @Nullable Method plainGetter(Field field, List<Method> methods) {
        for (Method method : methods) {
            String stem = stemOfGetter(method);
            if (!stem.equals(method.getName())
                    && method.getParameterCount() == 0
                    && method.getReturnType() == field.getType()) {
                Method setter = setter(methods, List.of(stem), field.getType());
                if (setter != null
                        && MethodCode.onlyAccesses(method, field.getName())
                        && MethodCode.onlyAccesses(setter, field.getName())) {
                    return method;
                }
            }
        }
        return null;
    }

    private static String stemOfGetter(Method method) {
        return method.getName().replaceFirst("^(get|is)(?=\\p{Lu})", "");
    }

    private static @Nullable Method setter(List<Method> methods, List<String> stems, Class<?> type) {
        return stems.stream()
                .flatMap(stem ->
                        methods.stream().filter(method -> method.getName().equals("set" + stem)))
                .filter(method -> method.getParameterCount() == 1 && method.getParameterTypes()[0] == type)
                .findFirst()
                .orElse(null);
    }

    private static String capitalized(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    /** Follows the JavaBeans rule: {@code URL} is unchanged. */
    private static String decapitalized(String name) {
        return name.length() > 1 && Character.isUpperCase(name.charAt(1))
                ? name
                : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }
}
