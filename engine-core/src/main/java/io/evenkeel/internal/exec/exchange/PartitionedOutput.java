package io.evenkeel.internal.exec.exchange;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.PrunedComponents;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.RowFilter;
import io.evenkeel.internal.exec.project.RowProjection;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.vector.Batch;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Ends a pipeline in an exchange: applies the key and value functions, and passes the pairs to an
 * {@link ExchangeWriter}. Columnar input stays columnar if both functions can run on columns. Confined to the task's
 * thread.
 */
public final class PartitionedOutput implements RowOutput, ColumnSink {

    private final SerializableFunction<Object, Object> keyFunction;
    private final SerializableFunction<Object, Object> valueFunction;
    private final ExchangeWriter writer;

    /** The last columnar input, and how input like it is projected; the projection is null if it runs row by row. */
    private @Nullable ColumnRows last;

    private @Nullable Projection projection;

    private @Nullable Pairs pairs;

    /** How many single rows followed columnar input. */
    private long rowsAfterColumns;

    private @Nullable ComponentReads lastReads;
    private @Nullable BitSet componentsRead;

    /** @param key null in a keyless exchange */
    private record Projection(RowFilter filter, @Nullable RowProjection key, RowProjection value) {

        @Nullable
        Object key(ColumnRows rows, int position) throws Exception {
            return key == null ? null : key.make(rows, position);
        }
    }

    private record Pairs(Batch both, Batch keys, Batch values) {}

    /** Takes over the writer. */
    public PartitionedOutput(
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            ExchangeWriter writer) {
        this.keyFunction = key;
        this.valueFunction = value;
        this.writer = writer;
    }

    @Override
    public boolean accept(Object row) throws Exception {
        Object key = DetachedRows.detach(keyFunction.apply(row));
        if (projection != null
                && valueFunction instanceof PrunedComponents some
                && ++rowsAfterColumns <= Batch.MAX_ROWS) {
            // One unpruned record would make the reducer store all columns for all rows.
            writer.write(key, some.emptied(row));
        } else {
            writer.write(key, DetachedRows.detach(valueFunction.apply(row)));
        }
        return true;
    }

    @Override
    public @Nullable BitSet componentsRead(ComponentReads reads) {
        if (reads != lastReads) {
            lastReads = reads;
            componentsRead = ComponentReads.union(reads.components(keyFunction), reads.components(valueFunction));
        }
        return componentsRead;
    }

    @Override
    public PartsRead partsRead() {
        return FunctionReads.of(keyFunction)
                .read(PartsRead.ALL)
                .and(FunctionReads.of(valueFunction).read(PartsRead.ALL));
    }

    @Override
    public boolean encodesStrings() {
        return !writer.function().isCustom();
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        if (!rows.isLike(last)) {
            last = rows;
            projection = project(rows);
        }
        Projection columnar = projection;
        if (columnar == null) {
            return acceptEach(rows);
        }
        columnar.filter().forEach(rows, (positions, count) -> {
            if (!writeBatch(rows, columnar, positions, count)) {
                writeEach(rows, columnar, positions, count);
            }
        });
        return rows.size();
    }

    private @Nullable Projection project(ColumnRows rows) {
        if (writer.function().isCustom()) {
            return null; // the partitioner needs each key as an object
        }
        boolean isKeyless = writer.function().isKeyless();
        RowProjection key =
                isKeyless ? null : RowProjection.of(rows, keyFunction).orElse(null);
        if (key == null && !isKeyless) {
            return null;
        }
        return RowProjection.of(rows, valueFunction)
                .flatMap(value -> RowFilter.of(rows).map(filter -> new Projection(filter, key, value)))
                .orElse(null);
    }

    /** Creates each row, for functions that need objects. */
    private int acceptEach(ColumnRows all) throws Exception {
        if (all.isMapped()) {
            return all.push(this);
        }
        ColumnRows rows = all.of(componentsRead(all.reads()));
        if (!rows.steps().isEmpty()) {
            return rows.push(this);
        }
        for (int row = 0; row < rows.size(); row++) {
            try {
                accept(rows.row(row));
            } catch (Exception e) {
                throw rows.failed(row, e);
            }
        }
        return rows.size();
    }

    /** Returns false, having written nothing, if the writer's current row type does not accept all rows. */
    @SuppressWarnings("ReferenceEquality") // the writer keeps its row type object until it widens
    private boolean writeBatch(ColumnRows rows, Projection columnar, int[] positions, int count) throws Exception {
        if (writer.rowType() == null) {
            try {
                writer.widen(columnar.key(rows, positions[0]), columnar.value().make(rows, positions[0]));
            } catch (Exception e) {
                throw rows.failedAt(positions[0], e);
            }
        }
        RowType type = Objects.requireNonNull(writer.rowType());
        Pairs into = pairs;
        if (into == null || into.both().rowType() != type) {
            Batch both = new Batch(type);
            both.blank();
            into = new Pairs(both, both.keys(), both.values());
            pairs = into;
        }
        RowProjection key = columnar.key();
        if ((key != null && !key.projectKeys(rows, positions, count, into.keys()))
                || !columnar.value().project(rows, positions, count, into.values())) {
            return false;
        }
        into.both().size(count);
        writer.write(into.both());
        return true;
    }

    private void writeEach(ColumnRows rows, Projection columnar, int[] positions, int count) throws Exception {
        for (int row = 0; row < count; row++) {
            int position = positions[row];
            try {
                Object key = columnar.key(rows, position);
                Object value = columnar.value().make(rows, position);
                if (key == null && writer.function().dropsNullKeys()) {
                    writer.widen(null, value); // so that the next batch with such a row stays columnar
                }
                writer.write(key, value);
            } catch (Exception e) {
                throw rows.failedAt(position, e);
            }
        }
    }

    @Override
    public void finish() throws Exception {
        writer.flush();
    }

    @Override
    public void close() {
        writer.close();
    }
}
