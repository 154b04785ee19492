package io.evenkeel.perf.workload;

import java.io.Serializable;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/**
 * The TPC-H tables that its queries on orders read. Types, distributions and dependencies between columns follow the
 * specification (4.2.3), and strings have the same lengths. Each row is a function of its number, and the number of
 * orders determines the sizes of all tables. Stateless.
 */
public final class TpchTables {

    private static final LocalDate FIRST_ORDER = LocalDate.of(1992, 1, 1);
    private static final LocalDate TODAY = LocalDate.of(1995, 6, 17);
    private static final int ORDER_DAYS = 2406;
    private static final int MOST_LINES = 7;

    private static final List<String> PRIORITIES =
            List.of("1-URGENT", "2-HIGH", "3-MEDIUM", "4-NOT SPECIFIED", "5-LOW");
    private static final List<String> SEGMENTS =
            List.of("AUTOMOBILE", "BUILDING", "FURNITURE", "MACHINERY", "HOUSEHOLD");
    private static final List<String> INSTRUCTIONS =
            List.of("DELIVER IN PERSON", "COLLECT COD", "NONE", "TAKE BACK RETURN");
    private static final List<String> MODES = List.of("REG AIR", "AIR", "RAIL", "SHIP", "TRUCK", "MAIL", "FOB");
    private static final List<String> REGIONS = List.of("AFRICA", "AMERICA", "ASIA", "EUROPE", "MIDDLE EAST");
    private static final List<String> NATIONS = List.of(
            "ALGERIA",
            "ARGENTINA",
            "BRAZIL",
            "CANADA",
            "EGYPT",
            "ETHIOPIA",
            "FRANCE",
            "GERMANY",
            "INDIA",
            "INDONESIA",
            "IRAN",
            "IRAQ",
            "JAPAN",
            "JORDAN",
            "KENYA",
            "MOROCCO",
            "MOZAMBIQUE",
            "PERU",
            "CHINA",
            "ROMANIA",
            "SAUDI ARABIA",
            "VIETNAM",
            "RUSSIA",
            "UNITED KINGDOM",
            "UNITED STATES");

    /** The region of each nation. */
    private static final String REGION_OF_NATION = "0111403322442400012342331";

    private static final List<String> WORDS = List.of(
            "furiously",
            "sly",
            "careful",
            "quick",
            "final",
            "ironic",
            "even",
            "bold",
            "silent",
            "pending",
            "deposits",
            "packages",
            "requests",
            "accounts",
            "foxes",
            "ideas",
            "theodolites",
            "pinto",
            "beans",
            "instructions",
            "sleep",
            "wake",
            "are",
            "cajole",
            "haggle",
            "nag",
            "use",
            "boost",
            "among",
            "above",
            "the",
            "after");

    private TpchTables() {}

    /** A line of an order. */
    public record Lineitem(
            int orderkey,
            int partkey,
            int suppkey,
            int linenumber,
            double quantity,
            double extendedprice,
            double discount,
            double tax,
            String returnflag,
            String linestatus,
            LocalDate shipdate,
            LocalDate commitdate,
            LocalDate receiptdate,
            String shipinstruct,
            String shipmode,
            String comment)
            implements Serializable {

        /** Returns the row parsed from these fields. */
        public static Lineitem of(Fields fields) {
            return new Lineitem(
                    fields.whole(0),
                    fields.whole(1),
                    fields.whole(2),
                    fields.whole(3),
                    fields.number(4),
                    fields.number(5),
                    fields.number(6),
                    fields.number(7),
                    fields.text(8),
                    fields.text(9),
                    fields.date(10),
                    fields.date(11),
                    fields.date(12),
                    fields.text(13),
                    fields.text(14),
                    fields.text(15));
        }

        /** Returns the line items of an order. */
        static List<Lineitem> of(long order, long orders) {
            List<Lineitem> lines = new ArrayList<>();
            int count = 1 + (int) below(order, 10, MOST_LINES);
            for (int line = 0; line < count; line++) {
                lines.add(line(order, orders, line));
            }
            return lines;
        }

        private static Lineitem line(long order, long orders, int line) {
            long seed = order * MOST_LINES + line;
            int partkey = 1 + (int) below(seed, 20, parts(orders));
            int suppliers = (int) suppliers(orders);
            int suppkey = (int)
                    ((partkey + below(seed, 21, 4) * (suppliers / 4 + (partkey - 1) / suppliers)) % suppliers + 1);
            int quantity = 1 + (int) below(seed, 22, 50);
            long cents = 90_000L + partkey / 10 % 20_001 + 100L * (partkey % 1_000);
            LocalDate ordered = dayOf(order);
            LocalDate shipped = ordered.plusDays(1 + below(seed, 23, 121));
            LocalDate received = shipped.plusDays(1 + below(seed, 24, 30));
            return new Lineitem(
                    keyOf(order),
                    partkey,
                    suppkey,
                    line + 1,
                    quantity,
                    quantity * cents / 100.0,
                    below(seed, 25, 11) / 100.0,
                    below(seed, 26, 9) / 100.0,
                    received.isAfter(TODAY) ? "N" : below(seed, 27, 2) == 0 ? "R" : "A",
                    shipped.isAfter(TODAY) ? "O" : "F",
                    shipped,
                    ordered.plusDays(30 + below(seed, 28, 61)),
                    received,
                    any(INSTRUCTIONS, seed, 29),
                    any(MODES, seed, 30),
                    text(seed, 31, 10, 43));
        }
    }

    /** An order. */
    public record Order(
            int orderkey,
            int custkey,
            String orderstatus,
            double totalprice,
            LocalDate orderdate,
            String orderpriority,
            String clerk,
            int shippriority,
            String comment)
            implements Serializable {

        /** Returns the row parsed from these fields. */
        public static Order of(Fields fields) {
            return new Order(
                    fields.whole(0),
                    fields.whole(1),
                    fields.text(2),
                    fields.number(3),
                    fields.date(4),
                    fields.text(5),
                    fields.text(6),
                    fields.whole(7),
                    fields.text(8));
        }

        static Order of(long order, long orders) {
            double price = 0;
            int open = 0;
            List<Lineitem> lines = Lineitem.of(order, orders);
            for (Lineitem line : lines) {
                price += line.extendedprice * (1 + line.tax) * (1 - line.discount);
                open += line.linestatus.equals("O") ? 1 : 0;
            }
            // A third of the customers never orders.
            int customer = (int) below(order, 11, Math.max(2, customers(orders) * 2 / 3));
            return new Order(
                    keyOf(order),
                    customer / 2 * 3 + customer % 2 + 1,
                    open == 0 ? "F" : open == lines.size() ? "O" : "P",
                    Math.round(price * 100) / 100.0,
                    dayOf(order),
                    any(PRIORITIES, order, 12),
                    numbered("Clerk", 1 + below(order, 13, Math.max(1, orders / 1_500))),
                    0,
                    text(order, 14, 19, 78));
        }
    }

    /** A customer. */
    public record Customer(
            int custkey,
            String name,
            String address,
            int nationkey,
            String phone,
            double acctbal,
            String mktsegment,
            String comment)
            implements Serializable {

        /** Returns the row parsed from these fields. */
        public static Customer of(Fields fields) {
            return new Customer(
                    fields.whole(0),
                    fields.text(1),
                    fields.text(2),
                    fields.whole(3),
                    fields.text(4),
                    fields.number(5),
                    fields.text(6),
                    fields.text(7));
        }

        static Customer of(long row) {
            int nation = (int) below(row, 40, NATIONS.size());
            return new Customer(
                    (int) row + 1,
                    numbered("Customer", row + 1),
                    text(row, 41, 10, 40),
                    nation,
                    phoneOf(row, nation),
                    (below(row, 43, 1_099_999) - 99_999) / 100.0,
                    any(SEGMENTS, row, 44),
                    text(row, 45, 29, 116));
        }
    }

    /** A supplier. */
    public record Supplier(
            int suppkey, String name, String address, int nationkey, String phone, double acctbal, String comment)
            implements Serializable {

        /** Returns the row parsed from these fields. */
        public static Supplier of(Fields fields) {
            return new Supplier(
                    fields.whole(0),
                    fields.text(1),
                    fields.text(2),
                    fields.whole(3),
                    fields.text(4),
                    fields.number(5),
                    fields.text(6));
        }

        static Supplier of(long row) {
            int nation = (int) below(row, 50, NATIONS.size());
            return new Supplier(
                    (int) row + 1,
                    numbered("Supplier", row + 1),
                    text(row, 51, 10, 40),
                    nation,
                    phoneOf(-row - 1, nation),
                    (below(row, 53, 1_099_999) - 99_999) / 100.0,
                    text(row, 55, 25, 100));
        }
    }

    /** A nation. */
    public record Nation(int nationkey, String name, int regionkey, String comment) implements Serializable {

        /** Returns the row parsed from these fields. */
        public static Nation of(Fields fields) {
            return new Nation(fields.whole(0), fields.text(1), fields.whole(2), fields.text(3));
        }

        static Nation of(long row) {
            int nation = (int) row;
            return new Nation(
                    nation, NATIONS.get(nation), REGION_OF_NATION.charAt(nation) - '0', text(row, 60, 31, 114));
        }
    }

    /** A region. */
    public record Region(int regionkey, String name, String comment) implements Serializable {

        /** Returns the row parsed from these fields. */
        public static Region of(Fields fields) {
            return new Region(fields.whole(0), fields.text(1), fields.text(2));
        }

        static Region of(long row) {
            return new Region((int) row, REGIONS.get((int) row), text(row, 61, 31, 115));
        }
    }

    static long customers(long orders) {
        return Math.max(3, orders / 10);
    }

    static long suppliers(long orders) {
        return Math.max(4, orders / 150);
    }

    private static long parts(long orders) {
        return Math.max(1, orders * 2 / 15);
    }

    /** Returns an order's key. Eight of every 32 keys are used. */
    private static int keyOf(long order) {
        return (int) (order / 8 * 32 + order % 8 + 1);
    }

    private static LocalDate dayOf(long order) {
        return FIRST_ORDER.plusDays(below(order, 15, ORDER_DAYS));
    }

    private static long below(long row, int column, long bound) {
        return Mixing.below(Mixing.mix(row * 64 + column), bound);
    }

    private static String any(List<String> texts, long row, int column) {
        return texts.get((int) below(row, column, texts.size()));
    }

    private static String numbered(String name, long number) {
        String digits = String.valueOf(number);
        return name + "#" + "0".repeat(Math.max(0, 9 - digits.length())) + digits;
    }

    private static String phoneOf(long row, int nation) {
        return (10 + nation) + "-" + (100 + below(row, 46, 900)) + "-" + (100 + below(row, 47, 900)) + "-"
                + (1_000 + below(row, 48, 9_000));
    }

    private static String text(long row, int column, int shortest, int longest) {
        long mixed = Mixing.mix(row * 64 + column);
        int length = shortest + (int) Mixing.below(mixed, longest - shortest + 1);
        StringBuilder text = new StringBuilder();
        while (text.length() < length) {
            mixed = Mixing.mix(mixed);
            for (int i = 0; i < 8 && text.length() < length; i++) {
                text.append(WORDS.get((int) (mixed >>> (8 * i)) & 31)).append(' ');
            }
        }
        text.setLength(length);
        text.setCharAt(length - 1, '.');
        return text.toString();
    }
}
