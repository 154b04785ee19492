package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.internal.codegen.RowWork;

/**
 * Aggregates a number of each value into {@link Moments}. Immutable.
 *
 * @param <V> the values
 */
public record MomentsCombiner<V>(Moments moments, SerializableToDoubleFunction<? super V> number)
        implements Combiner<V, double[]> {

    /** The number of the combiners that skip nulls. */
    record Summand() implements SerializableToDoubleFunction<Double> {
        @Override
        public double applyAsDouble(Double number) {
            return RowWork.summand(number);
        }
    }

    /** Sums numbers that may be null. The sum {@link Moments#isNull is null} if all of them are. */
    public static final MomentsCombiner<Double> NULLABLE_SUM = new MomentsCombiner<>(Moments.SUM, new Summand());

    /** Also counts them. Its state starts with that of {@link #NULLABLE_SUM}. */
    public static final MomentsCombiner<Double> NULLABLE_AVERAGE =
            new MomentsCombiner<>(Moments.COUNTED_SUM, NULLABLE_SUM.number());

    @Override
    public double[] create(V value) throws Exception {
        double[] created = new double[moments.width()];
        moments.begin(created, 0, number.applyAsDouble(value));
        return created;
    }

    @Override
    public double[] add(double[] combined, V value) throws Exception {
        moments.add(combined, 0, number.applyAsDouble(value));
        return combined;
    }

    @Override
    public double[] merge(double[] first, double[] second) {
        moments.merge(first, 0, second);
        return first;
    }

    @Override
    public GroupedAccumulator<V, double[]> accumulator() {
        return new GroupedMoments<>(moments, number);
    }

    @Override
    public boolean hasSmallState() {
        return true;
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public String describe() {
        return "moments of numbers";
    }
}
