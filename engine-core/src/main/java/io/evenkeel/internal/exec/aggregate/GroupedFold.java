package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.project.WordCombiner;
import io.evenkeel.internal.vector.Batch;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The states of functions that add values of another type, as in {@code aggregateByKey}. The first state is an object,
 * which shows the layout. The functions are also called for a row that their compiled code does not cover, such as the
 * first that puts a null into a field. If that happens often, the states become objects for good.
 */
final class GroupedFold extends GroupedReduction {
    /** After a call the rest of the batch is laid out again, which takes as long as this many single rows. */
    private static final int SINGLE_ROWS_PER_CALL = 32;

    /** Compiled code saves the time of a single row within this many. */
    private static final int ROWS_PER_SINGLE_ROW = 32;

    GroupedFold(Reduction reduction) {
        super(reduction);
    }

    @Override
    @SuppressWarnings("NullAway") // values may be null
    void create(int group, @Nullable Object value) throws Exception {
        put(group, reduction.combiner.create(value));
    }

    @Override
    @SuppressWarnings("NullAway") // values and states may be null
    void add(int group, @Nullable Object value) throws Exception {
        if (storesRows()) {
            put(group, reduction.combiner.add(get(group), value));
        } else {
            super.add(group, value);
        }
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        if (prefersObjects(rows, input)) {
            return super.addAll(groups, rows, input);
        }
        int row = 0;
        if (toWords() == null && !reduction.hasGivenUp()) {
            addSingle(groups[row], rows, input, row++);
        }
        Batch values = reduction.hasGivenUp() || toWords() == null ? null : reduction.values.copy(rows);
        while (row < rows.size()) {
            row += values == null ? 0 : addCompiled(groups, values, row);
            if (row < rows.size()) {
                addSingle(groups[row], rows, input, row++);
            }
        }
        return input + 1;
    }

    /** Adds the rows from {@code first} on, up to one that needs a call, and returns their number. */
    private int addCompiled(int[] groups, Batch values, int first) {
        ReducedRows states = storesRows() ? toWords() : null;
        WordCombiner combiner = states == null ? null : reduction.adding(states, values);
        if (states == null || combiner == null) {
            toObjects();
            return 0;
        }
        int end = values.size();
        int added = first == 0
                ? states.add(values, groups, combiner)
                : states.add(values.slice(first, end), Arrays.copyOfRange(groups, first, end), combiner);
        singleRows = Math.max(0, singleRows - added / ROWS_PER_SINGLE_ROW)
                + (first + added < end ? SINGLE_ROWS_PER_CALL : 0);
        return added;
    }
}
