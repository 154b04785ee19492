package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates {@link ComputedColumns} in the cheapest way that applies: memoised, vectorised, or by a call for each row. A way
 * that has given up is not tried again. Confined to the task's thread.
 */
final class FunctionEvaluator {
    private final SerializableFunction<Object, Object> function;
    private final ComputedColumns computed;
    private final Deque<ColumnFunction> shortcuts = new ArrayDeque<>();
    private VectorWriter @Nullable [] writers;

    /** @param records creates the arguments of the function */
    FunctionEvaluator(RecordLoops records, SerializableFunction<Object, Object> function, ComputedColumns computed) {
        this.function = function;
        this.computed = computed;
        if (records.reads().rules().eliminatesCalls()) {
            MemoizedColumns.of(records.form(), computed, this::call).ifPresent(shortcuts::add);
            if (VectorizedFunction.paysToStore(records.form(), function, computed)) {
                VectorizedMap vectorized = new VectorizedMap(
                        records.form(), function, computed.rows().form(), computed.firstColumn(), this::call);
                // Arithmetic on decimals costs less than looking its results up, and few of its inputs repeat.
                if (computed.areNumbers() && records.form().hasType(computed.used(), BigDecimal.class)) {
                    shortcuts.addFirst(vectorized);
                } else {
                    shortcuts.add(vectorized);
                }
            }
        }
    }

    /**
     * Returns the columns followed by the new ones, which are filled at the given positions.
     *
     * @param callsEachRow whether the function is called for each row if that is the only way
     * @return null if there is no way, the values are too large, or the function failed: it does so again row by row
     */
    Vector @Nullable [] evaluate(Vector[] columns, int rows, int[] positions, int count, boolean callsEachRow) {
        Vector[] added = null;
        while (added == null && !shortcuts.isEmpty()) {
            added = shortcuts.element().compute(columns, rows, positions, count);
            if (added == null) {
                giveUp();
            }
        }
        added = added == null && callsEachRow ? call(columns, rows, positions, count) : added;
        if (added == null) {
            return null;
        }
        Vector[] all = Arrays.copyOf(columns, columns.length + added.length);
        System.arraycopy(added, 0, all, columns.length, added.length);
        return all;
    }

    private void giveUp() {
        ColumnFunction failed = shortcuts.remove();
        if (failed instanceof MemoizedColumns memo && shortcuts.peek() instanceof VectorizedMap next) {
            next.expectDistinct(memo.distinctColumns());
        }
    }

    private Vector @Nullable [] call(Vector[] columns, int rows, int[] positions, int count) {
        writers = writers == null ? computed.newWriters() : writers;
        return computed.compute(function, columns, rows, positions, count, writers);
    }
}
