package io.evenkeel.internal.checkpoint;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.record.Pair;
import java.io.IOException;

/**
 * The pairs of one bucket. It checks that each key hashes to this bucket, because downstream operators rely on that.
 * Confined to the task's thread.
 */
record BucketRows(Records<Object> rows, FilePath file, int bucket, int buckets) implements Records<Object> {

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        return rows.tryAdvance(row -> sink.accept(checked(row)));
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        return rows.forEachRemaining(row -> sink.accept(checked(row)));
    }

    private Object checked(Object row) {
        if (!(row instanceof Pair<?, ?> pair)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    file + " holds " + row + ", which is not a pair; read it with objectFile");
        }
        int right = StructuralHash.reducer(StructuralHash.hash(pair.key()), buckets);
        if (right != bucket) {
            throw new EngineException(
                    ErrorCode.CORRUPT_DATA,
                    file + " holds the key " + pair.key() + ", which belongs in bucket " + right + " of " + buckets
                            + ": the directory is not a complete output of saveBucketed, or was written by a version"
                            + " with another hash; read it with objectFile and save it again");
        }
        return row;
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
