package io.evenkeel.internal.shuffle;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * About how much each map wrote for one reducer, as {@link ReducerSizes} retains it. Immutable by convention.
 *
 * @param rows the rows by map
 * @param bytes the stored bytes by map
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
public record MapSizes(long[] rows, long[] bytes) {

    /** Returns adjacent spans that cover all maps and have about equal costs. A span may have no rows. */
    public List<MapSpan> spans(int parts, double rowCost, double byteCost) {
        double[] costs = costs(rowCost, byteCost);
        double perPart = Arrays.stream(costs).sum() / parts;
        List<MapSpan> spans = new ArrayList<>();
        double from = 0;
        double before = 0;
        int map = 0;
        for (int part = 1; part < parts; part++) {
            while (map < costs.length && before + costs[map] <= part * perPart) {
                before += costs[map++];
            }
            double to = map == costs.length ? 1 : (map + (part * perPart - before) / costs[map]) / costs.length;
            to = Math.max(from, Math.min(1, to));
            spans.add(new MapSpan(from, to));
            from = to;
        }
        spans.add(new MapSpan(from, 1));
        return spans;
    }

    /** Returns by what factor the most expensive of some parts with equal numbers of rows exceeds their mean. */
    public double skewOfEqualParts(int parts, double rowCost, double byteCost) {
        double[] costs = costs(rowCost, byteCost);
        double rowsPerPart = (double) Arrays.stream(rows).sum() / parts;
        double[] ofParts = new double[parts];
        long before = 0;
        for (int map = 0; map < rows.length; map++) {
            long end = before + rows[map];
            for (int part = (int) (before / rowsPerPart);
                    end > before && part < parts && part * rowsPerPart < end;
                    part++) {
                double shared = Math.min((double) end, (part + 1) * rowsPerPart)
                        - Math.max((double) before, part * rowsPerPart);
                ofParts[part] += costs[map] * shared / rows[map];
            }
            before = end;
        }
        return Arrays.stream(ofParts).max().orElseThrow()
                * parts
                / Math.max(1, Arrays.stream(costs).sum());
    }

    private double[] costs(double rowCost, double byteCost) {
        double[] costs = new double[rows.length];
        Arrays.setAll(costs, map -> rows[map] * rowCost + bytes[map] * byteCost);
        return costs;
    }
}
