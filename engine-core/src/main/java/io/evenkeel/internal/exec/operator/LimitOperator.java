package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.RowWiseSink;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the first rows of a partition, and stops reading it. Immutable.
 *
 * @param isFinal whether the partition holds all rows; otherwise a final limit follows, so that the input may be
 *     partitioned in any way
 */
public record LimitOperator<T>(long count, boolean isFinal) implements Operator<T, T> {

    @Override
    public String name() {
        return (isFinal ? "limit " : "local limit ") + count;
    }

    @Override
    public boolean seesPartitions() {
        return isFinal;
    }

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public boolean forwardsRows() {
        return true;
    }

    @Override
    public Records<T> open(Records<T> input, TaskContext context) {
        return new Limited<>(input, count);
    }

    private static final class Limited<T> implements Records<T> {

        private final Records<T> input;
        private long remaining;
        private boolean wantsMore;

        Limited(Records<T> input, long count) {
            this.input = input;
            this.remaining = count;
        }

        @Override
        public boolean tryAdvance(Sink<? super T> sink) throws Exception {
            return remaining > 0
                    && input.tryAdvance(row -> {
                        remaining--;
                        return sink.accept(row);
                    });
        }

        @Override
        public boolean forEachRemaining(Sink<? super T> sink) throws Exception {
            wantsMore = true;
            if (remaining > 0) {
                Sink<T> counting = row -> {
                    remaining--;
                    wantsMore = sink.accept(row);
                    return wantsMore && remaining > 0;
                };
                ColumnSink singleRows = RowWiseSink.before(counting, sink);
                input.forEachRemaining(
                        remaining > Batch.MAX_ROWS && sink instanceof ColumnSink columns
                                ? new WholeBatches(singleRows, columns)
                                : singleRows);
            }
            return wantsMore;
        }

        @Override
        public void close() throws IOException {
            input.close();
        }

        /** Passes on the batches that are below the limit and have no pending filters. */
        private final class WholeBatches implements ColumnSink {
            private final ColumnSink singleRows;
            private final ColumnSink next;

            WholeBatches(ColumnSink singleRows, ColumnSink next) {
                this.singleRows = singleRows;
                this.next = next;
            }

            @Override
            public boolean accept(Object row) throws Exception {
                return singleRows.accept(row);
            }

            @Override
            public int acceptAll(ColumnRows rows) throws Exception {
                if (!rows.steps().isEmpty() || rows.size() >= remaining) {
                    return singleRows.acceptAll(rows);
                }
                int taken = next.acceptAll(rows);
                wantsMore = taken >= 0;
                remaining -= wantsMore ? taken : ~taken;
                return taken;
            }

            @Override
            public @Nullable BitSet componentsRead(ComponentReads reads) {
                return next.componentsRead(reads);
            }

            @Override
            public PartsRead partsRead() {
                return next.partsRead();
            }
        }
    }
}
