package io.evenkeel.internal.exec.window;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.ContentHash;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.shuffle.sketch.RoutingChecksum;
import io.evenkeel.internal.sort.SortOrder;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Orders pairs by the hash of the content of their values. This gives peers a reproducible order if they arrive in an
 * arbitrary one. Confined to the task's thread.
 */
final class ContentOrder {
    private final ByteWriter encoded = new ByteWriter(0);

    /** Null if the encodings of the values suffice. */
    private final @Nullable ContentHash decoded;

    private final RowType pairType;
    private final RoutingChecksum checksum;

    ContentOrder(RowType pairType, TaskContext context) {
        this.pairType = pairType;
        this.checksum = RoutingChecksum.of(context);
        this.decoded =
                ContentHash.isEncodedByContent(pairType.parts().get(1)) ? null : new ContentHash(context.codecs());
    }

    /** Returns the position of a value in the order. */
    long of(Batch values, int row) {
        if (decoded != null) {
            return decoded.of(values.value(row));
        }
        encoded.reset();
        values.write(row, encoded);
        return StructuralHash.hashBytes(encoded.array(), 0, encoded.position());
    }

    /** Reads and closes the pairs, and returns them in the order. The caller closes the result. */
    BatchSource sort(BatchSource pairs, SpillContext spills) throws IOException {
        Sorter sorter = new Sorter(spills, SortOrder.natural(RowType.LONG, false), pairType);
        try (pairs) {
            Batch hashes = new Batch(RowType.LONG);
            for (Batch batch = pairs.next(); batch != null; batch = pairs.next()) {
                Batch values = batch.values();
                long[] words = hashes.column(0).open(batch.size());
                for (int row = 0; row < batch.size(); row++) {
                    words[row] = of(values, row);
                    checksum.addRouted(0, words[row]); // if a recomputed row differs, peers trade their numbers
                }
                hashes.size(batch.size());
                sorter.add(hashes, batch);
            }
            return sorter.sortedValues();
        } catch (Throwable e) {
            Closing.after(e, sorter);
            throw e;
        }
    }
}
