package io.evenkeel.internal.skew.strategy;

import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the parts of spread keys so that each goes to its assigned reducer. The reducer follows from the hash of the
 * key and the part number, so numbers are found by trial. Both sides of a join find the same ones. Confined to a task's
 * thread.
 */
final class Places {

    /** The number of tries per reducer; a part that has no matching number by then goes to any reducer. */
    private static final int TRIES = 30;

    private final int reducers;
    private final Map<Long, Numbered> known = new HashMap<>();
    private int[] ofNulls = new int[0];

    /** The numbers of one key's parts. */
    @SuppressWarnings("ArrayRecordComponent") // the array is never modified
    private record Numbered(@Nullable Object key, int[] parts) {}

    Places(int reducers) {
        this.reducers = reducers;
    }

    /** Returns the number of the part that is a cell of a key's grid. */
    int part(@Nullable Object key, long hash, Grid grid, int cell) {
        if (grid.reducers().isEmpty()) {
            return cell;
        }
        Numbered numbered = known.get(hash);
        if (numbered == null) {
            numbered = new Numbered(key, parts(key, grid.reducers(), 0, 1));
            known.put(hash, numbered);
        }
        return StructuralEquality.equals(numbered.key(), key)
                ? numbered.parts()[cell]
                : parts(key, grid.reducers(), 0, 1)[cell];
    }

    /**
     * Returns the number of the part of null keys that goes to a reducer; no other side has it, so that these match
     * nothing.
     */
    int partOfNulls(int reducer, Side side) {
        if (ofNulls.length == 0) {
            ofNulls = parts(null, IntStream.range(0, reducers).boxed().toList(), side == Side.LEFT ? 0 : 1, 2);
        }
        return ofNulls[reducer];
    }

    private int[] parts(@Nullable Object key, List<Integer> wanted, int first, int step) {
        int[] cellOf = new int[reducers];
        Arrays.fill(cellOf, -1);
        for (int cell = 0; cell < wanted.size(); cell++) {
            cellOf[wanted.get(cell)] = cell;
        }
        int[] parts = new int[wanted.size()];
        Arrays.fill(parts, -1);
        int missing = parts.length;
        int number = first;
        for (int tries = TRIES * reducers; missing > 0 && tries > 0; tries--) {
            int reducer = StructuralHash.reducer(StructuralHash.hash(new SaltedKey(key, number)), reducers);
            int cell = cellOf[reducer];
            if (cell >= 0) {
                parts[cell] = number;
                cellOf[reducer] = -1;
                missing--;
            }
            number += step;
        }
        for (int cell = 0; cell < parts.length; cell++) {
            if (parts[cell] < 0) {
                parts[cell] = number;
                number += step;
            }
        }
        return parts;
    }
}
