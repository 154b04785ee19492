package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.StructuralHash;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the rows of a batch column by column, such that rows of one type with equal encodings have equal hashes in every JVM.
 * Unlike {@link BatchHasher} it calls no user code, and tells {@code 0.0} from {@code -0.0}. Confined to the task's thread.
 */
public final class EncodingHasher {
    private static final long OF_NULL = 0x9E3779B97F4A7C15L;

    private final Vector hashes = new Vector();
    private @Nullable EncodingHasher ofParts;

    /** Returns the hash of each row. The array is valid until the next call. */
    public long[] of(Batch rows) {
        int count = rows.size();
        long[] into = hashes.open(count);
        switch (rows.rowType().kind()) {
            case NUMBER ->
                ofWords(PrimitiveKind.of(rows.rowType().type()), rows.column(0).words(count), count, into);
            case ENCODED -> ofEntries(rows, into);
            case NULLABLE -> ofNulls(rows.column(0), count, of(rows.part(0)));
            case PARTS, LOGICAL -> {
                EncodingHasher inner = ofParts == null ? new EncodingHasher() : ofParts;
                ofParts = inner;
                Arrays.fill(into, 0, count, 0);
                for (int part = 0; part < rows.rowType().parts().size(); part++) {
                    step(inner.of(rows.part(part)), count, into);
                }
            }
        }
        return into;
    }

    private static void ofWords(PrimitiveKind kind, long[] words, int count, long[] into) {
        boolean mayBeNaN = kind == PrimitiveKind.DOUBLE || kind == PrimitiveKind.FLOAT; // which has many bit patterns
        for (int row = 0; row < count; row++) {
            into[row] = StructuralHash.mix(mayBeNaN ? kind.ordered(words[row]) : words[row]);
        }
    }

    private static void ofEntries(Batch rows, long[] into) {
        // A codec that accepts null may also have encoded it as an entry.
        ByteWriter encodedNull = new ByteWriter(0);
        Batch.writeNull(rows.codec(), encodedNull);
        long ofNull = StructuralHash.hashBytes(encodedNull.array(), 0, encodedNull.position());
        Dictionary values = rows.column(0).dictionary();
        long[] ids = rows.column(0).words(rows.size());
        for (int row = 0; row < rows.size(); row++) {
            int id = (int) ids[row];
            into[row] =
                    id == 0 ? ofNull : StructuralHash.hashBytes(values.array(), values.start(id), values.length(id));
        }
    }

    private static void ofNulls(Vector isPresent, int count, long[] into) {
        if (!isPresent.isAlwaysSet()) {
            for (int row = 0; row < count; row++) {
                into[row] = isPresent.get(row) == 0 ? OF_NULL : into[row];
            }
        }
    }

    private static void step(long[] parts, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = StructuralHash.step(31 * into[row], parts[row]);
        }
    }
}
