package io.evenkeel.internal.task;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.SomeComponents;
import io.evenkeel.internal.exec.project.ChosenPlaces;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.RowPart;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import io.evenkeel.internal.vector.Batch;
import java.io.IOException;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes each row for the reducer that its key names. Rows that lie in columns stay so where key and value are parts
 * of them. Confined to the task's thread.
 */
final class ColumnOutput implements RowOutput, ColumnSink {
    private final SerializableFunction<Object, Object> keyOf;
    private final SerializableFunction<Object, Object> valueOf;
    private final PlainOutput single;
    private final RecordEncoder encoder;
    private final FlatOutput flat;

    /** How rows such as came last are written; null if it is one by one. */
    private @Nullable Way way;

    private @Nullable ColumnRows last;
    private @Nullable Pairs pairs;
    private boolean hasGathered;

    /** How many rows came one by one behind others in columns. */
    private long behindColumns;

    @SuppressWarnings("ArrayRecordComponent") // filled again and again
    private record Way(ChosenPlaces conditions, RowPart key, RowPart value, int[] places) {}

    private record Pairs(Batch both, Batch keys, Batch values) {}

    ColumnOutput(
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            RowPartitioner partitioner,
            int reducers,
            ShuffleRecords writer,
            KeyWatch watch,
            ExecutorServices services,
            TaskMemory memory) {
        this.keyOf = key;
        this.valueOf = value;
        this.encoder = new RecordEncoder(services.codecs(), false, partitioner.usesHash());
        this.single = new PlainOutput(key, value, partitioner, encoder, writer, watch);
        this.flat = new FlatOutput(partitioner, reducers, writer, watch, memory, services.combineBytes() / 2);
    }

    @Override
    public boolean accept(Object row) throws Exception {
        if (hasGathered) {
            finish();
        }
        if (way != null && valueOf instanceof SomeComponents some && ++behindColumns <= Batch.MOST_ROWS) {
            // one whole record would make the reducer hold all columns for all rows
            Object key = keyOf.apply(row);
            single.write(key, some.emptied(row));
            return true;
        }
        return single.accept(row);
    }

    @Override
    public @Nullable BitSet componentsRead(ComponentReads reads) {
        return single.componentsRead(reads);
    }

    @Override
    public PartsRead partsRead() {
        return single.partsRead();
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        if (!rows.isLike(last)) {
            last = rows;
            way = RowPart.of(rows, keyOf)
                    .flatMap(key -> RowPart.of(rows, valueOf)
                            .flatMap(value -> ChosenPlaces.of(rows, Batch.MOST_ROWS)
                                    .map(conditions -> new Way(conditions, key, value, new int[Batch.MOST_ROWS]))))
                    .orElse(null);
        }
        Way known = way;
        if (known == null) {
            finish();
            return single.acceptAll(rows);
        }
        for (int at = 0; at < rows.size(); at += Batch.MOST_ROWS) {
            int count = known.conditions().find(rows, at, Math.min(Batch.MOST_ROWS, rows.size() - at), known.places());
            if (count > 0 && !writeAll(rows, known, count)) {
                writeEach(rows, known, count);
            }
        }
        return rows.size();
    }

    /** False if the codecs of the moment don't take them all. */
    private boolean writeAll(ColumnRows rows, Way known, int count) throws Exception {
        int[] places = known.places();
        if (encoder.isFresh()) {
            try {
                single.adopt(known.key().make(rows, places[0]), known.value().make(rows, places[0]));
            } catch (Exception e) {
                throw rows.failedAt(places[0], e);
            }
        }
        Pairs into = pairs;
        if (into == null
                || !isWrittenBy(into.keys(), encoder.keyCodec())
                || !isWrittenBy(into.values(), encoder.valueCodec())) {
            Batch both = Batch.ofPairs(encoder.keyCodec(), encoder.valueCodec());
            into = new Pairs(both, both.keys(), both.values());
            pairs = into;
        }
        if (!known.key().flatten(rows, places, count, into.keys())
                || !known.value().flatten(rows, places, count, into.values())) {
            return false;
        }
        into.both().size(count);
        hasGathered = true;
        flat.write(into.both());
        return true;
    }

    private static boolean isWrittenBy(Batch rows, Codec<Object> codec) {
        return rows.codec().descriptor().equals(codec.descriptor());
    }

    private void writeEach(ColumnRows rows, Way known, int count) throws Exception {
        finish();
        for (int row = 0; row < count; row++) {
            int place = known.places()[row];
            try {
                Object key = known.key().make(rows, place);
                Object value = known.value().make(rows, place);
                single.adopt(key, value); // also of a row that goes nowhere: the next such one stays in columns
                single.write(key, value);
            } catch (Exception e) {
                throw rows.failedAt(place, e);
            }
        }
    }

    @Override
    public void finish() throws IOException {
        hasGathered = false;
        flat.flush();
    }

    @Override
    public void close() {
        flat.close();
    }
}
