package io.evenkeel.perf.peers;

import java.util.LinkedHashMap;
import java.util.Map;

/** The TPC-H queries in SQL, as in the specification. Stateless. */
final class TpchQueries {

    private static final String LINEITEM = "orderkey INT, partkey INT, suppkey INT, linenumber INT, quantity DOUBLE,"
            + " extendedprice DOUBLE, discount DOUBLE, tax DOUBLE, returnflag VARCHAR, linestatus VARCHAR, shipdate DATE,"
            + " commitdate DATE, receiptdate DATE, shipinstruct VARCHAR, shipmode VARCHAR, comment VARCHAR";

    private static final String ORDERS = "orderkey INT, custkey INT, orderstatus VARCHAR, totalprice DOUBLE,"
            + " orderdate DATE, orderpriority VARCHAR, clerk VARCHAR, shippriority INT, comment VARCHAR";

    private static final String CUSTOMER = "custkey INT, name VARCHAR, address VARCHAR, nationkey INT, phone VARCHAR,"
            + " acctbal DOUBLE, mktsegment VARCHAR, comment VARCHAR";

    private static final String SUPPLIER = "suppkey INT, name VARCHAR, address VARCHAR, nationkey INT, phone VARCHAR,"
            + " acctbal DOUBLE, comment VARCHAR";

    private TpchQueries() {}

    static TableQueries all() {
        Map<String, String> questions = new LinkedHashMap<>();
        questions.put("q1", """
                SELECT returnflag, linestatus, sum(quantity) AS sum_qty, sum(extendedprice) AS sum_base_price,
                    sum(extendedprice * (1 - discount)) AS sum_disc_price,
                    sum(extendedprice * (1 - discount) * (1 + tax)) AS sum_charge, avg(quantity) AS avg_qty,
                    avg(extendedprice) AS avg_price, avg(discount) AS avg_disc, count(*) AS count_order
                FROM lineitem WHERE shipdate <= DATE '1998-09-02'
                GROUP BY returnflag, linestatus ORDER BY returnflag, linestatus""");
        questions.put("q3", """
                SELECT l.orderkey, sum(l.extendedprice * (1 - l.discount)) AS revenue, o.orderdate, o.shippriority
                FROM customer c, orders o, lineitem l
                WHERE c.mktsegment = 'BUILDING' AND c.custkey = o.custkey AND l.orderkey = o.orderkey
                    AND o.orderdate < DATE '1995-03-15' AND l.shipdate > DATE '1995-03-15'
                GROUP BY l.orderkey, o.orderdate, o.shippriority ORDER BY revenue DESC, o.orderdate LIMIT 10""");
        questions.put("q4", """
                SELECT orderpriority, count(*) AS order_count FROM orders o
                WHERE orderdate >= DATE '1993-07-01' AND orderdate < DATE '1993-10-01' AND EXISTS
                    (SELECT * FROM lineitem l WHERE l.orderkey = o.orderkey AND l.commitdate < l.receiptdate)
                GROUP BY orderpriority ORDER BY orderpriority""");
        questions.put("q5", """
                SELECT n.name, sum(l.extendedprice * (1 - l.discount)) AS revenue
                FROM customer c, orders o, lineitem l, supplier s, nation n, region r
                WHERE c.custkey = o.custkey AND l.orderkey = o.orderkey AND l.suppkey = s.suppkey
                    AND c.nationkey = s.nationkey AND s.nationkey = n.nationkey AND n.regionkey = r.regionkey
                    AND r.name = 'ASIA' AND o.orderdate >= DATE '1994-01-01' AND o.orderdate < DATE '1995-01-01'
                GROUP BY n.name ORDER BY revenue DESC""");
        questions.put("q6", """
                SELECT sum(extendedprice * discount) AS revenue FROM lineitem
                WHERE shipdate >= DATE '1994-01-01' AND shipdate < DATE '1995-01-01'
                    AND discount BETWEEN 0.05 AND 0.07 AND quantity < 24""");
        questions.put("q10", """
                SELECT c.custkey, c.name, sum(l.extendedprice * (1 - l.discount)) AS revenue, c.acctbal,
                    n.name AS nation, c.address, c.phone, c.comment
                FROM customer c, orders o, lineitem l, nation n
                WHERE c.custkey = o.custkey AND l.orderkey = o.orderkey AND o.orderdate >= DATE '1993-10-01'
                    AND o.orderdate < DATE '1994-01-01' AND l.returnflag = 'R' AND c.nationkey = n.nationkey
                GROUP BY c.custkey, c.name, c.acctbal, c.phone, n.name, c.address, c.comment
                ORDER BY revenue DESC LIMIT 20""");
        questions.put("q12", """
                SELECT l.shipmode,
                    sum(CASE WHEN o.orderpriority = '1-URGENT' OR o.orderpriority = '2-HIGH' THEN 1 ELSE 0 END) AS high,
                    sum(CASE WHEN o.orderpriority <> '1-URGENT' AND o.orderpriority <> '2-HIGH' THEN 1 ELSE 0 END) AS low
                FROM orders o, lineitem l
                WHERE o.orderkey = l.orderkey AND l.shipmode IN ('MAIL', 'SHIP') AND l.commitdate < l.receiptdate
                    AND l.shipdate < l.commitdate AND l.receiptdate >= DATE '1994-01-01'
                    AND l.receiptdate < DATE '1995-01-01'
                GROUP BY l.shipmode ORDER BY l.shipmode""");
        questions.put("q18", """
                SELECT c.name, c.custkey, o.orderkey, o.orderdate, o.totalprice, sum(l.quantity) AS quantity
                FROM customer c, orders o, lineitem l
                WHERE o.orderkey IN (SELECT orderkey FROM lineitem GROUP BY orderkey HAVING sum(quantity) > 300)
                    AND c.custkey = o.custkey AND o.orderkey = l.orderkey
                GROUP BY c.name, c.custkey, o.orderkey, o.orderdate, o.totalprice
                ORDER BY o.totalprice DESC, o.orderdate LIMIT 100""");
        return new TableQueries(
                Map.of(
                        "lineitem",
                        LINEITEM,
                        "orders",
                        ORDERS,
                        "customer",
                        CUSTOMER,
                        "supplier",
                        SUPPLIER,
                        "nation",
                        "nationkey INT, name VARCHAR, regionkey INT, comment VARCHAR",
                        "region",
                        "regionkey INT, name VARCHAR, comment VARCHAR"),
                false,
                false,
                questions);
    }
}
