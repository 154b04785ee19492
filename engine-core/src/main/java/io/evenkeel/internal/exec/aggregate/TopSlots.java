package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.exec.project.ColumnRows;
import java.util.Arrays;

/**
 * Ranks the rows of each group by their {@link ComparedFields}, and gives the largest ones a slot. The slots of a group are a
 * linked list that starts at the smallest row, which alone rejects most rows. Of equal rows the earlier one is larger. Slots
 * are numbered densely, so a group takes memory only for the rows that it has. Confined to the task's thread.
 */
final class TopSlots {
    /** A row may be compared with all others of its group. */
    static final int MAX_COUNT = 100;

    private static final int NONE = -1;

    private final int count;
    private final ComparedFields fields;

    /** For each group the slot of its smallest row, and the number of its slots. */
    private int[] heads = {};

    private int groups;

    /** For each slot that of the next larger row, or {@link #NONE}. */
    private int[] larger = {};

    private int used;

    /** The first slots of the groups of the current rows. */
    private int[] rivals = {};

    /** @param count the most slots of a group */
    TopSlots(int count, ComparedFields fields) {
        this.count = count;
        this.fields = fields;
    }

    /** Works like {@link ComparedFields#load}. */
    boolean load(ColumnRows rows, int[] positions, int size) {
        return fields.load(rows, positions, size);
    }

    /**
     * Adds the loaded rows, and returns how many got a slot. A later one may have taken the slot of an earlier one.
     *
     * @param ids the groups of the rows, or their complements
     * @param winners receives the positions of those rows; it may be {@code positions}
     * @param targets receives their slots
     */
    int add(int[] positions, int[] ids, int size, int[] winners, int[] targets) {
        reserve(size);
        if (used > GroupedAccumulator.CACHED_GROUPS) {
            prefetch(ids, size);
        }
        int found = 0;
        for (int row = 0; row < size; row++) {
            int group = GroupedAccumulator.id(ids[row]);
            if (size(group) < count || fields.replaces(row, heads[2 * group])) {
                targets[found] = insert(group, row);
                winners[found++] = positions[row];
            }
        }
        return found;
    }

    private void reserve(int rows) {
        int needed = (int) Math.min((long) used + rows, (long) count * (heads.length / 2));
        if (needed > larger.length) {
            larger = Arrays.copyOf(larger, Math.max(needed, 2 * larger.length));
            fields.resize(larger.length);
        }
    }

    private void prefetch(int[] ids, int size) {
        rivals = rivals.length < size ? new int[size] : rivals;
        for (int row = 0; row < size; row++) {
            rivals[row] = heads[2 * GroupedAccumulator.id(ids[row])];
        }
        fields.prefetch(rivals, size);
    }

    /** Links a row into its group, in place of the smallest one if that is full, and returns its slot. */
    private int insert(int group, int row) {
        int slot;
        int next = size(group) == 0 ? NONE : heads[2 * group];
        if (size(group) == count) {
            slot = next;
            next = larger[slot];
        } else {
            slot = used++;
            heads[2 * group + 1]++;
            groups = Math.max(groups, group + 1);
        }
        heads[2 * group] = next;
        int previous = NONE;
        for (; next != NONE && fields.replaces(row, next); next = larger[next]) {
            previous = next;
        }
        larger[slot] = next;
        if (previous == NONE) {
            heads[2 * group] = slot;
        } else {
            larger[previous] = slot;
        }
        fields.set(slot, row);
        return slot;
    }

    /** Writes the slots of a group to an array from an index on, the largest row first, and returns their number. */
    int list(int group, int[] into, int from) {
        for (int rank = size(group) - 1, slot = heads[2 * group]; rank >= 0; rank--, slot = larger[slot]) {
            into[from + rank] = slot;
        }
        return size(group);
    }

    /** Returns the most slots of a group. */
    int count() {
        return count;
    }

    /** Returns the number of slots of a group. */
    int size(int group) {
        return heads[2 * group + 1];
    }

    /** Returns the number of groups that have had a row. */
    int groups() {
        return groups;
    }

    /** Returns a bound for the slots. */
    int capacity() {
        return larger.length;
    }

    /** Grows to this many groups. */
    void resize(int capacity) {
        heads = Arrays.copyOf(heads, Math.multiplyExact(2, capacity));
    }

    long groupBytes() {
        return 2L * Integer.BYTES;
    }

    /** Returns the memory of the slots, including an index of their rows. */
    long bytes() {
        return (2L * Integer.BYTES + fields.groupBytes()) * larger.length + fields.stringBytes();
    }
}
