package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Samples with replacement: the count of each row is Poisson-distributed with mean {@code fraction}. */
public record ResampleOperator<T>(double fraction, long seed, RowOffsets offsets) implements RandomOperator<T, T> {

    @Override
    public boolean selectsRows() {
        return true;
    }

    @Override
    public String name() {
        return "sample with replacement";
    }

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public boolean isRowByRow() {
        return true;
    }

    @Override
    public RandomOperator<T, T> withUnassignedOffsets() {
        return new ResampleOperator<>(fraction, seed, new RowOffsets());
    }

    @Override
    public Records<T> open(Records<T> input, RowRandom draws) {
        return new Resampled<>(input, draws, fraction, seed);
    }

    private static final class Resampled<T> implements Records<T> {

        private final Records<T> input;
        private final RowRandom draws;
        private final double fraction;
        private final long seed;
        private @Nullable T row;
        private int left;

        Resampled(Records<T> input, RowRandom draws, double fraction, long seed) {
            this.input = input;
            this.draws = draws;
            this.fraction = fraction;
            this.seed = seed;
        }

        /** Knuth's method in steps of a mean at most 16, so that the product does not underflow. */
        private int draw() {
            int drawn = 0;
            for (double mean = fraction; mean > 0; mean -= 16) {
                double limit = Math.exp(-Math.min(mean, 16));
                for (double product = draws.next(seed); product > limit; product *= draws.next(seed)) {
                    drawn++;
                }
            }
            return drawn;
        }

        @Override
        @SuppressWarnings({"unchecked", "NullAway"}) // a copy has the row's user-visible type; rows may be null
        public boolean tryAdvance(Sink<? super T> sink) throws Exception {
            while (left == 0) {
                if (!input.tryAdvance(next -> {
                    left = draw();
                    row = left > 1 ? (T) DetachedRows.detach(next) : next;
                    return true;
                })) {
                    return false;
                }
            }
            left--;
            sink.accept(row);
            return true;
        }

        @Override
        @SuppressWarnings("NullAway") // rows may be null
        public boolean forEachRemaining(Sink<? super T> sink) throws Exception {
            if (!give(sink, row)) {
                return false;
            }
            return input.forEachRemaining(next -> {
                left = draw();
                row = next;
                return give(sink, next);
            });
        }

        private boolean give(Sink<? super T> sink, T next) throws Exception {
            while (left > 0) {
                left--;
                if (!sink.accept(next)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public void close() throws IOException {
            left = 0;
            input.close();
        }
    }
}
