package io.evenkeel.internal.exec.aggregate;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the row that a {@link Selection.Proven} function compares a later row of a group with. It is decoded from the
 * stored rows for each batch, so a group with a single row never has an object. Confined to the task's thread.
 */
final class StoredRivals {
    private final GroupRows stored;
    private final BatchDecoder decoder = new BatchDecoder();

    /** The number of rows so far whose group was in an earlier batch. */
    private long repeats;

    /** The best row so far of the groups that have had a repeated row in the current batch, or were stored before it. */
    private final Map<Integer, @Nullable Object> best = new HashMap<>();

    private IntFunction<@Nullable Object> current = position -> null;
    private int firstNew;

    /** The position of the first row of each group from {@link #firstNew} on. */
    private int[] firstRows = {};

    StoredRivals(GroupRows stored) {
        this.stored = stored;
    }

    /**
     * Prepares a batch. Returns false if groups repeat so often, or their rows are so large, that it is cheaper to keep
     * an object for each.
     *
     * @param rows creates the row at a position
     * @param groups as {@link GroupedAccumulator#addAll} takes them
     */
    boolean load(IntFunction<@Nullable Object> rows, int[] positions, int[] groups, int count) {
        current = rows;
        firstNew = stored.groups();
        firstRows = firstRows.length < count ? new int[count] : firstRows;
        int[] repeated = new int[count];
        int found = 0;
        for (int row = 0; row < count; row++) {
            if (groups[row] < 0) {
                firstRows[~groups[row] - firstNew] = positions[row];
            } else if (groups[row] < firstNew) {
                repeated[found++] = groups[row];
            }
        }
        repeats += found;
        best.clear();
        if (found == 0) {
            return true;
        } else if (repeats > firstNew || found > stored.rowsAtATime()) {
            return false;
        }
        IntFunction<@Nullable Object> decoded = decoder.of(stored.pick(repeated, found));
        for (int i = 0; i < found; i++) {
            best.put(repeated[i], decoded.apply(i));
        }
        return true;
    }

    /** Returns whether the row at a position replaces that of its group, and then remembers it. */
    @SuppressWarnings("NullAway") // rows may be null
    boolean wins(Selection selection, int group, int position) throws Exception {
        if (group < 0) {
            return true;
        }
        Object rival = best.containsKey(group) ? best.get(group) : current.apply(firstRows[group - firstNew]);
        Object candidate = current.apply(position);
        boolean wins = selection.replaces(candidate, rival);
        best.put(group, wins ? candidate : rival);
        return wins;
    }
}
