package io.evenkeel.internal.skew.strategy;

import io.evenkeel.internal.codec.ContentHash;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.shuffle.sketch.RoutingChecksum;
import io.evenkeel.operator.TaskContext;
import org.jspecify.annotations.Nullable;

/**
 * Assigns salts that are the same when a partition is recomputed: by the row's position among the salted rows of its
 * partition or, if the row order may change, by the row's content. They are never random. Confined to a task's thread.
 */
abstract class Salts {

    /** Returns a salt from 0 to {@code salts - 1} for the next row. */
    abstract int next(long keyHash, @Nullable Object value, int salts);

    /**
     * @param promise the determinism of the rows to be salted
     */
    static Salts of(Determinism promise, TaskContext context) {
        return promise == Determinism.UNORDERED
                ? new ByContent(new ContentHash(context.codecs()), RoutingChecksum.of(context))
                : new ByOrdinal(context.partition().value());
    }

    private static final class ByOrdinal extends Salts {

        private int ordinal;

        /** Partitions begin with different salts, so that small ones don't all use the first. */
        ByOrdinal(int first) {
            this.ordinal = first;
        }

        @Override
        int next(long keyHash, @Nullable Object value, int salts) {
            int salt = ordinal % salts;
            ordinal = ordinal == Integer.MAX_VALUE ? 0 : ordinal + 1;
            return salt;
        }
    }

    private static final class ByContent extends Salts {

        private final ContentHash content;
        private final RoutingChecksum checksum;

        ByContent(ContentHash content, RoutingChecksum checksum) {
            this.checksum = checksum;
            this.content = content;
        }

        @Override
        int next(long keyHash, @Nullable Object value, int salts) {
            long hash = content.of(DetachedRows.detach(value));
            checksum.addRouted(keyHash, hash);
            return StructuralHash.reducer(hash, salts);
        }
    }
}
