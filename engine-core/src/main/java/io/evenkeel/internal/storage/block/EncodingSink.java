package io.evenkeel.internal.storage.block;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.RowPart;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSerde;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Makes chunks of the rows of a persisted dataset: blocks of columns of records that come in columns, and of all others what an
 * encoder makes. Confined to one thread.
 */
final class EncodingSink implements ColumnSink {
    private final CodecRegistry codecs;
    private final ChunkEncoder single;
    private final Progress progress;
    private final Queue<RowChunk> chunks = new ArrayDeque<>();
    private final BatchSerde blocks = new BatchSerde();
    private final ByteWriter block = new ByteWriter(0);

    /** The rows in columns that came last, and how they become flat; null where they don't. */
    private @Nullable ColumnRows last;

    private @Nullable RowPart whole;
    private @Nullable Batch flat;
    private Sink<RowChunk> taker = chunk -> false;
    private boolean hasEnded;

    EncodingSink(CodecRegistry codecs, int chunkBytes, Progress progress) {
        this.codecs = codecs;
        this.single = new ChunkEncoder(codecs, chunkBytes);
        this.progress = progress;
    }

    /** Gives chunk after chunk of some rows to a taker, until that says "enough"; false then. It goes on where it was. */
    boolean encode(Records<Object> rows, Sink<RowChunk> wanting) throws Exception {
        taker = wanting;
        if (!give() || (!hasEnded && !rows.forEachRemaining(this))) {
            return false;
        }
        hasEnded = true;
        seal();
        return give();
    }

    /** The rows that it has taken and not given yet. */
    List<RowChunk> rest() {
        seal();
        return List.copyOf(chunks);
    }

    private boolean give() throws Exception {
        while (!chunks.isEmpty()) {
            if (!taker.accept(chunks.remove())) {
                return false;
            }
        }
        return true;
    }

    private void seal() {
        if (!single.isEmpty()) {
            chunks.add(single.finish());
        }
    }

    @Override
    public boolean accept(Object passing) throws Exception {
        progress.rows(1);
        Object row = Detachable.detach(passing);
        if (!single.takes(row)) {
            seal();
        }
        single.add(row);
        return give();
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        if (!rows.steps().isEmpty()) {
            return rows.push(this);
        }
        if (!rows.isLike(last)) {
            last = rows;
            RowType rowType = RowType.of(codecs.forValue(rows.row(0)));
            whole = rowType.kind() == RowType.Kind.PARTS
                    ? RowPart.of(rows, row -> row).orElse(null)
                    : null;
            flat = new Batch(rowType);
        }
        int done = 0;
        while (done < rows.size() && whole != null && flat != null) {
            int[] places = new int[Math.min(Batch.MOST_ROWS, rows.size() - done)];
            GroupByHash.ascend(rows.place(done), places.length, places);
            if (!whole.flatten(rows, places, places.length, flat)) {
                break;
            }
            addBlock(flat, places);
            done += places.length;
        }
        return give() ? done : ~done;
    }

    private void addBlock(Batch rows, int[] places) {
        progress.rows(rows.size());
        seal();
        GroupByHash.ascend(0, rows.size(), places);
        for (int from = 0; from < rows.size(); from += rows.rowsAtATime()) {
            int to = Math.min(rows.size(), from + rows.rowsAtATime());
            block.reset();
            blocks.write(rows, places, from, to, block);
            chunks.add(new RowChunk(
                    RecordLayout.COLUMNS + rows.codec().descriptor(),
                    to - from,
                    block.toByteArray(),
                    block.position()));
        }
    }
}
