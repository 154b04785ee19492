package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.codec.WideDecimals.MAX_UNSCALED;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.Trace;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.vector.Vector;
import java.util.List;

/** Runs a reduce function that is proven to be {@code BigDecimal::add} on the words of its values and states. Stateless. */
final class DecimalAdditions {

    private DecimalAdditions() {}

    /** Returns whether a state starts as the first decimal, and the combiner does nothing but add the others. */
    static boolean canReplace(Combiner<?, ?> combiner) {
        if (!(combiner instanceof ObjectCombiner<?, ?> functions && functions.create() instanceof SameValue)) {
            return false;
        }

        RowForm decimal = RowForm.Logical.of(GroupedDecimals.DECIMAL, () -> 0);
        Trace trace = LambdaAnalyzer.traceOnPairs(functions.add(), RowForm.Struct.pair(decimal, decimal), List.of());
        return trace.tests().isEmpty()
                && trace.roots().size() == 1
                && trace.result() instanceof Value.Expression sum
                && sum.signature().equals("BigDecimal.add(BigDecimal,BigDecimal)")
                && sum.operands().stream()
                                .filter(Value.Input.class::isInstance)
                                .distinct()
                                .count()
                        == 2;
    }

    /**
     * Adds the rows from {@code from} on to states of two words, an unscaled value and a scale.
     *
     * @param values the form of the decimals
     * @return the first row that is left to the function, because it is null, has another scale, or makes its sum too long
     */
    static int addAll(RowForm values, RowValues rows, int from, int[] groups, long[] states) {
        Vector[] columns = rows.columns();
        if (values instanceof RowForm.OrNull nullable) {
            return columns[nullable.number()].isAlwaysSet()
                    ? addAll(nullable.form(), rows, from, groups, states)
                    : from;
        }
        if (!(values instanceof RowForm.Logical decimals)
                || decimals.type() != GroupedDecimals.DECIMAL
                || columns[decimals.overflow()].dictionary().size() > 1) {
            return from;
        }
        Vector unscaled = columns[decimals.first()];
        Vector scales = columns[decimals.second()];
        int[] positions = rows.positions();
        for (int row = from; row < rows.size(); row++) {
            int at = 2 * GroupedAccumulator.id(groups[row]);
            boolean isNew = groups[row] < 0;
            long scale = scales.get(positions[row]);
            // A state has at most 18 digits, so a sum that wraps around is out of range too.
            long sum = unscaled.get(positions[row]) + (isNew ? 0 : states[at]);
            if ((!isNew && states[at + 1] != scale) || sum > MAX_UNSCALED || sum < -MAX_UNSCALED) {
                return row;
            }
            states[at] = sum;
            states[at + 1] = scale;
        }
        return rows.size();
    }
}
