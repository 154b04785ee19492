package io.evenkeel.internal.task;

import io.evenkeel.error.EngineException;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.KeyNotMadeException;
import io.evenkeel.internal.codegen.KeyNumbers;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.CombinerInputs;
import io.evenkeel.internal.exec.aggregate.SeparateRows;
import io.evenkeel.internal.exec.aggregate.SpillingObjectAggregator;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnWork;
import java.io.IOException;
import java.util.Optional;

/**
 * Combines rows that lie in columns. For some rows at a time it first does what the program's functions say, in a loop of
 * their own, then finds the groups of the keys, then combines the values. Confined to the task's thread.
 */
final class ColumnCombining {

    /** So many rows are gone through at a time; what is known of them stays near the processor. */
    static final int MOST_ROWS = 1 << 10;

    private final RowWork described;
    private ColumnWork work;
    private final RowValues values;
    private final SeparateRows<Object, Object> separate;
    private final SpillingObjectAggregator<Object, Object, Object> aggregator;
    private final KeyCheck check;
    private boolean hasLookedForKeys;

    /** Whether all keys are made, since each is written. */
    private boolean isSeparate;

    private ColumnCombining(
            RowWork described,
            ColumnWork work,
            Combiner<Object, Object> combiner,
            SpillingObjectAggregator<Object, Object, Object> aggregator,
            KeyCheck check) {
        this.described = described;
        this.work = work;
        this.values = new RowValues(described, MOST_ROWS);
        this.separate = new SeparateRows<>(combiner);
        this.aggregator = aggregator;
        this.check = check;
    }

    /** Combines rows such as these, if it can be done in columns. */
    static Optional<ColumnCombining> of(
            ColumnRows rows,
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            Combiner<Object, Object> combiner,
            SpillingObjectAggregator<Object, Object, Object> aggregator,
            KeyCheck check) {
        return CombinerInputs.of(combiner)
                .map(inputs -> new RowWork(rows.steps(), key, value, inputs, RowWork.NO_COMPONENT))
                .flatMap(described -> ColumnWork.of(rows, described, true)
                        .map(work -> new ColumnCombining(described, work, combiner, aggregator, check)));
    }

    boolean takes(ColumnRows rows) {
        return work.takes(rows);
    }

    /**
     * Combines some rows, {@value #MOST_ROWS} at most.
     *
     * @return false if there is no room for them: no function was called then
     */
    boolean combine(ColumnRows rows, int start, int count) throws Exception {
        if (!aggregator.hasRoomFor(count)) {
            return false;
        }
        take(rows, start, count);
        try {
            aggregator.addAll(values);
        } catch (KeyNotMadeException e) {
            throw e.atRow();
        } catch (IOException e) {
            throw e;
        } catch (Exception e) {
            throw values.failed(e);
        }
        return true;
    }

    /** Writes each of some rows, {@value #MOST_ROWS} at most, as what its value alone is combined to. */
    void write(ColumnRows rows, int start, int count, PlainOutput output) throws Exception {
        if (!isSeparate) {
            isSeparate = true;
            work = ColumnWork.of(rows, described, false).orElse(work);
        }

        take(rows, start, count);
        separate.take(values);
        separate.hashKeys(values);
        for (int row = 0; row < values.size(); row++) {
            output.write(values.key(row), separate.combined(row), separate.hash(row));
        }
    }

    private void take(ColumnRows rows, int start, int count) throws Exception {
        work.run(rows, start, count, values);
        if (values.numberKeys() == null && values.numbering() == null) {
            checkKeys(rows, start, values.size());
            if (!hasLookedForKeys && values.size() > 0) {
                lookForKeys(rows);
            }
        } else if (values.numbering() instanceof KeyNumbers) {
            checkKeys(rows, start, Math.min(1, values.size())); // they are made by one function that only computes
        }
    }

    /** Where keys are what a column has, the column's numbers tell them apart. */
    private void lookForKeys(ColumnRows rows) {
        Object key = values.key(0);
        int component = key == null ? RowWork.NO_COMPONENT : rows.componentOf(key);
        if (component >= 0) {
            work = ColumnWork.of(rows, described.withKeyComponent(component), false)
                    .orElse(work);
        }
        hasLookedForKeys = key != null;
    }

    private void checkKeys(ColumnRows rows, int start, int count) throws Exception {
        for (int row = 0; row < count; row++) {
            try {
                check.check(values.key(row));
            } catch (KeyNotMadeException e) {
                throw e.atRow();
            } catch (EngineException e) {
                throw rows.steps().isEmpty() ? rows.failed(start + row, e) : e;
            }
        }
    }
}
