package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.exec.operator.KeyHashBatch;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Arrays;

/** The structural hashes of a shuffle's keys, as one {@link KeyHashBatch} per batch. Confined to the task's thread. */
public final class HashesOfKeys implements Records<Object> {

    private final ReduceInputs inputs;
    private final BatchSource input;
    private final BatchHasher hasher = new BatchHasher();
    private long estimatedTotal;

    /** Opens the only input. */
    public HashesOfKeys(ReduceInputs inputs) {
        this.inputs = inputs;
        this.input = inputs.batchesAsWritten(0);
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

    private KeyHashBatch hashes(Batch pairs) {
        estimatedTotal = estimatedTotal == 0 ? inputs.estimatedShuffleRows(0) : estimatedTotal;
        return new KeyHashBatch(Arrays.copyOf(hasher.of(pairs.keys()), pairs.size()), estimatedTotal);
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
