package io.evenkeel.perf.workload;

import io.evenkeel.function.SerializableComparator;
import io.evenkeel.perf.workload.TpchTables.Customer;
import io.evenkeel.perf.workload.TpchTables.Lineitem;
import io.evenkeel.perf.workload.TpchTables.Order;
import java.io.Serializable;
import java.time.LocalDate;

/** Grouping keys and result rows of the TPC-H queries, shared by all programs that use records. Stateless. */
public final class TpchRows {

    private TpchRows() {}

    /** The grouping key of query 1. */
    public record Status(String returnflag, String linestatus) implements Serializable {}

    /** The sums of query 1, from which the averages are derived. */
    public record Totals(double quantity, double price, double discounted, double charge, double discount, long count)
            implements Serializable {

        /** Returns the totals of one line item. */
        public static Totals of(Lineitem line) {
            double discounted = revenue(line);
            return new Totals(
                    line.quantity(),
                    line.extendedprice(),
                    discounted,
                    discounted * (1 + line.tax()),
                    line.discount(),
                    1);
        }

        public Totals plus(Totals other) {
            return new Totals(
                    quantity + other.quantity,
                    price + other.price,
                    discounted + other.discounted,
                    charge + other.charge,
                    discount + other.discount,
                    count + other.count);
        }

        /** Returns the hash of a result row of query 1. */
        public static long hash(Status status, Totals totals) {
            return Digest.hashOf(
                    status.returnflag(),
                    status.linestatus(),
                    totals.quantity,
                    totals.price,
                    totals.discounted,
                    totals.charge,
                    totals.quantity / totals.count,
                    totals.price / totals.count,
                    totals.discount / totals.count,
                    totals.count);
        }
    }

    /** A row of query 3. */
    public record Unshipped(int orderkey, LocalDate orderdate, int shippriority) implements Serializable {

        public static Unshipped of(Order order) {
            return new Unshipped(order.orderkey(), order.orderdate(), order.shippriority());
        }
    }

    /** A customer of query 10. */
    public record Returner(
            int custkey, String name, double acctbal, String phone, int nationkey, String address, String comment)
            implements Serializable {

        public static Returner of(Customer customer) {
            return new Returner(
                    customer.custkey(),
                    customer.name(),
                    customer.acctbal(),
                    customer.phone(),
                    customer.nationkey(),
                    customer.address(),
                    customer.comment());
        }
    }

    /** The counts of urgent and other orders in query 12. */
    public record Urgency(long high, long low) implements Serializable {

        public static Urgency of(String priority) {
            boolean high = priority.equals("1-URGENT") || priority.equals("2-HIGH");
            return new Urgency(high ? 1 : 0, high ? 0 : 1);
        }

        public Urgency plus(Urgency other) {
            return new Urgency(high + other.high, low + other.low);
        }
    }

    /** A row of query 18. */
    public record LargeOrder(
            String name, int custkey, int orderkey, LocalDate orderdate, double totalprice, double quantity)
            implements Serializable {

        /** Highest total price first. */
        public static final SerializableComparator<LargeOrder> ORDER = SerializableComparator.comparing(
                        LargeOrder::totalprice)
                .reversed()
                .thenComparing(SerializableComparator.comparing(LargeOrder::orderdate));

        public long hash() {
            return Digest.hashOf(name, custkey, orderkey, orderdate, totalprice, quantity);
        }
    }

    /** Returns the discounted price of a line item, without tax. */
    public static double revenue(Lineitem line) {
        return line.extendedprice() * (1 - line.discount());
    }

    /** Returns whether a date is within {@code months} months starting at {@code first}. */
    public static boolean isWithin(LocalDate date, LocalDate first, int months) {
        return !date.isBefore(first) && date.isBefore(first.plusMonths(months));
    }
}
