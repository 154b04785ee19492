package io.evenkeel.perf.workload;

import static io.evenkeel.aggregate.FieldAggregators.average;
import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.countDistinct;
import static io.evenkeel.aggregate.FieldAggregators.countIf;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.max;
import static io.evenkeel.aggregate.FieldAggregators.min;
import static io.evenkeel.aggregate.FieldAggregators.sumDouble;
import static io.evenkeel.perf.workload.TpchRows.isWithin;
import static io.evenkeel.perf.workload.TpchRows.revenue;
import static io.evenkeel.sort.Ordering.ascending;
import static io.evenkeel.sort.Ordering.descending;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JoinCondition;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.perf.workload.TpchRecords.Address;
import io.evenkeel.perf.workload.TpchRecords.Amount;
import io.evenkeel.perf.workload.TpchRecords.Assortment;
import io.evenkeel.perf.workload.TpchRecords.Buyer;
import io.evenkeel.perf.workload.TpchRecords.Cheapest;
import io.evenkeel.perf.workload.TpchRecords.Count;
import io.evenkeel.perf.workload.TpchRecords.Located;
import io.evenkeel.perf.workload.TpchRecords.Offer;
import io.evenkeel.perf.workload.TpchRecords.OpenOrder;
import io.evenkeel.perf.workload.TpchRecords.OrderLine;
import io.evenkeel.perf.workload.TpchRecords.Part;
import io.evenkeel.perf.workload.TpchRecords.PartSupply;
import io.evenkeel.perf.workload.TpchRecords.Placed;
import io.evenkeel.perf.workload.TpchRecords.Pricing;
import io.evenkeel.perf.workload.TpchRecords.Priorities;
import io.evenkeel.perf.workload.TpchRecords.Prospects;
import io.evenkeel.perf.workload.TpchRecords.Quote;
import io.evenkeel.perf.workload.TpchRecords.Returned;
import io.evenkeel.perf.workload.TpchRecords.Sale;
import io.evenkeel.perf.workload.TpchRecords.Shipment;
import io.evenkeel.perf.workload.TpchRecords.Sold;
import io.evenkeel.perf.workload.TpchRecords.Supplied;
import io.evenkeel.perf.workload.TpchRecords.TopSupplier;
import io.evenkeel.perf.workload.TpchRecords.Volume;
import io.evenkeel.perf.workload.TpchRecords.Yearly;
import io.evenkeel.perf.workload.TpchRows.LargeOrder;
import io.evenkeel.perf.workload.TpchRows.Unshipped;
import io.evenkeel.perf.workload.TpchTables.Customer;
import io.evenkeel.perf.workload.TpchTables.Lineitem;
import io.evenkeel.perf.workload.TpchTables.Nation;
import io.evenkeel.perf.workload.TpchTables.Order;
import io.evenkeel.perf.workload.TpchTables.Region;
import io.evenkeel.perf.workload.TpchTables.Supplier;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;

/**
 * The 22 queries of TPC-H with their validation parameters. A result row is a record with the columns of the query, or
 * the value of its only column. This file is long because it has all queries. Immutable.
 */
public record TpchJobs(
        Dataset<Lineitem> lineitem,
        Dataset<Order> orders,
        Dataset<Customer> customer,
        Dataset<Supplier> supplier,
        Dataset<Part> part,
        Dataset<PartSupply> partsupp,
        Dataset<Nation> nation,
        Dataset<Region> region) {

    private static final LocalDate YEAR_1994 = LocalDate.of(1994, 1, 1);
    private static final LocalDate YEAR_1995 = LocalDate.of(1995, 1, 1);

    /** Reads the tables from the Parquet directories of their names. */
    public static TpchJobs read(EngineSession session, Path directory) {
        return new TpchJobs(
                table(session, directory, "lineitem", Lineitem.class),
                table(session, directory, "orders", Order.class),
                table(session, directory, "customer", Customer.class),
                table(session, directory, "supplier", Supplier.class),
                table(session, directory, "part", Part.class),
                table(session, directory, "partsupp", PartSupply.class),
                table(session, directory, "nation", Nation.class),
                table(session, directory, "region", Region.class));
    }

    private static <R> Dataset<R> table(EngineSession session, Path directory, String name, Class<R> type) {
        return ParquetFiles.read(session, directory.resolve(name).toString()).records(type);
    }

    /** Runs a query, from 1 to 22, and returns its rows. */
    public List<?> run(int number) {
        Dataset<?> rows = switch (number) {
            case 1 -> q1();
            case 2 -> q2();
            case 3 -> q3();
            case 4 -> q4();
            case 5 -> q5();
            case 6 -> q6();
            case 7 -> q7();
            case 8 -> q8();
            case 9 -> q9();
            case 10 -> q10();
            case 11 -> q11();
            case 12 -> q12();
            case 13 -> q13();
            case 14 -> q14();
            case 15 -> q15();
            case 16 -> q16();
            case 17 -> q17();
            case 18 -> q18();
            case 19 -> q19();
            case 20 -> q20();
            case 21 -> q21();
            case 22 -> q22();
            default -> throw new IllegalArgumentException("TPC-H has the queries 1 to 22, not " + number);
        };
        return rows.collect();
    }

    private Dataset<Nation> nationsOf(String name) {
        return nation.semiJoin(region.filter(r -> r.name().equals(name)), Nation::regionkey, Region::regionkey);
    }

    private Dataset<Located> suppliersIn(Dataset<Nation> nations) {
        return supplier.join(nations, Supplier::nationkey, Nation::nationkey, Located::of);
    }

    private Dataset<Supplier> suppliersOf(String name) {
        return supplier.semiJoin(nation.filter(n -> n.name().equals(name)), Supplier::nationkey, Nation::nationkey);
    }

    private Dataset<Pricing> q1() {
        LocalDate last = LocalDate.of(1998, 9, 2);
        return lineitem.filter(l -> !l.shipdate().isAfter(last))
                .aggregateBy(
                        key(Lineitem::returnflag),
                        key(Lineitem::linestatus),
                        sumDouble(Lineitem::quantity),
                        sumDouble(Lineitem::extendedprice),
                        sumDouble(l -> revenue(l)),
                        sumDouble(l -> revenue(l) * (1 + l.tax())),
                        average(Lineitem::quantity),
                        average(Lineitem::extendedprice),
                        average(Lineitem::discount),
                        count(),
                        Pricing::new)
                .orderBy(ascending(Pricing::returnflag), ascending(Pricing::linestatus));
    }

    private Dataset<Cheapest> q2() {
        var brass = part.filter(p -> p.size() == 15 && p.type().endsWith("BRASS"));
        var quotes = partsupp.join(brass, PartSupply::partkey, Part::partkey, Offer::of)
                .join(suppliersIn(nationsOf("EUROPE")), Offer::suppkey, Located::suppkey, Quote::new);
        var lowest = quotes.aggregateBy(key(Quote::partkey), min(Quote::cost), Pair::of);
        return quotes.semiJoin(lowest, q -> Pair.of(q.partkey(), q.cost()), pair -> pair)
                .map(Cheapest::of)
                .orderBy(
                        descending(Cheapest::acctbal),
                        ascending(Cheapest::nation),
                        ascending(Cheapest::supplier),
                        ascending(Cheapest::partkey))
                .limit(100);
    }

    private Dataset<OpenOrder> q3() {
        LocalDate date = LocalDate.of(1995, 3, 15);
        var open = orders.filter(o -> o.orderdate().isBefore(date))
                .semiJoin(customer.filter(c -> c.mktsegment().equals("BUILDING")), Order::custkey, Customer::custkey);
        return lineitem.filter(l -> l.shipdate().isAfter(date))
                .join(open, Lineitem::orderkey, Order::orderkey, OrderLine::new)
                .aggregateBy(key(r -> Unshipped.of(r.order())), sumDouble(r -> revenue(r.line())), OpenOrder::of)
                .orderBy(descending(OpenOrder::revenue), ascending(OpenOrder::orderdate))
                .limit(10);
    }

    private Dataset<Count<String>> q4() {
        LocalDate first = LocalDate.of(1993, 7, 1);
        var late = lineitem.filter(l -> l.commitdate().isBefore(l.receiptdate()));
        return orders.filter(o -> isWithin(o.orderdate(), first, 3))
                .semiJoin(late, Order::orderkey, Lineitem::orderkey)
                .aggregateBy(key(Order::orderpriority), count(), Count::new)
                .sortBy(Count::key);
    }

    private Dataset<Amount<String>> q5() {
        var placed = orders.filter(o -> isWithin(o.orderdate(), YEAR_1994, 12))
                .join(customer, Order::custkey, Customer::custkey, Placed::of);
        return lineitem.join(placed, Lineitem::orderkey, Placed::orderkey, Sold::new)
                .join(
                        suppliersIn(nationsOf("ASIA")),
                        r -> Pair.of(r.line().suppkey(), r.order().nationkey()),
                        s -> Pair.of(s.suppkey(), s.nationkey()),
                        (r, s) -> new Amount<>(s.nation(), revenue(r.line())))
                .aggregateBy(key(Amount::key), sumDouble(Amount::amount), Amount::new)
                .sortByDescending(Amount::amount);
    }

    private Dataset<Double> q6() {
        return lineitem.filter(l -> isWithin(l.shipdate(), YEAR_1994, 12))
                .filter(l -> l.discount() >= 0.05 && l.discount() <= 0.07 && l.quantity() < 24)
                .aggregateBy(sumDouble(l -> l.extendedprice() * l.discount()));
    }

    private Dataset<Volume> q7() {
        var two = nation.filter(n -> n.name().equals("FRANCE") || n.name().equals("GERMANY"));
        var buyers =
                customer.join(two, Customer::nationkey, Nation::nationkey, (c, n) -> new Buyer(c.custkey(), n.name()));
        var targets = orders.join(buyers, Order::custkey, Buyer::key, (o, c) -> new Buyer(o.orderkey(), c.nation()));
        return lineitem.filter(l -> isWithin(l.shipdate(), YEAR_1995, 24))
                .join(suppliersIn(two), Lineitem::suppkey, Located::suppkey, Supplied::new)
                .join(targets, r -> r.line().orderkey(), Buyer::key, Shipment::of)
                .filter(s -> !s.from().equals(s.to()))
                .aggregateBy(
                        key(Shipment::from),
                        key(Shipment::to),
                        key(s -> s.line().shipdate().getYear()),
                        sumDouble(s -> revenue(s.line())),
                        Volume::new)
                .orderBy(ascending(Volume::from), ascending(Volume::to), ascending(Volume::year));
    }

    private Dataset<Amount<Integer>> q8() {
        var american = customer.semiJoin(nationsOf("AMERICA"), Customer::nationkey, Nation::nationkey);
        var placed = orders.filter(o -> isWithin(o.orderdate(), YEAR_1995, 24))
                .semiJoin(american, Order::custkey, Customer::custkey);
        var steel = part.filter(p -> p.type().equals("ECONOMY ANODIZED STEEL"));
        return lineitem.semiJoin(steel, Lineitem::partkey, Part::partkey)
                .join(suppliersIn(nation), Lineitem::suppkey, Located::suppkey, Sale::ofRevenue)
                .join(placed, Sale::orderkey, Order::orderkey, Yearly::of)
                .aggregateBy(
                        key(Yearly::year),
                        sumDouble(r -> r.nation().equals("BRAZIL") ? r.amount() : 0),
                        sumDouble(Yearly::amount),
                        (year, brazil, all) -> new Amount<>(year, brazil / all))
                .sortBy(Amount::key);
    }

    private Dataset<Yearly> q9() {
        var costs = partsupp.semiJoin(part.filter(p -> p.name().contains("green")), PartSupply::partkey, Part::partkey);
        return lineitem.join(
                        costs,
                        l -> Pair.of(l.partkey(), l.suppkey()),
                        ps -> Pair.of(ps.partkey(), ps.suppkey()),
                        (l, ps) -> new Amount<>(l, revenue(l) - ps.supplycost() * l.quantity()))
                .join(suppliersIn(nation), r -> r.key().suppkey(), Located::suppkey, Sale::ofProfit)
                .join(orders, Sale::orderkey, Order::orderkey, Yearly::of)
                .aggregateBy(key(Yearly::nation), key(Yearly::year), sumDouble(Yearly::amount), Yearly::new)
                .orderBy(ascending(Yearly::nation), descending(Yearly::year));
    }

    private Dataset<Returned> q10() {
        LocalDate first = LocalDate.of(1993, 10, 1);
        var placed = orders.filter(o -> isWithin(o.orderdate(), first, 3));
        return lineitem.filter(l -> l.returnflag().equals("R"))
                .join(placed, Lineitem::orderkey, Order::orderkey, OrderLine::new)
                .aggregateBy(key(r -> r.order().custkey()), sumDouble(r -> revenue(r.line())), Pair::of)
                .join(customer, Pair::key, Customer::custkey, (lost, c) -> new Amount<>(c, lost.value()))
                .join(nation, r -> r.key().nationkey(), Nation::nationkey, Returned::of)
                .sortByDescending(Returned::revenue)
                .limit(20);
    }

    private Dataset<Pair<Integer, Double>> q11() {
        var values = partsupp.semiJoin(suppliersOf("GERMANY"), PartSupply::suppkey, Supplier::suppkey)
                .aggregateBy(key(PartSupply::partkey), sumDouble(ps -> ps.supplycost() * ps.availqty()), Pair::of);
        double total = values.summarize(sumDouble(Pair::value)).orElse(0.0);
        return values.filter(r -> r.value() > total * 0.0001).sortByDescending(Pair::value);
    }

    private Dataset<Priorities> q12() {
        Set<String> high = Set.of("1-URGENT", "2-HIGH");
        return lineitem.filter(l -> l.shipmode().equals("MAIL") || l.shipmode().equals("SHIP"))
                .filter(l ->
                        l.commitdate().isBefore(l.receiptdate()) && l.shipdate().isBefore(l.commitdate()))
                .filter(l -> isWithin(l.receiptdate(), YEAR_1994, 12))
                .join(orders, Lineitem::orderkey, Order::orderkey, OrderLine::new)
                .aggregateBy(
                        key(r -> r.line().shipmode()),
                        countIf(r -> high.contains(r.order().orderpriority())),
                        countIf(r -> !high.contains(r.order().orderpriority())),
                        Priorities::new)
                .sortBy(Priorities::shipmode);
    }

    private Dataset<Count<Long>> q13() {
        var usual = orders.filter(o -> !hasInTurn(o.comment(), "special", "requests"));
        return customer.leftOuterJoin(
                        usual, Customer::custkey, Order::custkey, (c, o) -> Pair.of(c.custkey(), o != null))
                .aggregateBy(key(Pair::key), countIf(Pair::value), Count::new)
                .aggregateBy(key(Count::count), count(), Count::new)
                .orderBy(descending(Count::count), descending(Count::key));
    }

    private Dataset<Double> q14() {
        LocalDate first = LocalDate.of(1995, 9, 1);
        return lineitem.filter(l -> isWithin(l.shipdate(), first, 1))
                .join(part, Lineitem::partkey, Part::partkey, (l, p) -> new Amount<>(p.type(), revenue(l)))
                .aggregateBy(
                        sumDouble(r -> r.key().startsWith("PROMO") ? r.amount() : 0),
                        sumDouble(Amount::amount),
                        (promoted, all) -> 100 * promoted / all);
    }

    private Dataset<TopSupplier> q15() {
        LocalDate first = LocalDate.of(1996, 1, 1);
        var revenues = lineitem.filter(l -> isWithin(l.shipdate(), first, 3))
                .aggregateBy(key(Lineitem::suppkey), sumDouble(l -> revenue(l)), Pair::of);
        double most = revenues.summarize(max(Pair::value)).orElse(0.0);
        return revenues.filter(r -> r.value() == most)
                .join(supplier, Pair::key, Supplier::suppkey, TopSupplier::of)
                .sortBy(TopSupplier::suppkey);
    }

    private Dataset<Assortment> q16() {
        Set<Integer> sizes = Set.of(49, 14, 23, 45, 19, 3, 36, 9);
        var wanted = part.filter(p -> !p.brand().equals("Brand#45") && !p.type().startsWith("MEDIUM POLISHED"))
                .filter(p -> sizes.contains(p.size()));
        var disliked = supplier.filter(s -> hasInTurn(s.comment(), "Customer", "Complaints"));
        return partsupp.antiJoin(disliked, PartSupply::suppkey, Supplier::suppkey)
                .join(wanted, PartSupply::partkey, Part::partkey, Offer::of)
                .aggregateBy(
                        key(o -> o.part().brand()),
                        key(o -> o.part().type()),
                        key(o -> o.part().size()),
                        countDistinct(Offer::suppkey),
                        Assortment::new)
                .orderBy(descending(Assortment::suppliers), ascending(row -> row));
    }

    private Dataset<Double> q17() {
        var boxes =
                part.filter(p -> p.brand().equals("Brand#23") && p.container().equals("MED BOX"));
        var lines = lineitem.semiJoin(boxes, Lineitem::partkey, Part::partkey);
        var means = lines.aggregateBy(key(Lineitem::partkey), average(Lineitem::quantity), Pair::of);
        return lines.semiJoin(means, Lineitem::partkey, Pair::key, (l, mean) -> l.quantity() < 0.2 * mean.value())
                .aggregateBy(sumDouble(l -> l.extendedprice() / 7));
    }

    private Dataset<LargeOrder> q18() {
        return lineitem.aggregateBy(key(Lineitem::orderkey), sumDouble(Lineitem::quantity), Pair::of)
                .filter(r -> r.value() > 300)
                .join(orders, Pair::key, Order::orderkey, (r, o) -> new Amount<>(o, r.value()))
                .join(customer, r -> r.key().custkey(), Customer::custkey, TpchRecords::largeOrder)
                .orderBy(descending(LargeOrder::totalprice), ascending(LargeOrder::orderdate))
                .limit(100);
    }

    private Dataset<Double> q19() {
        return lineitem.filter(l -> l.shipmode().equals("AIR") || l.shipmode().equals("AIR REG"))
                .filter(l -> l.shipinstruct().equals("DELIVER IN PERSON"))
                .semiJoin(
                        part,
                        Lineitem::partkey,
                        Part::partkey,
                        (l, p) -> fits(l, p, "Brand#12", "SM (CASE|BOX|PACK|PKG)", 1, 5)
                                || fits(l, p, "Brand#23", "MED (BAG|BOX|PKG|PACK)", 10, 10)
                                || fits(l, p, "Brand#34", "LG (CASE|BOX|PACK|PKG)", 20, 15))
                .aggregateBy(sumDouble(l -> revenue(l)));
    }

    private static boolean fits(Lineitem l, Part p, String brand, String containers, int quantity, int size) {
        return p.brand().equals(brand)
                && l.quantity() >= quantity
                && l.quantity() <= quantity + 10
                && p.size() >= 1
                && p.size() <= size
                && p.container().matches(containers);
    }

    private Dataset<Address> q20() {
        var shipped = lineitem.filter(l -> isWithin(l.shipdate(), YEAR_1994, 12))
                .aggregateBy(key(l -> Pair.of(l.partkey(), l.suppkey())), sumDouble(Lineitem::quantity), Pair::of);
        var forest = part.filter(p -> p.name().startsWith("forest"));
        var excess = partsupp.semiJoin(forest, PartSupply::partkey, Part::partkey)
                .semiJoin(
                        shipped,
                        ps -> Pair.of(ps.partkey(), ps.suppkey()),
                        Pair::key,
                        (ps, sum) -> ps.availqty() > 0.5 * sum.value());
        return suppliersOf("CANADA")
                .semiJoin(excess, Supplier::suppkey, PartSupply::suppkey)
                .map(s -> new Address(s.name(), s.address()))
                .sortBy(Address::name);
    }

    private Dataset<Count<String>> q21() {
        JoinCondition<Lineitem, Lineitem> otherSupplier = (one, other) -> one.suppkey() != other.suppkey();
        var late = lineitem.filter(l -> l.receiptdate().isAfter(l.commitdate()));
        var saudi = suppliersOf("SAUDI ARABIA");
        return late.semiJoin(saudi, Lineitem::suppkey, Supplier::suppkey)
                .semiJoin(orders.filter(o -> o.orderstatus().equals("F")), Lineitem::orderkey, Order::orderkey)
                .semiJoin(lineitem, Lineitem::orderkey, Lineitem::orderkey, otherSupplier)
                .antiJoin(late, Lineitem::orderkey, Lineitem::orderkey, otherSupplier)
                .join(saudi, Lineitem::suppkey, Supplier::suppkey, (l, s) -> s.name())
                .aggregateBy(key(name -> name), count(), Count::new)
                .orderBy(descending(Count::count), ascending(Count::key))
                .limit(100);
    }

    private Dataset<Prospects> q22() {
        Set<String> codes = Set.of("13", "31", "23", "29", "30", "18", "17");
        var abroad = customer.filter(c -> codes.contains(c.phone().substring(0, 2)));
        double mean = abroad.filter(c -> c.acctbal() > 0)
                .summarize(average(Customer::acctbal))
                .orElse(0.0);
        return abroad.filter(c -> c.acctbal() > mean)
                .antiJoin(orders, Customer::custkey, Order::custkey)
                .aggregateBy(key(c -> c.phone().substring(0, 2)), count(), sumDouble(Customer::acctbal), Prospects::new)
                .sortBy(Prospects::country);
    }

    /** Returns whether a text matches {@code LIKE '%first%second%'}. */
    private static boolean hasInTurn(String text, String first, String second) {
        return text.contains(first) && text.indexOf(second, text.indexOf(first) + first.length()) >= 0;
    }
}
