package io.evenkeel.internal.lambda;

/** An integer of a trace as another one plus a small constant, such as an index {@code i - 1}. Immutable. */
record Offset(Value base, int distance) {
    /** No expression has so many of these that their sum could overflow. */
    private static final int MAX_CONSTANT = 1 << 16;

    /** Splits the constants off that are added to a value or subtracted from it. */
    static Offset of(Value integer) {
        if (integer instanceof Value.Expression sum
                && sum.type() == int.class
                && (sum.name().equals("+") || sum.name().equals("-"))
                && sum.operands().size() == 2
                && sum.operands().get(1) instanceof Value.Constant constant
                && isSmall(constant)) {
            Offset left = of(sum.operands().get(0));
            int amount = constant.number().intValue();
            return new Offset(left.base, left.distance + (sum.name().equals("+") ? amount : -amount));
        }
        return new Offset(integer, 0);
    }

    static boolean isSmall(Value.Constant constant) {
        return Math.abs(constant.number().longValue()) <= MAX_CONSTANT;
    }
}
