package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.record.Sink;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a sink that ignores the rows that a {@link DynamicFilter} rejects. Most of those are not created, and a scan
 * need not decode all their columns. Confined to the task's thread.
 */
public final class CandidateSink implements ColumnSink {
    private final Sink<Object> sink;
    private final DynamicFilter dynamic;

    /** How rows like the last ones are tested; null if they are passed on one at a time. */
    private @Nullable PairProjection projection;

    private @Nullable ColumnRows planned;

    /** @param sink never asks to stop */
    @SuppressWarnings("unchecked") // rows have the user's declared types
    public CandidateSink(Sink<?> sink, DynamicFilter dynamic) {
        this.sink = (Sink<Object>) sink;
        this.dynamic = dynamic;
    }

    @Override
    public boolean accept(Object row) throws Exception {
        return sink.accept(row);
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        if (!rows.isLike(planned)) {
            planned = rows;
            projection = PairProjection.of(rows, dynamic.key(), SameValue.function())
                    .filter(found -> rows.reads().rules().eliminatesCalls()
                            && found.key().copiedForm() != null)
                    .orElse(null);
        }
        PairProjection columns = projection;
        if (columns == null) {
            return rows.push(sink);
        }
        dynamic.forEachCandidate(
                rows, columns, position -> sink.accept(columns.value().make(rows, position)));
        return rows.size();
    }

    @Override
    public DynamicFilter dynamicFilter() {
        return dynamic;
    }

    @Override
    public boolean endsInSingleRows() {
        return true;
    }
}
