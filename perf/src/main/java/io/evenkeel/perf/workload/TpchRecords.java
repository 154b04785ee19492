package io.evenkeel.perf.workload;

import io.evenkeel.perf.workload.TpchRows.LargeOrder;
import io.evenkeel.perf.workload.TpchRows.Unshipped;
import io.evenkeel.perf.workload.TpchTables.Customer;
import io.evenkeel.perf.workload.TpchTables.Lineitem;
import io.evenkeel.perf.workload.TpchTables.Nation;
import io.evenkeel.perf.workload.TpchTables.Order;
import io.evenkeel.perf.workload.TpchTables.Supplier;
import io.evenkeel.record.Pair;
import java.time.LocalDate;

/** The records of {@link TpchJobs}: the two tables that only they read, and their intermediate and result rows. */
public final class TpchRecords {

    private TpchRecords() {}

    /** A row of the table {@code part}. */
    public record Part(
            int partkey,
            String name,
            String mfgr,
            String brand,
            String type,
            int size,
            String container,
            double retailprice,
            String comment) {}

    /** A row of the table {@code partsupp}. */
    public record PartSupply(int partkey, int suppkey, int availqty, double supplycost, String comment) {}

    record Pricing(
            String returnflag,
            String linestatus,
            double quantity,
            double price,
            double discounted,
            double charge,
            double meanQuantity,
            double meanPrice,
            double meanDiscount,
            long count) {}

    record Located(Supplier supplier, String nation) {
        static Located of(Supplier supplier, Nation nation) {
            return new Located(supplier, nation.name());
        }

        int suppkey() {
            return supplier.suppkey();
        }

        int nationkey() {
            return supplier.nationkey();
        }
    }

    record Offer(Part part, double cost, int suppkey) {
        static Offer of(PartSupply supply, Part part) {
            return new Offer(part, supply.supplycost(), supply.suppkey());
        }
    }

    record Quote(Offer offer, Located from) {
        int partkey() {
            return offer.part().partkey();
        }

        double cost() {
            return offer.cost();
        }
    }

    record Cheapest(
            double acctbal,
            String supplier,
            String nation,
            int partkey,
            String mfgr,
            String address,
            String phone,
            String comment) {
        static Cheapest of(Quote quote) {
            Supplier supplier = quote.from().supplier();
            Part part = quote.offer().part();
            return new Cheapest(
                    supplier.acctbal(),
                    supplier.name(),
                    quote.from().nation(),
                    part.partkey(),
                    part.mfgr(),
                    supplier.address(),
                    supplier.phone(),
                    supplier.comment());
        }
    }

    record OrderLine(Lineitem line, Order order) {}

    record OpenOrder(int orderkey, double revenue, LocalDate orderdate, int shippriority) {
        static OpenOrder of(Unshipped order, double revenue) {
            return new OpenOrder(order.orderkey(), revenue, order.orderdate(), order.shippriority());
        }
    }

    record Count<K>(K key, long count) {}

    record Amount<K>(K key, double amount) {}

    record Placed(int orderkey, int nationkey) {
        static Placed of(Order order, Customer customer) {
            return new Placed(order.orderkey(), customer.nationkey());
        }
    }

    record Sold(Lineitem line, Placed order) {}

    /** The nation of a customer or of an order, by its key. */
    record Buyer(int key, String nation) {}

    record Supplied(Lineitem line, Located from) {}

    /** The revenue or profit of a line item, with the nation of its supplier. */
    record Sale(int orderkey, String nation, double amount) {
        static Sale ofRevenue(Lineitem line, Located supplier) {
            return new Sale(line.orderkey(), supplier.nation(), TpchRows.revenue(line));
        }

        static Sale ofProfit(Amount<Lineitem> profit, Located supplier) {
            return new Sale(profit.key().orderkey(), supplier.nation(), profit.amount());
        }
    }

    record Shipment(Lineitem line, String from, String to) {
        static Shipment of(Supplied supplied, Buyer buyer) {
            return new Shipment(supplied.line(), supplied.from().nation(), buyer.nation());
        }
    }

    record Volume(String from, String to, int year, double revenue) {}

    record Yearly(String nation, int year, double amount) {
        static Yearly of(Sale sale, Order order) {
            return new Yearly(sale.nation(), order.orderdate().getYear(), sale.amount());
        }
    }

    record Returned(
            int custkey,
            String name,
            double revenue,
            double acctbal,
            String nation,
            String address,
            String phone,
            String comment) {
        static Returned of(Amount<Customer> lost, Nation nation) {
            Customer customer = lost.key();
            return new Returned(
                    customer.custkey(),
                    customer.name(),
                    lost.amount(),
                    customer.acctbal(),
                    nation.name(),
                    customer.address(),
                    customer.phone(),
                    customer.comment());
        }
    }

    record Priorities(String shipmode, long high, long low) {}

    record TopSupplier(int suppkey, String name, String address, String phone, double revenue) {
        static TopSupplier of(Pair<Integer, Double> revenue, Supplier supplier) {
            return new TopSupplier(
                    supplier.suppkey(), supplier.name(), supplier.address(), supplier.phone(), revenue.value());
        }
    }

    record Assortment(String brand, String type, int size, long suppliers) {}

    record Address(String name, String address) {}

    record Prospects(String country, long customers, double balance) {}

    static LargeOrder largeOrder(Amount<Order> quantity, Customer customer) {
        Order order = quantity.key();
        return new LargeOrder(
                customer.name(),
                customer.custkey(),
                order.orderkey(),
                order.orderdate(),
                order.totalprice(),
                quantity.amount());
    }
}
