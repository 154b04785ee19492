package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.internal.codegen.RowValues;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates two numbers of each value into {@link CoMoments}. Immutable.
 *
 * @param <V> the values
 */
public record CoMomentsCombiner<V>(
        SerializableToDoubleFunction<? super V> first, SerializableToDoubleFunction<? super V> second)
        implements Combiner<V, double[]> {
    @Override
    public double[] create(V value) throws Exception {
        return add(new double[CoMoments.WIDTH], value);
    }

    @Override
    public double[] add(double[] combined, V value) throws Exception {
        CoMoments.add(combined, 0, first.applyAsDouble(value), second.applyAsDouble(value));
        return combined;
    }

    @Override
    public double[] merge(double[] combined, double[] more) {
        CoMoments.merge(combined, 0, more);
        return combined;
    }

    @Override
    public GroupedAccumulator<V, double[]> accumulator() {
        return new GroupedDoubles<>(CoMoments.WIDTH) {
            @Override
            void create(int group, @Nullable V value) throws Exception {
                add(group, value);
            }

            @Override
            @SuppressWarnings("NullAway") // values may be null
            void add(int group, @Nullable V value) throws Exception {
                CoMoments.add(states.values, at(group), first.applyAsDouble(value), second.applyAsDouble(value));
            }

            @Override
            void merge(int group, double @Nullable [] more) {
                CoMoments.merge(states.values, at(group), Objects.requireNonNull(more));
            }

            @Override
            int addAll(int[] groups, RowValues rows, int input) {
                double[] firsts = rows.doubles(input);
                double[] seconds = rows.doubles(input + 1);
                for (int row = 0; row < rows.size(); row++) {
                    CoMoments.add(states.values, at(id(groups[row])), firsts[row], seconds[row]);
                }
                return input + 2;
            }
        };
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public String describe() {
        return "moments of two numbers";
    }
}
