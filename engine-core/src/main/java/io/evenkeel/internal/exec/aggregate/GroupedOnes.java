package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.EncodedLongs;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The states of {@link LongCombiner.Kind#EXISTS}, which need not be stored. Stateless. */
final class GroupedOnes<V> extends GroupedAccumulator<V, Long> {

    @Override
    void create(int group, @Nullable V value) {}

    @Override
    void add(int group, @Nullable V value) {}

    @Override
    void put(int group, @Nullable Long state) {}

    @Override
    void merge(int group, @Nullable Long state) {}

    @Override
    Long get(int group) {
        return 1L;
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) {
        return input + 1;
    }

    @Override
    void resize(int groups, SpareArrays arrays) {}

    @Override
    long groupBytes() {
        return 0;
    }

    @Override
    Optional<String> stateDescriptor() {
        return Optional.of(EncodedLongs.DESCRIPTOR);
    }

    @Override
    void store(int first, Batch into) {
        into.column(0).fill(1);
    }

    @Override
    void mergeAll(int[] groups, Batch states) {}
}
