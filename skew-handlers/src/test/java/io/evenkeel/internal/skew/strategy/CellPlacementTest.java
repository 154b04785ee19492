package io.evenkeel.internal.skew.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.testing.Seeds;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

/** What is promised of the heaviest reducer, for any keys and any number of reducers. */
final class CellPlacementTest {

    private static final List<JoinType> TYPES =
            List.of(JoinType.INNER, JoinType.LEFT_OUTER, JoinType.RIGHT_OUTER, JoinType.SEMI);

    /** One key of a fifth, five of 8 %, or falling by a power, with one row or as many on the other side. */
    private static Map<Long, KeyCounts> keys(Random random) {
        int kind = random.nextInt(3);
        double power = 0.7 + 1.5 * random.nextDouble();
        boolean isHotOnBothSides = random.nextInt(3) == 0;
        Map<Long, KeyCounts> keys = new HashMap<>();
        for (int key = 1; key <= (kind == 0 ? 1 : kind == 1 ? 5 : 100); key++) {
            double rows = kind == 0 ? 20_000 : kind == 1 ? 8_000 : 50_000 / Math.pow(key, power);
            keys.put(random.nextLong(), new KeyCounts(rows, isHotOnBothSides ? rows / 100 : 1));
        }
        return keys;
    }

    @Test
    void noTwoReducersDifferByMoreThanTheLargestCell() {
        Seeds.each("CellPlacementTest#noTwoReducersDifferByMoreThanTheLargestCell", 500, seed -> {
            Random random = new Random(seed);
            JoinType type = TYPES.get(random.nextInt(TYPES.size()));
            Map<Long, KeyCounts> keys = keys(random);
            int reducers = 1 + random.nextInt(random.nextBoolean() ? 20 : 300);
            int mostCells = random.nextBoolean() ? 100 : 1 + random.nextInt(10);
            double all =
                    keys.values().stream().mapToDouble(key -> key.work(type)).sum() + 100_000;
            double share = all / reducers;
            Map<Long, Grid> placed = CellPlacement.place(type, keys, share, reducers, mostCells);
            assertThat(placed.keySet()).isEqualTo(keys.keySet());
            double[] loads = new double[reducers];
            double largest = 0;
            for (Map.Entry<Long, Grid> key : placed.entrySet()) {
                Grid grid = key.getValue();
                KeyCounts counts = Objects.requireNonNull(keys.get(key.getKey()));
                double cell = counts.work(type, grid);
                assertThat(new HashSet<>(grid.reducers())).hasSize(grid.cells());
                assertThat(grid.cells()).isLessThanOrEqualTo(Math.min(reducers, mostCells));
                assertThat(Legality.mayReplicate(type, Side.RIGHT) || grid.lines() == 1)
                        .isTrue();
                assertThat(Legality.mayReplicate(type, Side.LEFT) || grid.columns() == 1)
                        .isTrue();
                grid.reducers().forEach(reducer -> loads[reducer] += cell);
                largest = Math.max(largest, cell);
                if (type == JoinType.INNER && counts.right() == 1 && mostCells == 100 && reducers <= 100) {
                    assertThat(cell)
                            .as(
                                    "a cell, of which every reducer has one or which is a quarter of a share and its copies")
                            .isLessThanOrEqualTo(
                                    grid.cells() == reducers ? Double.MAX_VALUE : share / 4 + counts.right());
                }
            }
            double most = DoubleStream.of(loads).max().orElseThrow();
            double least = DoubleStream.of(loads).min().orElseThrow();
            assertThat(most - least).isLessThanOrEqualTo(largest * 1.000001);
        });
    }
}
