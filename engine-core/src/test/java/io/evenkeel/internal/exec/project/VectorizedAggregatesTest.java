package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.TupleCodec;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Batch;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The results of the built-in aggregates are computed from states in columns. */
@SuppressWarnings("NullAway") // an aggregate of nulls is null
final class VectorizedAggregatesTest {
    record Count(Long value) {}

    record Real(Double value) {}

    record Amount(BigDecimal value) {}

    private static List<Object> states(Aggregator<Long, ?> aggregator, long factor) throws Exception {
        List<Object> states = new ArrayList<>();
        for (long row = -400; row < 400; row++) {
            Object input = aggregator.input().apply(row * factor);
            states.add(aggregator.combiner().add(aggregator.combiner().create(input), input));
        }
        return states;
    }

    private static boolean isVectorized(
            Aggregator<Long, ?> aggregator, long factor, SerializableFunction<Object, ?> cast) throws Exception {
        List<Object> states = states(aggregator, factor);
        Batch batch = new Batch(RowType.of(TestBatches.CODECS.fromDescriptor(TupleCodec.descriptor(
                states.get(0).getClass(),
                Collections.nCopies(
                        Array.getLength(states.get(0)),
                        states.get(0) instanceof double[]
                                ? "double"
                                : TestBatches.CODECS.forValue(0L).descriptor())))));
        states.forEach(state -> batch.add(state, new ByteWriter(0)));
        return TestColumns.isVectorized(
                states, new BatchView(batch.rowType()).of(batch), Projections.inTurn(aggregator.finish(), cast));
    }

    @Test
    void sums() throws Exception {
        assertThat(isVectorized(FieldAggregators.sumLong(value -> value), 1_000, sum -> new Count((Long) sum)))
                .isTrue();
        assertThat(isVectorized(
                        FieldAggregators.sumDecimal(
                                value -> value % 7 == 0 ? null : BigDecimal.valueOf(value, (int) (value & 3))),
                        1_001,
                        sum -> new Amount((BigDecimal) sum)))
                .isTrue();
    }

    @Test
    void averages() throws Exception {
        assertThat(isVectorized(FieldAggregators.average(value -> value), 3, mean -> new Real((Double) mean)))
                .isTrue();
    }

    @Test
    void sumsOfDoubles() throws Exception {
        assertThat(isVectorized(FieldAggregators.sumDouble(value -> value), 3, sum -> new Real((Double) sum)))
                .isTrue();
    }

    @Test
    void aSumThatOverflowsIsLeftToTheCallThatReportsIt() throws Exception {
        assertThat(isVectorized(
                        FieldAggregators.sumLong(value -> value), Long.MAX_VALUE / 400, sum -> new Count((Long) sum)))
                .isFalse();
    }

    @Test
    void aSumOfNullsDoesNotBecomeZero() throws Exception {
        assertThat(isVectorized(
                        FieldAggregators.sumLong(value -> value == 7 ? null : value), 1, sum -> new Count((Long) sum)))
                .isTrue();
        assertThat(isVectorized(
                        FieldAggregators.average(value -> value == 7 ? null : value),
                        1,
                        mean -> new Real((Double) mean)))
                .isTrue();
    }
}
