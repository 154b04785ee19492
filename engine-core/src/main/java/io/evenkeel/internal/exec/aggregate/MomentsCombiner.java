package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableToDoubleFunction;

/**
 * Aggregates a number of each value into {@link Moments}. Immutable.
 *
 * @param <V> the values
 */
public record MomentsCombiner<V>(Moments moments, SerializableToDoubleFunction<? super V> number)
        implements Combiner<V, double[]> {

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
    public String describe() {
        return "moments of numbers";
    }
}
