package io.evenkeel.examples;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.iceberg.IcebergTables;
import java.io.PrintStream;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The jobs of {@link IcebergUpsert}, in a separate class because the Iceberg module may be missing. Stateless. */
final class OrderTable {

    private static final Instant FIRST_DAY = Instant.parse("2026-11-20T00:00:00Z");
    private static final int DAYS_BEFORE = 7;
    private static final int SECONDS_PER_DAY = 86_400;

    /** A row of the table. */
    record Order(long id, Instant placed, String customer, String status, long cents) {}

    private OrderTable() {}

    static void upsertDay(String table, long orders, PrintStream out) {
        try (EngineSession session = EngineSession.builder().name("upsert").build()) {
            Dataset<Order> week = session.range(0, orders).map(id -> order(id, id % DAYS_BEFORE, "placed"));
            IcebergTables.write(week, table)
                    .partitionBy("day(placed)")
                    .runId("first week")
                    .saveRecords(Order.class);

            Dataset<Order> shipped =
                    session.range(0, orders / 10).map(n -> order(10 * n, 10 * n % DAYS_BEFORE, "shipped"));
            Dataset<Order> sale = session.range(orders, 2 * orders).map(id -> order(id, DAYS_BEFORE, "placed"));
            boolean isNew = IcebergTables.write(shipped.union(sale), table)
                    .upsertBy("id")
                    .runId("changes of 2026-11-27")
                    .saveRecords(Order.class);

            out.println(isNew ? "The changes are committed." : "The table already has these changes.");
            new TreeMap<>(IcebergTables.read(session, table)
                            .records(Order.class)
                            .map(order -> LocalDate.ofInstant(order.placed(), ZoneOffset.UTC) + " " + order.status())
                            .countByValue())
                    .forEach((group, count) -> out.printf(Locale.ROOT, "%-20s %,11d%n", group, count));
        }
    }

    private static Order order(long id, long day, String status) {
        long random = new SplittableRandom(id).nextLong() >>> 1;
        Instant placed = FIRST_DAY.plusSeconds(day * SECONDS_PER_DAY + random % SECONDS_PER_DAY);
        return new Order(id, placed, "customer-" + (random >>> 20) % 100_000, status, 100 + (random >>> 40) % 50_000);
    }
}
