package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.record.Pair;
import java.io.Serializable;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ValueCopierTest {

    record Point(int x, String name) {}

    record Holder(Object content) {}

    private static class Base {
        final transient long[] content;

        Base(long[] content) {
            this.content = content;
        }
    }

    private static final class Node extends Base {
        @Nullable
        Node next;

        Node(long[] content) {
            super(content);
        }
    }

    /** Like the ends of a Guava range, of which the open one is recognized by identity. */
    private static final class Bound implements Serializable {
        private static final long serialVersionUID = 1;
        static final Bound OPEN = new Bound(new long[0]);
        final long[] limit;

        Bound(long[] limit) {
            this.limit = limit;
        }

        private Object readResolve() {
            return limit.length == 0 ? OPEN : this;
        }
    }

    @Test
    @SuppressWarnings({"JavaUtilDate", "UndefinedEquals"}) // programs use these classes
    void datesAreClonedWithTheirClassAndNanoseconds() {
        Instant instant = Instant.ofEpochSecond(-5, 123_456_789);
        Timestamp time = Timestamp.from(instant);

        Object[] copy = ValueCopier.copy(new Object[] {new Holder(time), time, new java.sql.Date(7)});
        Timestamp alone = ValueCopier.copy(time);
        time.setNanos(0);

        assertThat(copy)
                .containsExactly(new Holder(Timestamp.from(instant)), Timestamp.from(instant), new java.sql.Date(7));
        assertThat(((Holder) copy[0]).content()).isSameAs(copy[1]);
        assertThat(copy[2]).isExactlyInstanceOf(java.sql.Date.class);
        assertThat(alone.toInstant()).isEqualTo(instant);
    }

    @Test
    void singletonsThatResolveToThemselvesAreNotCopied() {
        Bound closed = new Bound(new long[] {1});
        Bound[] copy = ValueCopier.copy(new Bound[] {Bound.OPEN, closed, Bound.OPEN});
        closed.limit[0] = 2;

        assertThat(copy[0]).isSameAs(Bound.OPEN).isSameAs(copy[2]);
        assertThat(copy[1].limit).containsExactly(1);
    }

    /** Rebuilds its transient total after deserialization, and has a singleton for no amounts. */
    private static final class Amounts implements Serializable {
        private static final long serialVersionUID = 1;
        static final Amounts NONE = new Amounts();
        final long[] amounts;
        transient long total;

        Amounts(long... amounts) {
            this.amounts = amounts;
            addUp();
        }

        private void addUp() {
            for (long amount : amounts) {
                total += amount;
            }
        }

        private Object readResolve() {
            addUp();
            return amounts.length == 0 ? NONE : this;
        }
    }

    /** Reports its deserialization to a listener, which copies share. */
    private static final class Registered implements Serializable {
        private static final long serialVersionUID = 1;
        final transient Runnable listener;

        Registered(Runnable listener) {
            this.listener = listener;
        }

        private Object readResolve() {
            listener.run();
            return this;
        }
    }

    @Test
    void readResolveDoesNotModifyACopy() {
        Amounts original = new Amounts(2, 3);
        Amounts[] copy = ValueCopier.copy(new Amounts[] {original, Amounts.NONE, original});

        assertThat(copy[0].total).isEqualTo(5);
        assertThat(copy[0]).isNotSameAs(original).isSameAs(copy[2]);
        assertThat(copy[1]).isSameAs(Amounts.NONE);
        assertThat(original.total).isEqualTo(5);
    }

    @Test
    void readResolveIsNotCalledIfItOnlyReturnsThis() {
        int[] calls = {0};
        Registered original = new Registered(() -> calls[0]++);

        assertThat(ValueCopier.copy(original)).isNotSameAs(original);
        assertThat(calls[0]).isZero();
    }

    @Test
    void aComparatorReadsTheCopyOfItsOuterInstance() {
        ValueSamples.Ranking original = new ValueSamples.Ranking("b", "c", "a");
        ValueSamples.Ranking copy = ValueCopier.copy(original);
        copy.scores.put("d", -1);
        copy.heap.add("d");
        assertThat(List.of(copy.heap.remove(), copy.heap.remove())).containsExactly("d", "b");
        assertThat(original.heap).hasSize(3);
    }

    @Test
    void immutableValuesAreNotCopied() {
        for (Object value : List.of(
                "a",
                DayOfWeek.MONDAY,
                ZonedDateTime.parse("2020-01-01T00:00Z"),
                new Point(1, "a"),
                new Pair<>(1, new Holder("a")),
                List.of(1, 2, 3),
                Thread.currentThread())) {
            assertThat(ValueCopier.copy(value)).isSameAs(value);
        }
    }

    @Test
    @SuppressWarnings({"JdkObsolete", "UnnecessaryStringBuilder"}) // mutable classes are the point
    void mutableLibraryValuesKeepClassAndContent() {
        TreeSet<String> sorted = new TreeSet<>(Comparator.reverseOrder());
        sorted.addAll(List.of("a", "b"));
        for (Object value : List.of(
                sorted,
                new StringBuffer("a"),
                BitSet.valueOf(new long[] {5}),
                new AtomicLong(3),
                Timestamp.valueOf("2020-01-01 00:00:00.123456789"),
                EnumSet.of(DayOfWeek.FRIDAY),
                new PriorityQueue<>(List.of(5, 3, 9, 3, 1, 7)),
                new EnumMap<>(Map.of(DayOfWeek.MONDAY, 1)))) {
            assertThat(ValueCopier.copy(value))
                    .isNotSameAs(value)
                    .hasSameClassAs(value)
                    .hasToString(value.toString());
        }
    }

    @Test
    @SuppressWarnings("JavaUtilDate") // a mutable value that counts as plain data
    void containersAreCopiedDeeply() {
        List<Function<Object, Object>> containers = List.of(
                Holder::new,
                Optional::of,
                List::of,
                content -> new Pair<>(1, content),
                content -> Arrays.asList(content, 1),
                content -> new ArrayList<>(List.of(content)),
                content -> Map.of(1, content),
                content -> new HashMap<>(Map.of(1, content)),
                content -> new LinkedHashMap<>(Map.of(1, content)),
                content -> new EnumMap<>(Map.of(DayOfWeek.MONDAY, content)),
                content -> new PriorityQueue<>(List.of(content)),
                content -> new AbstractMap.SimpleEntry<>(content, content),
                Collections::singleton,
                Collections::singletonList,
                content -> Collections.singletonMap(null, content),
                content -> Collections.unmodifiableList(Arrays.asList(null, content)),
                content -> Collections.unmodifiableSet(new HashSet<>(Set.of(content))),
                content -> Collections.unmodifiableMap(new TreeMap<>(Map.of(1, content))),
                content -> Collections.unmodifiableMap(Map.of(1, content)),
                content -> new ConcurrentHashMap<>(Map.of(1, content)));
        for (Function<Object, Object> container : containers) {
            StringBuilder content = new StringBuilder("before");
            Timestamp plain = new Timestamp(1);
            Object original = container.apply(content);
            Object ofPlain = container.apply(plain);
            String before = original.toString();
            String plainBefore = ofPlain.toString();
            Object copy = ValueCopier.copy(original);
            Object plainCopy = ValueCopier.copy(ofPlain);
            content.append("after");
            plain.setNanos(7);
            assertThat(plainCopy).hasToString(plainBefore);
            assertThat(copy).hasToString(before);
            assertThat(CollectionKind.ofClass(copy.getClass())).isEqualTo(CollectionKind.ofClass(original.getClass()));
        }
    }

    @Test
    void anUnmodifiableMapStillComparesItsKeysAsTheWrappedOneDoes() {
        Map<String, Integer> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        anyCase.put("Key", 1);

        Map<String, Integer> copy = ValueCopier.copy(Collections.unmodifiableMap(anyCase));
        anyCase.clear();

        assertThat(copy.get("KEY")).isEqualTo(1);
    }

    /** Keeps the hash codes of its elements, like the tables of libraries, and computes them again when it is deserialized. */
    private static final class HashedSet extends AbstractSet<Object> implements Serializable {
        private static final long serialVersionUID = 1;

        private final Object[] elements;
        private final int[] hashes;

        HashedSet(Object... elements) {
            this.elements = elements;
            this.hashes = Arrays.stream(elements).mapToInt(Object::hashCode).toArray();
        }

        @Override
        public boolean contains(Object wanted) {
            return Arrays.stream(hashes).anyMatch(hash -> hash == wanted.hashCode());
        }

        @Override
        public Iterator<Object> iterator() {
            return Arrays.asList(elements).iterator();
        }

        @Override
        public int size() {
            return elements.length;
        }

        private Object readResolve() {
            return new HashedSet(elements);
        }
    }

    @Test
    @SuppressWarnings("UnnecessaryStringBuilder") // mutable elements that hash by identity
    void aLibrarysSetFindsTheCopiesOfElementsThatHashByIdentity() {
        Set<Object> original = new HashedSet(new StringBuilder("a"), new StringBuilder("b"));

        for (Set<Object> copy : List.of(
                ValueCopier.copy(original),
                ValueCopier.copy(Collections.singletonList(original)).get(0),
                ValueCopier.copy(Collections.unmodifiableSet(original)))) {
            assertThat(copy).hasSize(2).allMatch(copy::contains).noneMatch(original::contains);
        }
    }

    /** Its comparator reads a field that is copied after the queue. */
    private static final class Ranking implements Serializable {
        private static final long serialVersionUID = 1;

        final List<PriorityQueue<String>> heaps = new ArrayList<>(List.of(new PriorityQueue<>(new ByWeight())));
        final Map<String, Integer> weights = new HashMap<>(Map.of("a", 2, "b", 1));

        private final class ByWeight implements Comparator<String>, Serializable {
            private static final long serialVersionUID = 1;

            @Override
            public int compare(String left, String right) {
                return weights.getOrDefault(left, 0) - weights.getOrDefault(right, 0);
            }
        }
    }

    @Test
    void aQueueIsNotFilledBeforeTheOwnerOfItsComparator() {
        Ranking ranking = new Ranking();
        ranking.heaps.get(0).addAll(List.of("a", "b"));

        assertThat(ValueCopier.copy(ranking).heaps.get(0).peek()).isEqualTo("b");
    }

    /** Like the tables of Guava, it reads its content through a cached view. */
    private static final class Counts {
        private final Map<String, Integer> content = new HashMap<>();

        private final Map<String, Integer> view = new AbstractMap<>() {
            @Override
            public Set<Entry<String, Integer>> entrySet() {
                return content.entrySet();
            }
        };
    }

    @Test
    void aViewOfTheApplicationReadsTheCopy() {
        Counts counts = new Counts();
        counts.content.put("a", 1);
        assertThat(counts.view.keySet()).containsExactly("a");

        Counts copy = ValueCopier.copy(counts);
        counts.content.put("b", 2);

        assertThat(copy.view.keySet()).containsExactly("a");
    }

    private static final class Cell implements Serializable {
        private static final long serialVersionUID = 1L;
        long count;
    }

    @Test
    void anElementOfASerializedContainerStaysTheObjectThatOthersReferTo() {
        Cell cell = new Cell();
        for (Collection<Cell> cells : List.of(
                new CopyOnWriteArrayList<>(List.of(cell)),
                Collections.synchronizedList(new ArrayList<>(List.of(cell))),
                Collections.singleton(cell))) {
            Object[] copy = ValueCopier.copy(new Object[] {cells, cell, new ConcurrentHashMap<>(Map.of(cell, 1))});
            ((Cell) copy[1]).count++;

            assertThat(((Collection<?>) copy[0]).iterator().next()).isSameAs(copy[1]);
            assertThat(((Map<?, ?>) copy[2]).get(copy[1])).isEqualTo(1);
            assertThat(cell.count).isZero();
        }
    }

    @Test
    void aWrapperThatContainsItselfKeepsItsCycle() {
        List<Object> elements = new ArrayList<>();
        List<Object> wrapper = Collections.singletonList(elements);
        elements.add(wrapper);

        List<Object> copy = ValueCopier.copy(wrapper);

        assertThat(((List<?>) copy.get(0)).get(0)).isSameAs(copy);
    }

    @Test
    void applicationClassesKeepInheritedFieldsAndCycles() {
        Node node = new Node(new long[] {7});
        node.next = node;
        Node copy = ValueCopier.copy(node);
        node.content[0] = 8;
        assertThat(copy.content).containsExactly(7);
        assertThat(copy.next).isSameAs(copy);
    }

    private static final class Item extends Base implements Serializable {
        private static final long serialVersionUID = 1;

        Item(long id) {
            super(new long[] {id});
        }
    }

    @Test
    void anElementOfAnyJdkCollectionKeepsItsInheritedFields() {
        Item item = new Item(7);
        Item copy = ValueCopier.copy(Collections.singletonList(item)).get(0);
        assertThat(copy.content).containsExactly(7).isNotSameAs(item.content);
    }

    @Test
    void summaryStatisticsAndEntriesAreCopied() {
        LongSummaryStatistics statistics = LongStream.of(1, 5).summaryStatistics();
        LongSummaryStatistics copy =
                ValueCopier.copy(Map.entry("key", statistics)).getValue();
        copy.accept(9);
        assertThat(List.of(statistics.getSum(), copy.getSum(), copy.getMin())).containsExactly(6L, 15L, 1L);
    }

    private static final class Cached implements Serializable {
        private static final long serialVersionUID = 1;
        transient long hash = 7;
    }

    @Test
    void aPairInALibraryContainerKeepsTransientFields() {
        Cached original = new Cached();
        Map<String, Pair<Long, Cached>> map = new ConcurrentHashMap<>(Map.of("key", Pair.of(1L, original)));

        assertThat(ValueCopier.copy(map).values()).singleElement().satisfies(pair -> {
            assertThat(pair.value()).isNotSameAs(original);
            assertThat(pair.value().hash).isEqualTo(7);
        });
    }

    record Street(String name) {}

    record Postal(int code, Street street) {}

    record Draft(StringBuilder text) {}

    record Letter(Postal to, Draft draft) {}

    @Test
    void nestedRecordsAreSharedOnlyIfAllTheirPartsAreImmutable() {
        Letter letter = new Letter(new Postal(1, new Street("a")), new Draft(new StringBuilder("b")));
        Letter copy = ValueCopier.copy(letter);
        assertThat(copy.to()).isSameAs(letter.to());
        assertThat(copy.draft().text()).isNotSameAs(letter.draft().text()).hasToString("b");
    }
}
