package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.vector.Batch;
import java.util.Arrays;

/** The build positions that some probe rows match, in the order of those rows. Confined to the task's thread. */
final class FoundMatches {

    private final int[] counts = new int[Batch.MAX_ROWS];
    private int[] positions = new int[Batch.MAX_ROWS];
    private int size;

    /** Removes all matches, before those of the probe rows in a range are added. */
    void clear(int from, int to) {
        Arrays.fill(counts, from, to, 0);
        size = 0;
    }

    void add(int row, int position) {
        positions = size == positions.length ? Arrays.copyOf(positions, size + size / 2) : positions;
        positions[size++] = position;
        counts[row]++;
    }

    int size() {
        return size;
    }

    /** Returns the number of matches of a probe row. */
    int count(int row) {
        return counts[row];
    }

    int position(int match) {
        return positions[match];
    }
}
