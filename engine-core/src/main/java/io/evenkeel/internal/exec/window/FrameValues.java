package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.aggregate.AllNumbers;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.DistinctSet;
import io.evenkeel.internal.exec.aggregate.DistinctValue;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of a frame, for an aggregate whose state holds them all. Merging such states would take as long as the frame
 * is wide, so inputs are added and removed one by one. Confined to the task's thread.
 */
abstract class FrameValues {
    private final WindowCall.Aggregation call;
    private final RowCursor entering;
    private final RowCursor leaving;
    private long start;
    private long end;

    private FrameValues(WindowPartition partition, WindowCall.Aggregation call) {
        this.call = call;
        this.entering = partition.cursor();
        this.leaving = partition.cursor();
    }

    /** Returns the values of a call whose state {@link StateKind#isRemovable}. */
    @SuppressWarnings("unchecked") // the inputs have the user's declared types
    static FrameValues of(WindowPartition partition, WindowCall.Aggregation call) {
        Combiner<?, ?> combiner = call.combiner();
        return combiner instanceof AllNumbers<?> numbers
                ? new Median(partition, call, (AllNumbers<Object>) numbers)
                : new Distinct(partition, call);
    }

    abstract void add(@Nullable Object input) throws Exception;

    abstract void remove(@Nullable Object input) throws Exception;

    /** Returns a small state of the combiner that has the same result as the state of all inputs. */
    abstract Object state();

    /** Returns the result for the rows in {@code [from, to)}. Neither end moves backwards. */
    @SuppressWarnings("NullAway") // rows may be null
    final @Nullable Object result(long from, long to) throws Exception {
        if (from >= to) {
            return ValueCopier.copy(call.empty().get());
        }
        for (; start < Math.min(from, end); start++) {
            remove(call.input().apply(leaving.row(start)));
        }
        start = from;
        for (end = Math.max(end, from); end < to; end++) {
            add(call.input().apply(entering.row(end)));
        }
        return call.finish().apply(state());
    }

    private static <T> void decrement(Map<T, Long> counts, T value) {
        counts.computeIfPresent(value, (unused, count) -> count == 1 ? null : count - 1);
    }

    private static final class Distinct extends FrameValues {
        private final Map<DistinctValue, Long> counts = new HashMap<>();

        private final boolean countsNull;

        Distinct(WindowPartition partition, WindowCall.Aggregation call) {
            super(partition, call);
            this.countsNull = call.stateKind() == StateKind.DISTINCT;
        }

        @Override
        void add(@Nullable Object input) {
            if (input != null || countsNull) {
                counts.merge(new DistinctValue(input == null ? null : ValueCopier.copy(input)), 1L, Long::sum);
            }
        }

        @Override
        void remove(@Nullable Object input) {
            decrement(counts, new DistinctValue(input));
        }

        @Override
        Object state() {
            return DistinctSet.counted(counts.size());
        }
    }

    /** Counts the numbers in a lower and an upper half. */
    private static final class Median extends FrameValues {
        private final AllNumbers<Object> numbers;
        private final TreeMap<Double, Long> lower = new TreeMap<>();
        private final TreeMap<Double, Long> upper = new TreeMap<>();

        /** How many more numbers the lower half has. */
        private long excess;

        Median(WindowPartition partition, WindowCall.Aggregation call, AllNumbers<Object> numbers) {
            super(partition, call);
            this.numbers = numbers;
        }

        @Override
        @SuppressWarnings("NullAway") // inputs may be null
        void add(@Nullable Object input) throws Exception {
            Double number = numbers.number().applyAsDouble(input);
            boolean isLower = upper.isEmpty() || number.compareTo(upper.firstKey()) <= 0;
            (isLower ? lower : upper).merge(number, 1L, Long::sum);
            excess += isLower ? 1 : -1;
        }

        @Override
        @SuppressWarnings("NullAway") // inputs may be null
        void remove(@Nullable Object input) throws Exception {
            Double number = numbers.number().applyAsDouble(input);
            boolean isLower = lower.containsKey(number);
            decrement(isLower ? lower : upper, number);
            excess -= isLower ? 1 : -1;
        }

        @Override
        Object state() {
            for (; excess > 1; excess -= 2) {
                move(lower.lastKey(), lower, upper);
            }
            for (; excess < 0; excess += 2) {
                move(upper.firstKey(), upper, lower);
            }
            return excess == 1
                    ? new double[] {1, lower.lastKey()}
                    : new double[] {2, lower.lastKey(), upper.firstKey()};
        }

        private static void move(Double number, Map<Double, Long> from, Map<Double, Long> to) {
            decrement(from, number);
            to.merge(number, 1L, Long::sum);
        }
    }
}
