package io.evenkeel.internal.task;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.exchange.ShuffleCursor;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.sort.ExternalSorter;
import io.evenkeel.internal.sort.RecordComparator;
import io.evenkeel.internal.sort.SortedRecords;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Comparator;

/**
 * The values of a shuffle in the order of their keys, sorted as bytes. Where all keys are written by one codec that can tell the
 * order from bytes, no key is decoded; else keys are compared as objects. Confined to the task's thread.
 */
final class SortedRows implements Records<Object> {

    private final SortedRecords sorted;
    private final Codec<Object> keyCodec;
    private final Codec<Object> valueCodec;
    private final ByteReader in = new ByteReader();

    private SortedRows(SortedRecords sorted, Codec<Object> keyCodec, Codec<Object> valueCodec) {
        this.sorted = sorted;
        this.keyCodec = keyCodec;
        this.valueCodec = valueCodec;
    }

    /** Reads the whole share of the reducer and sorts it, with keys that a codec writes. */
    static SortedRows of(ReduceInputs inputs, Codec<Object> key, boolean isDescending) throws IOException {
        Codec<Object> value = inputs.valueCodec(0).orElse(inputs.codecs().tagged());
        return new Sorting(inputs, key, value, isDescending).sorted(sorting -> {
            try (ShuffleCursor cursor = inputs.open(0)) {
                sorting.insertAll(cursor);
            }
        });
    }

    /** Reads flat pairs and sorts them. */
    static SortedRows of(ReduceInputs inputs, RowType pairs, boolean isDescending, BatchSource all) throws IOException {
        return new Sorting(
                        inputs,
                        pairs.parts().get(0).ownCodec(),
                        pairs.parts().get(1).ownCodec(),
                        isDescending)
                .sorted(sorting -> sorting.insertAll(all));
    }

    /** What puts all records into the sorter. */
    private interface Filling {
        void fill(Sorting sorting) throws IOException;
    }

    private static final class Sorting {
        private final Codec<Object> key;
        private final Codec<Object> value;
        private final ExternalSorter sorter;
        private final ByteWriter encoded = new ByteWriter(256);

        /** All bits where the order is descending. */
        private final long turned;

        Sorting(ReduceInputs inputs, Codec<Object> key, Codec<Object> value, boolean isDescending) {
            RecordComparator order = key.ordered()
                    ? (left, leftOffset, leftLength, right, rightOffset, rightLength) ->
                            key.compareEncoded(left, leftOffset, right, rightOffset)
                    : comparingObjects(key);
            RecordComparator opposite = (one, oneOffset, oneLength, other, otherOffset, otherLength) ->
                    order.compare(other, otherOffset, otherLength, one, oneOffset, oneLength);
            this.key = key;
            this.value = value;
            this.sorter = new ExternalSorter(inputs.spills(), isDescending ? opposite : order);
            this.turned = isDescending ? -1 : 0;
        }

        SortedRows sorted(Filling filling) throws IOException {
            try {
                filling.fill(this);
                return new SortedRows(sorter.sorted(), key, value);
            } catch (Throwable e) {
                Closing.after(e, sorter);
                throw e;
            }
        }

        void insertAll(ShuffleCursor cursor) throws IOException {
            while (cursor.next()) {
                ByteReader in = cursor.in();
                int start = in.position();
                if (cursor.keyCodec() == key && cursor.valueCodec() == value) {
                    key.skip(in);
                    value.skip(in);
                    insert(in.array(), start, in.position() - start);
                } else {
                    encoded.reset();
                    key.write(cursor.keyCodec().read(in), encoded);
                    value.write(cursor.valueCodec().read(in), encoded);
                    insert(encoded.array(), 0, encoded.position());
                }
            }
        }

        void insertAll(BatchSource input) throws IOException {
            for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
                for (int row = 0; row < pairs.size(); row++) {
                    encoded.reset();
                    pairs.write(row, encoded);
                    insert(encoded.array(), 0, encoded.position());
                }
            }
        }

        private void insert(byte[] bytes, int start, int length) throws IOException {
            sorter.insert(key.ordered() ? turned ^ key.orderPrefix(bytes, start) : 0, bytes, start, length);
        }
    }

    private static RecordComparator comparingObjects(Codec<Object> key) {
        Comparator<Object> order = NaturalOrder.nullsFirst();
        ByteReader leftIn = new ByteReader();
        ByteReader rightIn = new ByteReader();
        return (left, leftOffset, leftLength, right, rightOffset, rightLength) -> {
            leftIn.reset(left, leftOffset, leftLength);
            rightIn.reset(right, rightOffset, rightLength);
            return order.compare(key.read(leftIn), key.read(rightIn));
        };
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        if (!sorted.next()) {
            return false;
        }
        sink.accept(row());
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        while (sorted.next()) {
            if (!sink.accept(row())) {
                return false;
            }
        }
        return true;
    }

    private Object row() {
        in.reset(sorted.array(), sorted.offset(), sorted.length());
        keyCodec.skip(in);
        return valueCodec.read(in);
    }

    @Override
    public void close() throws IOException {
        sorted.close();
    }
}
