package io.evenkeel.internal.shuffle.bypass;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.shuffle.MapOutput;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.ShuffleWriter;
import io.evenkeel.internal.shuffle.format.AttemptFiles;
import io.evenkeel.internal.shuffle.format.ReducerWriter;
import io.evenkeel.internal.shuffle.format.ShuffleCommit;
import io.evenkeel.internal.shuffle.segment.BufferForecast;
import io.evenkeel.internal.shuffle.segment.SegmentedRows;
import io.evenkeel.internal.storage.ReadableFile;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Buffers each reducer's rows in a separate segment. While shuffle files fit in the page cache, full chunks go to the
 * data file at once. Later chunks are grouped by reducer: on commit the segments are concatenated unchanged into the
 * data file, and until then chunks that do not fit in memory are spilled to a temporary file.
 *
 * <p>Rows of one reducer and layout keep their arrival order.
 *
 * <p>Confined to the task's thread. After a failure it can only be aborted.
 */
final class BypassShuffleWriter implements ShuffleWriter {

    private final ShuffleSpec spec;
    private final ShuffleWriteContext context;
    private final AttemptFiles files;
    private final BypassFiles written;
    private final SegmentedRows rows;
    private boolean ended;

    private BypassShuffleWriter(ShuffleSpec spec, MapIndex map, ShuffleWriteContext context, BufferForecast forecast)
            throws IOException {
        this.spec = spec;
        this.context = context;
        this.files = new AttemptFiles(context.files());
        this.written = new BypassFiles(spec, map, context, files);
        this.rows = SegmentedRows.open("bypass writer", spec, context, written, forecast);
    }

    static BypassShuffleWriter open(
            ShuffleSpec spec, MapIndex map, ShuffleWriteContext context, BufferForecast forecast) throws IOException {
        return new BypassShuffleWriter(spec, map, context, forecast);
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
            ReadableFile source = written.openTemporary();
            ShuffleCommit commit = written.output();
            ReducerWriter out = rows.writerTo(commit);
            for (int reducer = 0; reducer < spec.reducers(); reducer++) {
                rows.moveTo(out, reducer, source);
                commit.row(out.finish());
            }
            MapOutput output = commit.commit(rows.records(), rows.layouts());
            end(null);
            return output;
        } catch (IOException | RuntimeException | Error e) {
            abort(e);
            throw e;
        }
    }

    @Override
    public void abort(Throwable cause) {
        end(cause);
    }

    private void end(@Nullable Throwable cause) {
        if (ended) {
            return;
        }
        ended = true;
        rows.close();
        List<Exception> failures = files.discard(cause);
        if (cause == null) {
            failures.forEach(failure -> LoggerFactory.getLogger(BypassShuffleWriter.class)
                    .warn("{}: cannot remove its segments", context.attempt(), failure));
        }
    }
}
