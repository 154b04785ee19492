package io.evenkeel.internal.exec.window;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.ContentHash;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.ValueList;
import io.evenkeel.internal.shuffle.sketch.RoutingChecksum;
import io.evenkeel.internal.sort.SortOrder;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.EncodingHasher;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Orders the values of pairs by the hash of their content. This gives peers a reproducible order if they arrive in an
 * arbitrary one. Confined to the task's thread.
 */
final class ContentOrder {
    private final EncodingHasher hasher = new EncodingHasher();

    /** Null if the encodings of the values suffice. */
    private final @Nullable ContentHash decoded;

    private final RowType valueType;
    private final RoutingChecksum checksum;

    ContentOrder(RowType pairType, TaskContext context) {
        this.valueType = pairType.parts().get(1);
        this.checksum = RoutingChecksum.of(context);
        this.decoded = ContentHash.isEncodedByContent(valueType) ? null : new ContentHash(context.codecs());
    }

    /** Returns the order of a window's peers, or null if they keep that of their arrival. */
    static @Nullable ContentOrder ofPeers(WindowSpec spec, ReduceInputs inputs) {
        return spec.ordersPeersByContent() ? new ContentOrder(inputs.pairType(0), inputs.context()) : null;
    }

    /** Returns the position of each of a few values in the order. */
    long[] ofGroup(ValueList values) throws IOException {
        long[] all = new long[Math.toIntExact(values.count())];
        BatchSource batches = values.batches();
        for (int done = 0; done < all.length; ) {
            Batch batch = Objects.requireNonNull(batches.next());
            System.arraycopy(of(batch), 0, all, done, batch.size());
            done += batch.size();
        }
        return all;
    }

    /** Returns the position of each value in the order. The array is valid until the next call. */
    long[] of(Batch values) {
        ContentHash objects = decoded;
        return objects == null
                ? hasher.of(values)
                : IntStream.range(0, values.size())
                        .mapToLong(row -> objects.of(values.value(row)))
                        .toArray();
    }

    /** Returns the same pairs, which join the task's checksum as they pass: if a recomputed row differs, peers trade their numbers. */
    BatchSource addingToChecksum(BatchSource pairs) {
        return new BatchSource() {
            @Override
            public @Nullable Batch next() throws IOException {
                Batch batch = pairs.next();
                if (batch != null) {
                    addToChecksum(of(batch.values()), batch.size());
                }
                return batch;
            }

            @Override
            public void recycle() {
                pairs.recycle();
            }

            @Override
            public void close() throws IOException {
                pairs.close();
            }
        };
    }

    private void addToChecksum(long[] positions, int count) {
        for (int row = 0; row < count; row++) {
            checksum.addRouted(0, positions[row]);
        }
    }

    /** Returns any number of values in the order. The caller closes the result. */
    BatchSource sort(BatchSource values, SpillContext spills) throws IOException {
        Sorter sorter = new Sorter(spills, SortOrder.natural(RowType.LONG, false), valueType);
        try {
            Batch hashes = new Batch(RowType.LONG);
            for (Batch batch = values.next(); batch != null; batch = values.next()) {
                System.arraycopy(of(batch), 0, hashes.column(0).open(batch.size()), 0, batch.size());
                hashes.size(batch.size());
                sorter.add(hashes, batch);
            }
            return sorter.sortedValues();
        } catch (Throwable e) {
            Closing.after(e, sorter);
            throw e;
        }
    }
}
