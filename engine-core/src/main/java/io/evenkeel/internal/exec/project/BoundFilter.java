package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Pair;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the rows of a batch whose first sort field comes after that of a bound, without creating their keys. The rows that remain
 * must still be compared. Confined to the task's thread.
 */
public final class BoundFilter implements DynamicFilter.Bound {

    private final KeyOrder order;
    private final Supplier<@Nullable Object> bound;
    private final Vector marks = new Vector();

    /** @param bound returns the current bound, which is a whole sort key; null if there is none */
    public BoundFilter(KeyOrder order, Supplier<@Nullable Object> bound) {
        this.order = order;
        this.bound = bound;
    }

    @Override
    public int narrow(ColumnRows rows, RowProjection keys, int[] positions, int count) {
        RowForm field = keys.copiedForm();
        Object limit = bound.get();
        if (order.fields().size() > 1) {
            field = field instanceof RowForm.Struct pair ? pair.parts().get(0) : null;
            limit = limit instanceof Pair<?, ?> pair ? pair.key() : null;
        }
        Optional<ComparisonKernels.Kernel> kernel =
                field == null || limit == null ? Optional.empty() : kernel(field, limit);
        long[] passes = marks.open(rows.end());
        if (kernel.isEmpty() || !kernel.get().test(rows.columns(), rows.end(), passes)) {
            return count;
        }
        if (field instanceof RowForm.OrNull nullable) {
            markNulls(rows.columns()[nullable.number()].words(rows.end()), rows.end(), passes);
        }
        return Positions.retainMarked(passes, positions, count);
    }

    /** NaN always passes, and so do both zeros if the limit is one of them. */
    private Optional<ComparisonKernels.Kernel> kernel(RowForm field, Object limit) {
        if (limit.getClass() != Primitives.box(field.valueType())
                || !(limit instanceof Comparable<?> constant)
                || (limit instanceof Double real && real.isNaN())) {
            return Optional.empty();
        }
        int sides = Decision.EQUAL
                | Decision.UNORDERED
                | (order.fields().get(0).isDescending() ? Decision.ABOVE : Decision.BELOW);
        return ComparisonKernels.of(
                new Decision.Compared(field, limit instanceof Integer small ? Long.valueOf(small) : constant, sides));
    }

    private static void markNulls(long[] isPresent, int count, long[] passes) {
        for (int row = 0; row < count; row++) {
            passes[row] |= isPresent[row] ^ 1;
        }
    }
}
