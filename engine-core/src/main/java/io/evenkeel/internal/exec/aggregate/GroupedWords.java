package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.EncodedLongs;
import io.evenkeel.internal.codec.TupleCodec;
import io.evenkeel.internal.vector.Batch;
import java.util.Arrays;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A fixed number of adjacent longs per group. They start as 0, which is the state of a group without values. */
abstract class GroupedWords extends GroupedAccumulator<Object, Object[]> {

    final int width;
    long[] words = {};

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private long touched;

    GroupedWords(int width) {
        this.width = width;
    }

    /** Merges the words of a partial state into a group. */
    abstract void mergeWords(int group, long[] more);

    @Override
    final void create(int group, @Nullable Object value) throws Exception {
        clear(group);
        add(group, value);
    }

    @Override
    final void put(int group, Object @Nullable [] state) {
        clear(group);
        merge(group, state);
    }

    /** Returns a group to its initial state. */
    void clear(int group) {
        Arrays.fill(words, group * width, (group + 1) * width, 0);
    }

    @Override
    void merge(int group, Object @Nullable [] state) {
        long[] more = new long[width];
        Arrays.setAll(more, i -> (Long) Objects.requireNonNull(state)[i]);
        mergeWords(group, more);
    }

    @Override
    Object[] get(int group) {
        return NumberCombiner.boxed(words, group * width, width);
    }

    @Override
    final Optional<String> stateDescriptor() {
        return Optional.of(TupleCodec.descriptor(Object[].class, Collections.nCopies(width, EncodedLongs.DESCRIPTOR)));
    }

    @Override
    final void store(int first, Batch into) {
        for (int i = 0; i < width; i++) {
            long[] column = into.column(i).open(into.size());
            for (int row = 0; row < into.size(); row++) {
                column[row] = words[(first + row) * width + i];
            }
        }
    }

    @Override
    final void mergeAll(int[] groups, Batch states) {
        prefetch(groups, states.size());
        long[] more = new long[width];
        for (int row = 0; row < states.size(); row++) {
            for (int i = 0; i < width; i++) {
                more[i] = states.column(i).get(row);
            }
            mergeWords(id(groups[row]), more);
        }
    }

    @Override
    final void prefetch(int[] groups, int count) {
        if (words.length > ObjectSlots.FEW * width) {
            touched = touch(words, width, groups, count);
        }
    }

    private static long touch(long[] words, int width, int[] groups, int count) {
        long all = 0;
        for (int row = 0; row < count; row++) {
            int first = id(groups[row]) * width;
            all += words[first] + words[first + width - 1];
        }
        return all;
    }

    @Override
    final void resize(int groups) {
        words = Arrays.copyOf(words, Math.multiplyExact(groups, width));
    }

    @Override
    final long groupBytes() {
        return (long) width * Long.BYTES;
    }
}
