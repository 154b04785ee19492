package io.evenkeel.perf.workload;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.perf.stats.PairedRatio;
import io.evenkeel.perf.workload.TpchTables.Customer;
import io.evenkeel.perf.workload.TpchTables.Lineitem;
import io.evenkeel.perf.workload.TpchTables.Nation;
import io.evenkeel.perf.workload.TpchTables.Order;
import io.evenkeel.perf.workload.TpchTables.Region;
import io.evenkeel.perf.workload.TpchTables.Supplier;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Prints the CPU time of the eight queries of {@link TpchQuestions}, which use keyed datasets, beside that of the same
 * queries in {@link TpchJobs}, and that of the tasks of {@link CookbookComparison}. Each figure is the median of several
 * pairs of runs in one warm JVM. Stateless.
 */
public final class TpchComparison {

    private static final int WARM_UP_PAIRS = 2;

    private TpchComparison() {}

    /** A job that is written with keyed datasets and with fields. */
    record Forms(String name, Runnable keyed, Runnable fields) {}

    /** Takes a directory for the tables, the number of orders, the number of pairs, and optionally the names of jobs. */
    @SuppressWarnings("SystemOut") // a command-line program
    public static void main(String[] arguments) {
        if (arguments.length < 3) {
            throw new IllegalArgumentException("usage: TpchComparison DIRECTORY ORDERS PAIRS [JOB]...");
        }
        try (EngineSession session = EngineSession.builder().master("local[2]").build()) {
            Path directory = Path.of(arguments[0]);
            long orders = Long.parseLong(arguments[1]);
            write(directory, orders, session);
            List<String> names = List.of(arguments).subList(3, arguments.length);
            System.out.println("  job  keyed, ms  fields, ms  ratio (95 % interval)");
            for (Forms job : jobs(session, directory)) {
                if (names.isEmpty() || names.contains(job.name())) {
                    System.out.println(measure(job, Integer.parseInt(arguments[2])));
                }
            }
        }
    }

    private static List<Forms> jobs(EngineSession session, Path directory) {
        List<Forms> jobs = new ArrayList<>();
        for (int query : new int[] {1, 3, 4, 5, 6, 10, 12, 18}) {
            jobs.add(new Forms(
                    "q" + query,
                    () -> keyed(tables(session, directory), query),
                    () -> tables(session, directory).run(query)));
        }
        jobs.addAll(CookbookComparison.tasks(
                read(session, directory, Lineitem.class),
                ParquetFiles.read(session, directory.resolve("Lineitem").toString())
                        .records()));
        return jobs;
    }

    private static String measure(Forms job, int pairs) {
        double[] keyed = new double[pairs];
        double[] fields = new double[pairs];
        for (int run = 0; run < WARM_UP_PAIRS; run++) {
            job.keyed().run();
            job.fields().run();
        }
        for (int pair = 0; pair < pairs; pair++) {
            if (pair % 2 == 0) {
                keyed[pair] = cpuMillis(job.keyed());
                fields[pair] = cpuMillis(job.fields());
            } else {
                fields[pair] = cpuMillis(job.fields());
                keyed[pair] = cpuMillis(job.keyed());
            }
        }
        return String.format(
                Locale.ROOT,
                "%5s  %9.0f  %10.0f  %s",
                job.name(),
                StatUtils.percentile(keyed, 50),
                StatUtils.percentile(fields, 50),
                PairedRatio.of(fields, keyed));
    }

    private static void write(Path directory, long orders, EngineSession session) {
        write(directory, Lineitem.class, session.range(0, orders).flatMap(order -> Lineitem.of(order, orders)));
        write(directory, Order.class, session.range(0, orders).map(row -> Order.of(row, orders)));
        write(
                directory,
                Customer.class,
                session.range(0, TpchTables.customers(orders)).map(row -> Customer.of(row)));
        write(
                directory,
                Supplier.class,
                session.range(0, TpchTables.suppliers(orders)).map(row -> Supplier.of(row)));
        write(directory, Nation.class, session.range(0, 25).map(row -> Nation.of(row)));
        write(directory, Region.class, session.range(0, 5).map(row -> Region.of(row)));
    }

    private static <R> void write(Path directory, Class<R> type, Dataset<R> rows) {
        Path table = directory.resolve(type.getSimpleName());
        if (!Files.exists(table)) {
            ParquetFiles.write(rows, table.toString()).saveRecords(type);
        }
    }

    /** Returns the tables. None of the eight queries reads the parts. */
    private static TpchJobs tables(EngineSession session, Path directory) {
        return new TpchJobs(
                read(session, directory, Lineitem.class),
                read(session, directory, Order.class),
                read(session, directory, Customer.class),
                read(session, directory, Supplier.class),
                session.of(List.of()),
                session.of(List.of()),
                read(session, directory, Nation.class),
                read(session, directory, Region.class));
    }

    private static <R> Dataset<R> read(EngineSession session, Path directory, Class<R> type) {
        return ParquetFiles.read(
                        session, directory.resolve(type.getSimpleName()).toString())
                .records(type);
    }

    private static Object keyed(TpchJobs of, int query) {
        return switch (query) {
            case 1 -> TpchQuestions.pricing(of.lineitem());
            case 3 -> TpchQuestions.unshipped(of.customer(), of.orders(), of.lineitem());
            case 4 -> TpchQuestions.late(of.orders(), of.lineitem());
            case 5 ->
                TpchQuestions.local(of.customer(), of.orders(), of.lineitem(), of.supplier(), of.nation(), of.region());
            case 6 -> TpchQuestions.forecast(of.lineitem());
            case 10 -> TpchQuestions.returned(of.customer(), of.orders(), of.lineitem(), of.nation());
            case 12 -> TpchQuestions.shipping(of.orders(), of.lineitem());
            default -> TpchQuestions.large(of.customer(), of.orders(), of.lineitem());
        };
    }

    /** Returns the CPU time of the Java threads, which excludes the JIT compiler and garbage collection. */
    private static long cpuMillis(Runnable query) {
        Map<Long, Long> before = threadNanos();
        query.run();
        return threadNanos().entrySet().stream()
                        .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
                        .sum()
                / 1_000_000;
    }

    private static Map<Long, Long> threadNanos() {
        Map<Long, Long> nanos = new HashMap<>();
        for (long id : ManagementFactory.getThreadMXBean().getAllThreadIds()) {
            nanos.put(id, Math.max(0, ManagementFactory.getThreadMXBean().getThreadCpuTime(id)));
        }
        return nanos;
    }
}
