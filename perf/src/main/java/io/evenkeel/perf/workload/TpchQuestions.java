package io.evenkeel.perf.workload;

import static io.evenkeel.aggregate.Aggregators.count;
import static io.evenkeel.aggregate.Aggregators.sumDouble;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.perf.workload.TpchRows.LargeOrder;
import io.evenkeel.perf.workload.TpchRows.Returner;
import io.evenkeel.perf.workload.TpchRows.Status;
import io.evenkeel.perf.workload.TpchRows.Totals;
import io.evenkeel.perf.workload.TpchRows.Unshipped;
import io.evenkeel.perf.workload.TpchRows.Urgency;
import io.evenkeel.perf.workload.TpchTables.Customer;
import io.evenkeel.perf.workload.TpchTables.Lineitem;
import io.evenkeel.perf.workload.TpchTables.Nation;
import io.evenkeel.perf.workload.TpchTables.Order;
import io.evenkeel.perf.workload.TpchTables.Region;
import io.evenkeel.perf.workload.TpchTables.Supplier;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;

/** W12: eight TPC-H queries, each of which reads the files that it needs. Stateless. */
final class TpchQuestions implements TableQuestions {

    /** The supplier join key of query 5: only suppliers from the customer's nation count. */
    record Place(int suppkey, int nationkey) {}

    @Override
    public String name() {
        return "W12";
    }

    @Override
    public String title() {
        return "TPC-H";
    }

    @Override
    public String summary() {
        return "eight TPC-H queries on files with 4,500,000 orders (scale factor 3)";
    }

    @Override
    public void prepare(RunRequest request) throws IOException {
        long orders = request.records();
        TableFiles.make(
                request,
                "lineitem",
                Lineitem.class,
                session -> session.range(0, orders).flatMap(order -> Lineitem.of(order, orders)));
        TableFiles.make(
                request,
                "orders",
                Order.class,
                session -> session.range(0, orders).map(row -> Order.of(row, orders)));
        TableFiles.make(
                request,
                "customer",
                Customer.class,
                session -> session.range(0, TpchTables.customers(orders)).map(row -> Customer.of(row)));
        TableFiles.make(
                request,
                "supplier",
                Supplier.class,
                session -> session.range(0, TpchTables.suppliers(orders)).map(row -> Supplier.of(row)));
        TableFiles.make(
                request, "nation", Nation.class, session -> session.range(0, 25).map(row -> Nation.of(row)));
        TableFiles.make(
                request, "region", Region.class, session -> session.range(0, 5).map(row -> Region.of(row)));
    }

    @Override
    public Digest run(EngineSession session, RunRequest request, RunMeter meter) throws Exception {
        Dataset<Lineitem> lineitem = TableFiles.read(session, request, "lineitem", Lineitem.class);
        Dataset<Order> orders = TableFiles.read(session, request, "orders", Order.class);
        Dataset<Customer> customer = TableFiles.read(session, request, "customer", Customer.class);
        Dataset<Supplier> supplier = TableFiles.read(session, request, "supplier", Supplier.class);
        Dataset<Nation> nation = TableFiles.read(session, request, "nation", Nation.class);
        Dataset<Region> region = TableFiles.read(session, request, "region", Region.class);
        Answers answers = new Answers(meter);
        answers.rows("q1", () -> pricing(lineitem), row -> Totals.hash(row.key(), row.value()));
        answers.rows(
                "q3",
                () -> unshipped(customer, orders, lineitem),
                row -> Digest.hashOf(
                        row.key().orderkey(),
                        row.value(),
                        row.key().orderdate(),
                        row.key().shippriority()));
        answers.rows("q4", () -> late(orders, lineitem), row -> Digest.hashOf(row.key(), row.value()));
        answers.rows(
                "q5",
                () -> local(customer, orders, lineitem, supplier, nation, region),
                row -> Digest.hashOf(row.key(), row.value()));
        answers.rows("q6", () -> List.of(forecast(lineitem)), revenue -> Digest.hashOf(revenue));
        answers.rows("q10", () -> returned(customer, orders, lineitem, nation), row -> returnedHash(row));
        answers.rows(
                "q12",
                () -> shipping(orders, lineitem),
                row -> Digest.hashOf(row.key(), row.value().high(), row.value().low()));
        answers.rows("q18", () -> large(customer, orders, lineitem), LargeOrder::hash);
        return answers.digest();
    }

    static List<Pair<Status, Totals>> pricing(Dataset<Lineitem> lineitem) {
        LocalDate last = LocalDate.of(1998, 9, 2);
        return lineitem.filter(line -> !line.shipdate().isAfter(last))
                .keyBy(line -> new Status(line.returnflag(), line.linestatus()))
                .mapValues(Totals::of)
                .reduceByKey(Totals::plus)
                .collect();
    }

    static List<Pair<Unshipped, Double>> unshipped(
            Dataset<Customer> customer, Dataset<Order> orders, Dataset<Lineitem> lineitem) {
        LocalDate date = LocalDate.of(1995, 3, 15);
        KeyedDataset<Integer, Order> ofBuilders = orders.filter(
                        order -> order.orderdate().isBefore(date))
                .keyBy(Order::custkey)
                .semiJoin(customer.filter(each -> each.mktsegment().equals("BUILDING"))
                        .keyBy(Customer::custkey))
                .values()
                .keyBy(Order::orderkey);
        return lineitem.filter(line -> line.shipdate().isAfter(date))
                .keyBy(Lineitem::orderkey)
                .join(ofBuilders)
                .values()
                .keyBy(row -> Unshipped.of(row.right()))
                .aggregate(sumDouble(row -> TpchRows.revenue(row.left())))
                .top(10, Pair::value);
    }

    static List<Pair<String, Long>> late(Dataset<Order> orders, Dataset<Lineitem> lineitem) {
        LocalDate first = LocalDate.of(1993, 7, 1);
        return orders.filter(order -> TpchRows.isWithin(order.orderdate(), first, 3))
                .keyBy(Order::orderkey)
                .semiJoin(lineitem.filter(line -> line.commitdate().isBefore(line.receiptdate()))
                        .keyBy(Lineitem::orderkey))
                .values()
                .keyBy(Order::orderpriority)
                .aggregate(count())
                .collect();
    }

    static List<Pair<String, Double>> local(
            Dataset<Customer> customer,
            Dataset<Order> orders,
            Dataset<Lineitem> lineitem,
            Dataset<Supplier> supplier,
            Dataset<Nation> nation,
            Dataset<Region> region) {
        LocalDate first = LocalDate.of(1994, 1, 1);
        KeyedDataset<Integer, Nation> asian = nation.keyBy(Nation::regionkey)
                .semiJoin(region.filter(each -> each.name().equals("ASIA")).keyBy(Region::regionkey))
                .values()
                .keyBy(Nation::nationkey);
        KeyedDataset<Place, String> suppliers = supplier.keyBy(Supplier::nationkey)
                .join(asian)
                .values()
                .keyBy(row -> new Place(row.left().suppkey(), row.left().nationkey()))
                .mapValues(row -> row.right().name());
        KeyedDataset<Integer, Integer> nationOfOrder = orders.filter(
                        order -> TpchRows.isWithin(order.orderdate(), first, 12))
                .keyBy(Order::custkey)
                .join(customer.keyBy(Customer::custkey))
                .values()
                .keyBy(row -> row.left().orderkey())
                .mapValues(row -> row.right().nationkey());
        return lineitem.keyBy(Lineitem::orderkey)
                .join(nationOfOrder)
                .values()
                .keyBy(row -> new Place(row.left().suppkey(), row.right()))
                .mapValues(row -> TpchRows.revenue(row.left()))
                .join(suppliers)
                .values()
                .keyBy(Pair::right)
                .aggregate(sumDouble(Pair::left))
                .collect();
    }

    static double forecast(Dataset<Lineitem> lineitem) {
        LocalDate first = LocalDate.of(1994, 1, 1);
        return lineitem.filter(line -> TpchRows.isWithin(line.shipdate(), first, 12)
                        && line.discount() >= 0.05
                        && line.discount() <= 0.07
                        && line.quantity() < 24)
                .summarize(sumDouble(line -> line.extendedprice() * line.discount()))
                .orElse(0.0);
    }

    static List<Pair<Pair<Returner, Double>, Nation>> returned(
            Dataset<Customer> customer, Dataset<Order> orders, Dataset<Lineitem> lineitem, Dataset<Nation> nation) {
        LocalDate first = LocalDate.of(1993, 10, 1);
        return lineitem.filter(line -> line.returnflag().equals("R"))
                .keyBy(Lineitem::orderkey)
                .join(orders.filter(order -> TpchRows.isWithin(order.orderdate(), first, 3))
                        .keyBy(Order::orderkey))
                .values()
                .keyBy(row -> row.right().custkey())
                .aggregate(sumDouble(row -> TpchRows.revenue(row.left())))
                .join(customer.keyBy(Customer::custkey))
                .values()
                .keyBy(row -> row.right().nationkey())
                .mapValues(row -> Pair.of(Returner.of(row.right()), row.left()))
                .join(nation.keyBy(Nation::nationkey))
                .values()
                .top(20, row -> row.left().right());
    }

    private static long returnedHash(Pair<Pair<Returner, Double>, Nation> row) {
        Returner customer = row.left().left();
        return Digest.hashOf(
                customer.custkey(),
                customer.name(),
                row.left().right(),
                customer.acctbal(),
                row.right().name(),
                customer.address(),
                customer.phone(),
                customer.comment());
    }

    static List<Pair<String, Urgency>> shipping(Dataset<Order> orders, Dataset<Lineitem> lineitem) {
        LocalDate first = LocalDate.of(1994, 1, 1);
        Set<String> modes = Set.of("MAIL", "SHIP");
        return lineitem.filter(line -> modes.contains(line.shipmode())
                        && line.commitdate().isBefore(line.receiptdate())
                        && line.shipdate().isBefore(line.commitdate())
                        && TpchRows.isWithin(line.receiptdate(), first, 12))
                .keyBy(Lineitem::orderkey)
                .join(orders.keyBy(Order::orderkey))
                .values()
                .keyBy(row -> row.left().shipmode())
                .mapValues(row -> Urgency.of(row.right().orderpriority()))
                .reduceByKey(Urgency::plus)
                .collect();
    }

    static List<LargeOrder> large(Dataset<Customer> customer, Dataset<Order> orders, Dataset<Lineitem> lineitem) {
        return lineitem.keyBy(Lineitem::orderkey)
                .aggregate(sumDouble(Lineitem::quantity))
                .filter(order -> order.value() > 300)
                .keyBy(Pair::key)
                .join(orders.keyBy(Order::orderkey))
                .values()
                .keyBy(row -> row.right().custkey())
                .join(customer.keyBy(Customer::custkey))
                .map(row -> {
                    Order order = row.value().left().right();
                    return new LargeOrder(
                            row.value().right().name(),
                            row.key(),
                            order.orderkey(),
                            order.orderdate(),
                            order.totalprice(),
                            row.value().left().left().value());
                })
                .takeOrdered(100, LargeOrder.ORDER);
    }
}
