package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.lambda.Decision.ABOVE;
import static io.evenkeel.internal.lambda.Decision.BELOW;
import static io.evenkeel.internal.lambda.Decision.EQUAL;
import static io.evenkeel.internal.lambda.Decision.UNORDERED;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Decision.Compared;
import io.evenkeel.internal.lambda.Decision.Related;
import io.evenkeel.internal.vector.Vector;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the words of numbers, dates, timestamps and decimals with a constant, and times with each other. A
 * comparison with a constant becomes the test whether a word is in an interval, so that one loop serves all types. The
 * result for a null is undefined. Stateless.
 */
public final class ComparisonKernels {

    private static final int ORDERED = BELOW | EQUAL | ABOVE;

    static final Set<Class<?>> INTEGERS = Set.of(byte.class, short.class, int.class, long.class);

    private ComparisonKernels() {}

    /** Evaluates one test. */
    @FunctionalInterface
    public interface Kernel {

        /** Stores 1 where the test holds and 0 elsewhere. Returns false if it cannot be evaluated on these vectors. */
        boolean test(Vector[] columns, int count, long[] into);

        /** Does the same, but may store 0 or 1 at will in the rows whose word in {@code needed} is 0. */
        default boolean test(Vector[] columns, int count, long[] needed, long[] into) {
            return test(columns, count, into);
        }
    }

    /** Returns the kernel of a comparison; empty if its value is not stored in words that are ordered like it. */
    public static Optional<Kernel> of(Compared test) {
        Object value = withoutNull(test.value());
        Object constant = test.constant();
        if (value instanceof RowForm.Column column) {
            if (INTEGERS.contains(column.type()) && constant instanceof Long integer) {
                return Optional.of(ofIntegers(column.number(), integer, test.sides()));
            } else if (column.type() == double.class && constant instanceof Double number) {
                return ofDoubles(column.number(), number, test.sides());
            }
        } else if (value instanceof RowForm.Logical logical && logical.valueType() == constant.getClass()) {
            if (constant instanceof BigDecimal decimal) {
                return Optional.of(ofDecimals(logical, decimal, test.sides()));
            } else if (Related.TIMES.contains(logical.valueType())) {
                return Optional.of(ofTimes(logical, constant, test.sides()));
            }
        }
        return Optional.empty();
    }

    /** Does the same for a comparison of two columns. */
    @SuppressWarnings("ReferenceEquality") // logical types are singletons
    static Optional<Kernel> of(Related test) {
        if (!(withoutNull(test.value()) instanceof RowForm.Logical left
                && withoutNull(test.other()) instanceof RowForm.Logical right
                && left.type() == right.type()
                && Related.TIMES.contains(left.valueType()))) {
            return Optional.empty();
        }
        return Optional.of((columns, count, into) -> {
            Arrays.fill(into, 0, count, 0);
            addSigns(columns[left.first()].words(count), columns[right.first()].words(count), 2, count, into);
            if (left.second() >= 0) {
                addSigns(columns[left.second()].words(count), columns[right.second()].words(count), 1, count, into);
            }
            toSides(test.sides(), count, into);
            return true;
        });
    }

    static Object withoutNull(Object form) {
        return form instanceof RowForm.OrNull nullable ? nullable.form() : form;
    }

    /** The words of times are far from the limits of a long, so their difference does not overflow. */
    private static void addSigns(long[] left, long[] right, int weight, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] += (long) weight * Long.signum(left[row] - right[row]);
        }
    }

    /** Replaces each difference by whether it is on one of the sides, which are ascending bits. */
    private static void toSides(long sides, int count, long[] differences) {
        for (int row = 0; row < count; row++) {
            differences[row] = (sides >>> (Long.signum(differences[row]) + 1)) & 1;
        }
    }

    private static Kernel ofIntegers(int column, long constant, int sides) {
        Interval interval = Interval.ofIntegers(constant, constant, sides);
        return (columns, count, into) -> {
            interval.test(columns[column].words(count), count, into);
            return true;
        };
    }

    private static Optional<Kernel> ofDoubles(int column, double constant, int sides) {
        boolean isNegated = (sides & UNORDERED) != 0; // NaNs are outside every interval
        int inside = (isNegated ? ~sides : sides) & ORDERED;
        if (inside == (BELOW | ABOVE)) {
            return Optional.empty();
        }
        Interval interval = Interval.of(
                ordered(Double.NEGATIVE_INFINITY),
                ordered(constant == 0 ? -0.0 : constant),
                ordered(constant == 0 ? 0.0 : constant),
                ordered(Double.POSITIVE_INFINITY),
                inside,
                isNegated);
        return Optional.of((columns, count, into) -> {
            toOrdered(columns[column].words(count), count, into);
            interval.test(into, count, into);
            return true;
        });
    }

    private static long ordered(double number) {
        return ordered(Double.doubleToRawLongBits(number));
    }

    /** Maps the bits of doubles to integers of the same order. */
    private static long ordered(long bits) {
        return bits ^ (-(bits >>> (Long.SIZE - 1)) >>> 1);
    }

    private static void toOrdered(long[] words, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = ordered(words[row]);
        }
    }

    private static Kernel ofTimes(RowForm.Logical form, Object constant, int sides) {
        long first = form.type().first(constant);
        long second = form.type().second(constant);
        Kernel byFirst = ofIntegers(form.first(), first, sides);
        if (form.second() < 0) {
            return byFirst;
        }
        return (columns, count, into) -> {
            byFirst.test(columns, count, into);
            long[] firsts = columns[form.first()].words(count);
            Vector seconds = columns[form.second()];
            for (int row = 0; row < count; row++) {
                if (firsts[row] == first) {
                    into[row] = isOnSide(Long.compare(seconds.get(row), second), sides);
                }
            }
            return true;
        };
    }

    /** Tests the words that have the scale of the first decimal that is not 0, and compares all other decimals as objects. */
    private static Kernel ofDecimals(RowForm.Logical form, BigDecimal constant, int sides) {
        return (columns, count, into) -> {
            long[] words = columns[form.first()].words(count);
            long[] scales = columns[form.second()].words(count);
            long[] overflow = columns[form.overflow()].words(count);
            int sample = 0;
            while (sample < count - 1 && words[sample] == 0) {
                sample++;
            }
            Optional<Interval> interval =
                    Interval.ofDecimals(constant, DecimalWords.storedScale(scales[sample]), sides);
            interval.ifPresent(present -> present.test(words, count, into));
            long scale = interval.isPresent() ? scales[sample] : Long.MIN_VALUE;
            for (int row = 0; row < count; row++) {
                if (((scales[row] ^ scale) | overflow[row]) != 0) {
                    Object value = overflow[row] == 0
                            ? form.type().make(words[row], scales[row])
                            : columns[form.overflow()].value(row);
                    into[row] = isOnSide(((BigDecimal) Objects.requireNonNull(value)).compareTo(constant), sides);
                }
            }
            return true;
        };
    }

    private static long isOnSide(int sign, int sides) {
        return (sides & (sign < 0 ? BELOW : sign == 0 ? EQUAL : ABOVE)) == 0 ? 0 : 1;
    }

    /**
     * The words from {@code low} to {@code low + span}.
     *
     * @param negation 1 if the test holds outside of them, and otherwise 0
     */
    private record Interval(long low, long span, long negation) {

        static Interval ofIntegers(long firstEqual, long lastEqual, int sides) {
            boolean isNegated = (sides & BELOW) != 0 && (sides & ABOVE) != 0;
            return of(Long.MIN_VALUE, firstEqual, lastEqual, Long.MAX_VALUE, isNegated ? ~sides : sides, isNegated);
        }

        /** Returns the unscaled values of one scale; empty if the constant is too far from their range. */
        static Optional<Interval> ofDecimals(BigDecimal constant, long scale, int sides) {
            long shift = scale - constant.scale();
            if (constant.precision() + shift > DecimalWords.MAX_DIGITS || shift < -2 * DecimalWords.MAX_DIGITS) {
                return Optional.empty();
            }
            BigDecimal unscaled = new BigDecimal(constant.unscaledValue(), (int) -shift);
            return Optional.of(ofIntegers(
                    unscaled.setScale(0, RoundingMode.CEILING).longValueExact(),
                    unscaled.setScale(0, RoundingMode.FLOOR).longValueExact(),
                    sides));
        }

        /**
         * Returns the words on some sides of a constant, which must be adjacent.
         *
         * @param firstEqual the least word that is not below the constant
         * @param lastEqual the greatest word that is not above it
         */
        static Interval of(long min, long firstEqual, long lastEqual, long max, int sides, boolean isNegated) {
            boolean hasBelow = (sides & BELOW) != 0 && firstEqual > min;
            boolean hasEqual = (sides & EQUAL) != 0 && firstEqual <= lastEqual;
            boolean hasAbove = (sides & ABOVE) != 0 && lastEqual < max;
            if (!hasBelow && !hasEqual && !hasAbove) {
                return new Interval(0, -1, isNegated ? 0 : 1); // the complement of all words
            }
            long low = hasBelow ? min : hasEqual ? firstEqual : lastEqual + 1;
            long high = hasAbove ? max : hasEqual ? lastEqual : firstEqual - 1;
            return new Interval(low, high - low, isNegated ? 1 : 0);
        }

        /** Compares the offsets with the span as unsigned numbers, by the borrow of their difference, which the JIT vectorises. */
        void test(long[] words, int count, long[] into) {
            long from = low;
            long limit = span;
            long flip = negation ^ 1;
            for (int row = 0; row < count; row++) {
                long offset = words[row] - from;
                long borrow = (~limit & offset) | ((~limit | offset) & (limit - offset));
                into[row] = (borrow >>> (Long.SIZE - 1)) ^ flip;
            }
        }
    }
}
