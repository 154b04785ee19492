package io.evenkeel.internal.shuffle.sort;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.shuffle.MapOutput;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.ShuffleWriter;
import io.evenkeel.internal.shuffle.format.AttemptFiles;
import io.evenkeel.internal.shuffle.format.ChunkEncoder;
import io.evenkeel.internal.shuffle.format.IndexRow;
import io.evenkeel.internal.shuffle.format.LayoutTable;
import io.evenkeel.internal.shuffle.format.ReducerWriter;
import io.evenkeel.internal.shuffle.format.ShuffleCommit;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Inserts each serialised batch as one record into a {@link RecordArray}. On commit it merges the spills, by copying
 * chunks, with the records in memory; without spills the records go straight to the data file.
 *
 * <p>Records of one reducer and layout keep their arrival order.
 *
 * <p>Memory: the memory for spilling and committing, and a first page, is acquired at the start, so that neither
 * acquires anything and a record can always be accepted.
 *
 * <p>Confined to the task's thread. After a failure it can only be aborted.
 */
final class SortShuffleWriter implements ShuffleWriter {

    private static final int NO_LAYOUT = -1;

    private enum State {
        OPEN,
        COMMITTING,
        FAILED,
        COMMITTED,
        ABORTED
    }

    private final ShuffleSpec spec;
    private final MapIndex map;
    private final ShuffleWriteContext context;
    private final AttemptFiles files;
    private final ChunkEncoder encoder;

    /** The write buffer of the files; one is written at a time: the spills, then the output. */
    private final byte[] dataBuffer;

    private final LayoutTable layouts = new LayoutTable();
    private final RecordArray array;
    private State state = State.OPEN;
    private @Nullable RecordLayout announced;
    private int layout = NO_LAYOUT;

    private SortShuffleWriter(ShuffleSpec spec, MapIndex map, ShuffleWriteContext context, RecordPointers pointers) {
        this.spec = spec;
        this.map = map;
        this.context = context;
        this.files = new AttemptFiles(context.files());
        this.encoder = new ChunkEncoder(context.settings(), context.raw());
        this.dataBuffer = new byte[ShuffleCommit.bufferBytes(context.settings())];
        ChunkSpills spills = new ChunkSpills(spec, map, context, files, encoder, dataBuffer);
        this.array = new RecordArray(context.memory(), spills, pointers);
    }

    /**
     * Opens the writer of an attempt.
     *
     * @param pointers must be able to address all reducers
     */
    static SortShuffleWriter open(ShuffleSpec spec, MapIndex map, ShuffleWriteContext context, RecordPointers pointers)
            throws IOException {
        SortShuffleWriter writer = new SortShuffleWriter(spec, map, context, pointers);
        try {
            writer.array.start(
                    spec, ChunkEncoder.memoryBytes(context.settings()) + ShuffleCommit.bufferBytes(context.settings()));
            return writer;
        } catch (IOException | RuntimeException e) {
            writer.abort(e);
            throw e;
        }
    }

    /** Returns the array that holds the records. */
    RecordArray array() {
        return array;
    }

    private void checkOpen() {
        if (state != State.OPEN || !array.isOpen()) {
            State shown = state == State.OPEN ? State.FAILED : state;
            throw new IllegalStateException("the shuffle writer of " + context.attempt() + " is "
                    + shown.name().toLowerCase(Locale.ROOT));
        }
    }

    @Override
    public void layout(RecordLayout newLayout) {
        checkOpen();
        announced = newLayout;
    }

    @Override
    public void write(int reducer, byte[] bytes, int offset, int length, int rows) throws IOException {
        checkOpen();
        Objects.checkFromIndexSize(offset, length, bytes.length);
        boolean noLayout = layout == NO_LAYOUT && announced == null;
        if (noLayout || reducer < 0 || reducer >= spec.reducers()) {
            throw new IllegalArgumentException(
                    noLayout
                            ? "a record before its layout"
                            : "reducer " + reducer + " of " + spec.reducers() + " in " + spec.shuffle());
        }
        if (announced != null) {
            layout = layouts.numberOf(announced);
            announced = null;
        }
        try {
            array.insert(reducer, layout, bytes, offset, length, rows);
        } catch (IOException | RuntimeException | Error e) {
            state = State.FAILED;
            throw e;
        }
    }

    @Override
    public MapOutput commit() throws IOException {
        checkOpen();
        try {
            state = State.COMMITTING;
            ShuffleCommit commit = new ShuffleCommit(spec, map, context, files, dataBuffer);
            writeAll(array.sorted(), commit);
            MapOutput committed = commit.commit(array.records(), layouts.layouts());
            state = State.COMMITTED;
            end(null);
            return committed;
        } catch (IOException | RuntimeException | Error e) {
            abort(e);
            throw e;
        }
    }

    private void writeAll(ReducerSource source, ShuffleCommit commit) throws IOException {
        ReducerWriter out = new ReducerWriter(commit.data(), encoder);
        for (int reducer = 0; reducer < spec.reducers(); reducer++) {
            if (source.reducer() == reducer) {
                source.write(out);
                commit.row(out.finish());
            } else {
                commit.row(IndexRow.empty());
            }
        }
    }

    @Override
    public void abort(Throwable cause) {
        if (state != State.COMMITTED && state != State.ABORTED) {
            state = State.ABORTED;
            end(cause);
        }
    }

    /** Frees memory and deletes the spills, and also the output if it is not committed. */
    private void end(@Nullable Throwable cause) {
        array.close();
        encoder.close();
        List<Exception> failures = files.discard(cause);
        if (cause == null) {
            failures.forEach(failure -> LoggerFactory.getLogger(SortShuffleWriter.class)
                    .warn("{}: cannot remove a spill file", context.attempt(), failure));
        }
    }
}
