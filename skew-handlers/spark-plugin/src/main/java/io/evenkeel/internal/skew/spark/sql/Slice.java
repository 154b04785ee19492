package io.evenkeel.internal.skew.spark.sql;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.execution.PartialReducerPartitionSpec;
import org.apache.spark.sql.execution.ShufflePartitionSpec;

/**
 * A part of one reducer's rows: those from a range of mappers, and of these the ones whose hash falls into a stripe.
 * Immutable.
 *
 * @param endMapper exclusive
 * @param stripes 1 for all rows of the mappers
 * @param share the estimated fraction of the reducer's rows, or of a key's, that the slice has
 */
record Slice(int reducer, int startMapper, int endMapper, int stripe, int stripes, double share)
        implements Serializable {

    /**
     * Returns about {@code parts} slices of equal weight that together have each row of a reducer once.
     *
     * @param weights for each mapper, with a positive sum
     * @param mayStripe whether a heavy mapper's rows may be divided by their hash, which is right only if the mapper
     *     writes exactly the same rows when it runs again
     */
    static List<Slice> divide(int reducer, double[] weights, int parts, boolean mayStripe) {
        double total = Arrays.stream(weights).sum();
        double quota = total / parts;
        List<Slice> slices = new ArrayList<>();
        int start = 0;
        double weight = 0;
        for (int end = 1; end <= weights.length; end++) {
            weight += weights[end - 1];
            boolean isFull = end < weights.length && parts > 1 && weights[end] > 0 && weight + weights[end] / 2 > quota;
            if (end == weights.length || (isFull && weight > 0)) {
                int stripes = mayStripe ? (int) Math.max(1, Math.round(weight / quota)) : 1;
                for (int stripe = 0; stripe < stripes; stripe++) {
                    slices.add(new Slice(reducer, start, end, stripe, stripes, weight / total / stripes));
                }
                start = end;
                weight = 0;
            }
        }
        return slices;
    }

    ShufflePartitionSpec spec() {
        return new PartialReducerPartitionSpec(reducer, startMapper, endMapper, 0);
    }

    /** Returns whether a row from the slice's mappers is in its stripe. */
    boolean contains(InternalRow row) {
        return stripes == 1 || Math.floorMod(row.hashCode(), stripes) == stripe;
    }
}
