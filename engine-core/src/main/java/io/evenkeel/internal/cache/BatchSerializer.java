package io.evenkeel.internal.cache;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.RowProjection;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BlockEncoder;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Serialises the rows of a cached partition as batches. Columnar rows stay columnar, and objects go through a {@link
 * BatchBuilder}. The consumer may stop it at any batch; it then keeps the rows it has taken and can resume. Confined to one thread.
 */
public final class BatchSerializer {

    private final BatchBuilder builder;
    private final BlockEncoder encoder;
    private final Runnable checkCancelled;
    private final Queue<SerializedBatch> pending = new ArrayDeque<>();
    private final Input input = new Input();

    private Sink<SerializedBatch> consumer = batch -> false;
    private boolean hasEnded;

    /** Creates a serializer whose batches take about {@code batchBytes} at most when they are deserialised. */
    public BatchSerializer(CodecRegistry codecs, int batchBytes, Runnable checkCancelled) {
        this.builder = BatchBuilder.ofValues(codecs);
        this.encoder = new BlockEncoder(Batch.MAX_ROWS, batchBytes);
        this.checkCancelled = checkCancelled;
    }

    /** Passes the remaining rows to a consumer, and returns false if that has stopped it. */
    public boolean serialize(Records<Object> rows, Sink<SerializedBatch> target) throws Exception {
        consumer = target;
        if (!emit() || (!hasEnded && !rows.forEachRemaining(input))) {
            return false;
        }
        hasEnded = true;
        drainBuilder();
        return emit();
    }

    /** Returns whether it has taken the last row of its input, which must not be asked again. */
    boolean hasTakenAll() {
        return hasEnded;
    }

    /** Returns the rows that it has taken but not passed on. */
    List<SerializedBatch> rest() throws IOException {
        drainBuilder();
        return List.copyOf(pending);
    }

    private boolean emit() throws Exception {
        while (!pending.isEmpty()) {
            if (!consumer.accept(pending.remove())) {
                return false;
            }
        }
        return true;
    }

    private void drainBuilder() throws IOException {
        if (builder.size() > 0) {
            enqueue(builder.build());
            builder.recycle();
        }
    }

    private void enqueue(Batch rows) throws IOException {
        checkCancelled.run();
        String codec = rows.codec().descriptor();
        encoder.encode(
                rows,
                (bytes, count) ->
                        pending.add(new SerializedBatch(codec, count, bytes.toByteArray(), bytes.position())));
    }

    private final class Input implements ColumnSink {

        /** The last columnar input, and the projection of input like it; null if it has none. */
        private @Nullable ColumnRows last;

        private @Nullable RowProjection projection;
        private @Nullable Batch projected;

        @Override
        public boolean accept(Object passing) throws Exception {
            Object row = DetachedRows.detach(passing);
            if (!builder.tryAdd(row)) {
                drainBuilder();
                builder.add(row);
            }
            if (builder.isFull()) {
                drainBuilder();
            }
            return emit();
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // the builder keeps its row type object until it widens
        public int acceptAll(ColumnRows rows) throws Exception {
            if (!rows.steps().isEmpty()) {
                return rows.push(this);
            }
            drainBuilder();
            if (!rows.isLike(last)) {
                last = rows;
                builder.widen(rows.row(0));
                projection = RowProjection.of(rows, row -> row).orElse(null);
            }
            if (projected == null || projected.rowType() != builder.rowType()) {
                projected = new Batch(builder.rowType());
            }
            int done = 0;
            while (done < rows.size() && projection != null) {
                int[] positions = new int[Math.min(Batch.MAX_ROWS, rows.size() - done)];
                int first = rows.place(done);
                Arrays.setAll(positions, row -> first + row);
                if (!projection.project(rows, positions, positions.length, projected)) {
                    break;
                }
                enqueue(projected);
                done += positions.length;
            }
            return emit() ? done : ~done;
        }
    }
}
