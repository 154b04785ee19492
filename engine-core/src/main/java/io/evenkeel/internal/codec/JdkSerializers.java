package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.esotericsoftware.kryo.kryo5.serializers.DefaultSerializers;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URL;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.Vector;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The JDK classes that have a faster serializer than Java serialization, or are not serializable but can be rebuilt through
 * their public methods. A class is listed only if its serializer keeps everything that a program can observe. Stateless.
 */
@SuppressWarnings({"JavaUtilDate", "JdkObsolete"}) // programs use these classes
final class JdkSerializers {

    /** Kryo's default serializer is complete for exactly these classes, not for their subclasses. */
    private static final Set<Class<?>> COMPLETE = Set.of(
            ArrayList.class,
            LinkedList.class,
            ArrayDeque.class,
            Stack.class,
            HashMap.class,
            HashSet.class,
            LinkedHashSet.class,
            Hashtable.class,
            IdentityHashMap.class,
            WeakHashMap.class,
            ConcurrentHashMap.class,
            ConcurrentLinkedQueue.class,
            ConcurrentLinkedDeque.class,
            Vector.class,
            Collections.emptyList().getClass(),
            Collections.emptySet().getClass(),
            Collections.emptyMap().getClass(),
            BitSet.class,
            BigInteger.class,
            BigDecimal.class,
            Class.class,
            Currency.class,
            StringBuilder.class,
            StringBuffer.class,
            URL.class,
            Date.class,
            java.sql.Date.class,
            java.sql.Time.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class,
            Duration.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            Year.class,
            YearMonth.class,
            MonthDay.class,
            Period.class);

    /** Families that only the JDK can extend, or whose members are identified by name. */
    private static final List<Class<?>> COMPLETE_FAMILIES = List.of(EnumSet.class, ZoneId.class, Charset.class);

    private static final ClassValue<Boolean> HAS_NO_FIELDS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return ClassTraits.hierarchy(type)
                    .flatMap(ClassTraits::fields)
                    .findAny()
                    .isEmpty();
        }
    };

    private JdkSerializers() {}

    /**
     * Returns the serializer of a JDK class, or null if it is not listed.
     *
     * @param usual creates Kryo's default serializer for the class
     */
    static @Nullable Serializer<?> find(Class<?> type, Supplier<Serializer<?>> usual) {
        if (COMPLETE.contains(type) || COMPLETE_FAMILIES.stream().anyMatch(family -> family.isAssignableFrom(type))) {
            return usual.get();
        }
        if (type == LinkedHashMap.class) {
            return new Conditional<LinkedHashMap<?, ?>>(type, map -> !CollectionKind.isAccessOrdered(map), usual.get());
        }
        // Kryo inserts the elements again, and a comparator with fields may depend on objects that are not read yet.
        if (type == TreeMap.class || type == ConcurrentSkipListMap.class) {
            return new Conditional<SortedMap<?, ?>>(type, map -> isStateless(map.comparator()), usual.get());
        }
        if (type == TreeSet.class) {
            return new Conditional<TreeSet<?>>(type, set -> isStateless(set.comparator()), usual.get());
        }
        if (type == PriorityQueue.class) {
            return new Conditional<PriorityQueue<?>>(type, queue -> isStateless(queue.comparator()), usual.get());
        }
        if (type == Locale.class) {
            return new Conditional<Locale>(
                    type,
                    locale -> locale.getScript().isEmpty() && !locale.hasExtensions(),
                    new PartsSerializer<Locale>(
                            locale -> new Object[] {locale.getLanguage(), locale.getCountry(), locale.getVariant()},
                            parts -> new Locale((String) parts[0], (String) parts[1], (String) parts[2])));
        }
        if (type == GregorianCalendar.class) {
            return new Conditional<GregorianCalendar>(type, JdkParts::isPlainCalendar, JdkParts.ofPlainCalendar());
        }
        if (type == UUID.class) {
            return new DefaultSerializers.UUIDSerializer();
        }
        Serializer<?> container = JdkParts.ofContainer(type);
        return container != null ? container : JdkParts.ofValue(type);
    }

    private static boolean isStateless(@Nullable Comparator<?> comparator) {
        return comparator == null || comparator instanceof Enum<?> || HAS_NO_FIELDS.get(comparator.getClass());
    }

    /** A fast serializer for the values that it keeps unchanged, and Java serialization for the others. */
    private static final class Conditional<T> extends Serializer<T> {

        private final Predicate<T> isSimple;
        private final Serializer<T> fast;
        private final EmbeddedJavaSerializer java;

        @SuppressWarnings("unchecked") // the serializer of this class
        Conditional(Class<?> type, Predicate<T> isSimple, Serializer<?> fast) {
            this.isSimple = isSimple;
            this.fast = (Serializer<T>) fast;
            this.java = new EmbeddedJavaSerializer(type);
        }

        @Override
        public void write(Kryo kryo, Output output, T value) {
            boolean simple = isSimple.test(value);
            output.writeBoolean(simple);
            if (simple) {
                fast.write(kryo, output, value);
            } else {
                java.write(kryo, output, value);
            }
        }

        @Override
        public T read(Kryo kryo, Input input, Class<? extends T> type) {
            return input.readBoolean() ? fast.read(kryo, input, type) : type.cast(java.read(kryo, input, type));
        }
    }
}
