package io.evenkeel.internal.record;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;

/**
 * The rows of one partition, readable once: pushed (the fast path of every task) or pulled (for {@code zip},
 * {@code take} and iterators), in any mix.
 *
 * <p>Contract, checked by {@code RecordsContract} for every operator: pushing and pulling yield the same rows in the
 * same order, even if the caller switches between them; the row at which the sink asked to stop counts as consumed, and
 * the next call resumes after it; skipping omits only the skipped rows; pulling one row from an infinite source
 * returns; after the end no call yields a row.
 *
 * <p>Confined to the task's thread. The code that opens a {@code Records} closes it. Closing is idempotent, and closing
 * early frees everything that the remaining rows would have needed.
 */
public interface Records<T> extends AutoCloseable {

    /**
     * Passes the next row, if any, to the sink. The sink's return value is ignored.
     *
     * @return false at the end, when no row was passed
     */
    boolean tryAdvance(Sink<? super T> sink) throws Exception;

    /**
     * Pushes rows to the sink until they end or the sink asks to stop.
     *
     * @return false if the sink asked to stop, true if the rows ended
     */
    boolean forEachRemaining(Sink<? super T> sink) throws Exception;

    /**
     * Announces, before the first row is pulled, a sink that reads all that the caller will read of the rows. That sink gets no
     * rows. A scan may then prune columns as if the rows were pushed to it.
     *
     * @return whether columns are pruned
     */
    @CanIgnoreReturnValue
    default boolean declareReader(Sink<? super T> reader) {
        return false;
    }

    /**
     * Skips rows, possibly without materializing them.
     *
     * @param most the number of rows to skip, not negative
     * @return the number of rows skipped; fewer only at the end
     */
    default long skip(long most) throws Exception {
        long[] skipped = {0};
        if (most > 0) {
            forEachRemaining(row -> ++skipped[0] < most);
        }
        return skipped[0];
    }

    /**
     * Returns the input position at which the last emitted row ends, independent of how the input is split; -1 if
     * unknown, in which case rows are numbered in arrival order.
     */
    default long place() {
        return -1;
    }

    @Override
    void close() throws IOException;
}
