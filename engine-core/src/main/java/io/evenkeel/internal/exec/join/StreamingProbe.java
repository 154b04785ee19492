package io.evenkeel.internal.exec.join;

import static io.evenkeel.internal.hash.GroupByHash.NONE;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.exec.operator.MapMultiOperator;
import io.evenkeel.internal.record.Records;
import io.evenkeel.record.Pair;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Probes a {@link Lookup} in the middle of a pipeline, where the probe rows are neither stored nor serialised. A row
 * that arrives as an object is joined at once, since its producer may reuse it. Columnar rows go to a
 * {@link ColumnProbe}. Confined to the task's thread.
 */
final class StreamingProbe {
    private final JoinSpec spec;
    private final Lookup lookup;
    private final Lookup.Rows build;
    private @Nullable RecordLoops values;

    private StreamingProbe(JoinSpec spec, Lookup lookup) {
        this.spec = spec;
        this.lookup = lookup;
        this.build = lookup.rows();
    }

    /** Returns the joined rows. Closing them closes the input. */
    static <I extends Pair<?, ?>, O> Records<O> open(Records<I> input, JoinSpec spec, Lookup lookup) {
        StreamingProbe probe = new StreamingProbe(spec, lookup);
        return MapMultiOperator.<I, O>opened(
                input, probe::join, (rows, next, surplus) -> new ColumnProbe(spec, lookup, null, rows, next, surplus));
    }

    @SuppressWarnings("unchecked") // the join type determines the type of the output
    private void join(Pair<?, ?> row, Consumer<?> consumer) {
        Consumer<Object> output = (Consumer<Object>) consumer;
        int group = lookup.find(row.key());
        if (!spec.type().emitsPairs()) {
            if ((group == NONE) == spec.preservesProbe()) {
                output.accept(row);
            }
        } else if (group != NONE) {
            int[] starts = build.starts();
            int end = starts.length == 0 ? group + 1 : starts[group + 1];
            for (int position = starts.length == 0 ? group : starts[group]; position < end; position++) {
                output.accept(joined(row, value(position)));
            }
        } else if (spec.preservesProbe()) {
            output.accept(joined(row, null));
        }
    }

    private Object value(int position) {
        if (values == null) {
            values = RecordLoops.of(build.form());
        }
        return values.row(build.columns(), position);
    }

    @SuppressWarnings("NullAway") // the missing side of an outer join is null
    private Object joined(Pair<?, ?> row, @Nullable Object value) {
        return new Pair<>(
                row.key(), spec.buildsLeft() ? new Pair<>(value, row.value()) : new Pair<>(row.value(), value));
    }
}
