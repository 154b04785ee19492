package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Runs several combiners on the same values. Its state is an array of theirs. Immutable.
 *
 * @param <V> the values
 */
public record PartsCombiner<V>(List<Part> parts) implements Combiner<V, Object[]> {

    /** A combiner, and the function that extracts its input from a value. */
    public record Part(SerializableFunction<Object, Object> input, Combiner<Object, Object> combiner)
            implements Serializable {}

    /** Copies the parts. */
    public PartsCombiner {
        parts = List.copyOf(parts);
    }

    @Override
    @SuppressWarnings("NullAway") // values may be null
    public Object[] create(V value) throws Exception {
        Object[] combined = new Object[parts.size()];
        for (int i = 0; i < combined.length; i++) {
            Part part = parts.get(i);
            combined[i] = part.combiner().create(part.input().apply(value));
        }
        return combined;
    }

    @Override
    @SuppressWarnings("NullAway") // values may be null
    public Object[] add(Object[] combined, V value) throws Exception {
        for (int i = 0; i < combined.length; i++) {
            Part part = parts.get(i);
            combined[i] = part.combiner().add(combined[i], part.input().apply(value));
        }
        return combined;
    }

    @Override
    public Object[] merge(Object[] first, Object[] second) throws Exception {
        for (int i = 0; i < first.length; i++) {
            first[i] = parts.get(i).combiner().merge(first[i], second[i]);
        }
        return first;
    }

    @Override
    @SuppressWarnings("unchecked") // the type follows from the parts
    public GroupedAccumulator<V, Object[]> accumulator() {
        return (GroupedAccumulator<V, Object[]>) (GroupedAccumulator<?, ?>) accumulator(Combiner::accumulator);
    }

    /** Returns an accumulator whose parts a function creates. */
    @SuppressWarnings("unchecked") // plans hold combiners of Object
    GroupedAccumulator<Object, Object> accumulator(
            Function<Combiner<Object, Object>, GroupedAccumulator<Object, Object>> ofPart) {
        List<GroupedParts.Part> columns = new ArrayList<>(parts.size());
        parts.forEach(part -> columns.add(new GroupedParts.Part(part.input(), ofPart.apply(part.combiner()))));
        return (GroupedAccumulator<Object, Object>) (GroupedAccumulator<?, ?>) new GroupedParts<>(columns);
    }

    /** An impure input could modify the object that an earlier one has returned for the same value. */
    private boolean hasIndependentInputs() {
        return parts.stream()
                .dropWhile(part -> takesNumbers(part.combiner()))
                .skip(1)
                .allMatch(part -> LambdaAnalyzer.isPure(part.input()));
    }

    private static boolean takesNumbers(Combiner<?, ?> combiner) {
        return combiner instanceof DecimalCombiner
                || CombinerInputs.of(combiner)
                        .filter(CombinerInputs::arePrimitive)
                        .isPresent();
    }

    @Override
    public boolean isDeferrable() {
        return parts.stream().allMatch(part -> part.combiner().isDeferrable()) && hasIndependentInputs();
    }

    @Override
    public boolean mayBuildObjects() {
        return parts.stream().anyMatch(part -> part.combiner().mayBuildObjects());
    }

    @Override
    public String describe() {
        return "in " + parts.size() + " ways";
    }
}
