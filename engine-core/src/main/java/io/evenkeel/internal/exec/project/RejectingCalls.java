package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.lambda.DeferredAdds;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.stats.LongAccumulator;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Calls the function of a {@code flatMap} for {@link DeclinedRows}, which are usually malformed and have no result. It
 * gives up at one that has. Confined to the task's thread.
 */
final class RejectingCalls implements ColumnFunction {
    private final RowAssembler arguments;
    private final List<LongAccumulator> accumulators;
    private final SerializableFunction<Object, Object> function;
    private final long[] amounts;
    private final Vector[] zeros;
    private boolean isProvenRepeatable;

    /** @param width the number of columns of the results */
    RejectingCalls(RowAssembler arguments, SerializableFunction<Object, Object> expansion, int width) {
        this.arguments = arguments;
        this.accumulators = DeferredAdds.accumulatorsOf(expansion);
        this.function = DeferredAdds.around(expansion, accumulators);
        this.amounts = new long[accumulators.size()];
        this.zeros = new Vector[width];
        Vector zero = new Vector();
        zero.fill(0);
        Arrays.fill(zeros, zero);
    }

    @Override
    public Vector @Nullable [] compute(Vector[] columns, int rows, int[] positions, int count) {
        isProvenRepeatable =
                isProvenRepeatable || LambdaAnalyzer.effects(function).isRepeatable();
        arguments.preload(columns);
        try {
            for (int i = 0; i < count; i++) {
                if (!isProvenRepeatable || !isRejected(arguments.make(columns, positions[i]))) {
                    return null;
                }
            }
            return zeros;
        } catch (Exception e) {
            return null; // it fails again row by row, which reports the row
        }
    }

    private boolean isRejected(Object row) throws Exception {
        Object result = function.apply(row);
        for (int i = 0; i < amounts.length; i++) {
            DeferredAdds.Result deferred = (DeferredAdds.Result) result;
            amounts[i] += deferred.amount();
            result = deferred.value();
        }
        return result instanceof List<?> list
                && (ConstantClasses.isHolder(list.getClass())
                        || ConstantClasses.isPlainTable(list.getClass())
                        || list.getClass() == Collections.emptyList().getClass())
                && list.isEmpty();
    }

    /** Ends a batch. The accumulators are updated if it was evaluated, and otherwise its rows will be called again. */
    void finish(boolean isEvaluated) {
        for (int i = 0; i < amounts.length && isEvaluated; i++) {
            accumulators.get(i).add(amounts[i]);
        }
        Arrays.fill(amounts, 0);
    }
}
