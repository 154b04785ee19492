package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.hash.RowsByKey;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a join of which one side is in memory: the other one is looked up there as it is read, and is neither kept nor
 * sorted. What only the side in memory has comes at the end. Confined to the task's thread.
 */
final class ProbedRows implements BatchSource {
    private static final int NONE = GroupByHash.NONE;

    private final RowsByKey held;
    private final BatchSource other;
    private final JoinType type;
    private final int heldSide;
    private final Batch joined;

    /** Whether rows of the other side are given that match nothing. */
    private final boolean keepsOther;

    /** Which keys in memory the other side has; null if that makes no difference. */
    private final boolean @Nullable [] matched;

    /** The rows of the other side that are at hand, their groups, the next one, and how many of its matches were given. */
    private @Nullable Batch probes;

    private int[] groups = {};
    private int next;
    private int given;

    /** Which row meets which. */
    private final int[] places = new int[Batch.MOST_ROWS];

    private final int[] met = new int[Batch.MOST_ROWS];

    /** What is due of the rows in memory, once the other side is read. */
    private @Nullable BatchSource rest;

    /** @param sides the pairs of the left side, and of the right one */
    ProbedRows(RowsByKey held, int heldSide, BatchSource other, JoinType type, List<RowType> sides) {
        this.held = held;
        this.heldSide = heldSide;
        this.other = other;
        this.type = type;
        this.keepsOther = keeps(1 - heldSide);
        this.matched = (type.givesPairs() ? keeps(heldSide) : heldSide == 0)
                ? new boolean[held.keys().size() + 1]
                : null;
        RowType left = sides.get(0);
        this.joined = new Batch(
                type.givesPairs()
                        ? RowType.pair(
                                left.parts().get(0),
                                RowType.pair(
                                        RowType.nullable(left.parts().get(1)),
                                        RowType.nullable(sides.get(1).parts().get(1))))
                        : left);
    }

    private boolean keeps(int side) {
        return side == 0 ? type.keepsLeft() : type.keepsRight();
    }

    @Override
    public @Nullable Batch next() throws IOException {
        while (rest == null) {
            Batch rows = probes;
            if (rows == null || next == rows.size()) {
                readOn();
                continue;
            }
            int most = Math.min(held.rowsAtATime(), rows.rowsAtATime());
            int count = type.givesPairs() && (keepsOther || !held.isUnique())
                    ? pairAll(rows.size(), most)
                    : select(Math.min(rows.size(), next + most));
            if (count > 0) {
                return joined(rows, count);
            }
        }
        Batch alone = rest.next();
        if (alone == null || !type.givesPairs()) {
            return alone;
        }
        GroupByHash.ascend(0, alone.size(), places);
        put(alone, heldSide, alone.size());
        joined.values().part(1 - heldSide).blank();
        return joined;
    }

    private void readOn() throws IOException {
        Batch rows = other.next();
        boolean[] marks = matched;
        probes = rows;
        if (rows == null) {
            rest = marks == null ? () -> null : held.pairs(group -> marks[group + 1] != keeps(heldSide));
            return;
        }
        Batch keys = rows.keys();
        groups = groups.length < rows.size() ? new int[rows.size()] : groups;
        held.keys().find(keys, groups);
        if (keys.rowType().kind() == RowType.Kind.NULLABLE && !type.matchesNull()) {
            for (int row = 0; row < rows.size(); row++) {
                groups[row] = keys.column(0).get(row) == 0 ? NONE : groups[row];
            }
        }
        if (marks != null) {
            mark(rows.size(), marks);
        }
        next = !type.givesPairs() && heldSide == 0 ? rows.size() : 0;
    }

    private void mark(int rows, boolean[] marks) {
        for (int row = 0; row < rows; row++) {
            marks[groups[row] + 1] = true;
        }
    }

    /** Takes each row once that has a match, or each that has none. */
    private int select(int end) {
        int withMatch = keepsOther ? 0 : 1;
        int count = 0;
        for (int row = next; row < end; row++) {
            places[count] = row;
            met[count] = groups[row];
            count += (groups[row] >>> (Integer.SIZE - 1)) ^ withMatch;
        }
        next = end;
        return count;
    }

    private int pairAll(int end, int most) {
        int count = 0;
        while (next < end && count < most) {
            int group = groups[next];
            int first = group == NONE ? NONE : held.start(group) + given;
            int left = group != NONE ? held.start(group + 1) - first : keepsOther ? 1 : 0;
            int taken = Math.min(left, most - count);
            for (int i = 0; i < taken; i++) {
                places[count] = next;
                met[count++] = first + i;
            }
            given = taken == left ? 0 : given + taken;
            next += taken == left ? 1 : 0;
        }
        return count;
    }

    private Batch joined(Batch rows, int count) {
        if (!type.givesPairs()) {
            joined.pick(rows, places, 0, count);
            return joined;
        }
        put(rows, 1 - heldSide, count);
        Batch side = joined.values().part(heldSide);
        if (keepsOther) {
            side.pickPresent(held.values(), met, count);
        } else {
            side.column(0).fill(1);
            side.part(0).pick(held.values(), met, 0, count);
        }
        return joined;
    }

    /** Takes keys and values of a side. */
    private void put(Batch pairs, int side, int count) {
        joined.size(count);
        joined.keys().pick(pairs.keys(), places, 0, count);
        Batch values = joined.values().part(side);
        values.column(0).fill(1);
        values.part(0).pick(pairs.values(), places, 0, count);
    }
}
