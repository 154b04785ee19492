package io.evenkeel.internal.task;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import java.io.IOException;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Writes each row for its reducer, as it comes. Confined to the task's thread. */
final class PlainOutput implements RowOutput, ColumnSink {
    private static final int MOST_FETCHED = 1 << 7;

    private final SerializableFunction<Object, Object> key;
    private final SerializableFunction<Object, Object> value;
    private final RowPartitioner partitioner;
    private final RecordEncoder encoder;
    private final ShuffleRecords writer;
    private final KeyWatch keys;
    private final ByteWriter encoded = new ByteWriter(256);

    /** Tells of the records that came last, as they lay in columns. */
    private @Nullable ComponentReads last;

    /** The components of theirs that are looked at; null for all. */
    private @Nullable BitSet read;

    PlainOutput(
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            RowPartitioner partitioner,
            RecordEncoder encoder,
            ShuffleRecords writer,
            KeyWatch keys) {
        this.key = key;
        this.value = value;
        this.partitioner = partitioner;
        this.encoder = encoder;
        this.writer = writer;
        this.keys = keys;
    }

    @Override
    public boolean accept(Object row) throws Exception {
        write(key.apply(row), Detachable.detach(value.apply(row)));
        return true;
    }

    @Override
    public @Nullable BitSet componentsRead(ComponentReads reads) {
        if (reads != last) {
            last = reads;
            read = ComponentReads.union(reads.components(key), reads.components(value));
        }
        return read;
    }

    @Override
    public PartsRead partsRead() {
        return FunctionReads.of(key)
                .read(PartsRead.ALL)
                .and(FunctionReads.of(value).read(PartsRead.ALL));
    }

    /** What is written of rows is looked into: where they lie in columns, that of some rows is fetched at a time. */
    @Override
    public int acceptAll(ColumnRows whole) throws Exception {
        if (whole.isMapped()) {
            return whole.push(this);
        }
        ColumnRows rows = whole.of(componentsRead(whole.reads()));
        if (!rows.steps().isEmpty()) {
            return rows.push(this);
        }
        for (int at = 0; at < rows.size(); at++) {
            if (at % MOST_FETCHED == 0) {
                rows.fetch(at, Math.min(MOST_FETCHED, rows.size() - at));
            }
            accept(rows, at);
        }
        return rows.size();
    }

    private void accept(ColumnRows rows, int at) throws Exception {
        try {
            accept(rows.row(at));
        } catch (Exception e) {
            throw rows.failed(at, e);
        }
    }

    /** Goes on with codecs that take a record. */
    void adopt(@Nullable Object keyOfRow, @Nullable Object valueOfRow) throws IOException {
        if (!encoder.fits(keyOfRow, valueOfRow)) {
            writer.layout(encoder.adopt(keyOfRow, valueOfRow));
        }
    }

    /** Writes one record. */
    void write(@Nullable Object keyOfRow, @Nullable Object valueOfRow) throws Exception {
        write(keyOfRow, valueOfRow, partitioner.usesHash() ? StructuralHash.hash(keyOfRow) : 0);
    }

    /** The same where the hash of its key is known. */
    void write(@Nullable Object keyOfRow, @Nullable Object valueOfRow, long hash) throws Exception {
        int reducer = partitioner.reducer(keyOfRow, hash);
        if (reducer == RowPartitioner.NOWHERE) {
            return;
        }
        adopt(keyOfRow, valueOfRow);
        encoded.reset();
        encoder.writeKey(keyOfRow, encoded);
        int keyBytes = encoded.position();
        encoder.writeValue(valueOfRow, encoded);
        if (partitioner.usesHash()) {
            keys.saw(hash, encoder.keyCodec(), encoded, keyBytes);
        } else {
            keys.sawUnhashed(keyOfRow, encoder.keyCodec(), encoded, keyBytes);
        }
        writer.write(reducer, encoded.array(), 0, encoded.position());
    }

    @Override
    public void finish() {}

    @Override
    public void close() {}
}
