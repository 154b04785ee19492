package io.evenkeel.perf.workload;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingDouble;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.evenkeel.perf.workload.TpchRows.LargeOrder;
import io.evenkeel.perf.workload.TpchRows.Status;
import io.evenkeel.perf.workload.TpchRows.Totals;
import io.evenkeel.perf.workload.TpchRows.Urgency;
import io.evenkeel.perf.workload.TpchTables.Customer;
import io.evenkeel.perf.workload.TpchTables.Lineitem;
import io.evenkeel.perf.workload.TpchTables.Nation;
import io.evenkeel.perf.workload.TpchTables.Order;
import io.evenkeel.perf.workload.TpchTables.Region;
import io.evenkeel.perf.workload.TpchTables.Supplier;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** W12 with Java's streams: builds maps from one table and probes them while scanning the next. Immutable. */
record TpchStreams(StreamTables tables) {

    Digest run(RunMeter meter) throws Exception {
        Answers answers = new Answers(meter);
        answers.groups("q1", this::pricing, Totals::hash);
        answers.rows("q3", this::unshipped, row -> row);
        answers.groups("q4", this::late, (priority, count) -> Digest.hashOf(priority, count));
        answers.groups("q5", this::local, (nation, revenue) -> Digest.hashOf(nation, revenue));
        answers.rows("q6", () -> List.of(forecast()), revenue -> Digest.hashOf(revenue));
        answers.rows("q10", this::returned, row -> row);
        answers.groups("q12", this::shipping, (mode, urgency) -> Digest.hashOf(mode, urgency.high(), urgency.low()));
        answers.rows("q18", this::large, LargeOrder::hash);
        return answers.digest();
    }

    private Map<Status, Totals> pricing() throws IOException {
        LocalDate last = LocalDate.of(1998, 9, 2);
        return tables.read(
                "lineitem",
                Lineitem::of,
                lines -> lines.filter(line -> !line.shipdate().isAfter(last))
                        .collect(toMap(
                                line -> new Status(line.returnflag(), line.linestatus()), Totals::of, Totals::plus)));
    }

    private List<Long> unshipped() throws IOException {
        LocalDate date = LocalDate.of(1995, 3, 15);
        Set<Integer> builders = tables.read(
                "customer",
                Customer::of,
                customers -> customers
                        .filter(customer -> customer.mktsegment().equals("BUILDING"))
                        .map(Customer::custkey)
                        .collect(toSet()));
        Map<Integer, Order> orders = tables.read(
                "orders",
                Order::of,
                all -> all.filter(order -> order.orderdate().isBefore(date) && builders.contains(order.custkey()))
                        .collect(toMap(Order::orderkey, order -> order)));
        Map<Order, Double> revenue = tables.read(
                "lineitem",
                Lineitem::of,
                lines -> lines.filter(line -> line.shipdate().isAfter(date) && orders.containsKey(line.orderkey()))
                        .collect(groupingBy(line -> orders.get(line.orderkey()), summingDouble(TpchRows::revenue))));
        return largest(revenue, 10).stream()
                .map(row -> Digest.hashOf(
                        row.getKey().orderkey(),
                        row.getValue(),
                        row.getKey().orderdate(),
                        row.getKey().shippriority()))
                .toList();
    }

    private static <K> List<Map.Entry<K, Double>> largest(Map<K, Double> groups, int count) {
        return groups.entrySet().stream()
                .sorted(Map.Entry.<K, Double>comparingByValue().reversed())
                .limit(count)
                .toList();
    }

    private Map<String, Long> late() throws IOException {
        LocalDate first = LocalDate.of(1993, 7, 1);
        Set<Integer> late = tables.read(
                "lineitem",
                Lineitem::of,
                lines -> lines.filter(line -> line.commitdate().isBefore(line.receiptdate()))
                        .map(Lineitem::orderkey)
                        .collect(toSet()));
        return tables.read(
                "orders",
                Order::of,
                orders -> orders.filter(order ->
                                TpchRows.isWithin(order.orderdate(), first, 3) && late.contains(order.orderkey()))
                        .collect(groupingBy(Order::orderpriority, counting())));
    }

    private Map<String, Double> local() throws IOException {
        LocalDate first = LocalDate.of(1994, 1, 1);
        Set<Integer> asia = tables.read(
                "region",
                Region::of,
                regions -> regions.filter(region -> region.name().equals("ASIA"))
                        .map(Region::regionkey)
                        .collect(toSet()));
        Map<Integer, String> nations = tables.read(
                "nation",
                Nation::of,
                all -> all.filter(nation -> asia.contains(nation.regionkey()))
                        .collect(toMap(Nation::nationkey, Nation::name)));
        Map<Integer, Integer> suppliers = nationOf("supplier", Supplier::of, Supplier::suppkey, Supplier::nationkey);
        Map<Integer, Integer> customers = nationOf("customer", Customer::of, Customer::custkey, Customer::nationkey);
        Map<Integer, Integer> orders = tables.read(
                "orders",
                Order::of,
                all -> all.filter(order -> TpchRows.isWithin(order.orderdate(), first, 12))
                        .collect(toMap(Order::orderkey, order -> customers.get(order.custkey()))));
        return tables.read(
                "lineitem",
                Lineitem::of,
                lines -> lines.filter(line -> {
                            Integer nation = orders.get(line.orderkey());
                            return nation != null
                                    && nation.equals(suppliers.get(line.suppkey()))
                                    && nations.containsKey(nation);
                        })
                        .collect(groupingBy(
                                line -> nations.get(suppliers.get(line.suppkey())), summingDouble(TpchRows::revenue))));
    }

    private <R> Map<Integer, Integer> nationOf(
            String table, Function<Fields, R> row, Function<R, Integer> key, Function<R, Integer> nation)
            throws IOException {
        return tables.read(table, row, rows -> rows.collect(toMap(key, nation)));
    }

    private double forecast() throws IOException {
        LocalDate first = LocalDate.of(1994, 1, 1);
        return tables.read(
                "lineitem",
                Lineitem::of,
                lines -> lines.filter(line -> TpchRows.isWithin(line.shipdate(), first, 12)
                                && line.discount() >= 0.05
                                && line.discount() <= 0.07
                                && line.quantity() < 24)
                        .mapToDouble(line -> line.extendedprice() * line.discount())
                        .sum());
    }

    private List<Long> returned() throws IOException {
        LocalDate first = LocalDate.of(1993, 10, 1);
        Map<Integer, Integer> orders = tables.read(
                "orders",
                Order::of,
                all -> all.filter(order -> TpchRows.isWithin(order.orderdate(), first, 3))
                        .collect(toMap(Order::orderkey, Order::custkey)));
        Map<Integer, Double> revenue = tables.read(
                "lineitem",
                Lineitem::of,
                lines -> lines.filter(line -> line.returnflag().equals("R") && orders.containsKey(line.orderkey()))
                        .collect(groupingBy(line -> orders.get(line.orderkey()), summingDouble(TpchRows::revenue))));
        Map<Integer, Double> largest =
                largest(revenue, 20).stream().collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
        Map<Integer, String> nations =
                tables.read("nation", Nation::of, all -> all.collect(toMap(Nation::nationkey, Nation::name)));
        return tables.read(
                "customer",
                Customer::of,
                customers -> customers
                        .filter(customer -> largest.containsKey(customer.custkey()))
                        .map(customer -> Digest.hashOf(
                                customer.custkey(),
                                customer.name(),
                                largest.get(customer.custkey()),
                                customer.acctbal(),
                                nations.get(customer.nationkey()),
                                customer.address(),
                                customer.phone(),
                                customer.comment()))
                        .toList());
    }

    private Map<String, Urgency> shipping() throws IOException {
        LocalDate first = LocalDate.of(1994, 1, 1);
        Set<String> modes = Set.of("MAIL", "SHIP");
        Map<Integer, String> priorities =
                tables.read("orders", Order::of, all -> all.collect(toMap(Order::orderkey, Order::orderpriority)));
        return tables.read(
                "lineitem",
                Lineitem::of,
                lines -> lines.filter(line -> modes.contains(line.shipmode())
                                && line.commitdate().isBefore(line.receiptdate())
                                && line.shipdate().isBefore(line.commitdate())
                                && TpchRows.isWithin(line.receiptdate(), first, 12))
                        .collect(toMap(
                                Lineitem::shipmode,
                                line -> Urgency.of(priorities.getOrDefault(line.orderkey(), "")),
                                Urgency::plus)));
    }

    private List<LargeOrder> large() throws IOException {
        Map<Integer, Double> quantities = tables.read(
                "lineitem",
                Lineitem::of,
                lines -> lines.collect(groupingBy(Lineitem::orderkey, summingDouble(Lineitem::quantity))));
        Map<Integer, List<Order>> orders = tables.read(
                "orders",
                Order::of,
                all -> all.filter(order -> quantities.getOrDefault(order.orderkey(), 0.0) > 300)
                        .collect(groupingBy(Order::custkey)));
        return tables.read(
                "customer",
                Customer::of,
                customers -> customers
                        .filter(customer -> orders.containsKey(customer.custkey()))
                        .flatMap(customer -> orders.getOrDefault(customer.custkey(), List.of()).stream()
                                .map(order -> new LargeOrder(
                                        customer.name(),
                                        customer.custkey(),
                                        order.orderkey(),
                                        order.orderdate(),
                                        order.totalprice(),
                                        quantities.getOrDefault(order.orderkey(), 0.0))))
                        .sorted(LargeOrder.ORDER)
                        .limit(100)
                        .toList());
    }
}
