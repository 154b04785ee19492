package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.codegen.RowWork.Input;
import io.evenkeel.internal.codegen.RowWork.Kind;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.PrunedParts;
import io.evenkeel.internal.lambda.SameValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines the inputs that a combiner extracts from a value, so that they can be evaluated for a batch of rows and
 * unused columns can be pruned. Stateless.
 */
public final class CombinerInputs {

    private CombinerInputs() {}

    /**
     * Returns the inputs in the order in which the accumulators consume them. Empty if there are none, or if several
     * would share one function's result, which must be computed only once.
     */
    public static Optional<List<RowWork.Input>> of(Combiner<?, ?> combiner) {
        List<Input> inputs = new ArrayList<>();
        return add(combiner, null, inputs) && !inputs.isEmpty() ? Optional.of(inputs) : Optional.empty();
    }

    /** Returns the functions through which a combiner reads values, or null if it may read whole values. */
    public static @Nullable List<SerializableFunction<Object, Object>> readers(Combiner<?, ?> combiner) {
        List<SerializableFunction<Object, Object>> readers = new ArrayList<>();
        for (Input input : of(combiner).orElse(List.of())) {
            SerializableFunction<Object, Object> function = input.function();
            if (function != null) {
                readers.add(function);
            } else if (input.kind() != Kind.CALLED) {
                return null;
            }
        }
        return of(combiner).isEmpty() ? null : readers;
    }

    /** Returns whether the combiner extracts only primitives from a value. */
    static boolean arePrimitive(List<Input> inputs) {
        return !inputs.isEmpty()
                && inputs.stream().noneMatch(input -> input.kind() == Kind.OBJECT || input.kind() == Kind.LATE);
    }

    /**
     * Returns the record components that a value function and the inputs read together, or null for all.
     *
     * @param inputs empty if the combiner reads whole values
     */
    static @Nullable BitSet componentsRead(
            ComponentReads reads, SerializableFunction<Object, Object> value, List<Input> inputs) {
        return inputs.isEmpty() ? reads.components(value) : RowWork.componentsRead(reads, value, inputs);
    }

    /** Returns the parts of any row that a value function and a combiner of its results read. */
    public static PartsRead partsRead(SerializableFunction<Object, Object> value, Combiner<?, ?> combiner) {
        return partsRead(value, of(combiner).orElse(List.of()));
    }

    /** Returns the parts of any row that they read. */
    public static PartsRead partsRead(SerializableFunction<Object, Object> value, List<Input> inputs) {
        PartsRead ofValue = inputs.isEmpty() ? PartsRead.ALL : PartsRead.NOTHING;
        for (Input input : inputs) {
            ofValue = ofValue.and(input.partsRead());
        }
        return FunctionReads.of(value).read(ofValue);
    }

    private static boolean add(
            Combiner<?, ?> combiner, @Nullable SerializableFunction<Object, Object> function, List<Input> inputs) {
        if (combiner instanceof PartsCombiner<?> several) {
            return function == null
                    && several.parts().stream().allMatch(part -> add(part.combiner(), asInput(part.input()), inputs));
        }
        if (combiner instanceof CoMomentsCombiner<?> two) {
            return function == null && inputs.addAll(List.of(number(two.first(), null), number(two.second(), null)));
        }
        Optional<Input> input = of(combiner, function);
        input.ifPresent(inputs::add);
        return input.isPresent();
    }

    private static @Nullable SerializableFunction<Object, Object> asInput(
            SerializableFunction<Object, Object> function) {
        return function instanceof SameValue ? null : function;
    }

    private static Optional<Input> of(
            Combiner<?, ?> combiner, @Nullable SerializableFunction<Object, Object> function) {
        if (combiner instanceof LongCombiner<?> longs) {
            return Optional.of(new Input(function, longs.kind().ignoresValues() ? Kind.CALLED : Kind.LONG));
        }
        if (combiner instanceof NumberCombiner) {
            return Optional.of(new Input(function, Kind.LONG));
        }
        if (combiner instanceof MomentsCombiner<?> moments) {
            return Optional.of(number(moments.number(), function));
        }
        if (combiner instanceof AllNumbers<?> all) {
            return Optional.of(number(all.number(), function));
        }
        PartsRead read =
                function == null && combiner instanceof ObjectCombiner<?, ?> own ? own.partsRead() : PartsRead.ALL;
        return Optional.of(new Input(
                read.isAll() ? function : new PrunedParts(read),
                CombiningLoops.takes(combiner) ? Kind.LATE : Kind.OBJECT));
    }

    /** Returns an input for a number of the function's result, or of the value itself if the function is null. */
    @SuppressWarnings("unchecked") // values have the user's declared types
    private static Input number(
            SerializableToDoubleFunction<?> number, @Nullable SerializableFunction<Object, Object> function) {
        if (number instanceof MomentsCombiner.Summand) {
            return new Input(function, Kind.SUMMAND);
        }
        SerializableToDoubleFunction<Object> of = (SerializableToDoubleFunction<Object>) number;
        return new Input(
                function == null ? value -> of.applyAsDouble(value) : value -> of.applyAsDouble(function.apply(value)),
                Kind.DOUBLE);
    }
}
