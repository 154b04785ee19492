package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.ColumnWork;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Detachable;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What all rows that come are combined to, as if they had one key. Rows that lie in columns are not made where the functions can do
 * without. Confined to the task's thread.
 */
public final class SingleGroup implements ColumnSink {

    /** So many rows are gone through at a time. */
    private static final int MOST_ROWS = 1 << 10;

    private final SerializableFunction<Object, Object> input;
    private final @Nullable List<RowWork.Input> inputs;
    private final GroupedAccumulator<Object, Object> column;
    private boolean hasBegun;

    /** What is done with the rows in columns that came last. */
    private @Nullable ColumnWork work;

    private @Nullable RowValues values;

    /** The key of all rows. */
    private record SameKey() implements SerializableFunction<Object, Object> {
        @Override
        public Object apply(Object row) {
            return "";
        }
    }

    /** @param input what is taken from each row before it is combined */
    public SingleGroup(SerializableFunction<Object, Object> input, Combiner<Object, Object> combiner) {
        this.input = input;
        this.inputs = CombinerInputs.of(combiner).orElse(null);
        this.column = combiner.column();
        column.resize(1);
    }

    /** What the rows are combined to; nothing where there were none. */
    @SuppressWarnings("NullAway") // it may be null
    public List<Object> combined() {
        return hasBegun ? Collections.singletonList(column.get(0)) : List.of();
    }

    @Override
    @SuppressWarnings("NullAway") // rows may be null
    public boolean accept(Object row) throws Exception {
        Object value = input.apply(Detachable.detach(row));
        if (hasBegun) {
            column.add(0, value);
        } else {
            column.create(0, value);
            hasBegun = true;
        }
        return true;
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        if ((work == null || !work.takes(rows)) && !open(rows)) {
            return rows.push(this);
        }
        ColumnWork present = work;
        RowValues taken = values;
        for (int start = 0; present != null && taken != null && start < rows.size(); start += MOST_ROWS) {
            present.run(rows, start, Math.min(MOST_ROWS, rows.size() - start), taken);
            combine(taken);
        }
        return rows.size();
    }

    private boolean open(ColumnRows rows) {
        if (inputs == null) {
            return false;
        }
        RowWork described = new RowWork(rows.steps(), new SameKey(), input, inputs, RowWork.NO_COMPONENT);
        Optional<ColumnWork> opened = ColumnWork.withoutKeys(rows, described);
        opened.ifPresent(found -> {
            work = found;
            values = new RowValues(described, MOST_ROWS);
        });
        return opened.isPresent();
    }

    private void combine(RowValues taken) throws Exception {
        if (taken.size() == 0) {
            return;
        }
        int[] groups = new int[taken.size()];
        groups[0] = hasBegun ? 0 : ~0;
        hasBegun = true;
        try {
            column.addAll(groups, taken, 0);
        } catch (Exception e) {
            throw taken.failed(e);
        }
    }

    @Override
    public @Nullable BitSet componentsRead(ComponentReads reads) {
        return inputs == null ? reads.components(input) : RowWork.componentsRead(reads, input, inputs);
    }

    @Override
    public PartsRead partsRead() {
        PartsRead ofValue = inputs == null ? PartsRead.ALL : PartsRead.NOTHING;
        for (RowWork.Input each : inputs == null ? List.<RowWork.Input>of() : inputs) {
            ofValue = ofValue.and(each.partsRead());
        }
        return FunctionReads.of(input).read(ofValue);
    }
}
