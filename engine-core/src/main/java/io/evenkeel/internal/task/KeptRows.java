package io.evenkeel.internal.task;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.sort.RecordCursor;
import io.evenkeel.internal.sort.SpillableRecords;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.operator.TaskContext;
import java.io.Closeable;
import java.io.IOException;

/**
 * The rows of a partition, computed once and kept encoded, in memory or on disk, to be read any number of times. Confined to
 * the task's thread.
 */
final class KeptRows implements Closeable {

    private final SpillableRecords records;
    private final Codec<Object> codec;

    private KeptRows(SpillableRecords records, Codec<Object> codec) {
        this.records = records;
        this.codec = codec;
    }

    /** Reads the partition to its end. */
    static KeptRows of(MergedRows.Part part, TaskContext context, SpillContext spills) throws Exception {
        KeptRows kept =
                new KeptRows(new SpillableRecords(spills), context.codecs().tagged());
        try {
            kept.addAll(part);
            return kept;
        } catch (Throwable e) {
            Closing.after(e, kept);
            throw e;
        }
    }

    @SuppressWarnings("NullAway") // the codec that takes anything takes null
    private void addAll(MergedRows.Part part) throws Exception {
        ByteWriter encoded = new ByteWriter(256);
        try (Records<Object> rows = part.open()) {
            rows.forEachRemaining(row -> {
                encoded.reset();
                codec.write(Detachable.detach(row), encoded);
                records.append(encoded.array(), 0, encoded.position());
                return true;
            });
        }
    }

    boolean isEmpty() {
        return records.count() == 0;
    }

    /** Begins to read them, from the first one on; whoever opens them closes them. */
    Records<Object> open() {
        return new Reading(records.open(), codec);
    }

    @Override
    public void close() throws IOException {
        records.close();
    }

    private static final class Reading implements Records<Object> {

        private final RecordCursor cursor;
        private final Codec<Object> codec;
        private final ByteReader in = new ByteReader();
        private boolean ended;

        Reading(RecordCursor cursor, Codec<Object> codec) {
            this.cursor = cursor;
            this.codec = codec;
        }

        private boolean next() throws IOException {
            ended = ended || !cursor.next();
            return !ended;
        }

        private Object row() {
            in.reset(cursor.array(), cursor.offset(), cursor.length());
            return codec.read(in);
        }

        @Override
        public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
            if (!next()) {
                return false;
            }
            sink.accept(row());
            return true;
        }

        @Override
        public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
            while (next()) {
                if (!sink.accept(row())) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public void close() throws IOException {
            ended = true;
            cursor.close();
        }
    }
}
