package io.evenkeel.perf.peers;

import io.evenkeel.perf.workload.Answers;
import io.evenkeel.perf.workload.Digest;
import io.evenkeel.perf.workload.RunMeter;
import io.evenkeel.perf.workload.TpchRows;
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
import java.io.Serializable;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.api.java.JavaRDD;
import scala.Tuple2;

/** W12 with Spark's RDDs. Immutable. */
record TpchRdds(
        JavaRDD<Lineitem> lineitem,
        JavaRDD<Order> orders,
        JavaRDD<Customer> customer,
        JavaRDD<Supplier> supplier,
        JavaRDD<Nation> nation,
        JavaRDD<Region> region) {

    TpchRdds(SparkTables tables) {
        this(
                tables.read("lineitem", Lineitem::of),
                tables.read("orders", Order::of),
                tables.read("customer", Customer::of),
                tables.read("supplier", Supplier::of),
                tables.read("nation", Nation::of),
                tables.read("region", Region::of));
    }

    /** Orders groups by their total amount. */
    private interface Amount<K> extends Comparator<Tuple2<K, Double>>, Serializable {

        static <K> Amount<K> largestFirst() {
            return (one, other) -> Double.compare(other._2(), one._2());
        }
    }

    /** A serializable comparator of large orders, for use in tasks. */
    private interface Dearest extends Comparator<LargeOrder>, Serializable {}

    Digest run(RunMeter meter) throws Exception {
        Answers answers = new Answers(meter);
        answers.rows("q1", this::pricing, row -> Totals.hash(row._1(), row._2()));
        answers.rows(
                "q3",
                this::unshipped,
                row -> Digest.hashOf(
                        row._1().orderkey(),
                        row._2(),
                        row._1().orderdate(),
                        row._1().shippriority()));
        answers.rows("q4", this::late, row -> Digest.hashOf(row._1(), row._2()));
        answers.rows("q5", this::local, row -> Digest.hashOf(row._1(), row._2()));
        answers.rows("q6", () -> List.of(forecast()), revenue -> Digest.hashOf(revenue));
        answers.rows("q10", this::returned, TpchRdds::hash);
        answers.rows(
                "q12",
                this::shipping,
                row -> Digest.hashOf(row._1(), row._2().high(), row._2().low()));
        answers.rows("q18", this::large, LargeOrder::hash);
        return answers.digest();
    }

    private List<Tuple2<Status, Totals>> pricing() {
        LocalDate last = LocalDate.of(1998, 9, 2);
        return lineitem.filter(line -> !line.shipdate().isAfter(last))
                .mapToPair(line -> new Tuple2<>(new Status(line.returnflag(), line.linestatus()), Totals.of(line)))
                .reduceByKey(Totals::plus)
                .collect();
    }

    private List<Tuple2<Unshipped, Double>> unshipped() {
        LocalDate date = LocalDate.of(1995, 3, 15);
        JavaPairRDD<Integer, Integer> builders = customer.filter(
                        each -> each.mktsegment().equals("BUILDING"))
                .mapToPair(each -> new Tuple2<>(each.custkey(), 0));
        JavaPairRDD<Integer, Unshipped> ofBuilders = orders.filter(
                        order -> order.orderdate().isBefore(date))
                .mapToPair(order -> new Tuple2<>(order.custkey(), Unshipped.of(order)))
                .join(builders)
                .mapToPair(
                        row -> new Tuple2<>(row._2()._1().orderkey(), row._2()._1()));
        return lineitem.filter(line -> line.shipdate().isAfter(date))
                .mapToPair(line -> new Tuple2<>(line.orderkey(), TpchRows.revenue(line)))
                .join(ofBuilders)
                .mapToPair(row -> new Tuple2<>(row._2()._2(), row._2()._1()))
                .reduceByKey(Double::sum)
                .takeOrdered(10, Amount.largestFirst());
    }

    private List<Tuple2<String, Long>> late() {
        LocalDate first = LocalDate.of(1993, 7, 1);
        JavaPairRDD<Integer, Integer> late = lineitem.filter(
                        line -> line.commitdate().isBefore(line.receiptdate()))
                .map(Lineitem::orderkey)
                .distinct()
                .mapToPair(orderkey -> new Tuple2<>(orderkey, 0));
        return orders.filter(order -> TpchRows.isWithin(order.orderdate(), first, 3))
                .mapToPair(order -> new Tuple2<>(order.orderkey(), order.orderpriority()))
                .join(late)
                .mapToPair(row -> new Tuple2<>(row._2()._1(), 1L))
                .reduceByKey(Long::sum)
                .collect();
    }

    private List<Tuple2<String, Double>> local() {
        LocalDate first = LocalDate.of(1994, 1, 1);
        JavaPairRDD<Integer, Integer> asia =
                region.filter(each -> each.name().equals("ASIA")).mapToPair(each -> new Tuple2<>(each.regionkey(), 0));
        JavaPairRDD<Integer, String> nations = nation.mapToPair(each -> new Tuple2<>(each.regionkey(), each))
                .join(asia)
                .mapToPair(row ->
                        new Tuple2<>(row._2()._1().nationkey(), row._2()._1().name()));
        JavaPairRDD<Tuple2<Integer, Integer>, String> suppliers = supplier.mapToPair(
                        each -> new Tuple2<>(each.nationkey(), each.suppkey()))
                .join(nations)
                .mapToPair(row -> new Tuple2<>(
                        new Tuple2<>(row._2()._1(), row._1()), row._2()._2()));
        JavaPairRDD<Integer, Integer> nationOfOrder = orders.filter(
                        order -> TpchRows.isWithin(order.orderdate(), first, 12))
                .mapToPair(order -> new Tuple2<>(order.custkey(), order.orderkey()))
                .join(customer.mapToPair(each -> new Tuple2<>(each.custkey(), each.nationkey())))
                .mapToPair(Tuple2::_2);
        return lineitem.mapToPair(
                        line -> new Tuple2<>(line.orderkey(), new Tuple2<>(line.suppkey(), TpchRows.revenue(line))))
                .join(nationOfOrder)
                .mapToPair(row -> new Tuple2<>(
                        new Tuple2<>(row._2()._1()._1(), row._2()._2()),
                        row._2()._1()._2()))
                .join(suppliers)
                .mapToPair(row -> new Tuple2<>(row._2()._2(), row._2()._1()))
                .reduceByKey(Double::sum)
                .collect();
    }

    private double forecast() {
        LocalDate first = LocalDate.of(1994, 1, 1);
        return lineitem.filter(line -> TpchRows.isWithin(line.shipdate(), first, 12)
                        && line.discount() >= 0.05
                        && line.discount() <= 0.07
                        && line.quantity() < 24)
                .mapToDouble(line -> line.extendedprice() * line.discount())
                .sum();
    }

    private List<Tuple2<Tuple2<Returner, String>, Double>> returned() {
        LocalDate first = LocalDate.of(1993, 10, 1);
        JavaPairRDD<Integer, Tuple2<Integer, Returner>> customers = customer.mapToPair(
                each -> new Tuple2<>(each.custkey(), new Tuple2<>(each.nationkey(), Returner.of(each))));
        return lineitem.filter(line -> line.returnflag().equals("R"))
                .mapToPair(line -> new Tuple2<>(line.orderkey(), TpchRows.revenue(line)))
                .join(orders.filter(order -> TpchRows.isWithin(order.orderdate(), first, 3))
                        .mapToPair(order -> new Tuple2<>(order.orderkey(), order.custkey())))
                .mapToPair(row -> new Tuple2<>(row._2()._2(), row._2()._1()))
                .reduceByKey(Double::sum)
                .join(customers)
                .mapToPair(row -> new Tuple2<>(
                        row._2()._2()._1(),
                        new Tuple2<>(row._2()._2()._2(), row._2()._1())))
                .join(nation.mapToPair(each -> new Tuple2<>(each.nationkey(), each.name())))
                .mapToPair(row -> new Tuple2<>(
                        new Tuple2<>(row._2()._1()._1(), row._2()._2()),
                        row._2()._1()._2()))
                .takeOrdered(20, Amount.largestFirst());
    }

    private static long hash(Tuple2<Tuple2<Returner, String>, Double> row) {
        Returner customer = row._1()._1();
        return Digest.hashOf(
                customer.custkey(),
                customer.name(),
                row._2(),
                customer.acctbal(),
                row._1()._2(),
                customer.address(),
                customer.phone(),
                customer.comment());
    }

    private List<Tuple2<String, Urgency>> shipping() {
        LocalDate first = LocalDate.of(1994, 1, 1);
        Set<String> modes = Set.of("MAIL", "SHIP");
        return lineitem.filter(line -> modes.contains(line.shipmode())
                        && line.commitdate().isBefore(line.receiptdate())
                        && line.shipdate().isBefore(line.commitdate())
                        && TpchRows.isWithin(line.receiptdate(), first, 12))
                .mapToPair(line -> new Tuple2<>(line.orderkey(), line.shipmode()))
                .join(orders.mapToPair(order -> new Tuple2<>(order.orderkey(), order.orderpriority())))
                .mapToPair(
                        row -> new Tuple2<>(row._2()._1(), Urgency.of(row._2()._2())))
                .reduceByKey(Urgency::plus)
                .collect();
    }

    private List<LargeOrder> large() {
        JavaPairRDD<Integer, Double> quantities = lineitem.mapToPair(
                        line -> new Tuple2<>(line.orderkey(), line.quantity()))
                .reduceByKey(Double::sum)
                .filter(order -> order._2() > 300);
        Dearest dearest = LargeOrder.ORDER::compare;
        return orders.mapToPair(order -> new Tuple2<>(order.orderkey(), order))
                .join(quantities)
                .mapToPair(row -> new Tuple2<>(row._2()._1().custkey(), row._2()))
                .join(customer.mapToPair(each -> new Tuple2<>(each.custkey(), each.name())))
                .map(row -> {
                    Order order = row._2()._1()._1();
                    return new LargeOrder(
                            row._2()._2(),
                            row._1(),
                            order.orderkey(),
                            order.orderdate(),
                            order.totalprice(),
                            row._2()._1()._2());
                })
                .takeOrdered(100, dearest);
    }
}
