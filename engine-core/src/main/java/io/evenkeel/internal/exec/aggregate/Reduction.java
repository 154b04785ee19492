package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.WordCombiner;
import io.evenkeel.internal.exec.project.WordRows;
import io.evenkeel.internal.vector.Batch;
import org.jspecify.annotations.Nullable;

/**
 * What the accumulators of a user's functions share. It outlives them, as a table renews its states at each flush.
 * Confined to the task's thread.
 */
final class Reduction {
    final ObjectCombiner<Object, Object> combiner;
    final CodecRegistry codecs;
    final ValueColumns values;
    private final boolean folds;
    private final RowTypeMatcher matcher = new RowTypeMatcher();
    private @Nullable BatchView view;

    /** Whether a row has needed a call of the function. Later ones are likely to need it too. */
    private boolean hasGivenUp;

    /** The result of {@link #adding} for the last layouts of states and values. */
    private @Nullable WordCombiner adding;

    private @Nullable WordRows lastStates;
    private @Nullable RowForm lastValues;
    private @Nullable BatchView valueView;

    /** @param folds whether it is given values that are not states, and has other functions for them than for merging */
    Reduction(ObjectCombiner<Object, Object> combiner, boolean folds, ValueColumns values, CodecRegistry codecs) {
        this.folds = folds;
        this.combiner = combiner;
        this.codecs = codecs;
        this.values = values;
    }

    GroupedReduction newStates() {
        return folds ? new GroupedFold(this) : new GroupedReduction(this);
    }

    boolean hasGivenUp() {
        return hasGivenUp;
    }

    void giveUp() {
        hasGivenUp = true;
    }

    /** Returns a form that covers a batch of a supported type, and the batches of this type before it. */
    RowForm formOf(Batch batch) {
        if (view == null || !matcher.matches(view.rowType(), batch.rowType())) {
            view = new BatchView(batch.rowType());
        }
        return view.of(batch).records().form();
    }

    /** Returns empty states of a form, or null if the function cannot be compiled for it. */
    @Nullable
    ReducedRows newRows(RowType type, RowForm form) {
        WordRows layout = WordRows.of(type, form);
        if (folds) { // such states are merged only after a spill, and then as objects
            return survivesCopy(form) ? new ReducedRows(type, layout, WordCombiner.storing(layout)) : null;
        }
        return WordCombiner.reducing(combiner.merge(), layout)
                .map(merging -> new ReducedRows(type, layout, merging))
                .orElse(null);
    }

    /**
     * A state that values are added to has not been serialised, so it may have transient fields or refer to one bean
     * twice. Words would lose both.
     */
    private static boolean survivesCopy(RowForm form) {
        return form.beans().count() == (form.isBean() ? 1 : 0)
                && (!form.isBean() || RecordShape.isPlainBean(form.valueType()));
    }

    /** Returns the code that adds a batch of values to some states, or null if the functions cannot be compiled. */
    @SuppressWarnings("ReferenceEquality") // a shortcut, since it runs for every batch
    @Nullable
    WordCombiner adding(ReducedRows states, Batch batch) {
        if (valueView == null || !matcher.matches(valueView.rowType(), batch.rowType())) {
            valueView = new BatchView(batch.rowType());
            lastValues = null;
        }
        RowForm form = valueView.of(batch).records().form();
        if (states.layout() != lastStates || form != lastValues) {
            lastStates = states.layout();
            lastValues = form;
            WordRows read = WordRows.of(batch.rowType(), form.only(combiner.partsRead()));
            adding = read.width() > WordRows.MAX_COLUMNS
                    ? null
                    : WordCombiner.folding(combiner.create(), combiner.add(), lastStates, read)
                            .orElse(null);
        }
        return adding;
    }
}
