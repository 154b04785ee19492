package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import org.jspecify.annotations.Nullable;

/** The rows of a scan, which implements only pushing: to pull a row is to push one. Confined to the task's thread. */
public interface ScanRecords<R> extends Records<R> {
    /** Returns the batches that the scan fills; null if it reads only row by row. */
    @Nullable
    BatchedRows batches();

    @Override
    default boolean declareReader(Sink<? super R> reader) {
        BatchedRows batches = batches();
        return batches != null && batches.declareReader(reader);
    }

    @Override
    @SuppressWarnings("unchecked") // the batches have rows of this type
    default boolean tryAdvance(Sink<? super R> sink) throws Exception {
        BatchedRows batches = batches();
        if (batches != null && batches.tryPull((Sink<Object>) sink)) {
            return true;
        }
        return !forEachRemaining(row -> {
            sink.accept(row);
            return false;
        });
    }
}
