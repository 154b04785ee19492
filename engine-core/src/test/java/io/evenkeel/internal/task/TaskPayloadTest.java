package io.evenkeel.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.error.EngineException;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableToLongFunction;
import io.evenkeel.internal.codegen.PrunedComponents;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.lambda.FunctionUse;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Schema;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tasks share what is immutable, and get copies of everything else. */
final class TaskPayloadTest {

    private static final ClassLoader LOADER = TaskPayloadTest.class.getClassLoader();

    private record Holder(Object first, Object second) implements Serializable {}

    private record Plain(String text) {}

    private record Resolved(String text) implements Serializable {
        private Object readResolve() {
            return new Resolved(text + " resolved");
        }
    }

    private static TaskPayload payload(Object value) {
        return TaskPayload.of(value, () -> JavaBytes.write(value));
    }

    private static Object open(TaskPayload payload) {
        return payload.open(LOADER, part -> {});
    }

    private static SerializableFunction<Object, Object> capturing(Object value) {
        return row -> value;
    }

    private static Broadcast<String> broadcast() {
        Broadcast.Control control = (Broadcast.Control)
                Proxy.newProxyInstance(LOADER, new Class<?>[] {Broadcast.Control.class}, (proxy, method, arguments) -> {
                    throw new AssertionError(method);
                });
        return new Broadcast<>(new BroadcastId(1, 7), "Job.java:1", "of the driver", control);
    }

    static List<Object> immutable() {
        return List.of(
                "text",
                TimeUnit.DAYS,
                String.class,
                List.of(new BigDecimal("1.50"), LocalDate.EPOCH),
                Map.of(Pair.of(1, 2L), Set.of("a")),
                Schema.of().with("day", ColumnType.DATE),
                new PrunedComponents("Sale", new BitSet()),
                Aggregators.count());
    }

    static List<Object> others() {
        Object deep = "bottom";
        for (int depth = 0; depth < 110; depth++) {
            deep = new Holder(deep, depth);
        }
        return List.of(
                new AtomicLong(),
                new int[] {1},
                new ArrayList<>(List.of(1)),
                new BitSet(),
                new BigDecimal("1") {},
                Map.of("key", new StringBuilder()),
                Set.of(new AtomicLong()),
                Aggregators.sumLong(capturingCounter()),
                "long".repeat(20_000),
                new BigDecimal(BigInteger.ONE.shiftLeft(1 << 20)),
                IntStream.range(0, 60_000).boxed().toList(),
                deep);
    }

    private static SerializableToLongFunction<Object> capturingCounter() {
        AtomicLong counter = new AtomicLong();
        return row -> counter.incrementAndGet();
    }

    @ParameterizedTest
    @MethodSource("immutable")
    void immutableObjectsAreSharedAndCanStillBeSent(Object value) {
        Holder program = new Holder(List.of(capturing(value)), value);
        TaskPayload payload = TaskPayload.of(program, () -> {
            throw new AssertionError("serialized");
        });

        assertThat(open(payload)).isSameAs(program);
        assertThat(payload.bytes()).isSameAs(payload.bytes());
        assertThat(((Holder) JavaBytes.read(payload.bytes(), LOADER)).second()).hasSameClassAs(value);
    }

    @Test
    void mutableLargeAndDeepObjectsAreCopied() {
        for (Object value : others()) {
            for (Object program : List.of(new Holder("text", value), capturing(value), List.of(value))) {
                TaskPayload payload = payload(program);

                assertThat(payload.isShared()).as(value.getClass().getName()).isFalse();
                assertThat(open(payload)).isNotSameAs(program).isNotSameAs(open(payload));
            }
        }
    }

    @Test
    void tasksDoNotSeeLaterChanges() {
        List<String> names = new ArrayList<>(List.of("early"));
        TaskPayload payload = payload(new Holder(names, 1));
        names.add("late");

        assertThat(open(payload)).isEqualTo(new Holder(List.of("early"), 1));
    }

    @Test
    @SuppressWarnings({"ReferenceEquality", "unchecked"}) // it is the subject
    void aFunctionThatComparesIdentitiesGetsCopies() throws Exception {
        Holder sentinel = new Holder("none", 0);
        SerializableFunction<Holder, Boolean> isSentinel = row -> row == sentinel;

        SerializableFunction<Holder, Boolean> inTask =
                (SerializableFunction<Holder, Boolean>) open(payload(isSentinel));

        assertThat(inTask.apply(sentinel)).isFalse();
    }

    @Test
    void serializationHooksRun() {
        assertThat(open(payload(new Holder(new Resolved("a"), 1))))
                .isEqualTo(new Holder(new Resolved("a resolved"), 1));
    }

    @Test
    void immutableObjectsThatAreNotSerializableAreRefused() {
        Supplier<String> lambda = () -> "text";
        for (Object value : List.of(new Plain("text"), Optional.of(1), lambda)) {
            assertThatThrownBy(() -> payload(capturing(value))).isInstanceOf(EngineException.class);
        }
    }

    @Test
    void eachTaskGetsItsOwnBroadcastHandle() {
        Broadcast<String> broadcast = broadcast();
        SerializableFunction<Object, Object> function = capturing("constant");
        TaskPayload payload = payload(new Holder(List.of(broadcast, new FunctionUse<>(function)), broadcast));
        assertThat(payload.isShared()).isTrue();

        for (String task : List.of("first", "second")) {
            Holder opened = (Holder) payload.open(LOADER, part -> {
                if (part instanceof Broadcast<?> handle) {
                    handle.attach((id, createdAt) -> task + " " + id + " " + createdAt);
                }
            });

            assertThat(opened.first()).isEqualTo(List.of(opened.second(), function));
            assertThat(((Broadcast<?>) opened.second()).value()).isEqualTo(task + " 7 Job.java:1");
        }
        assertThat(broadcast.value()).isEqualTo("of the driver");
    }

    @Test
    void aFunctionThatCapturesABroadcastIsSerialized() {
        assertThat(payload(capturing(List.of(broadcast()))).isShared()).isFalse();
    }
}
