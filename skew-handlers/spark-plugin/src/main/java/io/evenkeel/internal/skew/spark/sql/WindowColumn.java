package io.evenkeel.internal.skew.spark.sql;

import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.GenericInternalRow;
import org.apache.spark.sql.types.DataType;
import org.jspecify.annotations.Nullable;

/**
 * A window function that Spark evaluates on each chunk of a window partition, and how its value is then corrected by
 * what the other chunks hold. Immutable.
 *
 * @param merge for {@code RUNNING} and {@code WHOLE}, combines the two non-null values of a row, the earlier first
 * @param argument the offset of {@code SHIFT}, or the number of buckets of {@code NTILE}
 */
record WindowColumn(Kind kind, DataType type, @Nullable Expression merge, int argument) implements Serializable {

    enum Kind {
        /** {@code row_number} and {@code rank}, which grow by the number of earlier rows. */
        POSITION,
        PERCENT_RANK,
        CUME_DIST,
        NTILE,
        /** A value over all rows up to the current one, merged with the last values of the earlier chunks. */
        RUNNING,
        /** An aggregate of the whole window partition. */
        WHOLE,
        /** {@code lag} and {@code lead}. */
        SHIFT
    }

    /** Returns the merge of two values, ignoring nulls as aggregates do. */
    @Nullable
    Object merged(@Nullable Object earlier, @Nullable Object later) {
        if (earlier == null || later == null) {
            return earlier == null ? later : earlier;
        }
        return Objects.requireNonNull(merge).eval(new GenericInternalRow(new Object[] {earlier, later}));
    }

    /**
     * Returns the value of a row in the whole window partition.
     *
     * @param local its value within the chunk
     * @param rowNumber its position within the chunk's segment, from 1
     * @param carried this column's entry of the context
     */
    @Nullable
    Object corrected(@Nullable Object local, int rowNumber, WindowSegments.Context context, @Nullable Object carried) {
        int before = context.rowsBefore();
        int total = context.totalRows();
        // Both fractions have a known denominator below 2^31, so rounding recovers their numerator exactly.
        return switch (kind) {
            case POSITION -> before + (Integer) Objects.requireNonNull(local);
            case PERCENT_RANK ->
                total == 1
                        ? 0.0
                        : (before + Math.rint((Double) Objects.requireNonNull(local) * (context.rows() - 1)))
                                / (total - 1);
            case CUME_DIST -> (before + Math.rint((Double) Objects.requireNonNull(local) * context.rows())) / total;
            case NTILE -> bucket(before + rowNumber - 1, total);
            case RUNNING -> merged(carried, local);
            case WHOLE -> carried;
            case SHIFT -> {
                List<?> neighbours = (List<?>) Objects.requireNonNull(carried);
                long distance = argument < 0 ? 1L - rowNumber - argument : (long) rowNumber + argument - context.rows();
                yield distance >= 1 && distance <= neighbours.size() ? neighbours.get((int) distance - 1) : local;
            }
        };
    }

    /** The first {@code total % buckets} buckets have one more row than the others. */
    private int bucket(int index, int total) {
        int size = total / argument;
        int larger = total % argument;
        int inLarger = larger * (size + 1);
        return 1 + (index < inLarger ? index / (size + 1) : larger + (index - inLarger) / size);
    }
}
