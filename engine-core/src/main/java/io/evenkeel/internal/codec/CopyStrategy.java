package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.objenesis.instantiator.ObjectInstantiator;
import com.esotericsoftware.kryo.kryo5.objenesis.strategy.StdInstantiatorStrategy;
import io.evenkeel.internal.record.Detachable;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.DoubleSummaryStatistics;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The strategy by which {@link ValueCopier} copies the objects of one class. Immutable.
 *
 * @param fields the instance fields, for application classes other than mutable records
 * @param readResolve the method of that name, for a serializable class of kind {@link Kind#FIELDS}, if it may return
 *     another object
 */
record CopyStrategy(
        Kind kind,
        List<Field> fields,
        @Nullable ObjectInstantiator<?> instantiator,
        @Nullable Method readResolve) {

    enum Kind {
        /** Immutable, or not data: lambdas and engine handles. */
        SHARED,
        /** Resources, and library classes that can't be serialized. They are shared, although they may change. */
        UNCOPYABLE,
        PRIMITIVE_ARRAY,
        OBJECT_ARRAY,
        RECORD,
        /** An application class, copied field by field without calling a constructor. */
        FIELDS,
        /** A plain bean whose fields all have immutable values, copied by a {@link BeanCopier}. */
        FLAT_BEAN,
        /** {@link Date} and its subclasses in the JDK, whose clones share nothing. */
        DATE,
        /** A class whose fields are not accessible, copied through its methods or by Java serialization. */
        LIBRARY
    }

    static final Class<?> ARRAY_VIEW = Arrays.asList().getClass();

    static final Class<?> IMMUTABLE_ENTRY = Map.entry(0, 0).getClass();

    /** JDK classes that are not serializable, but are common as rows and aggregation states. */
    private static final Set<Class<?>> COPIED_BY_METHODS = Set.of(
            Optional.class,
            IMMUTABLE_ENTRY,
            IntSummaryStatistics.class,
            LongSummaryStatistics.class,
            DoubleSummaryStatistics.class);

    /** Their fields are cached views and a modification count, which a copy starts without. */
    private static final Set<Class<?>> SKELETONS = Set.of(AbstractMap.class, AbstractList.class);

    private static final int MAX_RECORD_DEPTH = 4;

    private static final ClassValue<CopyStrategy> STRATEGIES = new ClassValue<>() {
        @Override
        protected CopyStrategy computeValue(Class<?> type) {
            return choose(type);
        }
    };

    private CopyStrategy(Kind kind) {
        this(kind, List.of(), null, null);
    }

    static CopyStrategy of(Class<?> type) {
        return STRATEGIES.get(type);
    }

    /** Returns whether the objects can change, but refer to no mutable object and so are part of no cycle. */
    boolean isMutableLeaf() {
        return kind == Kind.FLAT_BEAN
                || kind == Kind.DATE
                || (kind == Kind.FIELDS && fields.stream().allMatch(field -> isDeeplyImmutable(field.getType(), 0)));
    }

    Object newInstance() {
        return Objects.requireNonNull(instantiator).newInstance();
    }

    /** Returns whether {@code readResolve} turns the copy back into its original, which is then a singleton. */
    @SuppressWarnings("ReferenceEquality") // singletons are a matter of identity
    boolean resolvesToOriginal(Object copy, Object original) throws IllegalAccessException {
        try {
            return readResolve != null && readResolve.invoke(copy) == original;
        } catch (InvocationTargetException e) {
            return false; // a class that fails to deserialize can still be copied
        }
    }

    private static CopyStrategy choose(Class<?> type) {
        if (type.isArray()) {
            return new CopyStrategy(type.getComponentType().isPrimitive() ? Kind.PRIMITIVE_ARRAY : Kind.OBJECT_ARRAY);
        }
        if (isImmutable(type) || isHandle(type)) {
            return new CopyStrategy(Kind.SHARED);
        }
        if (AutoCloseable.class.isAssignableFrom(type)) {
            return new CopyStrategy(Kind.UNCOPYABLE);
        }
        if (Date.class.isAssignableFrom(type) && ClassFiles.isJdk(type)) {
            return new CopyStrategy(Kind.DATE);
        }
        List<Field> fields = instanceFields(type);
        if (!ClassFiles.isJdk(type) && !Serializable.class.isAssignableFrom(type)) {
            fields = fields.stream()
                    .filter(field -> !SKELETONS.contains(field.getDeclaringClass()))
                    .toList();
        }
        if (!fields.stream().allMatch(CopyStrategy::isAccessible)) {
            boolean isCopyable = COPIED_BY_METHODS.contains(type) || Serializable.class.isAssignableFrom(type);
            return new CopyStrategy(isCopyable ? Kind.LIBRARY : Kind.UNCOPYABLE);
        }
        if (fields.stream()
                .allMatch(field -> Modifier.isFinal(field.getModifiers()) && isDeeplyImmutable(field.getType(), 0))) {
            return new CopyStrategy(Kind.SHARED, fields, null, null);
        }
        if (fields.stream().allMatch(field -> isImmutable(field.getType())) && RecordShape.isPlainBean(type)) {
            return new CopyStrategy(Kind.FLAT_BEAN, fields, null, null);
        }
        return type.isRecord()
                ? new CopyStrategy(Kind.RECORD)
                : new CopyStrategy(
                        Kind.FIELDS, fields, new StdInstantiatorStrategy().newInstantiatorOf(type), readResolve(type));
    }

    private static @Nullable Method readResolve(Class<?> type) {
        if (!ClassTraits.resolvesOnRead(type)) {
            return null;
        }
        return ClassTraits.hierarchy(type)
                .flatMap(owner -> Arrays.stream(owner.getDeclaredMethods()))
                .filter(method -> method.getName().equals("readResolve") && method.getParameterCount() == 0)
                .findFirst()
                .filter(method -> !ClassFiles.isJdk(method.getDeclaringClass()) && method.trySetAccessible())
                .filter(method -> !returnsOnlyThis(method))
                .orElse(null);
    }

    /** Such a method initializes or registers a deserialized object, and does not indicate a singleton. */
    private static boolean returnsOnlyThis(Method method) {
        return ClassFiles.code(method.getDeclaringClass(), method.getName(), Type.getMethodDescriptor(method))
                .filter(code -> Arrays.stream(code.instructions.toArray())
                        .filter(instruction -> instruction.getOpcode() == Opcodes.ARETURN)
                        .allMatch(exit -> exit.getPrevious() instanceof VarInsnNode load && load.var == 0))
                .isPresent();
    }

    /** Follows records, which have no subclasses. The limit ends the search in one that contains itself. */
    private static boolean isDeeplyImmutable(Class<?> type, int depth) {
        return isImmutable(type)
                || (type.isRecord()
                        && depth < MAX_RECORD_DEPTH
                        && instanceFields(type).stream()
                                .allMatch(field -> isDeeplyImmutable(field.getType(), depth + 1)));
    }

    private static boolean isImmutable(Class<?> type) {
        return type.isPrimitive()
                || ConstantClasses.isValue(type)
                || Enum.class.isAssignableFrom(type)
                || type == Class.class
                || ConstantClasses.isRowOrSchema(type)
                || (type.getPackageName().equals("java.time") && !type.isInterface() && !type.isArray());
    }

    private static boolean isHandle(Class<?> type) {
        return Prelinked.isLambda(type)
                || Detachable.class.isAssignableFrom(type)
                || type.getPackageName().equals("io.evenkeel.broadcast")
                || isAccumulator(type);
    }

    private static boolean isAccumulator(Class<?> type) {
        return type.getPackageName().equals("io.evenkeel.stats")
                && type.getSimpleName().endsWith("Accumulator");
    }

    private static List<Field> instanceFields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> at = type; at != null; at = at.getSuperclass()) {
            Arrays.stream(at.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .forEach(fields::add);
        }
        fields.sort(ClassTraits.FILL_ORDER);
        return List.copyOf(fields);
    }

    /** Fields of the JDK count as inaccessible even where its modules are opened: some hold native addresses. */
    @SuppressWarnings("ReferenceEquality") // class loaders have no other equality
    private static boolean isAccessible(Field field) {
        ClassLoader loader = field.getDeclaringClass().getClassLoader();
        return loader != null && loader != ClassLoader.getPlatformClassLoader() && field.trySetAccessible();
    }
}
