package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.EncodedLongs;
import io.evenkeel.internal.codec.TupleCodec;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import java.util.Arrays;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Three adjacent longs per group. They start as 0, which is the state of a group without values. */
abstract class GroupedWords extends GroupedAccumulator<Object, Object[]> {

    static final int WIDTH = 3;

    long[] words = {};

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private long touched;

    /** Merges the words of a partial state into a group. */
    abstract void mergeWords(int group, long count, long second, long third);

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
        Arrays.fill(words, group * WIDTH, (group + 1) * WIDTH, 0);
    }

    @Override
    void merge(int group, Object @Nullable [] state) {
        Objects.requireNonNull(state);
        mergeWords(group, (Long) state[0], (Long) state[1], (Long) state[2]);
    }

    @Override
    Object[] get(int group) {
        return NumberCombiner.boxed(words, group * WIDTH);
    }

    @Override
    final Optional<String> stateDescriptor() {
        return Optional.of(TupleCodec.descriptor(Object[].class, Collections.nCopies(WIDTH, EncodedLongs.DESCRIPTOR)));
    }

    @Override
    final void store(int first, Batch into) {
        for (int i = 0; i < WIDTH; i++) {
            long[] column = into.column(i).open(into.size());
            for (int row = 0; row < into.size(); row++) {
                column[row] = words[(first + row) * WIDTH + i];
            }
        }
    }

    @Override
    final void mergeAll(int[] groups, Batch states) {
        int size = states.size();
        prefetch(groups, size);
        long[] counts = states.column(0).words(size);
        long[] seconds = states.column(1).words(size);
        long[] thirds = states.column(2).words(size);
        for (int row = 0; row < size; row++) {
            mergeWords(id(groups[row]), counts[row], seconds[row], thirds[row]);
        }
    }

    @Override
    final void prefetch(int[] groups, int count) {
        if (words.length > CACHED_GROUPS * WIDTH) {
            touched = prefetchRows(words, WIDTH, groups, count);
        }
    }

    @Override
    final void release(SpareArrays arrays) {
        words = arrays.resize(words, 0);
    }

    @Override
    final void resize(int groups, SpareArrays arrays) {
        words = arrays.resize(words, Math.multiplyExact(groups, WIDTH));
    }

    @Override
    final long groupBytes() {
        return (long) WIDTH * Long.BYTES;
    }
}
