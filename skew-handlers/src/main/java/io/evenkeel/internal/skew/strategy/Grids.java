package io.evenkeel.internal.skew.strategy;

import java.io.Serializable;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * The keys that a join spreads, with their grids. Keys are identified by hash: keys that share a hash are spread alike
 * and still joined separately. Immutable.
 */
final class Grids implements Serializable {

    private static final long serialVersionUID = 1;

    private final Grid others;
    private final long[] hashes;
    private final Grid[] grids;

    private Grids(Grid others, Map<Long, Grid> spread) {
        this.others = others;
        TreeMap<Long, Grid> sorted = new TreeMap<>(spread);
        this.hashes = sorted.keySet().stream().mapToLong(Long::longValue).toArray();
        this.grids = sorted.values().toArray(Grid[]::new);
    }

    /** Returns a separate grid for each of some keys. */
    static Grids of(Map<Long, Grid> spread) {
        return new Grids(Grid.WHOLE, spread);
    }

    /** Returns one grid for all keys. */
    static Grids ofAll(Grid grid) {
        return new Grids(grid, Map.of());
    }

    Grid of(long hash) {
        int at = Arrays.binarySearch(hashes, hash);
        return at < 0 ? others : grids[at];
    }

    boolean spreadsAllKeys() {
        return !others.isWhole();
    }

    /** Returns how many keys are named. */
    int size() {
        return hashes.length;
    }

    /** Returns a description of which keys are split, and how finely. */
    String describe() {
        long cut = Arrays.stream(grids).filter(grid -> grid.cells() > 1).count();
        int most = Arrays.stream(grids).mapToInt(Grid::cells).reduce(others.cells(), Math::max);
        return (others.isWhole() ? cut + " hot" : "all") + " keys, up to " + most + " ways";
    }
}
