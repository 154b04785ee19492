package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.operator.RowOffsets.Measure;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.io.IOException;

/**
 * Passes rows on unchanged, and sets the current row's position in the random numbers. Confined to the task's thread.
 *
 * @param partition the partition of the operator that uses the random numbers
 */
public record OffsetOperator<T>(RowOffsets offsets, int partition, RowRandom draws) implements Operator<T, T> {

    @Override
    public String name() {
        return "places";
    }

    @Override
    public boolean isRowByRow() {
        return true;
    }

    @Override
    public Records<T> open(Records<T> input, TaskContext context) {
        return new Positioned<>(input, offsets.of(partition), draws);
    }

    private static final class Positioned<T> implements Records<T> {

        private final Records<T> input;
        private final long before;
        private final Measure measure;
        private final RowRandom draws;
        private long rows;

        Positioned(Records<T> input, RowOffsets.Origin origin, RowRandom draws) {
            this.input = input;
            this.before = origin.before();
            this.measure = origin.measure();
            this.draws = draws;
        }

        private long positionOf(T row) {
            if (measure == Measure.KEY) {
                return before + StructuralHash.hash(((Pair<?, ?>) row).key());
            }
            long reported = measure == Measure.PLACE ? input.place() : -1;
            return before + (reported >= 0 ? reported : rows++);
        }

        @Override
        public boolean tryAdvance(Sink<? super T> sink) throws Exception {
            return input.tryAdvance(row -> {
                draws.at(positionOf(row));
                return sink.accept(row);
            });
        }

        @Override
        public boolean forEachRemaining(Sink<? super T> sink) throws Exception {
            return input.forEachRemaining(row -> {
                draws.at(positionOf(row));
                return sink.accept(row);
            });
        }

        @Override
        public long place() {
            return input.place();
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }
}
