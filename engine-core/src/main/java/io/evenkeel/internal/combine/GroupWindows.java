package io.evenkeel.internal.combine;

import io.evenkeel.internal.exec.project.FlatObjects;
import io.evenkeel.internal.hash.RowsByKey;
import io.evenkeel.internal.vector.Batch;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Makes the values of groups in memory, which are gone through in some order: some thousand at a time become columns, those of the
 * groups that come next among them. Confined to the task's thread.
 */
final class GroupWindows {

    private final RowsByKey held;
    private final int[] order;
    private final FlatObjects objects;
    private final Batch picked;
    private final int[] places;
    private Window window = new Window(0, 0, place -> null);

    /** The values between two positions among those of all groups. */
    private record Window(int start, int end, IntFunction<@Nullable Object> values) {}

    GroupWindows(RowsByKey held, int[] order, FlatObjects objects) {
        this.held = held;
        this.order = order;
        this.objects = objects;
        this.picked = new Batch(held.values().rowType());
        this.places = new int[held.values().rowsAtATime()];
    }

    /**
     * The values of a group.
     *
     * @param ordinal its place in the order
     * @param first how many values the groups before it have
     */
    Iterator<@Nullable Object> values(int ordinal, int first) {
        int end = first + held.start(order[ordinal] + 1) - held.start(order[ordinal]);
        return new Iterator<>() {
            private Window current = window;
            private int next = first;

            @Override
            public boolean hasNext() {
                return next < end;
            }

            @Override
            public @Nullable Object next() {
                if (next == end) {
                    throw new NoSuchElementException("there are no more values");
                } else if (next < current.start() || next >= current.end()) {
                    current = open(ordinal, next - first, next);
                }
                return current.values().apply(next++ - current.start());
            }
        };
    }

    /** Makes columns of the values from one of a group on. */
    private Window open(int ordinal, int skipped, int position) {
        int count = 0;
        for (int at = ordinal; at < order.length && count < places.length; at++) {
            int start = held.start(order[at]) + (at == ordinal ? skipped : 0);
            int taken = Math.min(held.start(order[at] + 1) - start, places.length - count);
            for (int row = 0; row < taken; row++) {
                places[count++] = start + row;
            }
        }
        picked.pick(held.values(), places, 0, count);
        window = new Window(position, position + count, objects.of(picked));
        return window;
    }
}
