package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.spill.BatchList;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values of one key in a {@link BatchList}, so that they may exceed memory. Confined to the task's thread. */
final class SpillableValues implements ValueList, Closeable {

    private final BatchList list;
    private final RowDecoder decoder;
    private final Batch picked;
    private int rowsAtATime = Batch.MAX_ROWS;

    SpillableValues(SpillContext context, RowDecoder decoder) {
        this.list = new BatchList(context, decoder.rowType());
        this.decoder = decoder;
        this.picked = new Batch(decoder.rowType());
    }

    /** Returns an empty list for each input. */
    static List<SpillableValues> forEachSide(SpillContext context, GroupSchema schema) {
        return schema.values().stream()
                .map(decoder -> new SpillableValues(context, decoder))
                .toList();
    }

    void add(Batch values) throws IOException {
        rowsAtATime = Math.min(rowsAtATime, values.rowsAtATime());
        list.add(values);
    }

    /** Adds the values at the first {@code count} of some ascending positions. */
    void add(Batch values, int[] positions, int count) throws IOException {
        if (count == values.size()) {
            add(values);
        } else if (count > 0) {
            picked.pick(values, positions, 0, count);
            add(picked);
        }
    }

    @Override
    public long count() {
        return list.rows();
    }

    @Override
    public int rowsAtATime() {
        return rowsAtATime;
    }

    @Override
    public BatchSource batches() {
        return list.read();
    }

    @Override
    public Iterator<@Nullable Object> iterator() {
        return decoder.iterator(list.read(), count());
    }

    @Override
    public void close() throws IOException {
        list.close();
    }
}
