package io.evenkeel.perf.workload;

import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.sumDouble;
import static io.evenkeel.aggregate.FieldAggregators.sumLong;
import static io.evenkeel.dataset.Frame.CURRENT_ROW;
import static io.evenkeel.dataset.Frame.UNBOUNDED_PRECEDING;
import static io.evenkeel.dataset.Frame.rowsBetween;
import static io.evenkeel.dataset.WindowFunctions.over;
import static io.evenkeel.dataset.WindowFunctions.rank;
import static io.evenkeel.sort.Ordering.ascending;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.perf.workload.TpchComparison.Forms;
import io.evenkeel.perf.workload.TpchTables.Lineitem;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** Tasks of the cookbook on the line items of TPC-H, each written with keyed datasets and with fields. Stateless. */
final class CookbookComparison {

    private static final List<String> MODES = List.of("AIR", "FOB", "MAIL", "RAIL", "REG AIR", "SHIP", "TRUCK");

    record Numbered(int orderkey, long value) {}

    private CookbookComparison() {}

    /** @param rows the same line items with a schema */
    @SuppressWarnings("NullAway") // a key may be null
    static List<Forms> tasks(Dataset<Lineitem> lines, Dataset<Row> rows) {
        return List.of(
                new Forms(
                        "rank",
                        () -> checksum(rankByHand(lines)),
                        () -> checksum(lines.window(Lineitem::partkey, ascending(Lineitem::shipdate))
                                .select(rank(), (line, rank) -> new Numbered(line.orderkey(), rank)))),
                new Forms(
                        "total",
                        () -> checksum(totalByHand(lines)),
                        () -> checksum(lines.window(Lineitem::partkey, ascending(Lineitem::shipdate))
                                .select(
                                        over(
                                                sumLong(Lineitem::linenumber),
                                                rowsBetween(UNBOUNDED_PRECEDING, CURRENT_ROW)),
                                        (line, total) -> new Numbered(line.orderkey(), total)))),
                new Forms(
                        "pivot",
                        () -> pivotByHand(lines).collect(),
                        () -> lines.pivot(Lineitem::suppkey, Lineitem::shipmode, MODES, sumDouble(Lineitem::quantity))
                                .collect()),
                new Forms(
                        "rows",
                        () -> lines.keyBy(Lineitem::shipmode)
                                .aggregate(Aggregators.sumDouble(Lineitem::quantity))
                                .collect(),
                        () -> rows.aggregateBy(
                                        key(row -> row.getString("shipmode")),
                                        sumDouble(row -> row.getDouble("quantity")),
                                        Pair::of)
                                .collect()));
    }

    private static Object checksum(Dataset<Numbered> rows) {
        return rows.summarize(Aggregators.sumLong(row -> row.value() * row.orderkey()));
    }

    private static Dataset<Numbered> rankByHand(Dataset<Lineitem> lines) {
        return lines.keyBy(Lineitem::partkey).sortedGroups(Lineitem::shipdate).flatMap(group -> {
            List<Numbered> ranked = new ArrayList<>();
            LocalDate previous = null;
            long rank = 0;
            for (Lineitem line : group.value()) {
                rank = line.shipdate().equals(previous) ? rank : ranked.size() + 1;
                previous = line.shipdate();
                ranked.add(new Numbered(line.orderkey(), rank));
            }
            return ranked;
        });
    }

    private static Dataset<Numbered> totalByHand(Dataset<Lineitem> lines) {
        return lines.keyBy(Lineitem::partkey).sortedGroups(Lineitem::shipdate).flatMap(group -> {
            List<Numbered> totals = new ArrayList<>();
            long total = 0;
            for (Lineitem line : group.value()) {
                total += line.linenumber();
                totals.add(new Numbered(line.orderkey(), total));
            }
            return totals;
        });
    }

    private static Dataset<Pair<Integer, double[]>> pivotByHand(Dataset<Lineitem> lines) {
        return lines.keyBy(line -> Pair.of(line.suppkey(), line.shipmode()))
                .aggregate(Aggregators.sumDouble(Lineitem::quantity))
                .groupBy(cell -> cell.key().key())
                .mapValues(cells -> {
                    double[] sums = new double[MODES.size()];
                    cells.forEach(cell -> sums[MODES.indexOf(cell.key().value())] = cell.value());
                    return sums;
                });
    }
}
