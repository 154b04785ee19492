package io.evenkeel.internal.exec.aggregate;

import java.util.Locale;

/**
 * Aggregates numbers and skips nulls. A value is null or a {@link Long}, which for the variance holds the bits
 * of a double. A state is an array of {@code Long} words, of which the first counts the numbers. Immutable.
 */
public record NumberCombiner(Kind kind) implements Combiner<Object, Object[]> {

    /** The aggregate, which defines the words that follow the count. */
    public enum Kind {
        /** The high and the low word of a 128-bit sum, which cannot overflow. */
        LONG_SUM,
        /** The bits of the mean and of the sum of squared deviations, computed as in {@link Moments}. */
        VARIANCE
    }

    @Override
    public Object[] create(Object value) {
        return add(new Object[] {0L, 0L, 0L}, value);
    }

    @Override
    public Object[] add(Object[] combined, Object value) {
        if (value != null) {
            long[] words = unboxed(combined);
            add(words, 0, (Long) value);
            combined[0] = words[0];
            combined[1] = words[1];
            combined[2] = words[2];
        }
        return combined;
    }

    @Override
    public Object[] merge(Object[] first, Object[] second) {
        long[] words = unboxed(first);
        merge(words, 0, word(second, 0), word(second, 1), word(second, 2));
        return boxed(words, 0);
    }

    /** Adds a number to the state at an offset. The empty state has only zeros. */
    void add(long[] words, int at, long number) {
        long count = ++words[at];
        if (kind == Kind.LONG_SUM) {
            addWide(words, at, number >> (Long.SIZE - 1), number);
        } else {
            double delta = real(number) - real(words[at + 1]);
            double mean = real(words[at + 1]) + delta / (double) count;
            words[at + 1] = bits(mean);
            words[at + 2] = bits(real(words[at + 2]) + delta * (real(number) - mean));
        }
    }

    /** Merges another state into the one at an offset. */
    void merge(long[] words, int at, long count, long second, long third) {
        long present = words[at];
        words[at] += count;
        if (kind == Kind.LONG_SUM) {
            addWide(words, at, second, third);
        } else if (present == 0) {
            words[at + 1] = second;
            words[at + 2] = third;
        } else if (count > 0) {
            double share = (double) count / (double) words[at];
            double delta = real(second) - real(words[at + 1]);
            words[at + 1] = bits(real(words[at + 1]) + delta * share);
            words[at + 2] = bits(real(words[at + 2]) + real(third) + delta * delta * (double) present * share);
        }
    }

    private static void addWide(long[] words, int at, long high, long low) {
        long before = words[at + 2];
        long after = before + low;
        long carry = ((before & low) | ((before | low) & ~after)) >>> (Long.SIZE - 1);
        words[at + 1] += high + carry;
        words[at + 2] = after;
    }

    private static double real(long bits) {
        return Double.longBitsToDouble(bits);
    }

    private static long bits(double real) {
        return Double.doubleToRawLongBits(real);
    }

    static Object[] boxed(long[] words, int at) {
        return new Object[] {words[at], words[at + 1], words[at + 2]};
    }

    /** Has no loop, which would keep the JIT from eliminating the array. */
    private static long[] unboxed(Object[] state) {
        return new long[] {word(state, 0), word(state, 1), word(state, 2)};
    }

    /** Returns one word of a state. */
    public static long word(Object state, int index) {
        return (Long) ((Object[]) state)[index];
    }

    @Override
    public GroupedAccumulator<Object, Object[]> accumulator() {
        return new GroupedNumberWords(this);
    }

    @Override
    public boolean isExactlyCommutative() {
        return kind == Kind.LONG_SUM;
    }

    @Override
    public boolean hasSmallState() {
        return kind == Kind.LONG_SUM;
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public String describe() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
