package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.RowValues;
import org.jspecify.annotations.Nullable;

/** The words of a {@link NumberCombiner} per group. */
final class GroupedNumberWords extends GroupedWords {

    private final NumberCombiner combiner;

    GroupedNumberWords(NumberCombiner combiner) {
        this.combiner = combiner;
    }

    @Override
    void add(int group, @Nullable Object value) {
        if (value != null) {
            combiner.add(words, group * WIDTH, (Long) value);
        }
    }

    @Override
    void mergeWords(int group, long count, long second, long third) {
        combiner.merge(words, group * WIDTH, count, second, third);
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) {
        prefetch(groups, rows.size());
        long[] numbers = rows.longs(input);
        for (int row = 0; row < rows.size(); row++) {
            if (rows.isLong(input, row)) {
                combiner.add(words, id(groups[row]) * WIDTH, numbers[row]);
            } else {
                add(id(groups[row]), rows.value(input, row));
            }
        }
        return input + 1;
    }
}
