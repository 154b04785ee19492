package io.evenkeel.internal.task;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.aggregate.AggregatedRecords;
import io.evenkeel.internal.exec.aggregate.CombineGauge;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.SpillingObjectAggregator;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.spill.SpillContext;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Combines values of equal keys before they are written, as objects, by any combiner: each key is written once, however
 * often memory was used up. When combining turns out not to reduce the rows, those that follow are written as they come.
 * Confined to the task's thread.
 */
final class ObjectCombiningOutput implements Closeable {
    private static final int FEW_KEYS = 1 << 15;

    private final Combiner<Object, Object> combiner;
    private final SpillingObjectAggregator<Object, Object, Object> aggregator;
    private final PlainOutput output;
    private final KeyCheck keys = new KeyCheck();
    private final CombineGauge gauge = new CombineGauge();
    private boolean combining = true;

    /** Combines rows of one class in columns; null where there are none, or that can't be done. */
    private @Nullable ColumnCombining columns;

    private boolean hasRefusedColumns;

    /** How often it had spilled, and how many entries it had, when the gauge was looked at. */
    private long spillsSeen;

    private long entriesBefore;

    /** @param anything writes any key, and anything that values are combined to, where memory is short */
    ObjectCombiningOutput(
            Combiner<Object, Object> combiner, Codec<Object> anything, SpillContext spills, PlainOutput output) {
        this.combiner = combiner;
        this.aggregator = new SpillingObjectAggregator<>(spills, combiner, anything, anything);
        this.output = output;
    }

    void combine(Object key, Object value) throws Exception {
        keys.check(key);
        long hash = StructuralHash.hash(key);
        if (!combining) {
            output.write(key, combiner.create(value), hash);
            return;
        }
        aggregator.add(key, hash, value);
        if (gauge.countRow() || aggregator.spills() != spillsSeen) {
            look();
        }
    }

    /** Combines rows that lie in columns, from the first one on, as far as that can be done; gives how many. */
    int combineAll(
            ColumnRows rows, SerializableFunction<Object, Object> key, SerializableFunction<Object, Object> value)
            throws Exception {
        ColumnCombining known = columns;
        if (known == null ? !hasRefusedColumns : !known.takes(rows)) {
            known = ColumnCombining.of(rows, key, value, combiner, aggregator, keys)
                    .orElse(null);
            columns = known;
            hasRefusedColumns = known == null;
        }
        int done = 0;
        while (known != null && done < rows.size()) {
            int count = Math.min(ColumnCombining.MOST_ROWS, rows.size() - done);
            if (!combining) {
                known.write(rows, done, count, output);
            } else if (!known.combine(rows, done, count)) {
                return done;
            }
            done += count;
            if (!combining) {
                continue;
            }
            if (gauge.countRows(count) || aggregator.spills() != spillsSeen) {
                look();
            }
        }
        return done;
    }

    /** Looks whether combining is worth it: when the gauge says so, and at spills. */
    private void look() throws Exception {
        boolean hasSpilled = aggregator.spills() != spillsSeen;
        spillsSeen = aggregator.spills();

        if (gauge.isInVain(aggregator.entries() - entriesBefore, hasSpilled)) {
            finish();
        } else if (hasSpilled && gauge.hasSeenEnough()) {
            gauge.reset();
            entriesBefore = aggregator.entries();
        }
    }

    /** Writes what was combined, unless that is done; nothing is combined any more. */
    void finish() throws Exception {
        if (combining) {
            combining = false;
            try (AggregatedRecords<Object, Object> combined = aggregator.finish()) {
                while (combined.next()) {
                    output.write(combined.key(), combined.combined(), combined.hash());
                }
            }
        }
    }

    /** Whether it has so many keys that these are far from the processor. */
    boolean hasManyKeys() {
        return aggregator.entries() > FEW_KEYS;
    }

    /** Leaves what it has combined to a table; nothing is combined here any more. */
    void moveTo(TableCombiningOutput table) throws Exception {
        if (combining) {
            combining = false;
            try (AggregatedRecords<Object, Object> combined = aggregator.finish()) {
                table.takeOver(combined, gauge);
            }
        }
    }

    /** Whether rows are still combined. */
    boolean isCombining() {
        return combining;
    }

    @Override
    public void close() throws IOException {
        aggregator.close();
    }
}
