package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The components and constructor of a record class, or of a {@linkplain BeanShapes bean}. Immutable.
 *
 * @param type the class
 * @param components in the order of the canonical constructor
 * @param constructor the canonical constructor, with its own parameter types, returning Object; that of a bean has no parameters
 * @param hasGeneratedEquals whether equals and hashCode are compiler-generated, so that records are equal when their
 *     components are
 * @param hasPlainConstructor whether the canonical constructor only assigns the components, so that it may be called
 *     again on those of a record, and no {@code readResolve} follows it when a record is decoded
 */
public record RecordShape(
        Class<?> type,
        List<Component> components,
        MethodHandle constructor,
        boolean hasGeneratedEquals,
        boolean hasPlainConstructor) {

    /** The method handle of a constructor takes one parameter less than the JVM allows a constructor. */
    private static final int MAX_PARAMETER_SLOTS = 253;

    /** Cached per class, so that a shape is unloaded with its class. */
    private static final ClassValue<RecordShape> SHAPES = new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
            return type.isRecord() ? inspect(type) : BeanShapes.inspect(type);
        }
    };

    /**
     * One component.
     *
     * @param getter reads the field; takes Object, returns the declared primitive, or Object
     */
    public record Component(Field field, MethodHandle getter) {
        /** Returns its declared class. */
        public Class<?> type() {
            return field.getType();
        }

        /** Returns this component of a record; primitives are boxed. */
        public @Nullable Object valueOf(Object record) {
            try {
                return (Object) getter.invoke(record);
            } catch (Throwable e) {
                throw new IllegalStateException("a field of " + record.getClass() + " can't be read", e);
            }
        }
    }

    /**
     * Returns the shape of a record class.
     *
     * @throws EngineException if the class's module does not let it be read, or it has too many components
     */
    public static RecordShape of(Class<?> type) {
        return SHAPES.get(type);
    }

    /** Returns whether a class is a record whose constructor only assigns the components. */
    public static boolean isPlain(Class<?> type) {
        try {
            return type.isRecord() && of(type).hasPlainConstructor();
        } catch (EngineException e) {
            return false; // it cannot be read
        }
    }

    /** Returns whether a class is a {@linkplain BeanShapes bean} that can be taken apart and rebuilt. */
    public static boolean isBean(Class<?> type) {
        return BeanShapes.isBean(type);
    }

    /** Returns whether a type is a single immutable value, or a plain record of such. */
    public static boolean isImmutable(Class<?> type) {
        return BeanShapes.isImmutable(type);
    }

    /** Returns whether a class is a bean whose fields are all that it has, and whose creation runs no code but assignments. */
    public static boolean isPlainBean(Class<?> type) {
        return BeanShapes.IS_PLAIN.get(type);
    }

    /** Reads a field of a record without calling its accessor. */
    public static @Nullable Object componentOf(Object record, int index) {
        return of(record.getClass()).components().get(index).valueOf(record);
    }

    /** Returns the fields of the components, in their order. */
    public List<Field> fields() {
        return components.stream().map(Component::field).toList();
    }

    /** Returns the index of the first component whose field has a name, or -1. */
    public int indexOf(String field) {
        for (int i = 0; i < components.size(); i++) {
            if (components.get(i).field().getName().equals(field)) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Returns whether a descriptor is that of the canonical constructor; the behaviour of other constructors is
     * unknown.
     */
    public boolean isCanonical(String descriptor) {
        return constructor
                .type()
                .changeReturnType(void.class)
                .toMethodDescriptorString()
                .equals(descriptor);
    }

    private static RecordShape inspect(Class<?> type) {
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            List<Component> components = new ArrayList<>();
            for (RecordComponent component : type.getRecordComponents()) {
                Class<?> declared = component.getType();
                MethodHandle getter = lookup.findGetter(type, component.getName(), declared);
                Class<?> result = declared.isPrimitive() ? declared : Object.class;
                components.add(new Component(
                        type.getDeclaredField(component.getName()),
                        getter.asType(MethodType.methodType(result, Object.class))));
            }
            Class<?>[] types = Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new);
            requireFewParameters(type, types);
            MethodHandle constructor = lookup.findConstructor(type, MethodType.methodType(void.class, types));
            GeneratedMembers compilers = GeneratedMembers.of(type);
            return new RecordShape(
                    type,
                    List.copyOf(components),
                    constructor.asType(constructor.type().changeReturnType(Object.class)),
                    compilers.equality(),
                    compilers.constructor() && !ClassTraits.resolvesOnRead(type));
        } catch (IllegalAccessException | NoSuchMethodException | NoSuchFieldException e) {
            throw new EngineException(
                    ErrorCode.VALUE_NOT_SERIALIZABLE,
                    "record " + type.getName() + " can't be read: its module has to open the package to the engine",
                    e);
        }
    }

    private static void requireFewParameters(Class<?> type, Class<?>[] parameters) {
        int slots = Arrays.stream(parameters)
                .mapToInt(parameter -> parameter == long.class || parameter == double.class ? 2 : 1)
                .sum();
        if (slots > MAX_PARAMETER_SLOTS) {
            throw new EngineException(
                    ErrorCode.VALUE_NOT_SERIALIZABLE,
                    "record " + type.getName() + " has " + slots + " components, counting each long and double twice;"
                            + " the limit is " + MAX_PARAMETER_SLOTS + ". Move some into a nested record");
        }
    }

    /**
     * Returns eight hexadecimal digits that change with the names or types of components, including those of nested
     * records.
     */
    String fingerprint() {
        CRC32 sum = new CRC32();
        StringBuilder text = new StringBuilder();
        describe(type, text, new HashSet<>());
        sum.update(text.toString().getBytes(StandardCharsets.UTF_8));
        return String.format("%08x", sum.getValue());
    }

    private static void describe(Class<?> type, StringBuilder text, Set<Class<?>> seen) {
        if (!type.isRecord() || !seen.add(type)) {
            return;
        }
        for (RecordComponent component : type.getRecordComponents()) {
            Class<?> declared = component.getType();
            text.append(component.getName())
                    .append(':')
                    .append(StoredNames.of(declared))
                    .append(';');
            while (declared.isArray()) {
                declared = declared.getComponentType();
            }
            describe(declared, text, seen);
        }
    }
}
