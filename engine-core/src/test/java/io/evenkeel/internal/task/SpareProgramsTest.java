package io.evenkeel.internal.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.broadcast.BroadcastLookup;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.RangeSource;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.stats.DoubleAccumulator;
import io.evenkeel.stats.LongAccumulator;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A program goes from task to task only if no function of the next one can tell. */
final class SpareProgramsTest {

    private static final BroadcastLookup NO_BROADCASTS = (id, createdAt) -> {
        throw new AssertionError("no task asks for it");
    };

    private final SparePrograms spares = new SparePrograms();

    private record Name(String text, List<Integer> numbers) implements Serializable {}

    private record Holder(Serializable held) implements Serializable {}

    /** Might change, for all anybody knows. */
    private static final class Counter implements Serializable {
        private int count;

        int next() {
            return ++count;
        }
    }

    private static byte[] program(Serializable held) {
        PartitionAction<Object, Object> action = (rows, context) -> held;
        return JavaBytes.write(new StageProgram(
                List.of(new Step.SourceStep(new RangeSource(0, 1, 1))), new StageOutput.ToAnswer(action)));
    }

    private OpenedProgram open(byte[] bytes) {
        return spares.open(TaskPayload.ofBytes(bytes), SpareProgramsTest.class.getClassLoader(), NO_BROADCASTS);
    }

    static List<Serializable> unchanging() {
        SerializableFunction<Object, Object> lambda = ignored -> TimeUnit.DAYS;
        return List.of(
                "text",
                7,
                TimeUnit.DAYS,
                new Name("a", List.of(1, 2, 3)),
                (Serializable) Map.of("a", 1L, "b", 2L),
                lambda,
                new Holder(new Holder(lambda)));
    }

    static List<Serializable> changing() {
        Counter counter = new Counter();
        Object[] array = {1, 2};
        SerializableFunction<Object, Object> capturing = ignored -> counter.next();
        SerializableFunction<Object, Object> arrayHolding = ignored -> array[0];
        return List.of(
                counter,
                new int[] {1},
                new AtomicLong(),
                new ArrayList<>(List.of(1)),
                new Holder(counter),
                new Holder(array),
                (Serializable) List.of(counter),
                capturing,
                arrayHolding,
                new Broadcast<>(new BroadcastId(0, 1), "here", "value", new NoControl()),
                new CollectionAccumulator<String>(1, "texts", 10));
    }

    private record NoControl() implements Broadcast.Control {

        @Override
        public void unpersist(BroadcastId id) {}

        @Override
        public void destroy(BroadcastId id, String destroyedAt) {}

        @Override
        public String callSite(String operation) {
            return operation;
        }

        @Override
        public EngineException destroyed(String createdAt, String destroyedAt) {
            return new EngineException(ErrorCode.INVALID_ARGUMENT, createdAt + destroyedAt);
        }
    }

    @ParameterizedTest
    @MethodSource("unchanging")
    void theNextTaskGetsWhatNeverChanges(Serializable held) {
        byte[] bytes = program(held);
        OpenedProgram first = open(bytes);
        assertThat(open(bytes)).as("while the first task runs").isNotSameAs(first);
        spares.leave(first);
        assertThat(open(program(held))).as("another stage").isNotSameAs(first);
        assertThat(open(bytes)).isSameAs(first);
        assertThat(open(bytes)).isNotSameAs(first);
    }

    @ParameterizedTest
    @MethodSource("changing")
    void eachTaskGetsItsOwnCopyOfWhatMayChange(Serializable held) {
        byte[] bytes = program(held);
        OpenedProgram first = open(bytes);
        spares.leave(first);
        assertThat(open(bytes)).isNotSameAs(first);
    }

    @Test
    void accumulatorsStartEmpty() {
        byte[] bytes = program(new Holder(new Holder(new LongAccumulator(1, "rows"))));
        OpenedProgram first = open(bytes);
        LongAccumulator rows = (LongAccumulator) first.accumulators().get(0);
        rows.add(5);
        spares.leave(first);
        assertThat(open(bytes)).isSameAs(first);
        assertThat(rows.value()).isZero();
        assertThat(first.accumulators()).containsExactly(rows);

        byte[] other = program(new DoubleAccumulator(2, "weight"));
        OpenedProgram second = open(other);
        DoubleAccumulator weight = (DoubleAccumulator) second.accumulators().get(0);
        weight.add(0.5);
        spares.leave(second);
        assertThat(open(other)).isSameAs(second);
        assertThat(weight.gathered()).isEmpty();
    }
}
