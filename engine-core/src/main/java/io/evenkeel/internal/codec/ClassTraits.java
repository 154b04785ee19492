package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.DefaultSerializer;
import com.esotericsoftware.kryo.kryo5.KryoSerializable;
import java.io.Externalizable;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;

/** The properties of a class that decide how its instances can be serialized. Stateless. */
final class ClassTraits {

    /**
     * The order in which the fields of a copy are filled. In a cycle, an object is used before all its fields are set. Its
     * {@code hashCode} most likely needs the scalar fields, so they come first. The comparator of a sorted collection or queue
     * may read any field of its outer instance, so those come last.
     */
    static final Comparator<Field> FILL_ORDER = Comparator.<Field, Boolean>comparing(
                    field -> !RecordConstructors.isScalar(field.getType()))
            .thenComparing(field -> Stream.of(Queue.class, SortedSet.class, SortedMap.class)
                    .anyMatch(sorted -> sorted.isAssignableFrom(field.getType())));

    private ClassTraits() {}

    static boolean isOfJdk(Class<?> type) {
        String module = type.getModule().getName();
        return module != null && (module.startsWith("java.") || module.startsWith("jdk."));
    }

    /** Returns the class and its superclasses, without {@code Object}. */
    static Stream<Class<?>> hierarchy(Class<?> type) {
        return Stream.<Class<?>>iterate(type, owner -> owner != null && owner != Object.class, Class::getSuperclass);
    }

    /** Returns the instance fields that a class declares itself. */
    static Stream<Field> fields(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields()).filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    /** Returns whether all instance fields, also the inherited ones, are declared outside the JDK and can be read. */
    static boolean hasOnlyAccessibleFields(Class<?> type) {
        return hierarchy(type)
                .flatMap(ClassTraits::fields)
                .allMatch(field -> !isOfJdk(field.getDeclaringClass()) && field.trySetAccessible());
    }

    /** Returns whether the class names or is its own Kryo serializer. */
    static boolean hasKryoSerializer(Class<?> type) {
        return type.isAnnotationPresent(DefaultSerializer.class) || KryoSerializable.class.isAssignableFrom(type);
    }

    /** Returns whether the class is serializable and takes part in its own Java serialization. */
    static boolean customizesSerialization(Class<?> type) {
        return customizesWriting(type)
                || resolvesOnRead(type)
                || (Serializable.class.isAssignableFrom(type) && has(type, "readObject", ObjectInputStream.class));
    }

    /** Returns whether the class is serializable and decides itself what Java serialization writes. */
    static boolean customizesWriting(Class<?> type) {
        return Serializable.class.isAssignableFrom(type)
                && (Externalizable.class.isAssignableFrom(type)
                        || has(type, "writeObject", ObjectOutputStream.class)
                        || has(type, "writeReplace")
                        || hierarchy(type)
                                .flatMap(owner -> Arrays.stream(owner.getDeclaredFields()))
                                .anyMatch(field -> field.getName().equals("serialPersistentFields")));
    }

    /** Returns the constructor that creates a copy, if there is one. Otherwise a copy is created without a constructor. */
    static Optional<Constructor<?>> noArgumentConstructor(Class<?> type) {
        return Arrays.stream(type.getDeclaredConstructors())
                .filter(constructor -> constructor.getParameterCount() == 0 && constructor.trySetAccessible())
                .findAny();
    }

    /** Returns whether the class or a superclass declares this method. */
    static boolean has(Class<?> type, String name, Class<?>... parameters) {
        return hierarchy(type).anyMatch(owner -> {
            try {
                return !Modifier.isStatic(
                        owner.getDeclaredMethod(name, parameters).getModifiers());
            } catch (NoSuchMethodException e) {
                return false;
            }
        });
    }

    /**
     * Returns the fields that Java serialization skips although they are not transient: those of non-serializable
     * superclasses.
     */
    static List<Field> skippedByJava(Class<?> type) {
        if (Externalizable.class.isAssignableFrom(type) || has(type, "writeReplace")) {
            return List.of();
        }
        return hierarchy(type)
                .filter(owner -> !Serializable.class.isAssignableFrom(owner))
                .flatMap(owner -> fields(owner).sorted(Comparator.comparing(Field::getName)))
                .filter(field -> !Modifier.isTransient(field.getModifiers()))
                .toList();
    }

    /** Returns whether deserialization replaces an instance by the result of its {@code readResolve}. */
    static boolean resolvesOnRead(Class<?> type) {
        return Serializable.class.isAssignableFrom(type) && has(type, "readResolve");
    }
}
