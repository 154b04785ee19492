package io.evenkeel.examples.table;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The partial aggregate of one measure over some rows of a group; sums are exact, so their order does not matter.
 * Immutable.
 *
 * @param count the number of non-null values
 * @param sum the sum of the values; null if there are none or it is not needed
 * @param extreme the minimum or maximum; null likewise
 */
record Tally(long count, @Nullable BigDecimal sum, @Nullable String extreme) {

    private static final MathContext QUOTIENT = new MathContext(25);

    /** Returns the tallies of one row, one for each measure. */
    static List<Tally> of(List<String> row, List<Measure> measures) {
        List<Tally> tallies = new ArrayList<>(measures.size());
        for (Measure measure : measures) {
            String text = measure.place() < 0 ? "" : row.get(measure.place());
            tallies.add(text == null ? new Tally(0, null, null) : of(text, measure));
        }
        return tallies;
    }

    private static Tally of(String text, Measure measure) {
        return switch (measure.kind()) {
            case COUNT, DISTINCT, QUANTILE -> new Tally(1, null, null);
            case MIN, MAX -> new Tally(1, null, text);
            case SUM, AVG ->
                new Tally(
                        1,
                        ValueOrder.number(text)
                                .orElseThrow(() -> new EngineException(
                                        ErrorCode.MALFORMED_INPUT,
                                        "column '" + measure.column() + "': '" + text
                                                + "' is not a number, which sum and avg need")),
                        null);
        };
    }

    /** Returns the merged tallies of two sets of rows. */
    static List<Tally> together(List<Tally> one, List<Tally> other, List<Measure> measures) {
        List<Tally> both = new ArrayList<>(measures.size());
        for (int i = 0; i < measures.size(); i++) {
            both.add(one.get(i).and(other.get(i), measures.get(i).kind() == Measure.Kind.MIN));
        }
        return both;
    }

    private Tally and(Tally other, boolean least) {
        BigDecimal bothSums = sum == null ? other.sum : other.sum == null ? sum : sum.add(other.sum);
        String better = extreme;
        if (other.extreme != null) {
            int order = extreme == null ? 0 : ValueOrder.compare(other.extreme, extreme);
            boolean replaces = extreme == null || (least ? order < 0 : order > 0);
            better = replaces ? other.extreme : extreme;
        }
        return new Tally(count + other.count, bothSums, better);
    }

    /** Returns the value of the measure; null if it has none. */
    @Nullable
    Object result(Measure.Kind kind) {
        return switch (kind) {
            case COUNT -> count;
            case SUM -> sum;
            case MIN, MAX -> extreme;
            case AVG ->
                sum == null
                        ? null
                        : sum.divide(BigDecimal.valueOf(count), QUOTIENT).doubleValue();
            case DISTINCT, QUANTILE -> null;
        };
    }
}
