package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Instance;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/** Finds the parts of their input that functions read when the class of the rows is unknown. Stateless. */
public final class FunctionReads {

    private FunctionReads() {}

    /** Analyses a function of one row. */
    public static Analysis of(Object function) {
        return LambdaAnalyzer.analyze(function, null);
    }

    /** Returns what a comparator reads of either row. */
    public static PartsRead ofOrder(Object order) {
        return LambdaAnalyzer.analyze(order, Comparator.class, List.of(Input.ROW, Input.ROW), null)
                .read(PartsRead.ALL);
    }

    /** Returns what the function of {@code mapPartitions} reads of each row, which it gets from an iterator. */
    public static PartsRead ofPartition(Object function) {
        List<Value> arguments =
                List.of(new Computed(Integer.class), new Value.Container(Iterator.class, Input.ROW, null));
        return LambdaAnalyzer.analyze(function, SerializableBiFunction.class, arguments, null)
                .read(PartsRead.ALL);
    }

    /** Analyses a function of a number and a row. */
    public static Analysis ofNumbered(Object function) {
        return add(function, new Computed(Long.class));
    }

    /** Returns what a function that adds a row to an accumulator of any class reads of the row. */
    public static PartsRead ofAdd(Object add) {
        return add(add, Computed.UNKNOWN).read(PartsRead.ALL);
    }

    /**
     * Returns the same for accumulators that come from a supplier. Their class is known by induction if the supplier
     * returns one exact class and the function returns that class again.
     */
    public static PartsRead ofAdd(Object add, Object zero) {
        Value first = LambdaAnalyzer.analyze(zero, SerializableSupplier.class, List.of(), null)
                .result();
        if (first instanceof Instance) {
            Analysis step = add(add, new Instance(first.type(), false));
            if (step.result() instanceof Instance next && next.type() == first.type()) {
                return step.read(PartsRead.ALL);
            }
        }
        return ofAdd(add);
    }

    private static Analysis add(Object add, Value accumulator) {
        return LambdaAnalyzer.analyze(add, SerializableBiFunction.class, List.of(accumulator, Input.ROW), null);
    }
}
