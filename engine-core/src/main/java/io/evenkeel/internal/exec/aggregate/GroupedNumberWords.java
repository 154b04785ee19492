package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.RowValues;
import org.jspecify.annotations.Nullable;

/** The words of a {@link NumberCombiner} per group. */
final class GroupedNumberWords extends GroupedWords {

    private final NumberCombiner combiner;

    GroupedNumberWords(NumberCombiner combiner) {
        super(NumberCombiner.WIDTH);
        this.combiner = combiner;
    }

    @Override
    void add(int group, @Nullable Object value) {
        if (value != null) {
            combiner.add(words, group * width, (Long) value);
        }
    }

    @Override
    void mergeWords(int group, long[] more) {
        combiner.merge(words, group * width, more);
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) {
        long[] numbers = rows.longs(input);
        if (rows.hasOthers(input)) {
            for (int row = 0; row < rows.size(); row++) {
                add(id(groups[row]), rows.value(input, row));
            }
        } else {
            for (int row = 0; row < rows.size(); row++) {
                combiner.add(words, id(groups[row]) * width, numbers[row]);
            }
        }
        return input + 1;
    }
}
