package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.ColumnWork;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.record.DetachedRows;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates all rows of a partition into one state. It runs the same accumulators on the same inputs as a {@link HashAggregation},
 * but needs no hash table and cannot spill. Confined to the task's thread.
 */
public final class GlobalAggregation implements ColumnSink {

    private static final int BATCH_ROWS = 1 << 10;

    private final SerializableFunction<Object, Object> valueOf;
    private final List<RowWork.Input> inputs;
    private final GroupedAccumulator<Object, Object> state;
    private boolean hasState;

    /** Evaluates the inputs on batches like the last one; null before the first batch. */
    private @Nullable Columns columns;

    @SuppressWarnings("ArrayRecordComponent") // a reused buffer
    private record Columns(ColumnRows planned, ColumnWork work, RowValues values, int[] groups) {}

    /** @param valueOf returns the value of a row that the combiner receives */
    public GlobalAggregation(SerializableFunction<Object, Object> valueOf, Combiner<Object, Object> combiner) {
        this.valueOf = valueOf;
        this.inputs = CombinerInputs.of(combiner).orElse(List.of());
        this.state = combiner.accumulator();
        state.resize(1, SpareArrays.NONE);
    }

    /** Returns a list of the state, which is empty if there were no rows. */
    @SuppressWarnings("NullAway") // the state may be null
    public List<Object> combined() {
        return hasState ? Collections.singletonList(state.get(0)) : List.of();
    }

    @Override
    @SuppressWarnings("NullAway") // rows may be null
    public boolean accept(Object row) throws Exception {
        Object value = valueOf.apply(DetachedRows.detach(row));
        if (hasState) {
            state.add(0, value);
        } else {
            state.create(0, value);
            hasState = true;
        }
        return true;
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        Columns batch = columns != null && rows.isLike(columns.planned()) ? columns : plan(rows);
        if (batch == null) {
            return rows.push(this);
        }
        columns = batch;
        for (int start = 0, count; start < rows.size(); start += count) {
            count = Math.min(batch.values().rowsAtATime(), rows.size() - start);
            batch.work().run(rows, start, count, batch.values());
            if (batch.values().size() > 0) {
                add(batch.values(), batch.groups());
            }
        }
        return rows.size();
    }

    private @Nullable Columns plan(ColumnRows rows) {
        if (inputs.isEmpty()) {
            return null;
        }
        RowWork described = new RowWork(rows.steps(), new SameValue(), valueOf, inputs);
        return ColumnWork.withoutKeys(rows, described)
                .map(work -> new Columns(rows, work, new RowValues(described, BATCH_ROWS), new int[BATCH_ROWS]))
                .orElse(null);
    }

    private void add(RowValues values, int[] groups) throws FailedRowException {
        groups[0] = hasState ? 0 : ~0;
        hasState = true;
        try {
            state.addAll(groups, values, 0);
        } catch (Exception e) {
            throw values.failed(e);
        }
    }

    @Override
    public @Nullable BitSet componentsRead(ComponentReads reads) {
        return CombinerInputs.componentsRead(reads, valueOf, inputs);
    }

    @Override
    public PartsRead partsRead() {
        return CombinerInputs.partsRead(valueOf, inputs);
    }
}
