package io.evenkeel.internal.record;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Matches the parameters of a constructor with properties: by their names, else by the fields that its bytecode assigns them to, else
 * by a type that only one property has. Never by position, which would silently swap two strings. Stateless.
 */
final class ConstructorParameters {

    private ConstructorParameters() {}

    /** Returns the index of the property for each parameter; empty if one of them is unknown. */
    static Optional<int[]> match(Constructor<?> constructor, List<Property> properties) {
        Class<?>[] types = constructor.getParameterTypes();
        int[] matched = new int[types.length];
        Arrays.fill(matched, -1);
        List<String> names = declaredNames(constructor);
        assign(
                matched,
                types,
                properties,
                (parameter, property) -> !names.isEmpty() && isNamed(property, names.get(parameter)));
        if (Arrays.stream(matched).anyMatch(index -> index < 0)) {
            List<Set<String>> targets =
                    targets(constructor.getDeclaringClass(), Type.getConstructorDescriptor(constructor));
            assign(
                    matched,
                    types,
                    properties,
                    (parameter, property) -> targets.get(parameter).stream().anyMatch(name -> isNamed(property, name)));
            assign(
                    matched,
                    types,
                    properties,
                    (parameter, property) -> types.length == properties.size()
                            && targets.get(parameter).isEmpty());
        }
        return Arrays.stream(matched).allMatch(index -> index >= 0) ? Optional.of(matched) : Optional.empty();
    }

    @FunctionalInterface
    private interface Evidence {
        boolean links(int parameter, Property property);
    }

    /** Matches each open parameter for which exactly one open property of its type has evidence. */
    private static void assign(int[] matched, Class<?>[] types, List<Property> properties, Evidence evidence) {
        for (int i = 0; i < matched.length; i++) {
            int parameter = i;
            int[] candidates = IntStream.range(0, properties.size())
                    .filter(index ->
                            matched[parameter] < 0 && Arrays.stream(matched).noneMatch(taken -> taken == index))
                    .filter(index -> types[parameter].isAssignableFrom(
                                    properties.get(index).members().erasure())
                            || types[parameter]
                                    == properties.get(index).mapping().declaredClass())
                    .filter(index -> evidence.links(parameter, properties.get(index)))
                    .toArray();
            if (candidates.length == 1) {
                matched[parameter] = candidates[0];
            }
        }
    }

    private static boolean isNamed(Property property, String name) {
        Field field = property.members().field();
        Method setter = property.members().setter();
        return property.name().equals(name)
                || (field != null && field.getName().equals(name))
                || (setter != null && setter.getName().equals(name));
    }

    /**
     * Returns the names from {@code @ConstructorProperties}, whose module may be missing, or from {@code -parameters};
     * else none.
     */
    private static List<String> declaredNames(Constructor<?> constructor) {
        for (Annotation annotation : constructor.getAnnotations()) {
            if (annotation.annotationType().getName().equals("java.beans.ConstructorProperties")) {
                try {
                    String[] names = (String[])
                            annotation.annotationType().getMethod("value").invoke(annotation);
                    return names.length == constructor.getParameterCount() ? List.of(names) : List.of();
                } catch (ReflectiveOperationException e) {
                    return List.of();
                }
            }
        }
        return Arrays.stream(constructor.getParameters())
                .filter(Parameter::isNamePresent)
                .map(Parameter::getName)
                .toList();
    }

    /** Returns the fields and methods that each parameter is passed to; none if the class file cannot be read. */
    private static List<Set<String>> targets(Class<?> type, String descriptor) {
        Assignments assignments = new Assignments(type, descriptor);
        if (!MethodCode.visit(type, "<init>", descriptor, assignments)) {
            assignments.targets.forEach(Set::clear);
        }
        return assignments.targets;
    }

    /** Follows the parameters that are loaded between {@code this} and an assignment, a setter or another constructor. */
    private static final class Assignments extends MethodVisitor {

        private final Class<?> type;
        private final List<Set<String>> targets = new ArrayList<>();
        private final Map<Integer, Integer> parameterOfSlot = new HashMap<>();
        private final List<Integer> loaded = new ArrayList<>();
        private boolean isInitialized;

        Assignments(Class<?> type, String descriptor) {
            super(Opcodes.ASM9);
            this.type = type;
            int slot = 1;
            for (Type parameter : Type.getArgumentTypes(descriptor)) {
                parameterOfSlot.put(slot, targets.size());
                targets.add(new HashSet<>());
                slot += parameter.getSize();
            }
        }

        @Override
        public void visitVarInsn(int opcode, int slot) {
            Integer parameter = parameterOfSlot.get(slot);
            if (slot == 0) {
                loaded.clear();
            } else if (parameter != null && opcode <= Opcodes.ALOAD) {
                loaded.add(parameter);
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            if (opcode == Opcodes.PUTFIELD) {
                passTo(name);
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            Class<?> called = owner.equals(Type.getInternalName(type)) ? type : type.getSuperclass();
            if (called == null || !owner.equals(Type.getInternalName(called))) {
                return;
            }
            if (name.startsWith("set")) {
                passTo(name);
            } else if (name.equals("<init>") && !isInitialized) {
                isInitialized = true;
                if (!loaded.isEmpty() && loaded.size() == Type.getArgumentTypes(descriptor).length) {
                    List<Set<String>> inner = targets(called, descriptor);
                    for (int i = 0; i < inner.size(); i++) {
                        targets.get(loaded.get(i)).addAll(inner.get(i));
                    }
                }
                loaded.clear();
            }
        }

        private void passTo(String member) {
            if (Set.copyOf(loaded).size() == 1) {
                targets.get(loaded.get(0)).add(member);
            }
            loaded.clear();
        }
    }
}
