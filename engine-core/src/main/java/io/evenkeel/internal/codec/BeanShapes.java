package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.DefaultSerializer;
import com.esotericsoftware.kryo.kryo5.KryoSerializable;
import com.esotericsoftware.kryo.kryo5.objenesis.instantiator.ObjectInstantiator;
import com.esotericsoftware.kryo.kryo5.objenesis.strategy.StdInstantiatorStrategy;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Describes a bean as if it were a record: its fields are the components, and they are assigned to an instance that is created as Kryo
 * does it. A class qualifies only if that copies it as Kryo would, unless one instance refers to an object twice. Its
 * fields must hold single values, other beans or lists of these, it must not contain itself, and it must not customise its
 * serialisation. Stateless.
 */
final class BeanShapes {

    /** With more, the generated code could exceed the limits of a class file. */
    private static final int MAX_FIELDS = 512;

    /** Deeper nesting is left to Kryo, which also ends the search in a class that contains itself. */
    private static final int MAX_DEPTH = 4;

    private static final ClassValue<Boolean> IS_BEAN = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isBean(type, 0);
        }
    };

    static final ClassValue<Boolean> IS_PLAIN = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            if (!isBean(type) || ClassTraits.resolvesOnRead(type)) {
                return false;
            }
            List<Class<?>> owners = ClassTraits.hierarchy(type).toList();
            List<Field> fields = owners.stream().flatMap(ClassTraits::fields).toList();
            return owners.stream().noneMatch(ClassTraits::isOfJdk)
                    && fields.stream()
                            .noneMatch(field -> Modifier.isTransient(field.getModifiers()) || field.isSynthetic())
                    && fields.stream().map(Field::getName).distinct().count() == fields.size()
                    && (ClassTraits.noArgumentConstructor(type).isEmpty()
                            || owners.stream().allMatch(BeanShapes::hasPlainConstructor));
        }
    };

    private BeanShapes() {}

    private static boolean hasPlainConstructor(Class<?> type) {
        return ClassFiles.code(type, "<init>", "()V")
                .filter(code ->
                        Arrays.stream(code.instructions.toArray()).allMatch(next -> isInitialisation(next, type)))
                .isPresent();
    }

    /** Accepts the call of the superclass's constructor, and what assigns constants to fields. */
    private static boolean isInitialisation(AbstractInsnNode next, Class<?> type) {
        return next instanceof MethodInsnNode call
                ? call.owner.equals(Type.getInternalName(type.getSuperclass()))
                        && call.name.equals("<init>")
                        && call.desc.equals("()V")
                : next.getOpcode() <= Opcodes.ALOAD
                        || List.of(Opcodes.GETSTATIC, Opcodes.PUTFIELD, Opcodes.RETURN)
                                .contains(next.getOpcode());
    }

    static boolean isBean(Class<?> type) {
        return IS_BEAN.get(type);
    }

    private static boolean isBean(Class<?> type, int depth) {
        if (depth > MAX_DEPTH
                || type.isRecord()
                || Modifier.isAbstract(type.getModifiers())
                || type.isHidden()
                || Prelinked.isLambda(type)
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
                && fields.stream().allMatch(field -> isSupported(field, depth));
    }

    private static boolean isSupported(Field field, int depth) {
        Class<?> type = elementOf(field).orElse(field.getType());
        return (isLeaf(type) || isBean(type, depth + 1))
                && Arrays.stream(field.getAnnotations())
                        .noneMatch(annotation ->
                                annotation.annotationType().getName().startsWith("com.esotericsoftware."));
    }

    /** Returns the declared class of the elements if a field is a list. */
    static Optional<Class<?>> elementOf(Field field) {
        return (field.getType() == List.class || field.getType() == ArrayList.class)
                        && field.getGenericType() instanceof ParameterizedType list
                        && list.getActualTypeArguments()[0] instanceof Class<?> element
                ? Optional.of(element)
                : Optional.empty();
    }

    /** Returns whether a type has a codec of its own, and refers to no bean. */
    static boolean isLeaf(Class<?> type) {
        return isImmutable(type) || isMutableValue(type);
    }

    /** Returns whether a type is a single immutable value, or a plain record of such. */
    static boolean isImmutable(Class<?> type) {
        return isValue(type)
                || (RecordShape.isPlain(type)
                        && !ClassTraits.customizesSerialization(type)
                        && RecordShape.of(type).components().stream().allMatch(part -> isValue(part.type())));
    }

    /** Returns whether a type is a legacy date or an array of primitives, which refer to no other object. */
    static boolean isMutableValue(Class<?> type) {
        return type.isArray()
                ? type.getComponentType().isPrimitive()
                : Date.class.isAssignableFrom(type) && SessionCodecs.ALL.containsKey(type);
    }

    private static boolean isValue(Class<?> type) {
        return type.isPrimitive()
                || type.isEnum()
                || type == Double.class
                || type == Float.class
                || CodecRegistry.forImmutable(type).isPresent();
    }

    /** Returns the fields in an order that is the same in every JVM. */
    static List<Field> storedFields(Class<?> type) {
        return ClassTraits.hierarchy(type)
                .flatMap(owner -> ClassTraits.fields(owner).sorted(Comparator.comparing(Field::getName)))
                .filter(field -> !Modifier.isTransient(field.getModifiers()))
                .toList();
    }

    /** Returns the shape of a bean. */
    static RecordShape inspect(Class<?> type) {
        List<Field> fields = storedFields(type);

        List<RecordShape.Component> components = new ArrayList<>();
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        try {

            for (Field field : fields) {
                field.setAccessible(true);
                Class<?> declared = field.getType();

                MethodType getter =
                        MethodType.methodType(declared.isPrimitive() ? declared : Object.class, Object.class);
                components.add(new RecordShape.Component(
                        field, lookup.unreflectGetter(field).asType(getter)));
            }
            return new RecordShape(type, List.copyOf(components), instantiator(type, lookup), false, false);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type.getName() + " is neither a record nor a bean", e);
        }
    }

    /** Returns a handle that assigns a field of a bean. */
    static MethodHandle setter(RecordShape.Component component) {
        try {
            return MethodHandles.lookup().unreflectSetter(component.field());
        } catch (IllegalAccessException e) {
            throw new LinkageError(component.field() + " is not accessible", e);
        }
    }

    /** Returns a handle that calls the no-argument constructor, or else no constructor at all. */
    private static MethodHandle instantiator(Class<?> type, MethodHandles.Lookup lookup)
            throws ReflectiveOperationException {
        MethodType creating = MethodType.methodType(Object.class);
        Optional<Constructor<?>> constructor = ClassTraits.noArgumentConstructor(type);
        if (constructor.isPresent()) {
            return lookup.unreflectConstructor(constructor.get()).asType(creating);
        }
        return lookup.findVirtual(ObjectInstantiator.class, "newInstance", creating)
                .bindTo(new StdInstantiatorStrategy().newInstantiatorOf(type));
    }
}
