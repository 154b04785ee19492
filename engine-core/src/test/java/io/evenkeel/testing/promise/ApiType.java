package io.evenkeel.testing.promise;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What programs can do with a type, as lines: its kind, its supertypes, the components of a record, its members. Methods of
 * {@link Object} are left out, as are members that name a type that only the engine uses. Immutable.
 */
final class ApiType {

    private static final String EXTENDS = "extends ";

    /** Supertypes that the kind of a type tells. */
    private static final Set<Class<?>> OF_KIND = Set.of(Object.class, Record.class, Enum.class);

    private final Class<?> type;
    private final Predicate<Class<?>> internal;
    private final String kind;

    /** Supertypes, those of the supertypes too, and how their members read from here. */
    private final Map<Class<?>, TypeText> supertypes = new LinkedHashMap<>();

    /** @param internal whether only the engine uses a class, so that what names it isn't for programs */
    ApiType(Class<?> type, Predicate<Class<?>> internal) {
        this.type = type;
        this.internal = internal;
        this.kind = kind(type);
        addSupertypes(type, TypeText.ofItself());
    }

    private static String kind(Class<?> type) {
        boolean built = Stream.of(type.getDeclaredConstructors()).anyMatch(ApiType::isSeen);
        if (type.isAnnotation()) {
            return "annotation";
        } else if (type.isInterface()) {
            return type.isSealed() ? "sealed interface" : "interface";
        } else if (type.isEnum()) {
            return "enum";
        } else if (type.isRecord()) {
            return "record";
        } else if (type.isSealed()) {
            return "sealed class";
        } else if (Modifier.isFinal(type.getModifiers()) || !built) {
            return "final class";
        }
        return Modifier.isAbstract(type.getModifiers()) ? "abstract class" : "class";
    }

    private static boolean isSeen(java.lang.reflect.Member member) {
        return !member.isSynthetic() && (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
    }

    private void addSupertypes(Class<?> from, TypeText types) {
        if (from.getSuperclass() != null) {
            addSupertype(from.getGenericSuperclass(), from.getSuperclass(), types);
        }
        for (int i = 0; i < from.getInterfaces().length; i++) {
            addSupertype(from.getGenericInterfaces()[i], from.getInterfaces()[i], types);
        }
    }

    private void addSupertype(Type generic, Class<?> raw, TypeText types) {
        TypeText seen = types.of(generic, raw);
        if (supertypes.putIfAbsent(raw, seen) == null) {
            addSupertypes(raw, seen);
        }
    }

    /** Whether programs may extend or implement it. */
    private boolean isExtendable() {
        return kind.equals("class") || kind.equals("abstract class") || kind.equals("interface");
    }

    /** What a list of promises says of it. */
    Set<String> lines() {
        Set<String> lines = new TreeSet<>();
        lines.add(kindLine(kind));
        if (type.isRecord()) {
            lines.add(Arrays.stream(type.getRecordComponents())
                    .map(part -> TypeText.ofItself().name(part.getGenericType()) + " " + part.getName())
                    .collect(Collectors.joining(", ", "components (", ")")));
        }
        supertypes.forEach((supertype, types) -> {
            if (isDirect(supertype)) {
                lines.add(EXTENDS + named(supertype, types));
            }
        });
        members(type, TypeText.ofItself()).forEach(member -> lines.add(member.line()));
        // What programs can't name they see as if its members stood here.
        supertypes.forEach((supertype, types) -> {
            if (!Modifier.isPublic(supertype.getModifiers()) && !isBehindPublicType(supertype)) {
                members(supertype, types).forEach(member -> lines.add(member.line()));
            }
        });
        return lines;
    }

    private String kindLine(String word) {
        return (word + " " + TypeText.ofItself().parameters(type.getTypeParameters())).strip();
    }

    private static String named(Class<?> supertype, TypeText types) {
        return supertype.getTypeName() + types.list(supertype.getTypeParameters(), "<", ">");
    }

    /** Whether programs see no other supertype between it and the type. */
    private boolean isDirect(Class<?> supertype) {
        return Modifier.isPublic(supertype.getModifiers())
                && !OF_KIND.contains(supertype)
                && !isBehindPublicType(supertype);
    }

    private boolean isBehindPublicType(Class<?> supertype) {
        return supertypes.keySet().stream()
                .anyMatch(other -> other != supertype
                        && Modifier.isPublic(other.getModifiers())
                        && supertype.isAssignableFrom(other));
    }

    /** All lines that hold, many of which no list has: members of supertypes, and weaker forms of what there is. */
    Set<String> kept() {
        Set<String> kept = new TreeSet<>(lines());
        Stream<String> kinds = switch (kind) {
            case "class" -> Stream.of("class", "abstract class", "final class");
            case "abstract class", "record", "enum" -> Stream.of(kind, "final class");
            default -> Stream.of(kind);
        };
        kinds.map(this::kindLine).forEach(kept::add);
        members(type, TypeText.ofItself()).forEach(member -> kept.addAll(member.kept()));
        supertypes.forEach((supertype, types) -> {
            if (Modifier.isPublic(supertype.getModifiers())) {
                kept.add(EXTENDS + named(supertype, types));
            }
            members(supertype, types).forEach(member -> kept.addAll(member.kept()));
        });
        return kept;
    }

    /** Those of its lines that oblige whoever extends or implements it. */
    Set<String> demands() {
        if (!isExtendable()) {
            return Set.of();
        }
        Set<String> demands = new TreeSet<>();
        members(type, TypeText.ofItself()).filter(ApiMember::isAbstract).forEach(member -> demands.add(member.line()));
        supertypes.forEach((supertype, types) -> {
            if (members(supertype, types).filter(ApiMember::isAbstract).anyMatch(member -> !isImplemented(member))) {
                demands.add(EXTENDS + named(supertype, types));
            }
        });
        return Collections.unmodifiableSet(demands);
    }

    private boolean isImplemented(ApiMember demanded) {
        return Stream.concat(
                        members(type, TypeText.ofItself()),
                        supertypes.entrySet().stream().flatMap(entry -> members(entry.getKey(), entry.getValue())))
                .anyMatch(member -> !member.isAbstract() && member.kept().contains(demanded.line()));
    }

    /** Members that a type declares, as this one has them; of a supertype those only that programs compiled against this one reach. */
    private Stream<ApiMember> members(Class<?> from, TypeText types) {
        boolean itself = from == type;
        Stream<ApiMember> methods = Arrays.stream(from.getDeclaredMethods())
                .filter(method -> isForPrograms(method) && !isOfObject(method) && isNamed(method))
                .filter(method -> itself || isInherited(method, types))
                .map(method -> ApiMember.of(method, types, isExtendable()));
        Stream<ApiMember> fields = Arrays.stream(from.getDeclaredFields())
                .filter(field -> isForPrograms(field) && isNamed(Stream.of(field.getGenericType())))
                .map(field -> ApiMember.of(field, types));
        Stream<ApiMember> constructors = Arrays.stream(itself ? from.getDeclaredConstructors() : new Constructor<?>[0])
                .filter(constructor -> isForPrograms(constructor)
                        && !type.isEnum()
                        && isNamed(Arrays.stream(constructor.getGenericParameterTypes())))
                .map(constructor -> ApiMember.of(constructor, types, kind.equals("abstract class")));
        return Stream.of(methods, fields, constructors).flatMap(members -> members);
    }

    private boolean isForPrograms(java.lang.reflect.Member member) {
        return isSeen(member) && (Modifier.isPublic(member.getModifiers()) || isExtendable());
    }

    private static boolean isOfObject(Method method) {
        return Arrays.stream(Object.class.getDeclaredMethods())
                .anyMatch(general -> general.getName().equals(method.getName())
                        && Arrays.equals(general.getParameterTypes(), method.getParameterTypes()));
    }

    private boolean isNamed(Method method) {
        return isNamed(signature(method));
    }

    private boolean isNamed(Stream<Type> signature) {
        return signature.flatMap(TypeText::mentioned).noneMatch(internal);
    }

    private static Stream<Type> signature(Method method) {
        return Stream.of(
                        Stream.of(method.getGenericReturnType()),
                        Arrays.stream(method.getGenericParameterTypes()),
                        Arrays.stream(method.getGenericExceptionTypes()))
                .flatMap(types -> types);
    }

    /** Compiled programs name erased types: those must be the ones that this type's own method would have. */
    private static boolean isInherited(Method method, TypeText types) {
        if (Modifier.isStatic(method.getModifiers())
                && method.getDeclaringClass().isInterface()) {
            return false;
        }
        boolean sameArguments = Arrays.equals(
                Arrays.stream(method.getGenericParameterTypes())
                        .map(types::erasure)
                        .toArray(),
                method.getParameterTypes());
        return sameArguments && types.erasure(method.getGenericReturnType()) == method.getReturnType();
    }

    /** Classes that its lines name, nested ones of its own too. */
    Collection<Class<?>> mentioned() {
        Stream<Type> members = Stream.of(
                        Arrays.stream(type.getDeclaredMethods())
                                .filter(method -> isForPrograms(method) && isNamed(method))
                                .flatMap(ApiType::signature),
                        Arrays.stream(type.getDeclaredConstructors())
                                .filter(constructor -> isForPrograms(constructor)
                                        && isNamed(Arrays.stream(constructor.getGenericParameterTypes())))
                                .flatMap(constructor -> Arrays.stream(constructor.getGenericParameterTypes())),
                        Arrays.stream(type.getDeclaredFields())
                                .filter(this::isForPrograms)
                                .map(Field::getGenericType))
                .flatMap(types -> types);
        return Stream.of(
                        members.flatMap(TypeText::mentioned),
                        supertypes.keySet().stream(),
                        Arrays.stream(type.getClasses()))
                .flatMap(classes -> classes)
                .filter(seen -> Modifier.isPublic(seen.getModifiers()) && !internal.test(seen))
                .collect(Collectors.toSet());
    }
}
