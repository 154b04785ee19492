package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.FailedRowException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A condition on the rows of a sink that changes while they arrive, such as the bound of a top-n. A scan
 * may leave out a row whose key it does not admit. Confined to the task's thread.
 *
 * @param key the function of a row that is tested; a scan calls it only if it is pure
 * @param bound rejects some of the same keys on their vectors; null if they can only be tested as objects
 */
public record DynamicFilter(
        SerializableFunction<Object, Object> key,
        Predicate<Object> admits,
        @Nullable Bound bound) {
    /** Tests keys without creating them. */
    public interface Bound {
        /** Removes the rejected rows from some positions, and returns the number of the others. */
        int narrow(ColumnRows rows, RowProjection keys, int[] positions, int count);
    }

    /** Returns a condition on the keys of pairs. */
    public static DynamicFilter ofPairs(Predicate<Object> admits, @Nullable Bound bound) {
        return new DynamicFilter(PairProjection.KEY, admits, bound);
    }

    /** Removes some of the rows that it does not admit from their positions, and returns the number of the others. */
    public int narrow(ColumnRows rows, RowProjection keys, int[] positions, int count) {
        return bound == null ? count : bound.narrow(rows, keys, positions, count);
    }

    /** Returns the same condition on the input of a map step. */
    DynamicFilter before(SerializableFunction<Object, Object> step) {
        SerializableFunction<Object, Object> ofResult = key;
        return new DynamicFilter(row -> ofResult.apply(step.apply(row)), admits, bound);
    }

    /** Takes a row of a batch by its position. */
    @FunctionalInterface
    public interface Candidates {
        void accept(int position) throws Exception;
    }

    /** Passes on the rows that remain after the pending filters and {@link #narrow}, and names the one that fails. */
    public void forEachCandidate(ColumnRows rows, PairProjection columns, Candidates target) throws FailedRowException {
        columns.filter().forEach(rows, (positions, found) -> {
            int count = narrow(rows, columns.key(), positions, found);
            for (int i = 0; i < count; i++) {
                try {
                    target.accept(positions[i]);
                } catch (Exception e) {
                    throw rows.failedAt(positions[i], e);
                }
            }
        });
    }
}
