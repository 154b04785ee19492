package io.evenkeel.internal.codec;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamField;
import java.io.Serializable;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.Stack;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Values of many classes, each with a probe of the behaviour that a copy must share. Probes may change the value.
 *
 * <p>This file is long because it is one table of sample values.
 */
@SuppressWarnings({"JavaUtilDate", "JdkObsolete", "NullAway", "ClassCanBeStatic", "UnusedMethod", "ReferenceEquality"
}) // what is tested
final class ValueSamples {

    /** @param sameClass false for views, and for hash collections that are read as linked ones */
    record Sample(String name, Supplier<Object> make, Function<Object, Object> probe, boolean sameClass) {}

    private final List<Sample> all = new ArrayList<>();

    static List<Sample> all() {
        ValueSamples samples = new ValueSamples();
        samples.plainCollections();
        samples.otherCollections();
        samples.times();
        samples.values();
        samples.applicationClasses();
        return samples.all;
    }

    @SuppressWarnings("unchecked") // the probe gets a copy of what was made
    private <T> void add(String name, Supplier<T> make, Function<T, Object> probe) {
        all.add(new Sample(name, make::get, value -> probe.apply((T) value), !name.startsWith("view")));
    }

    private void equal(Object... values) {
        for (Object value : values) {
            add(value.getClass().getName(), () -> value, copy -> List.of(copy.equals(value), copy.toString()));
        }
    }

    private void collection(String name, Supplier<Collection<Object>> make) {
        add(
                name,
                make,
                values -> List.of(
                        values.toString(),
                        outcome(() -> values.contains(null)),
                        outcome(() -> values.contains("B")),
                        outcome(() -> values.add("aa")),
                        outcome(() -> values.add(1)),
                        values.size()));
    }

    private void map(String name, Supplier<Map<Object, Object>> make) {
        add(
                name,
                make,
                map -> List.of(
                        map.toString(),
                        outcome(() -> map.get(null)),
                        outcome(() -> map.get("A")),
                        outcome(() -> map.get("a")),
                        outcome(() -> map.put("aa", 1)),
                        map.toString()));
    }

    private static String outcome(Supplier<Object> call) {
        try {
            return String.valueOf(call.get());
        } catch (RuntimeException e) {
            return e.getClass().getName();
        }
    }

    private static <C extends Collection<Object>> C filled(C values) {
        values.addAll(List.of("b", "c", "a"));
        return values;
    }

    private static <M extends Map<Object, Object>> M filled(M map) {
        map.put("a", new Item(1));
        map.put("b", new Item(2));
        return map;
    }

    private static Comparator<Object> ignoringCase() {
        return (Comparator<Object> & Serializable) (left, right) -> ((String) right).compareToIgnoreCase((String) left);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // checked collections are given the wrong type
    private void plainCollections() {
        collection("List.of", () -> List.of("a", "b", "c"));
        collection("empty List.of", List::of);
        collection("Set.of", () -> Set.of("a"));
        collection("toList", () -> Stream.<Object>of("a").toList());
        collection("toList with null", () -> Stream.<Object>of("a", null).toList());
        collection("asList", () -> Arrays.asList("a", null));
        collection("emptySet", Collections::emptySet);
        collection("singletonList", () -> Collections.singletonList(null));
        collection("unmodifiableList", () -> Collections.unmodifiableList(filled(new ArrayList<>())));
        collection("unmodifiableSet", () -> Collections.unmodifiableSet(filled(new TreeSet<>(ignoringCase()))));
        collection("synchronizedList", () -> Collections.synchronizedList(filled(new ArrayList<>())));
        collection("checkedList", () -> (List) Collections.checkedList(new ArrayList<>(), String.class));
        collection("view subList", () -> filled(new ArrayList<>()).subList(1, 3));
        add("view keySet", () -> filled(new HashMap<>()).keySet(), Object::toString);
        add("view values", () -> filled(new HashMap<>()).values(), Object::toString);
        add("view entrySet", () -> filled(new TreeMap<>()).entrySet(), Object::toString);
        add(
                "view sorted keys",
                () -> filled(new TreeMap<>(ignoringCase())).navigableKeySet(),
                keys -> keys.ceiling("B"));
        map("Map.of", () -> Map.of("a", new Item(1)));
        map("singletonMap", () -> Collections.singletonMap("a", null));
        map("insertion order", () -> filled(new LinkedHashMap<>()));
        map("access order", () -> filled(new LinkedHashMap<>(4, 1, true)));
        map("empty access order", () -> new LinkedHashMap<>(4, 1, true));
        map("unmodifiable sorted map", () -> Collections.unmodifiableMap(filled(new TreeMap<>(ignoringCase()))));
        map("unmodifiable linked map", () -> Collections.unmodifiableMap(filled(new LinkedHashMap<>())));
        map("unmodifiable Map.of", () -> Collections.unmodifiableMap(Map.of("a", new HashMap<>())));
        map("synchronizedMap", () -> Collections.synchronizedMap(filled(new LinkedHashMap<>(4, 1, true))));
    }

    private void otherCollections() {
        collection("TreeSet", () -> filled(new TreeSet<>(ignoringCase())));
        collection("empty PriorityQueue", () -> new PriorityQueue<>(ignoringCase()));
        collection(
                "comparator with fields",
                () -> filled(new TreeSet<>(ignoringCase().reversed())));
        collection("unmodifiable Set.of", () -> Collections.unmodifiableSet(Set.of("a")));
        add("environment", System::getenv, Map::size);
        collection("descendingSet", () -> filled(new TreeSet<>()).descendingSet());
        collection("skip list set", () -> filled(new ConcurrentSkipListSet<>(ignoringCase())));
        collection("PriorityQueue", () -> filled(new PriorityQueue<>(ignoringCase())));
        collection("PriorityBlockingQueue", () -> filled(new PriorityBlockingQueue<>(3, ignoringCase())));
        collection("ArrayBlockingQueue", () -> filled(new ArrayBlockingQueue<>(4)));
        collection("LinkedBlockingQueue", () -> filled(new LinkedBlockingQueue<>(3)));
        collection("newKeySet", () -> filled(ConcurrentHashMap.newKeySet()));
        collection("newSetFromMap", () -> filled(Collections.newSetFromMap(new TreeMap<>(ignoringCase()))));
        collection("CopyOnWriteArrayList", () -> filled(new CopyOnWriteArrayList<>()));
        collection("ArrayDeque", () -> filled(new ArrayDeque<>()));
        collection("Stack", () -> filled(new Stack<>()));
        map("skip list map", () -> filled(new ConcurrentSkipListMap<>(ignoringCase())));
        map("headMap", () -> filled(new TreeMap<>()).headMap("b"));
        map("ConcurrentHashMap", () -> filled(new ConcurrentHashMap<>()));
        add("EnumMap", () -> new EnumMap<>(Map.of(Status.DONE, new Item(1))), Object::toString);
        add("empty EnumMap", () -> new EnumMap<>(Status.class), map -> outcome(() -> map.put(Status.OPEN, 1)));
        add(
                "EnumSet",
                () -> EnumSet.of(Status.DONE),
                set -> EnumSet.complementOf(set).toString());
        add(
                "empty EnumSet",
                () -> EnumSet.noneOf(Status.class),
                set -> EnumSet.complementOf(set).toString());
        add(
                "Properties",
                () -> {
                    Properties defaults = new Properties();
                    defaults.setProperty("k", "v");
                    return new Properties(defaults);
                },
                properties -> String.valueOf(properties.getProperty("k")));
        add(
                "IdentityHashMap",
                () -> {
                    IdentityHashMap<Object, Object> map = new IdentityHashMap<>();
                    map.put(new Item(1), 1);
                    map.put(new Item(1), 2);
                    return map;
                },
                Map::size);
        equal(
                Map.entry("k", new Item(1)),
                new AbstractMap.SimpleEntry<>(null, 1),
                new AbstractMap.SimpleImmutableEntry<>(1, null));
    }

    private void times() {
        ZonedDateTime overlap = ZonedDateTime.of(2024, 10, 27, 2, 30, 0, 1, ZoneId.of("Europe/Zurich"));
        equal(
                overlap,
                overlap.withLaterOffsetAtOverlap(),
                overlap.toOffsetDateTime(),
                overlap.toOffsetDateTime().toOffsetTime());
        equal(LocalTime.MAX, LocalTime.of(1, 0), LocalDate.MIN, LocalDateTime.MAX, Instant.MIN, Duration.ofNanos(-1));
        equal(
                Year.of(-5),
                YearMonth.of(-5, 2),
                MonthDay.of(2, 29),
                Period.of(-1, 2, -3),
                ZoneOffset.ofTotalSeconds(-3601));
        equal(overlap.getZone(), java.time.chrono.JapaneseDate.of(2020, 1, 1));
        equal(Timestamp.valueOf("2024-01-01 12:00:00.123456789"), Timestamp.valueOf("1960-01-01 12:00:00.999999001"));
        equal(new Date(-1), new java.sql.Date(5), new java.sql.Time(5), new SimpleTimeZone(1234, "own"));
        calendar("plain", day -> {});
        calendar("week rules", day -> day.setMinimalDaysInFirstWeek(6));
        calendar("Julian", day -> day.setGregorianChange(new Date(Long.MAX_VALUE)));
        calendar("strict", day -> day.setLenient(false));
        calendar("pending field", day -> day.set(Calendar.MONTH, 14));
        calendar("own zone", day -> day.setTimeZone(new SimpleTimeZone(1234, "Asia/Tokyo")));
        add("TimeZone", () -> TimeZone.getTimeZone("Asia/Tokyo"), TimeZone::getRawOffset);
        add(
                "Calendar",
                () -> new Calendar.Builder()
                        .setCalendarType("japanese")
                        .setInstant(0)
                        .build(),
                day -> day.get(Calendar.YEAR));
    }

    private void calendar(String name, Consumer<GregorianCalendar> change) {
        add(
                name + " calendar",
                () -> {
                    GregorianCalendar day = new GregorianCalendar(TimeZone.getTimeZone("Asia/Tokyo"));
                    day.setTimeInMillis(1_700_000_000_123L);
                    change.accept(day);
                    return day;
                },
                day -> List.of(
                        day.getTimeInMillis(),
                        day.isLenient(),
                        day.getTimeZone(),
                        IntStream.range(0, Calendar.FIELD_COUNT)
                                .mapToObj(day::get)
                                .toList()));
    }

    private void values() {
        equal(Locale.GERMANY, Locale.ROOT, Locale.forLanguageTag("sr-Latn-RS-u-nu-thai"), Currency.getInstance("CHF"));
        equal(URI.create("file:/a%20b"), Path.of("a", "b"), StandardCharsets.UTF_16, InetAddress.getLoopbackAddress());
        equal(
                new BigDecimal("1.500"),
                new BigDecimal("0E+3"),
                new UUID(1, 2),
                "\ud800 x \udc00",
                Double.NaN,
                -0.0,
                -0.0f);
        equal(Optional.of(new Item(1)), OptionalInt.of(1), OptionalLong.empty(), OptionalDouble.of(-0.0));
        equal(BitSet.valueOf(new long[] {0, 5}), Status.DONE, Thread.class, int.class);
        add(
                "Pattern",
                () -> Pattern.compile("a", Pattern.CASE_INSENSITIVE),
                pattern -> pattern.matcher("A").matches());
        add("StringBuilder", () -> new StringBuilder("\ud800"), Object::toString);
        add(
                "ByteBuffer",
                () -> ByteBuffer.wrap(new byte[] {1, 2, 3, 4})
                        .position(1)
                        .mark()
                        .position(2)
                        .limit(3)
                        .order(ByteOrder.LITTLE_ENDIAN),
                buffer -> List.of(buffer.toString(), buffer.reset().getShort()));
        add("AtomicReference", () -> new AtomicReference<>(new Item(1)), Object::toString);
        add(
                "LongAdder",
                () -> {
                    LongAdder adder = new LongAdder();
                    adder.add(3);
                    return adder;
                },
                LongAdder::sum);
        add("int statistics", () -> IntStream.of(1, 5).summaryStatistics(), Object::toString);
        add("empty statistics", LongSummaryStatistics::new, Object::toString);
        add("double statistics", () -> IntStream.of(1, 5).asDoubleStream().summaryStatistics(), Object::toString);
        add(
                "Throwable",
                () -> new IllegalStateException("outer", new IOException("inner")),
                thrown -> List.of(thrown.toString(), thrown.getCause().toString(), thrown.getStackTrace()[0]));
        add("singleton", () -> String.CASE_INSENSITIVE_ORDER, order -> order.equals(String.CASE_INSENSITIVE_ORDER));
    }

    private void applicationClasses() {
        add("non-public bean", () -> new Bean(7), bean -> bean.id);
        add("shadowed and inherited fields", Shadowing::filled, Object::toString);
        add(
                "comparator that reads its outer instance",
                () -> new Ranking("b", "c", "a"),
                ranking -> ranking.heap.peek());
        add("inner class", () -> new Bean(7).new Inner(), Bean.Inner::id);
        add("captured variable", () -> capturing("captured"), Object::toString);
        add("view lambda", ValueSamples::ignoringCase, order -> order.compare("a", "B"));
        add("readResolve", () -> Singleton.INSTANCE, Singleton.INSTANCE::equals);
        add("record with readResolve", () -> Interned.ONE, copy -> copy == Interned.ONE);
        add("empty record with readResolve", () -> Nothing.INSTANCE, copy -> copy == Nothing.INSTANCE);
        add("serialPersistentFields", () -> new Listed(3), listed -> listed.number);
        add("readObject", () -> new Restored(3), restored -> restored.doubled + " " + restored.id);
        add("subclass of TreeMap", () -> filled(new Named("name")), map -> map.name + map);
        add("subclass of Date", () -> new Labelled("label"), date -> date.label + date.getTime());
        add("overridden accessor", () -> new Masked(" secret "), Object::toString);
        add(
                "shared list",
                () -> {
                    List<Object> list = List.of(1, 2, 3);
                    return new AtomicReference<Object[]>(new Object[] {list, list});
                },
                both -> both.get()[0] == both.get()[1]);
        add(
                "cycle through a set",
                () -> {
                    Person one = new Person("one");
                    for (String name : List.of("two", "three")) {
                        Person other = new Person(name);
                        one.friends.add(other);
                        other.friends.add(one);
                    }
                    return one;
                },
                one -> one.friends.stream().allMatch(other -> other.friends.contains(one)));
        add(
                "cycle through a subclass of TreeMap",
                () -> {
                    Named map = new Named("name");
                    map.put("list", new ArrayList<>(List.of(map)));
                    return map;
                },
                map -> ((List<?>) map.get("list")).get(0) == map);
    }

    private static Object capturing(String text) {
        return new Object() {
            @Override
            public String toString() {
                return text;
            }
        };
    }

    enum Status {
        OPEN,
        DONE {
            @Override
            public String toString() {
                return "done";
            }
        }
    }

    /** Not serializable, on purpose. */
    record Item(int number) {}

    record Masked(String text) {
        Masked {
            text = text.strip();
        }

        @Override
        public String text() {
            return "***";
        }
    }

    static class Bean {
        public long id;

        public Bean() {}

        Bean(long id) {
            this.id = id;
        }

        final class Inner {
            long id() {
                return id;
            }
        }
    }

    static class Base {
        public int inherited;
        public int shadowed;
    }

    @SuppressWarnings("HidingField") // what is tested
    public static final class Shadowing extends Base {
        public int shadowed;

        @Override
        public String toString() {
            return inherited + " " + shadowed + " " + super.shadowed;
        }

        static Shadowing filled() {
            Shadowing value = new Shadowing();
            value.inherited = 1;
            value.shadowed = 2;
            ((Base) value).shadowed = 3;
            return value;
        }
    }

    static final class Singleton implements Serializable {
        private static final long serialVersionUID = 1;
        static final Singleton INSTANCE = new Singleton();

        private Object readResolve() {
            return INSTANCE;
        }
    }

    record Interned(int number) implements Serializable {
        static final Interned ONE = new Interned(1);

        private Object readResolve() {
            return number == 1 ? ONE : this;
        }
    }

    record Nothing() implements Serializable {
        static final Nothing INSTANCE = new Nothing();

        private Object readResolve() {
            return INSTANCE;
        }
    }

    static final class Listed implements Serializable {
        private static final long serialVersionUID = 1;

        @SuppressWarnings("UnusedVariable") // Java serialization reads it
        private static final ObjectStreamField[] serialPersistentFields = {new ObjectStreamField("number", int.class)};

        private final transient int number;

        Listed(int number) {
            this.number = number;
        }
    }

    static final class Restored extends Bean implements Serializable {
        private static final long serialVersionUID = 1;
        private final int number;
        private transient int doubled;

        Restored(int number) {
            super(number);
            this.number = number;
            this.doubled = 2 * number;
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            doubled = 2 * number;
        }
    }

    static final class Named extends TreeMap<Object, Object> {
        private static final long serialVersionUID = 1;
        private final String name;

        Named(String name) {
            this.name = name;
        }
    }

    static final class Labelled extends Date {
        private static final long serialVersionUID = 1;
        private final String label;

        Labelled(String label) {
            super(5);
            this.label = label;
        }
    }

    static final class Ranking {
        final PriorityQueue<String> heap = new PriorityQueue<>(new Comparator<>() {
            @Override
            public int compare(String left, String right) {
                return scores.get(left) - scores.get(right);
            }
        });
        final Map<String, Integer> scores = new HashMap<>();

        Ranking(String... bestFirst) {
            for (String name : bestFirst) {
                scores.put(name, scores.size());
                heap.add(name);
            }
        }
    }

    static final class Person {
        private final Set<Person> friends = new HashSet<>();
        private final String name;

        Person(String name) {
            this.name = name;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Person person && person.name.equals(name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }
}
