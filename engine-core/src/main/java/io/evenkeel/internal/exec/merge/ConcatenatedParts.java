package io.evenkeel.internal.exec.merge;

import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Concatenates partitions; each is opened when the previous one has ended. Confined to the task's thread. */
public final class ConcatenatedParts implements Records<Object> {

    private final Queue<InputPartition> left;
    private @Nullable Records<Object> open;

    public ConcatenatedParts(List<InputPartition> parts) {
        this.left = new ArrayDeque<>(parts);
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        for (Records<Object> rows = current(); rows != null; rows = next()) {
            if (rows.tryAdvance(sink)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        for (Records<Object> rows = current(); rows != null; rows = next()) {
            if (!rows.forEachRemaining(sink)) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Records<Object> current() throws Exception {
        return open == null ? next() : open;
    }

    private @Nullable Records<Object> next() throws Exception {
        closeOpen();
        InputPartition part = left.poll();
        open = part == null ? null : part.open();
        return open;
    }

    private void closeOpen() throws IOException {
        Records<Object> closing = open;
        open = null;
        if (closing != null) {
            closing.close();
        }
    }

    @Override
    public void close() throws IOException {
        left.clear();
        closeOpen();
    }
}
