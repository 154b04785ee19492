package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.RowProjection;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.vector.Batch;
import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The analysis of a {@link Selection} on the last form of its rows. It outlives the accumulators, which a partial aggregation renews
 * as often as for each batch. Confined to the task's thread.
 */
final class SelectionInput {
    private final Selection selection;
    private final Optional<SelectionTable> table;

    /** The loops for the last columnar input. */
    private @Nullable RecordLoops loops;

    private @Nullable RecordLoops prepared;
    private @Nullable BitSet rankColumns;
    private @Nullable RowForm rankForm;
    private @Nullable RowProjection wholeRows;

    SelectionInput(Selection selection) {
        this.selection = selection;
        this.table = selection instanceof Selection.Proven proven ? SelectionTable.of(proven) : Optional.empty();
    }

    /** Returns the analysis if a combiner selects a value, or the largest records by fields that can be compared in columns. */
    static Optional<SelectionInput> of(Combiner<?, ?> combiner) {
        if (combiner instanceof TopCombiner<?> top) {
            return top.selection().map(SelectionInput::new).filter(analysis -> analysis.table.isPresent());
        }
        return combiner instanceof ObjectCombiner<?, ?> own
                ? Selection.of(own).map(SelectionInput::new)
                : Optional.empty();
    }

    /** Returns an empty store for the fields that the function compares; null if it has to be called. */
    @Nullable
    ComparedFields newComparedFields() {
        return table.map(ComparedFields::new).orElse(null);
    }

    Selection selection() {
        return selection;
    }

    /** Returns the values of a batch, which its columns hold in the given form. */
    ColumnRows valuesOf(RowValues rows, RowForm form) {
        if (loops == null || !loops.form().equals(form)) {
            loops = RecordLoops.of(form);
        }
        return new ColumnRows(loops, rows.columns(), rows.positions()[rows.size() - 1] + 1, null);
    }

    /** Makes the other methods apply to rows like these. */
    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    void prepare(ColumnRows values) {
        if (values.records() != prepared) {
            prepared = values.records();
            ComponentReads.Reads rank = values.reads().of(selection.rank());
            rankColumns = rank.components();
            rankForm = rank.part();
            wholeRows = RowProjection.of(values, SameValue.function()).orElse(null);
        }
    }

    /** Returns the columns that the ranks read; null for all. */
    @Nullable
    BitSet rankColumns() {
        return rankColumns;
    }

    /** Returns the form of the ranks; null if they are computed. */
    @Nullable
    RowForm rankForm() {
        return rankForm;
    }

    /** Copies the values at some positions into a batch. Returns false if they have to be copied as objects. */
    boolean copy(ColumnRows values, int[] positions, int count, Batch into) {
        return wholeRows != null && wholeRows.project(values, positions, count, into);
    }
}
