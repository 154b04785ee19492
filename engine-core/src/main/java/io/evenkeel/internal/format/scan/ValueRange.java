package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.lambda.Decision;
import org.jspecify.annotations.Nullable;

/**
 * The min/max statistics of a component in a range of rows. Floating-point values may also always be NaN. Immutable.
 *
 * @param min no value is smaller, strings by their code points; null if that is not known
 * @param max no value is larger; null if that is not known
 */
public record ValueRange(@Nullable Object min, @Nullable Object max, boolean mayBeNull, boolean mayBePresent) {
    /** Nothing is known. */
    public static final ValueRange ANY = new ValueRange(null, null, true, true);

    private static final int ALL_SIDES = Decision.BELOW | Decision.EQUAL | Decision.ABOVE;

    /** Returns the range of rows that all have one value. */
    public static ValueRange of(@Nullable Object value) {
        return new ValueRange(value, value, value == null, value != null);
    }

    /** Returns whether a test of these values may have a result. */
    boolean mayYield(Decision.Test test, boolean result) {
        if (test instanceof Decision.IsNull) {
            return result ? mayBeNull : mayBePresent;
        } else if (test instanceof Decision.Compared compared) {
            return (sides(compared.constant()) & (result ? compared.sides() : ~compared.sides())) != 0;
        } else if (test instanceof Decision.Matches matches && matches.match() == Decision.Match.EQUALS) {
            return (sides(matches.constant()) & (result ? Decision.EQUAL : ~Decision.EQUAL)) != 0;
        } else if (test instanceof Decision.Matches matches
                && matches.match() == Decision.Match.STARTS_WITH
                && result) {
            int sides = sides(matches.constant());
            return (sides & Decision.EQUAL) != 0
                    || (sides == Decision.ABOVE
                            && (!(min instanceof String least) || least.startsWith(matches.constant())));
        }
        return true;
    }

    /** Returns the sides of a constant on which values may fall. */
    private int sides(Object constant) {
        int unordered = constant instanceof Double ? Decision.UNORDERED : 0;
        int from = min == null ? Decision.BELOW : side(min, constant);
        int to = max == null ? Decision.ABOVE : side(max, constant);
        // The sides are ascending bits, so the difference has all bits from one to the other.
        return unordered | (from == 0 || to == 0 || from > to ? ALL_SIDES : 2 * to - from);
    }

    /** Returns the side of a constant on which a bound falls, or 0 if they cannot be compared. */
    @SuppressWarnings("unchecked") // both have the same class
    private static int side(Object bound, Object constant) {
        int sign;
        if (constant instanceof Double limit && bound instanceof Number number && !Double.isNaN(number.doubleValue())) {
            sign = number.doubleValue() < limit ? -1 : number.doubleValue() > limit ? 1 : 0;
        } else if (constant instanceof Long limit && bound instanceof Number number) {
            sign = Long.compare(number.longValue(), limit);
        } else if (bound.getClass() == constant.getClass() && !(constant instanceof Double) && hasOneOrder(constant)) {
            sign = ((Comparable<Object>) bound).compareTo(constant);
        } else {
            return 0;
        }
        return sign < 0 ? Decision.BELOW : sign == 0 ? Decision.EQUAL : Decision.ABOVE;
    }

    /** Characters and code points are ordered alike when one string has none from the surrogates on. */
    private static boolean hasOneOrder(Object constant) {
        return !(constant instanceof String text) || text.chars().allMatch(unit -> unit < Character.MIN_SURROGATE);
    }
}
