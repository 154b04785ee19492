package io.evenkeel.internal.exec.window;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.CombinerInputs;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import java.io.Serializable;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A window function as plans hold it. Immutable. */
public sealed interface WindowCall extends Serializable {
    String describe();

    /** Returns whether the result of a row may change if peers, the rows with equal sort keys, change places. */
    boolean dependsOnOrderOfPeers();

    /** Returns whether peers get different results because of their positions. */
    default boolean countsRows() {
        return dependsOnOrderOfPeers();
    }

    /** Returns the parts of a row that it reads, apart from the sort key. */
    default PartsRead partsRead() {
        return PartsRead.NOTHING;
    }

    /** Returns whether it uses the sort keys of rows, and not only their positions. */
    default boolean readsSortKeys() {
        return !countsRows();
    }

    /** Returns whether results may be computed ahead of their use, and more than once. */
    default boolean isPure() {
        return true;
    }

    /** Returns about how many rows before or after the current one it reads one by one. */
    default long reach() {
        return 0;
    }

    /** The functions of a row's position. */
    enum Ranking implements WindowCall {
        ROW_NUMBER,
        RANK,
        DENSE_RANK,
        PERCENT_RANK,
        CUME_DIST;

        @Override
        public String describe() {
            return name().toLowerCase(Locale.ROOT);
        }

        @Override
        public boolean dependsOnOrderOfPeers() {
            return this == ROW_NUMBER;
        }
    }

    /** The number of a row's bucket, from 1. */
    record Ntile(int buckets) implements WindowCall {
        @Override
        public String describe() {
            return "ntile(" + buckets + ")";
        }

        @Override
        public boolean dependsOnOrderOfPeers() {
            return true;
        }
    }

    /** A field of the row that is {@code offset} positions later, or {@code fallback} if there is no such row. */
    record Shift(
            SerializableFunction<Object, Object> field,
            long offset,
            @Nullable Object fallback) implements WindowCall {
        @Override
        public String describe() {
            return (offset < 0 ? "lag(" : "lead(") + Math.abs(offset) + ")";
        }

        @Override
        public boolean dependsOnOrderOfPeers() {
            return true;
        }

        @Override
        public PartsRead partsRead() {
            return FunctionReads.of(field).read(PartsRead.ALL);
        }

        @Override
        public long reach() {
            return Math.abs(offset);
        }
    }

    /** The time at which a row's session starts. The sort key is an {@link Instant}. */
    record SessionStart(Duration gap) implements WindowCall {
        @Override
        public String describe() {
            return "session start";
        }

        @Override
        public boolean dependsOnOrderOfPeers() {
            return false;
        }
    }

    /**
     * An aggregate function of the rows in a frame.
     *
     * @param isFinishPure whether {@code finish} is known to leave its state unchanged
     * @param empty returns the result for a frame without rows
     */
    record Aggregation(
            SerializableFunction<Object, Object> input,
            Combiner<Object, Object> combiner,
            SerializableFunction<Object, Object> finish,
            StateKind stateKind,
            boolean isCombinerPure,
            boolean isFinishPure,
            SerializableSupplier<?> empty,
            FrameBound start,
            FrameBound end)
            implements WindowCall {
        /** Returns the same aggregation of another input. */
        public Aggregation withInput(SerializableFunction<Object, Object> other) {
            return new Aggregation(other, combiner, finish, stateKind, isCombinerPure, isFinishPure, empty, start, end);
        }

        @Override
        public String describe() {
            return "aggregate " + combiner.describe() + " (" + start.describe() + " to " + end.describe() + ")";
        }

        /**
         * An aggregator such as {@code first} sees the order, and so does the rounding of doubles. The whole partition is
         * aggregated like a group.
         */
        @Override
        public boolean dependsOnOrderOfPeers() {
            return !isOfWholePartition() && (countsRows() || !combiner.isExactlyCommutative());
        }

        @Override
        public boolean countsRows() {
            return start instanceof FrameBound.Position || end instanceof FrameBound.Position;
        }

        @Override
        public boolean readsSortKeys() {
            return !(isPositional(start) && isPositional(end));
        }

        private static boolean isPositional(FrameBound bound) {
            return bound instanceof FrameBound.Position || bound instanceof FrameBound.Unbounded;
        }

        @Override
        public boolean isPure() {
            return isFinishPure && isCombinerPure;
        }

        boolean isOfWholePartition() {
            return start instanceof FrameBound.Unbounded && end instanceof FrameBound.Unbounded;
        }

        /**
         * Returns whether other tasks get the state of a segment with this many rows, and need not read them. That state must
         * not be much larger than that of a frame, so a bounded frame must be able to contain the segment or have a small state.
         */
        boolean summarizes(long rows) {
            if (stateKind.isRemovable()) {
                return false;
            } else if (start instanceof FrameBound.Position first && end instanceof FrameBound.Position last) {
                return rows - 1 <= (double) last.offset() - first.offset();
            }
            return start instanceof FrameBound.Unbounded
                    || end instanceof FrameBound.Unbounded
                    || combiner.hasSmallState();
        }

        /** Returns whether a task needs the value of every row before or after its own. */
        boolean needsAllValues() {
            return stateKind != StateKind.OTHER
                    && (start instanceof FrameBound.Unbounded || end instanceof FrameBound.Unbounded);
        }

        @Override
        public PartsRead partsRead() {
            return CombinerInputs.partsRead(input, combiner);
        }

        @Override
        public long reach() {
            return Math.max(reach(start), reach(end));
        }

        private static long reach(FrameBound bound) {
            if (bound instanceof FrameBound.Position row) {
                return Math.abs(row.offset());
            }
            return bound instanceof FrameBound.Unbounded ? 0 : Long.MAX_VALUE;
        }
    }
}
