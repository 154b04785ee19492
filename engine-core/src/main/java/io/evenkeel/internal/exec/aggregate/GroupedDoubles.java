package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.TupleCodec;
import io.evenkeel.internal.vector.Batch;
import java.util.Arrays;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A fixed number of adjacent doubles per group. They start as -0.0, the identity of addition. */
abstract class GroupedDoubles<V> extends GroupedAccumulator<V, double[]> {
    final int width;
    double[] combined = {};
    long touched; // keeps the JIT from removing the reads of prefetch

    GroupedDoubles(int width) {
        this.width = width;
    }

    @Override
    final void prefetch(int[] groups, int count) {
        for (int row = 0; row < count && combined.length > ObjectSlots.FEW; row++) {
            touched += Double.doubleToRawLongBits(combined[id(groups[row]) * width]);
        }
    }

    @Override
    final void put(int group, double @Nullable [] of) {
        System.arraycopy(Objects.requireNonNull(of), 0, combined, group * width, width);
    }

    @Override
    abstract void merge(int group, double @Nullable [] more);

    @Override
    final double[] get(int group) {
        return Arrays.copyOfRange(combined, group * width, (group + 1) * width);
    }

    @Override
    final Optional<String> stateDescriptor() {
        return Optional.of(TupleCodec.descriptor(double[].class, Collections.nCopies(width, "double")));
    }

    @Override
    final void store(int first, Batch into) {
        for (int i = 0; i < width; i++) {
            store(first * width + i, into.size(), into.column(i).open(into.size()));
        }
    }

    private void store(int from, int rows, long[] into) {
        for (int row = 0; row < rows; row++) {
            into[row] = Double.doubleToRawLongBits(combined[from + row * width]);
        }
    }

    @Override
    void mergeAll(int[] groups, Batch rows) {
        double[] more = new double[width];
        for (int row = 0; row < rows.size(); row++) {
            for (int i = 0; i < more.length; i++) {
                more[i] = Double.longBitsToDouble(rows.column(i).get(row));
            }
            if (groups[row] < 0) {
                put(~groups[row], more);
            } else {
                merge(groups[row], more);
            }
        }
    }

    @Override
    final void resize(int groups) {
        int before = combined.length;
        combined = Arrays.copyOf(combined, Math.multiplyExact(groups, width));
        Arrays.fill(combined, before, combined.length, -0.0);
    }

    @Override
    final long groupBytes() {
        return (long) width * Double.BYTES;
    }
}
