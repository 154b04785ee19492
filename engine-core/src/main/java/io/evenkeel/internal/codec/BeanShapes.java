package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.DefaultSerializer;
import com.esotericsoftware.kryo.kryo5.KryoSerializable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Describes a flat bean as if it were a record: its fields are the components, and its constructor calls the no-argument
 * one and then assigns them. A class qualifies only if that copies it exactly as Kryo would. Its fields must therefore hold
 * primitives or immutable values, among which shared references cannot be observed, and it must not customise its
 * serialisation. Stateless.
 */
final class BeanShapes {

    /** The limit keeps the constructor below the JVM's 255 argument slots. */
    private static final int MAX_FIELDS = 120;

    private BeanShapes() {}

    /** Returns whether a class is a flat bean. */
    static boolean isFlatBean(Class<?> type) {
        if (type.isRecord()
                || type.isHidden()
                || ClassTraits.isOfJdk(type)
                || type.isAnnotationPresent(DefaultSerializer.class)
                || KryoSerializable.class.isAssignableFrom(type)
                || ClassTraits.customizesSerialization(type)) {
            return false;
        }
        List<Field> fields = storedFields(type);
        return !fields.isEmpty()
                && fields.size() <= MAX_FIELDS
                && ClassTraits.hierarchy(type)
                        .flatMap(ClassTraits::fields)
                        .allMatch(field -> !ClassTraits.isOfJdk(field.getDeclaringClass()) && field.trySetAccessible())
                && fields.stream().allMatch(BeanShapes::isFlat)
                && Arrays.stream(type.getDeclaredConstructors())
                        .anyMatch(
                                constructor -> constructor.getParameterCount() == 0 && constructor.trySetAccessible());
    }

    private static boolean isFlat(Field field) {
        Class<?> type = field.getType();
        boolean isValue = type.isPrimitive()
                || type.isEnum()
                || type == Double.class
                || type == Float.class
                || CodecRegistry.forImmutable(type).isPresent();
        return isValue
                && Arrays.stream(field.getAnnotations())
                        .noneMatch(annotation ->
                                annotation.annotationType().getName().startsWith("com.esotericsoftware."));
    }

    /** Returns the fields in an order that is the same in every JVM. */
    private static List<Field> storedFields(Class<?> type) {
        return ClassTraits.hierarchy(type)
                .flatMap(owner -> ClassTraits.fields(owner).sorted(Comparator.comparing(Field::getName)))
                .filter(field -> !Modifier.isTransient(field.getModifiers()))
                .toList();
    }

    /** Returns the shape of a flat bean. */
    static RecordShape inspect(Class<?> type) {
        List<Field> fields = storedFields(type);
        List<Class<?>> types = fields.stream().<Class<?>>map(Field::getType).toList();
        List<RecordShape.Component> components = new ArrayList<>();
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        try {
            // (bean, values...) -> bean, with one assignment folded in for each field
            MethodHandle assign = MethodHandles.dropArguments(MethodHandles.identity(Object.class), 1, types);
            for (Field field : fields) {
                field.setAccessible(true);
                Class<?> declared = field.getType();
                MethodHandle setter =
                        lookup.unreflectSetter(field).asType(MethodType.methodType(void.class, Object.class, declared));
                MethodType all = assign.type().changeReturnType(void.class);
                assign = MethodHandles.foldArguments(
                        assign, MethodHandles.permuteArguments(setter, all, 0, 1 + components.size()));
                MethodType getter =
                        MethodType.methodType(declared.isPrimitive() ? declared : Object.class, Object.class);
                components.add(new RecordShape.Component(
                        declared, lookup.unreflectGetter(field).asType(getter)));
            }
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            MethodHandle create = lookup.unreflectConstructor(constructor).asType(MethodType.methodType(Object.class));
            return new RecordShape(
                    type, List.copyOf(components), MethodHandles.foldArguments(assign, create), false, false);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type.getName() + " is neither a record nor a flat bean", e);
        }
    }
}
