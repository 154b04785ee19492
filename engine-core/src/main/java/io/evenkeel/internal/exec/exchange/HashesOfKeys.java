package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Arrays;

/** The structural hashes of a shuffle's keys, as one {@code long[]} per batch. Confined to the task's thread. */
public final class HashesOfKeys implements Records<Object> {

    private final BatchSource input;
    private final BatchHasher hasher = new BatchHasher();

    /** Takes over the input. */
    public HashesOfKeys(BatchSource input) {
        this.input = input;
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        Batch pairs = input.next();
        if (pairs != null) {
            sink.accept(hashes(pairs));
        }
        return pairs != null;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
            if (!sink.accept(hashes(pairs))) {
                return false;
            }
        }
        return true;
    }

    private long[] hashes(Batch pairs) {
        return Arrays.copyOf(hasher.of(pairs.keys()), pairs.size());
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
