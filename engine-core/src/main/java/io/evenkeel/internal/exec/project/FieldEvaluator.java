package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.Positions;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a pure function for all rows of a batch, without objects where it can. The row type of the results widens until it accepts
 * all of them. Confined to the task's thread.
 */
public final class FieldEvaluator {
    private final RowDecoder decoder;
    private final SerializableFunction<Object, Object> function;
    private final BatchBuilder results;

    // The columnar evaluation, which is set up for the first large batch.
    private @Nullable BatchView view;
    private @Nullable ColumnRows lastColumns;
    private @Nullable RowProjection projection;
    private @Nullable Batch projected;
    private int[] positions = {};

    public FieldEvaluator(RowType rows, SerializableFunction<Object, Object> function, CodecRegistry codecs) {
        this.decoder = new RowDecoder(rows);
        this.function = function;
        this.results = BatchBuilder.ofValues(codecs);
    }

    /** Returns the results, which are valid until the next call. Their row type stays the same object until it widens. */
    public Batch evaluate(Batch rows) throws Exception {
        return Objects.requireNonNull(evaluate(rows, Long.MAX_VALUE));
    }

    /**
     * Works like {@link #evaluate} for a caller that can continue row by row. Returns null if the function fails, or its results are
     * mutable or too large for a batch.
     */
    public @Nullable Batch tryEvaluate(Batch rows) {
        try {
            Batch values = evaluate(rows, 2L * Batch.MAX_BYTES);
            return values != null && RowDecoder.isImmutable(values.rowType()) ? values : null;
        } catch (Exception e) {
            return null;
        }
    }

    @SuppressWarnings("NullAway") // rows may be null
    private @Nullable Batch evaluate(Batch rows, long maxBytes) throws Exception {
        if (rows.size() >= ColumnRows.FEWEST_ROWS) {
            if (!results.hasRowType()) {
                results.widen(function.apply(rows.value(0)));
            }
            Batch copied = project(rows);
            if (copied != null) {
                return copied;
            }
        }
        IntFunction<@Nullable Object> decoded = decoder.ofUnchanging(rows);
        results.clear();
        for (int row = 0; row < rows.size(); row++) {
            if (results.bytes() > maxBytes) {
                return null;
            }
            results.add(function.apply(decoded.apply(row)));
        }
        return results.build();
    }

    @SuppressWarnings("ReferenceEquality") // a builder keeps its row type object until it widens
    private @Nullable Batch project(Batch rows) {
        view = view == null ? new BatchView(decoder.rowType()) : view;
        ColumnRows columns = view.of(rows);
        if (!columns.isLike(lastColumns)) {
            projection = RowProjection.of(columns, function).orElse(null);
        }
        lastColumns = columns;
        if (projected == null || projected.rowType() != results.rowType()) {
            projected = new Batch(results.rowType());
            projected.blank();
        }
        positions = positions.length < rows.size() ? new int[rows.size()] : positions;
        Positions.ascend(0, rows.size(), positions);
        return projection != null && projection.project(columns, positions, rows.size(), projected) ? projected : null;
    }
}
