package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Registration;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.esotericsoftware.kryo.kryo5.objenesis.instantiator.ObjectInstantiator;
import com.esotericsoftware.kryo.kryo5.objenesis.strategy.StdInstantiatorStrategy;
import com.esotericsoftware.kryo.kryo5.serializers.ClosureSerializer;
import com.esotericsoftware.kryo.kryo5.serializers.EnumNameSerializer;
import com.esotericsoftware.kryo.kryo5.util.DefaultClassResolver;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.lang.reflect.Constructor;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The Kryo configuration that all stored formats share: class numbers, class lookup and instantiation. Subclasses choose the
 * serializers.
 *
 * <p>Confined to one thread at a time.
 */
abstract sealed class EngineKryo extends Kryo permits LosslessKryo, LegacyKryo {

    /**
     * The class ids in encodings, after those that Kryo assigns itself. The application's classes follow in
     * registration order, so no class may ever be added here.
     */
    private static final Map<Integer, Class<?>> REGISTERED = Map.ofEntries(
            Map.entry(10, ArrayList.class),
            Map.entry(11, LinkedList.class),
            Map.entry(12, ArrayDeque.class),
            Map.entry(13, HashMap.class),
            Map.entry(14, LinkedHashMap.class),
            Map.entry(15, TreeMap.class),
            Map.entry(16, HashSet.class),
            Map.entry(17, LinkedHashSet.class),
            Map.entry(18, TreeSet.class),
            Map.entry(19, Optional.class),
            Map.entry(20, UUID.class),
            Map.entry(21, Date.class),
            Map.entry(22, BigInteger.class),
            Map.entry(23, BigDecimal.class),
            Map.entry(24, Instant.class),
            Map.entry(25, Duration.class),
            Map.entry(26, LocalDate.class),
            Map.entry(27, LocalTime.class),
            Map.entry(28, LocalDateTime.class),
            Map.entry(29, ZonedDateTime.class),
            Map.entry(30, boolean[].class),
            Map.entry(31, byte[].class),
            Map.entry(32, short[].class),
            Map.entry(33, char[].class),
            Map.entry(34, int[].class),
            Map.entry(35, long[].class),
            Map.entry(36, float[].class),
            Map.entry(37, double[].class),
            Map.entry(38, String[].class),
            Map.entry(39, Object[].class));

    private static final int CLOSURE = 9;

    private final ClassesByName classes;

    EngineKryo(CodecSettings settings) {
        super(new ClassesByName(settings.kryoRegistrationRequired()), null);
        this.classes = (ClassesByName) getClassResolver();
    }

    /**
     * Writes an object whose classes need no registration. Plain Kryo would not see it, because it is inside a value that has no
     * Kryo serializer and needs Java serialization.
     */
    final void writeUnregistered(Output output, Object value) {
        boolean wasRequired = classes.requiresRegistration;
        classes.requiresRegistration = false;
        try {
            writeClassAndObject(output, value);
        } finally {
            classes.requiresRegistration = wasRequired;
        }
    }

    /** Resolves unregistered classes. It finds those of the engine by the names they had when they were written. */
    private static final class ClassesByName extends DefaultClassResolver {
        private boolean requiresRegistration;

        ClassesByName(boolean requiresRegistration) {
            this.requiresRegistration = requiresRegistration;
        }

        /**
         * Requires registration for the application's classes only. A program cannot know which classes of the engine and the JDK
         * are in an aggregate's state or a task's result, and they change between releases.
         */
        @Override
        @SuppressWarnings("rawtypes") // as Kryo declares it
        protected void writeName(Output output, Class type, Registration registration) {
            if (requiresRegistration && !isBuiltIn(type)) {
                throw new IllegalArgumentException("Class is not registered: " + type.getName());
            }
            super.writeName(output, type, registration);
        }

        private static boolean isBuiltIn(Class<?> type) {
            return ClassTraits.isOfJdk(type) || type.getPackageName().startsWith("io.evenkeel.");
        }

        @Override
        @SuppressWarnings("rawtypes") // as Kryo declares it
        protected @Nullable Class getTypeByName(String name) {
            String present = StoredNames.present(name);
            if (present.equals(name)) {
                return super.getTypeByName(name);
            }
            try {
                return StoredNames.find(name, kryo.getClassLoader());
            } catch (ClassNotFoundException e) {
                return null;
            }
        }
    }

    /**
     * Returns a new instance.
     *
     * @throws EngineException if a class to register is not found
     */
    static Kryo create(ClassLoader loader, CodecSettings settings) {
        withoutUnsafe();
        return configure(new LosslessKryo(settings), loader, settings);
    }

    /** Returns a new instance for reading values that have no format marker. */
    static Kryo createLegacy(ClassLoader loader, CodecSettings settings) {
        withoutUnsafe();
        return configure(new LegacyKryo(settings), loader, settings);
    }

    /** Returns the serializer of lambdas. */
    abstract Serializer<?> closureSerializer();

    private static Kryo configure(EngineKryo kryo, ClassLoader loader, CodecSettings settings) {
        kryo.setClassLoader(loader);
        kryo.setReferences(true);
        kryo.setOptimizedGenerics(false);
        kryo.addDefaultSerializer(Enum.class, EnumNameSerializer.class);
        kryo.register(ClosureSerializer.Closure.class, kryo.closureSerializer(), CLOSURE);
        REGISTERED.forEach((number, type) -> kryo.register(type, number));
        kryo.setRegistrationRequired(false); // the class resolver checks it
        for (String name : settings.kryoClassesToRegister()) {
            kryo.register(find(name, loader));
        }
        return kryo;
    }

    /** Kryo uses {@code sun.misc.Unsafe} where it can, and only a system property disables that. */
    private static void withoutUnsafe() {
        if (System.getProperty("kryo.unsafe") == null) {
            System.setProperty("kryo.unsafe", "false");
        }
    }

    private static Class<?> find(String name, ClassLoader loader) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            throw new EngineException(
                    ErrorCode.INVALID_CONFIGURATION,
                    CodecSettings.KRYO_CLASSES_TO_REGISTER.key() + ": there is no class '" + name + "'",
                    e);
        }
    }

    /**
     * Calls the no-argument constructor if there is one, and no constructor otherwise. Kryo's default generates a class in
     * another class loader, which has no access to a non-public class.
     */
    @Override
    @SuppressWarnings("rawtypes") // as Kryo declares it
    protected ObjectInstantiator newInstantiator(Class raw) {
        Class<?> type = raw;
        Constructor<?> constructor = ClassTraits.noArgumentConstructor(type).orElse(null);
        if (constructor == null) {
            return new StdInstantiatorStrategy().newInstantiatorOf(type);
        }
        Object[] noArguments = {};
        return () -> {
            try {
                return constructor.newInstance(noArguments);
            } catch (ReflectiveOperationException e) {
                throw new KryoException("the constructor of " + type.getName() + " failed", e);
            }
        };
    }
}
