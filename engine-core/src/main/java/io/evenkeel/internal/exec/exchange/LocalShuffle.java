package io.evenkeel.internal.exec.exchange;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import io.evenkeel.internal.spill.BatchList;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A shuffle with one reducer that a task writes and then reads itself, so that operators treat co-partitioned input like any
 * other. It stays in memory until it has to spill. Confined to the task's thread.
 */
public final class LocalShuffle implements ShuffleRecords, BatchSource {

    private final SpillContext spills;
    private final CodecRegistry codecs;
    private final Set<RecordLayout> layouts = new LinkedHashSet<>();

    /** One list for each change of the row type; lists that have been read are removed. */
    private final Deque<BatchList> lists = new ArrayDeque<>();

    private final ByteWriter serialized = new ByteWriter(0);
    private long bytes;
    private @Nullable BatchSource reader;

    public LocalShuffle(SpillContext spills, CodecRegistry codecs) {
        this.spills = spills;
        this.codecs = codecs;
    }

    @Override
    public void layout(RecordLayout layout) {
        layouts.add(layout);
        lists.add(new BatchList(spills, layout.rowType(codecs)));
    }

    @Override
    public void write(int reducer, byte[] batch, int offset, int length, int rows) throws IOException {
        serialized.reset();
        serialized.writeBytes(batch, offset, length);
        lists.getLast().addSerialized(serialized, rows);
        bytes += length;
    }

    Set<RecordLayout> layouts() {
        return layouts;
    }

    long bytes() {
        return bytes;
    }

    @Override
    public @Nullable Batch next() throws IOException {
        while (!lists.isEmpty()) {
            reader = reader == null ? lists.getFirst().read() : reader;
            Batch pairs = reader.next();
            if (pairs != null) {
                return pairs;
            }
            reader = null;
            lists.removeFirst().close();
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        Cleanup cleanup = new Cleanup();
        lists.forEach(list -> cleanup.run(list::close));
        lists.clear();
        cleanup.throwFailure();
    }
}
