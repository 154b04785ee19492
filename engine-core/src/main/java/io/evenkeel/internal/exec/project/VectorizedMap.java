package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.vector.Vector;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how a {@link VectorizedFunction} treats the branches of a map. Each path is evaluated as a whole as long as there are
 * few. Independent branches multiply them, as when each field of a row is cleaned in its own way, so those are then merged again one
 * by one. That loses constants, such as the scale that a branch chooses: if it fails, the function gets more whole paths. Confined
 * to the task's thread.
 */
final class VectorizedMap implements ColumnFunction {
    /** The ways in the order in which they are tried. */
    enum Branches {
        FEW_PATHS,
        MERGED,
        MANY_PATHS
    }

    private static final int FEW_PATHS = 12;

    private final RowForm form;
    private final SerializableFunction<Object, Object> function;
    private final RowForm resultForm;
    private final int firstColumn;
    private final ColumnFunction calls;
    private BitSet distinct = new BitSet();
    private Branches branches = Branches.FEW_PATHS;
    private @Nullable VectorizedFunction current;

    /** @param calls computes the declined rows */
    VectorizedMap(
            RowForm form,
            SerializableFunction<Object, Object> function,
            RowForm resultForm,
            int firstColumn,
            ColumnFunction calls) {
        this.form = form;
        this.function = function;
        this.resultForm = resultForm;
        this.firstColumn = firstColumn;
        this.calls = calls;
    }

    /** See {@link FunctionResources#expectDistinct}. Call it before the first batch. */
    void expectDistinct(BitSet columns) {
        distinct = columns;
    }

    Branches branches() {
        return branches;
    }

    @Override
    public Vector @Nullable [] compute(Vector[] columns, int rows, int[] positions, int count) {
        while (true) {
            VectorizedFunction vectorized = current == null ? start() : current;
            current = vectorized;
            Vector[] results = vectorized.compute(columns, rows, positions, count);
            if (results != null
                    || branches == Branches.MANY_PATHS
                    || (branches == Branches.FEW_PATHS && !vectorized.hasTooManyPaths())) {
                return results;
            }
            branches = branches == Branches.FEW_PATHS ? Branches.MERGED : Branches.MANY_PATHS;
            current = null;
        }
    }

    private VectorizedFunction start() {
        VectorizedFunction started = branches == Branches.MERGED
                ? VectorizedFunction.merging(form, function, resultForm, firstColumn)
                : VectorizedFunction.of(form, function, resultForm, firstColumn);
        if (branches == Branches.FEW_PATHS) {
            started.limitPaths(FEW_PATHS);
        }
        started.fallBackTo(calls);
        started.resources.expectDistinct(distinct);
        return started;
    }
}
