package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.record.Pair;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates a frame whose ends only move forwards, with an amortised constant number of combiner calls per row. The
 * combiner needs no inverse, and sees the rows in their order. Confined to the task's thread.
 */
final class FrameAggregate {
    /*
     * This is the two-stacks queue, with a front stack of two levels so that a frame may exceed memory:
     *
     *     | rows             | blocks                | back          |
     *     start              rowsEnd                 backStart       end
     *
     * Rows that enter are added to the one state `back`. When the start passes backStart, the back becomes a block. A block
     * has the state of all rows from its start to backStart. When the start moves into a block, the block is read again and
     * divided: its first BLOCK_ROWS rows each get the state of the rows from there to rowsEnd, and the others form smaller
     * blocks. A frame of n rows so takes BLOCK_ROWS + n / BLOCK_ROWS states, and a running frame takes one.
     *
     * A whole segment of a split key is not read if its summary has its state.
     */

    private static final int BLOCK_ROWS = 1024;

    /** The state of no rows. A combiner's state may be null. */
    private static final Object NONE = new Object();

    private record Block(long start, long end, Object state) {}

    private final WindowPartition partition;
    private final WindowCall.Aggregation call;
    private final int callNumber;
    private final Combiner<Object, Object> combiner;
    private final RowCursor entering;

    private Object back = NONE;
    private long backStart;
    private long end;

    /** Null until the start moves. */
    private @Nullable Front front;

    private long resultStart = -1;
    private @Nullable Object result;

    FrameAggregate(WindowPartition partition, WindowCall.Aggregation call, int callNumber) {
        this.partition = partition;
        this.call = call;
        this.callNumber = callNumber;
        this.combiner = call.combiner();
        this.entering = partition.cursor();
    }

    /** Returns the result for the rows in {@code [from, to)}, as an object that the caller owns. */
    @Nullable
    Object of(long from, long to) throws Exception {
        if (from >= to) {
            return ValueCopier.copy(call.empty().get());
        } else if (from != resultStart || to != end) {
            moveTo(from, to);
            resultStart = from;
            result = call.finish().apply(state(from));
        }
        return result == null ? null : ValueCopier.copy(result);
    }

    /** Returns the state of all rows of a segment in a pair, because a state may be null. */
    Object summarize() throws Exception {
        return Pair.of(true, add(NONE, entering, 0, partition.count()));
    }

    private void moveTo(long from, long to) throws Exception {
        if (from >= end) {
            back = NONE;
            backStart = from;
            end = from;
        }
        back = add(back, entering, end, to);
        end = to;
        if (from > backStart) {
            front = front == null ? new Front() : front;
            front.reset(new Block(backStart, end, back));
            back = NONE;
            backStart = end;
        }
    }

    private Object state(long from) throws Exception {
        if (from == backStart) {
            return call.isFinishPure() ? back : ValueCopier.copy(back);
        }
        return merge(Objects.requireNonNull(front).state(from), back);
    }

    /** Adds the rows in {@code [from, to)} to a state, which may be modified. */
    @SuppressWarnings("NullAway") // states may be null
    private Object add(Object state, RowCursor rows, long from, long to) throws Exception {
        Object sum = state;
        long position = from;
        while (position < to) {
            Segment segment = partition.segmentAt(position);
            if (segment != null
                    && segment.start() == position
                    && segment.end() <= to
                    && segment.states().get(callNumber) instanceof Pair<?, ?> summary) {
                sum = merge(sum, summary.value());
                position = segment.end();
            } else {
                for (long last = segment == null ? to : Math.min(to, segment.end()); position < last; position++) {
                    Object input = input(rows, position);
                    sum = isNone(sum) ? combiner.create(input) : combiner.add(sum, input);
                }
            }
        }
        return sum;
    }

    @SuppressWarnings("NullAway") // rows may be null
    private Object input(RowCursor rows, long position) throws Exception {
        return call.input().apply(rows.row(position));
    }

    /** Merges a copy of {@code second} into {@code first}. The result may contain parts of either and is modified later. */
    private Object merge(Object first, Object second) throws Exception {
        if (isNone(second)) {
            return first;
        }
        return isNone(first) ? ValueCopier.copy(second) : combiner.merge(first, ValueCopier.copy(second));
    }

    @SuppressWarnings("ReferenceEquality") // a sentinel
    private static boolean isNone(Object state) {
        return state == NONE;
    }

    /** The rows before {@link #backStart}. */
    private final class Front {
        private final RowCursor blockRows = partition.cursor();
        private final RowCursor singleRows = partition.cursor();
        private final Deque<Block> blocks = new ArrayDeque<>();
        private final List<Object> rows = new ArrayList<>();
        private long rowsEnd;

        void reset(Block all) {
            blocks.clear();
            blocks.push(all);
            rowsEnd = 0;
        }

        /** Returns a new state of the rows from a position on. */
        Object state(long from) throws Exception {
            if (from >= rowsEnd) {
                while (blocks.element().end() <= from) {
                    blocks.pop();
                }
                if (blocks.element().start() < from) {
                    divide(from, blocks.pop().end());
                }
            }
            Object ofRows = from < rowsEnd ? rows.get(rows.size() - (int) (rowsEnd - from)) : NONE;
            return merge(merge(NONE, ofRows), stateOfBlocks());
        }

        private Object stateOfBlocks() {
            return blocks.isEmpty() ? NONE : blocks.element().state();
        }

        private void divide(long from, long to) throws Exception {
            rowsEnd = blockEnd(from, to, false);
            rows.clear();
            for (long position = from; position < rowsEnd; position++) {
                rows.add(combiner.create(input(singleRows, position)));
            }
            for (int i = rows.size() - 2; i >= 0; i--) {
                rows.set(i, merge(rows.get(i), rows.get(i + 1)));
            }
            List<Block> parts = new ArrayList<>();
            for (long start = rowsEnd; start < to; ) {
                long blockEnd = blockEnd(start, to, true);
                parts.add(new Block(start, blockEnd, add(NONE, blockRows, start, blockEnd)));
                start = blockEnd;
            }
            for (int i = parts.size() - 1; i >= 0; i--) {
                Block part = parts.get(i);
                blocks.push(new Block(part.start(), part.end(), merge(part.state(), stateOfBlocks())));
            }
        }

        private long blockEnd(long start, long limit, boolean mayBeSegment) {
            Segment segment = partition.segmentAt(start);
            if (segment != null && mayBeSegment && segment.start() == start && segment.end() <= limit) {
                return segment.end();
            }
            return Math.min(start + BLOCK_ROWS, segment == null ? limit : Math.min(limit, segment.end()));
        }
    }
}
