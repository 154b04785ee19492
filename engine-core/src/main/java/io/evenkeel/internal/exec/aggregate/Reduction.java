package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.WordReducer;
import io.evenkeel.internal.exec.project.WordRows;
import io.evenkeel.internal.vector.Batch;
import org.jspecify.annotations.Nullable;

/**
 * What the accumulators of a reduce or merge function share. It outlives them, as a table renews its states at each flush.
 * Confined to the task's thread.
 */
final class Reduction {
    final ObjectCombiner<Object, Object> combiner;
    final CodecRegistry codecs;
    final ValueColumns values;
    private final RowTypeMatcher matcher = new RowTypeMatcher();
    private @Nullable BatchView view;

    /** Whether a row has needed a call of the function. Later ones are likely to need it too. */
    private boolean hasGivenUp;

    Reduction(ObjectCombiner<Object, Object> combiner, ValueColumns values, CodecRegistry codecs) {
        this.combiner = combiner;
        this.codecs = codecs;
        this.values = values;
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
        return WordReducer.of(combiner.merge(), layout)
                .map(reducer -> new ReducedRows(type, layout, reducer))
                .orElse(null);
    }
}
