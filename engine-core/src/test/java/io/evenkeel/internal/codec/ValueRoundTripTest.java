package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.ValueSamples.Sample;
import java.io.ByteArrayOutputStream;
import java.io.Serializable;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

/** A decoded value behaves as the original, or the value is rejected. */
@SuppressWarnings("NullAway") // null is a value that codecs take
final class ValueRoundTripTest {

    private final CodecRegistry kryo = CodecRegistryTest.registry(Map.of());

    private record Box(Object content) implements Serializable {}

    private static final class Holder implements Serializable {
        private static final long serialVersionUID = 1;
        private final Object content;

        Holder(Object content) {
            this.content = content;
        }
    }

    private record Nesting(String name, UnaryOperator<Object> wrap, UnaryOperator<Object> unwrap) {}

    private static final List<Nesting> NESTINGS = List.of(
            new Nesting("alone", value -> value, value -> value),
            new Nesting("in a record", Box::new, box -> ((Box) box).content()),
            new Nesting("in a bean", Holder::new, holder -> ((Holder) holder).content),
            new Nesting("in an array", value -> new Object[] {value}, array -> ((Object[]) array)[0]),
            new Nesting("in a list", value -> List.of(value), list -> ((List<?>) list).get(0)),
            new Nesting(
                    "in a linked list", value -> new ArrayDeque<>(List.of(value)), list -> ((Deque<?>) list).peek()),
            new Nesting("in a Java stream", AtomicReference::new, cell -> ((AtomicReference<?>) cell).get()));

    private static Object copy(CodecRegistry registry, Object value) {
        Codec<Object> codec = registry.forValue(value);
        ByteWriter out = new ByteWriter(16);
        codec.write(value, out);
        ByteReader in = new ByteReader(out.toByteArray());
        codec.skip(in);
        assertThat(in.remaining()).isZero();
        return codec.read(new ByteReader(out.toByteArray()));
    }

    private static void check(
            SoftAssertions softly, CodecRegistry registry, Sample sample, Nesting nesting, boolean mayReject) {
        String name = sample.name() + " " + nesting.name();
        Object original = sample.make().get();
        try {
            Object copy = nesting.unwrap().apply(copy(registry, nesting.wrap().apply(original)));
            if (sample.sameClass()) {
                softly.assertThat(copy.getClass()).as(name).isEqualTo(original.getClass());
            }
            softly.assertThat(sample.probe().apply(copy))
                    .as(name)
                    .isEqualTo(sample.probe().apply(original));
        } catch (RuntimeException e) {
            if (!(mayReject
                    && e instanceof EngineException known
                    && known.code() == ErrorCode.VALUE_NOT_SERIALIZABLE)) {
                softly.fail(name + ": " + e);
            }
        }
    }

    @Test
    void kryoKeepsEverySample() {
        SoftAssertions.assertSoftly(softly -> ValueSamples.all()
                .forEach(sample -> NESTINGS.forEach(nesting -> check(softly, kryo, sample, nesting, false))));
    }

    @Test
    @EnabledForJreRange(min = JRE.JAVA_21)
    @SuppressWarnings("JdkObsolete") // programs use LinkedList
    void aReversedDequeBecomesAnIndependentOne() throws ReflectiveOperationException {
        for (Deque<Integer> deque : List.of(new ArrayDeque<>(List.of(1, 2, 3)), new LinkedList<>(List.of(1, 2, 3)))) {
            Object reversed = Deque.class.getMethod("reversed").invoke(deque);
            for (Nesting nesting : NESTINGS) {
                Object copy = nesting.unwrap().apply(copy(kryo, nesting.wrap().apply(reversed)));

                assertThat(copy).as(nesting.name()).isExactlyInstanceOf(deque.getClass());
                assertThat(((Deque<?>) copy).toArray()).as(nesting.name()).containsExactly(3, 2, 1);
            }
        }
    }

    @Test
    void javaKeepsOrRejectsEverySample() {
        CodecRegistry java = CodecRegistryTest.registry(Map.of("evenkeel.serializer", "java"));
        SoftAssertions.assertSoftly(softly -> ValueSamples.all()
                .forEach(sample -> NESTINGS.forEach(nesting -> check(softly, java, sample, nesting, true))));
    }

    @Test
    void keysKeepTheirHash() {
        for (Object key : List.of(
                Timestamp.valueOf("2024-01-01 12:00:00.123456789"),
                Map.entry("k", 1),
                new EnumMap<>(Map.of(DayOfWeek.MONDAY, 1)),
                EnumSet.of(DayOfWeek.MONDAY),
                Locale.forLanguageTag("sr-Latn-RS"),
                Path.of("a"),
                Collections.unmodifiableMap(new TreeMap<>(Map.of("k", 1))))) {
            Object copy = copy(kryo, key);
            assertThat(StructuralHash.hash(copy)).as("%s", key).isEqualTo(StructuralHash.hash(key));
            assertThat(StructuralEquality.equals(key, copy)).as("%s", key).isTrue();
        }
    }

    private record Cents(long amount) {
        Cents {
            amount *= 100;
        }
    }

    private static final class Buffer extends ByteArrayOutputStream implements Serializable {
        private static final long serialVersionUID = 1;
    }

    @Test
    void whatCannotBeKeptIsRejectedWithItsClassAndARemedy() {
        assertRejected(new Cents(1), "Cents changes component amount from 100 to 10000", "static factory");
        assertRejected(new Holder(new Cents(1)), "Cents changes component amount", "static factory");
        assertRejected(new Holder(Stream.of(1)), "java.util.stream.", "make the field transient");
        assertRejected(new Buffer(), "Buffer inherits state", "writeObject");
        assertRejected(new TreeSet<String>(String::compareToIgnoreCase), "Lambda", "SerializableComparator");
        List<Object> list = new ArrayList<>();
        Box box = new Box(list);
        list.add(box);
        assertRejected(new Holder(box), "Box contains a reference to itself", "break the cycle");
    }

    private void assertRejected(Object value, String... words) {
        assertThatThrownBy(() -> copy(kryo, value))
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.VALUE_NOT_SERIALIZABLE))
                .hasMessageContainingAll(words);
    }
}
