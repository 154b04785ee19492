package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.vector.Vector;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of a {@link DecimalCombiner} per group. A decimal column is summed from its words, without creating an object
 * per row. A sum moves to a {@link BigDecimal} only when its long would overflow, and then continues in the long.
 */
final class GroupedDecimals extends GroupedWords {

    static final LogicalType DECIMAL = LogicalType.of(BigDecimal.class).orElseThrow();

    /** The estimated size of an entry of {@link #large}. */
    private static final int LARGE_BYTES = 192;

    /** The parts of sums that did not fit their words, by group. */
    private final Map<Integer, BigDecimal> large = new HashMap<>();

    private final LateSums sums = new LateSums();

    @Override
    void add(int group, @Nullable Object value) {
        if (value == null) {
            return;
        }
        BigDecimal decimal = (BigDecimal) value;
        if (DECIMAL.fits(decimal)) {
            add(group, 1, DECIMAL.first(decimal), DECIMAL.second(decimal));
        } else {
            add(group, 1, 0, neutralScaleWord(decimal));
            large.merge(group, decimal, BigDecimal::add);
        }
    }

    /** Returns the scale word of a zero whose addition does not change a decimal. */
    static long neutralScaleWord(BigDecimal decimal) {
        return Math.min(decimal.scale(), 0);
    }

    /**
     * A term of a smaller scale than the sum takes the same branch as one of the same scale, since prices and {@link BigDecimal#ZERO}
     * alternate unpredictably.
     */
    private void add(int group, long count, long unscaled, long scaleWord) {
        long[] all = words;
        int at = group * WIDTH;
        long zeros = (long) DecimalWords.storedScale(all[at + 2]) - DecimalWords.storedScale(scaleWord);
        boolean isEmpty = all[at] == 0;
        all[at] += count;
        if (isEmpty) {
            all[at + 1] = unscaled;
            all[at + 2] = scaleWord;
            return;
        } else if (zeros >= 0
                && zeros <= DecimalWords.MAX_DIGITS
                && DecimalWords.scale(scaleWord) <= DecimalWords.scale(all[at + 2])) {
            long factor = DecimalWords.powerOfTen((int) zeros);
            long term = unscaled * factor;
            long present = all[at + 1];
            long sum = present + term;
            if (Math.multiplyHigh(unscaled, factor) == term >> (Long.SIZE - 1)
                    && ((present ^ sum) & (term ^ sum)) >= 0) {
                all[at + 1] = sum;
                return;
            }
        }
        addSlowly(group, DecimalWords.toDecimal(unscaled, scaleWord));
    }

    /** Adds a term of a larger scale, or one that overflows the long. */
    private void addSlowly(int group, BigDecimal term) {
        int at = group * WIDTH;
        BigDecimal sum = DecimalWords.toDecimal(words[at + 1], words[at + 2]).add(term);
        boolean fits = DECIMAL.fits(sum);
        words[at + 1] = fits ? DECIMAL.first(sum) : 0;
        words[at + 2] = fits ? DECIMAL.second(sum) : neutralScaleWord(sum);
        if (!fits) {
            large.merge(group, sum, BigDecimal::add);
        }
    }

    @Override
    void mergeWords(int group, long count, long unscaled, long scaleWord) {
        if (count > 0) {
            add(group, count, unscaled, scaleWord);
        }
    }

    @Override
    void merge(int group, Object @Nullable [] state) {
        super.merge(group, state);
        if (Objects.requireNonNull(state).length > WIDTH) {
            large.merge(group, (BigDecimal) state[WIDTH], BigDecimal::add);
        }
    }

    @Override
    void clear(int group) {
        super.clear(group);
        if (!large.isEmpty()) {
            large.remove(group);
        }
    }

    @Override
    Object[] get(int group) {
        Object[] state = super.get(group);
        BigDecimal rest = large.isEmpty() ? null : large.get(group);
        return rest == null ? state : new Object[] {state[0], state[1], state[2], rest};
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        prefetch(groups, rows.size());
        LateValues late = rows.late(input);
        RowForm form = late == null ? null : late.copied();
        Vector isPresent = null;
        if (form instanceof RowForm.OrNull nullable) {
            isPresent = rows.columns()[nullable.number()];
            form = nullable.form();
        }
        if (late != null && form instanceof RowForm.Logical column && column.type() == DECIMAL) {
            addColumn(groups, rows, late, column, isPresent);
        } else if (late != null) {
            sums.include(new SumLoops.Sum(late, null, 0), this);
            sums.addAll(groups, rows);
        } else {
            for (int row = 0; row < rows.size(); row++) {
                rows.combining(row);
                add(id(groups[row]), rows.value(input, row));
            }
        }
        return input + 1;
    }

    /** Only a value that does not fit the words is read as an object. */
    private void addColumn(
            int[] groups, RowValues rows, LateValues late, RowForm.Logical column, @Nullable Vector isPresent)
            throws Exception {
        int[] positions = rows.positions();
        int end = rows.size() == 0 ? 0 : positions[rows.size() - 1] + 1;
        long[] unscaled = rows.columns()[column.first()].words(end);
        long[] scales = rows.columns()[column.second()].words(end);
        long[] overflows = rows.columns()[column.overflow()].words(end);
        long[] flags = isPresent == null ? null : isPresent.words(end);
        for (int row = 0; row < rows.size(); row++) {
            int at = positions[row];
            if (flags != null && flags[at] == 0) {
                continue;
            }
            if (overflows[at] == 0) {
                add(id(groups[row]), 1, unscaled[at], scales[at]);
            } else {
                add(id(groups[row]), CombiningLoops.value(late, rows, row));
            }
        }
    }

    @Override
    boolean hasNulls() {
        return !large.isEmpty(); // such states do not fit the primitive codec either
    }

    @Override
    long variableBytes() {
        return (long) LARGE_BYTES * large.size();
    }
}
