package io.evenkeel.internal.shuffle.hash;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.shuffle.MapOutput;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.ShuffleWriter;
import io.evenkeel.internal.shuffle.format.AttemptFiles;
import io.evenkeel.internal.shuffle.format.DataFile;
import io.evenkeel.internal.shuffle.format.IndexCommit;
import io.evenkeel.internal.shuffle.format.ShuffleCommit;
import io.evenkeel.internal.shuffle.segment.BufferForecast;
import io.evenkeel.internal.shuffle.segment.SegmentedRows;
import java.io.IOException;
import java.util.List;

/**
 * Writes each reducer's rows to a data file of its own, which is never merged; the index records the positions of this
 * output's chunks. An attempt that fails deletes the files it created, and truncates those it appended to back to their
 * previous lengths.
 *
 * <p>Rows of one reducer and layout keep their arrival order.
 *
 * <p>Confined to the task's thread. After a failure it can only be aborted.
 */
final class HashShuffleWriter implements ShuffleWriter {

    private final ShuffleSpec spec;
    private final MapIndex map;
    private final ShuffleWriteContext context;
    private final AttemptFiles files;
    private final DataFiles data;
    private final DataFileSink sink;
    private final SegmentedRows rows;
    private boolean ended;

    private HashShuffleWriter(
            ShuffleSpec spec, MapIndex map, ShuffleWriteContext context, DataFiles data, BufferForecast forecast)
            throws IOException {
        this.spec = spec;
        this.map = map;
        this.context = context;
        this.data = data;
        this.files = new AttemptFiles(context.files());
        byte[] buffer = new byte[ShuffleCommit.bufferBytes(context.settings())];
        this.sink = new DataFileSink(spec.reducers(), data, files, buffer);
        this.rows = SegmentedRows.open("hash writer", spec, context, sink, forecast);
    }

    static HashShuffleWriter open(ShuffleSpec spec, MapIndex map, ShuffleWriteContext context, BufferForecast forecast)
            throws IOException {
        DataFiles data = context.settings().consolidateFiles()
                ? GroupDataFiles.lease(spec, map, context)
                : OwnDataFiles.of(spec, map, context);
        boolean opened = false;
        try {
            HashShuffleWriter writer = new HashShuffleWriter(spec, map, context, data, forecast);
            opened = true;
            return writer;
        } finally {
            if (!opened) {
                data.aborted(true);
            }
        }
    }

    @Override
    public void layout(RecordLayout layout) {
        rows.layout(layout);
    }

    @Override
    public void write(int reducer, byte[] bytes, int offset, int length, int count) throws IOException {
        rows.write(reducer, bytes, offset, length, count);
    }

    @Override
    public MapOutput commit() throws IOException {
        rows.end();
        try {
            IndexCommit index = new IndexCommit(spec, map, context, files, data.index());
            for (int reducer = 0; reducer < spec.reducers(); reducer++) {
                index.row(rows.store(reducer));
            }
            DataFile family = new DataFile(data.family().pattern(), sink.longest());
            MapOutput output = index.commit(List.of(family), rows.records(), rows.layouts());
            ended = true;
            data.committed(sink.release());
            rows.close();
            return output;
        } catch (IOException | RuntimeException | Error e) {
            abort(e);
            throw e;
        }
    }

    @Override
    public void abort(Throwable cause) {
        if (ended) {
            return;
        }
        ended = true;
        rows.close();
        files.discard(cause);
        try {
            data.aborted(!files.isLeft());
        } catch (IOException | RuntimeException e) {
            cause.addSuppressed(e);
        }
    }
}
