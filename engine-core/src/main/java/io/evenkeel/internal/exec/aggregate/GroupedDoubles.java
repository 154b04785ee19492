package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.TupleCodec;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import java.util.Arrays;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A fixed number of adjacent doubles per group, which start as -0.0. */
abstract class GroupedDoubles<V> extends GroupedAccumulator<V, double[]> {
    private final int width;
    DoubleStates states = new DoubleStates();
    int offset;

    GroupedDoubles(int width) {
        this.width = width;
        states.reserve(width);
    }

    /** Moves to rows that it shares with others. There must be no groups yet. */
    final void share(DoubleStates common) {
        states = common;
        offset = common.reserve(width);
    }

    /** Returns the index of the first slot of a group. */
    final int at(int group) {
        return group * states.width() + offset;
    }

    @Override
    final void prefetch(int[] groups, int count) {
        states.prefetch(groups, count, offset);
    }

    @Override
    final void put(int group, double @Nullable [] of) {
        System.arraycopy(Objects.requireNonNull(of), 0, states.values, at(group), width);
    }

    @Override
    abstract void merge(int group, double @Nullable [] more);

    @Override
    final double[] get(int group) {
        return Arrays.copyOfRange(states.values, at(group), at(group) + width);
    }

    @Override
    final Optional<String> stateDescriptor() {
        return Optional.of(TupleCodec.descriptor(double[].class, Collections.nCopies(width, "double")));
    }

    @Override
    final void store(int first, Batch into) {
        for (int i = 0; i < width; i++) {
            store(at(first) + i, into.size(), into.column(i).open(into.size()));
        }
    }

    private void store(int from, int rows, long[] into) {
        double[] all = states.values;
        int stride = states.width();
        for (int row = 0; row < rows; row++) {
            into[row] = Double.doubleToRawLongBits(all[from + row * stride]);
        }
    }

    @Override
    void mergeAll(int[] groups, Batch rows) {
        prefetch(groups, rows.size());
        long[][] columns = new long[width][];
        Arrays.setAll(columns, i -> rows.column(i).words(rows.size()));
        double[] more = new double[width];
        for (int row = 0; row < rows.size(); row++) {
            for (int i = 0; i < more.length; i++) {
                more[i] = Double.longBitsToDouble(columns[i][row]);
            }
            if (groups[row] < 0) {
                put(~groups[row], more);
            } else {
                merge(groups[row], more);
            }
        }
    }

    @Override
    final void resize(int groups, SpareArrays arrays) {
        states.resize(groups);
    }

    @Override
    final long groupBytes() {
        return (long) width * Double.BYTES;
    }
}
