package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.DecimalCombiner;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.exec.aggregate.MomentsCombiner;
import io.evenkeel.internal.exec.aggregate.NumberCombiner;
import io.evenkeel.internal.exec.project.FieldEvaluator;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.vector.Batch;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The running totals of an exact count or sum over a batch. The state of any frame is the difference of two of them. Confined to
 * the task's thread.
 */
final class PrefixSums {

    private enum Kind {
        COUNT,
        PRIMITIVE_LONGS,
        LONGS,
        DECIMALS,
        /** Doubles that are integers, as in the average of an integer field. */
        WHOLE_DOUBLES
    }

    /** No sum of a batch overflows if its terms have at most this many bits. */
    private static final int TERM_BITS = Long.SIZE - 2 - Integer.numberOfTrailingZeros(Batch.MAX_ROWS);

    /** Nor is a sum of doubles rounded, in any order, if they are integers up to this size. */
    private static final long MAX_WHOLE_DOUBLE = (1L << 53) / Batch.MAX_ROWS;

    private final Kind kind;
    private final FieldEvaluator input;

    /** The sum and the number of the values before each row. */
    private final long[] sums = new long[Batch.MAX_ROWS + 1];

    private final int[] counts = new int[Batch.MAX_ROWS + 1];

    private long scale;

    private PrefixSums(Kind kind, FieldEvaluator input) {
        this.kind = kind;
        this.input = input;
    }

    /** Returns the totals for an aggregation of such rows, or null if it is no exact count or sum. */
    static @Nullable PrefixSums of(WindowCall.Aggregation call, RowType rows, CodecRegistry codecs) {
        Kind kind = kindOf(call.combiner());
        return kind == null || (kind == Kind.COUNT && !(call.input() instanceof SameValue))
                ? null
                : new PrefixSums(kind, new FieldEvaluator(rows, call.input(), codecs));
    }

    private static @Nullable Kind kindOf(Combiner<?, ?> combiner) {
        if (combiner instanceof LongCombiner<?> longs) {
            return switch (longs.kind()) {
                case COUNT -> Kind.COUNT;
                case SUM -> Kind.PRIMITIVE_LONGS;
                case MIN, MAX, EXISTS -> null;
            };
        } else if (combiner instanceof NumberCombiner numbers && numbers.kind() == NumberCombiner.Kind.LONG_SUM) {
            return Kind.LONGS;
        } else if (combiner.equals(MomentsCombiner.NULLABLE_AVERAGE)) {
            return Kind.WHOLE_DOUBLES;
        }
        return combiner instanceof DecimalCombiner ? Kind.DECIMALS : null;
    }

    /** Computes the totals of a batch. Returns false if the combiner must add its values: they are large, differ in scale or are doubles with a fraction. */
    boolean load(Batch rows) {
        if (kind == Kind.COUNT) {
            return true;
        }
        Batch terms = input.tryEvaluate(rows);
        if (terms == null || (kind == Kind.PRIMITIVE_LONGS && terms.hasNull())) {
            return false;
        }
        Batch values = terms.present();
        RowType type = values.rowType();
        long[] isPresent = terms.hasNull() ? terms.column(0).words(terms.size()) : null;
        if (kind == Kind.WHOLE_DOUBLES) {
            return type.type() == double.class
                    && addDoubles(values.column(0).words(values.size()), isPresent, values.size());
        }
        boolean areWords = kind == Kind.DECIMALS
                ? type.kind() == RowType.Kind.LOGICAL && type.type() == BigDecimal.class && findScale(values, isPresent)
                : type.type() == long.class;
        return areWords && add(values.column(0).words(values.size()), isPresent, values.size());
    }

    /** Returns whether all decimals are in words and have one scale. */
    private boolean findScale(Batch decimals, long @Nullable [] isPresent) {
        long[] scales = decimals.column(1).words(decimals.size());
        long[] overflow = decimals.column(2).words(decimals.size());
        boolean isFirst = true;
        for (int row = 0; row < decimals.size(); row++) {
            if (isPresent == null || isPresent[row] != 0) {
                if (overflow[row] != 0 || (!isFirst && scales[row] != scale)) {
                    return false;
                }
                scale = scales[row];
                isFirst = false;
            }
        }
        return true;
    }

    private boolean addDoubles(long[] words, long @Nullable [] isPresent, int count) {
        long[] integers = new long[count];
        for (int row = 0; row < count; row++) {
            double term = isPresent == null || isPresent[row] != 0 ? Double.longBitsToDouble(words[row]) : 0;
            if (term != Math.rint(term) || Math.abs(term) > MAX_WHOLE_DOUBLE) {
                return false;
            }
            integers[row] = (long) term;
        }
        return add(integers, isPresent, count);
    }

    private boolean add(long[] words, long @Nullable [] isPresent, int count) {
        long bits = 0;
        for (int row = 0; row < count; row++) {
            long present = isPresent == null ? 1 : isPresent[row];
            long term = present * words[row];
            sums[row + 1] = sums[row] + term;
            counts[row + 1] = counts[row] + (int) present;
            bits |= term ^ (term >> (Long.SIZE - 1));
        }
        return (bits >>> TERM_BITS) == 0;
    }

    /** Returns the combiner's state for the rows in {@code [from, to)}, which is not empty. */
    Object state(int from, int to) {
        long count = (long) counts[to] - counts[from];
        long sum = sums[to] - sums[from];
        return switch (kind) {
            case COUNT -> (long) to - from;
            case PRIMITIVE_LONGS -> sum;
            case LONGS -> new Object[] {count, sum >> (Long.SIZE - 1), sum};
            case DECIMALS -> new Object[] {count, sum, count == 0 ? 0 : scale};
            case WHOLE_DOUBLES -> new double[] {(double) sum, (double) count};
        };
    }
}
