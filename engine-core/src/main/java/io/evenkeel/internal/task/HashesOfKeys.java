package io.evenkeel.internal.task;

import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import java.util.Arrays;

/** The structural hashes of a shuffle's keys: each row is an array with those of some records. Confined to the task's thread. */
final class HashesOfKeys implements Records<Object> {

    private final ShuffleCursor cursor;
    private final BatchHasher hashes = new BatchHasher();

    /** Closing these closes the cursor. */
    HashesOfKeys(ShuffleCursor cursor) {
        this.cursor = cursor;
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        Batch pairs = cursor.nextFlat();
        if (pairs != null) {
            sink.accept(hashes(pairs));
        }
        return pairs != null;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        for (Batch pairs = cursor.nextFlat(); pairs != null; pairs = cursor.nextFlat()) {
            if (!sink.accept(hashes(pairs))) {
                return false;
            }
        }
        return true;
    }

    private long[] hashes(Batch pairs) {
        return Arrays.copyOf(hashes.of(pairs.keys()), pairs.size());
    }

    @Override
    public void close() {
        cursor.close();
    }
}
