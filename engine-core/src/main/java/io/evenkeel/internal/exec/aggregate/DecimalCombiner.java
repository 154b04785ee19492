package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.DecimalWords;
import java.math.BigDecimal;

/**
 * Counts and sums decimals exactly, and skips nulls. The sum has the largest scale of its terms. A state is an array of
 * three {@code Long}s (the count, and the {@link DecimalWords} of the sum), followed by a {@link BigDecimal} if a part of the sum did not fit
 * them. Immutable.
 */
public record DecimalCombiner() implements Combiner<Object, Object[]> {

    @Override
    public Object[] create(Object value) {
        return value == null ? new Object[] {0L, 0L, 0L} : state(1, (BigDecimal) value);
    }

    private static Object[] state(long count, BigDecimal sum) {
        return GroupedDecimals.DECIMAL.fits(sum)
                ? new Object[] {count, GroupedDecimals.DECIMAL.first(sum), GroupedDecimals.DECIMAL.second(sum)}
                : new Object[] {count, 0L, GroupedDecimals.neutralScaleWord(sum), sum};
    }

    @Override
    public Object[] add(Object[] combined, Object value) {
        return value == null ? combined : plus(combined, 1, (BigDecimal) value);
    }

    @Override
    public Object[] merge(Object[] first, Object[] second) {
        long count = NumberCombiner.word(second, 0);
        return count == 0 ? first : plus(first, count, sum(second));
    }

    private static Object[] plus(Object[] state, long count, BigDecimal term) {
        long present = NumberCombiner.word(state, 0);
        return state(present + count, present == 0 ? term : sum(state).add(term));
    }

    /** Returns the sum of a state. */
    public static BigDecimal sum(Object state) {
        Object[] parts = (Object[]) state;
        BigDecimal sum = DecimalWords.toDecimal(NumberCombiner.word(state, 1), NumberCombiner.word(state, 2));
        return parts.length > GroupedWords.WIDTH ? sum.add((BigDecimal) parts[GroupedWords.WIDTH]) : sum;
    }

    @Override
    public GroupedAccumulator<Object, Object[]> accumulator() {
        return new GroupedDecimals();
    }

    @Override
    public boolean isExactlyCommutative() {
        return true;
    }

    @Override
    public boolean hasSmallState() {
        return true;
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public String describe() {
        return "decimal sum";
    }
}
