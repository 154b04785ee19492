package io.evenkeel.internal.skew.strategy;

import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.internal.plan.JoinType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Splits the keys of a join into cells and assigns these to reducers: the largest first, each key's cells to the least
 * loaded reducers (list scheduling, Graham 1969).
 *
 * <p>So no two reducers ever differ by more than the largest cell: before a key is assigned they don't, those that get
 * a cell had the least load, and cells become no larger. The heaviest one is at most that much above an even share, and
 * a cell is a quarter of a share, unless the key may not be split so finely. Keys that were not counted add to that,
 * and are placed by their hash.
 *
 * <p>Stateless.
 */
final class CellPlacement {

    private static final int CELLS_PER_SHARE = 4;

    private CellPlacement() {}

    private record Cut(long hash, Grid grid, double work) {}

    private record Load(int reducer, double work) {}

    /**
     * Returns the grid of each key.
     *
     * @param keys the counts, by hash
     * @param share the work of a reducer under perfect balance
     * @param mostCells the maximum number of cells per key
     */
    static Map<Long, Grid> place(JoinType type, Map<Long, KeyCounts> keys, double share, int reducers, int mostCells) {
        List<Cut> cuts = new ArrayList<>();
        keys.forEach((hash, counts) -> {
            Grid grid = cut(type, counts, share, Math.min(reducers, mostCells));
            cuts.add(new Cut(hash, grid, counts.work(type, grid)));
        });
        cuts.sort(Comparator.comparingDouble(Cut::work).reversed().thenComparingLong(Cut::hash));
        PriorityQueue<Load> leastFirst =
                new PriorityQueue<>(Comparator.comparingDouble(Load::work).thenComparingInt(Load::reducer));
        for (int reducer = 0; reducer < reducers; reducer++) {
            leastFirst.add(new Load(reducer, 0));
        }
        Map<Long, Grid> placed = new HashMap<>();
        for (Cut cut : cuts) {
            List<Integer> chosen = new ArrayList<>();
            List<Load> grown = new ArrayList<>();
            for (int cell = 0; cell < cut.grid().cells(); cell++) {
                Load least = leastFirst.remove();
                chosen.add(least.reducer());
                grown.add(new Load(least.reducer(), least.work() + cut.work()));
            }
            leastFirst.addAll(grown);
            placed.put(cut.hash(), cut.grid().to(chosen));
        }
        return placed;
    }

    /**
     * Returns a grid with enough cells that each has a quarter of a share, laid out so that the fewest rows are copied.
     */
    private static Grid cut(JoinType type, KeyCounts counts, double share, int mostCells) {
        boolean copiesLeft = Legality.mayReplicate(type, Side.LEFT);
        boolean copiesRight = Legality.mayReplicate(type, Side.RIGHT);
        double spread = (copiesRight ? counts.left() : 1) * (copiesLeft ? counts.right() : 1);
        int cells = (int) Math.max(
                1, Math.min(Math.min(mostCells, spread), Math.ceil(CELLS_PER_SHARE * counts.work(type) / share)));
        Grid best = Grid.WHOLE;
        double fewestCopies = Double.MAX_VALUE;
        for (int columns = 1; columns <= (copiesLeft ? cells : 1); columns++) {
            int lines = (cells + columns - 1) / columns;
            double copies = counts.left() * columns + counts.right() * lines;
            if (lines * columns <= mostCells && (lines == 1 || copiesRight) && copies < fewestCopies) {
                best = new Grid(lines, columns);
                fewestCopies = copies;
            }
        }
        return best;
    }
}
