package io.evenkeel.examples;

import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.sumDecimal;
import static io.evenkeel.dataset.WindowFunctions.rowNumber;
import static io.evenkeel.sort.Ordering.descending;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.internal.storage.FileTree;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Runs some queries on a small table and then starts a program, so that a class data archive of this run also has the
 * classes that table programs need. Stateless.
 */
public final class Rehearsal {
    /** Just enough rows for columnar execution. */
    private static final int ROWS = 600;

    private Rehearsal() {}

    record Sale(int id, String shop, LocalDate day, double amount) {}

    record Payment(long id, String shop, LocalDateTime time, BigDecimal amount) {}

    record Total(long id, LocalDate day, long count, BigDecimal amount) {}

    /** Accepts the program's main class, followed by its arguments. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        Path directory = Files.createTempDirectory("evenkeel-rehearsal");
        try (EngineSession session = EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.default.parallelism", "1")
                .config("evenkeel.text.minSplitSize", "1m")
                .build()) {
            rehearse(session, directory);
        } finally {
            FileTree.delete(directory);
        }
        Class.forName(arguments[0]).getMethod("main", String[].class).invoke(null, (Object)
                Arrays.copyOfRange(arguments, 1, arguments.length));
    }

    private static void rehearse(EngineSession session, Path directory) throws IOException {
        List<String> lines = new ArrayList<>(List.of("id,shop,day,amount"));
        for (int id = 0; id < ROWS; id++) {
            lines.add(id + ",shop " + id % 3 + ",2020-02-20,1.5");
        }
        Dataset<Sale> sales = session.csv(
                        Files.write(directory.resolve("sales.csv"), lines).toString())
                .records(Sale.class)
                .cache();
        KeyedDataset<Integer, Double> amounts =
                sales.filter(sale -> sale.amount() > 0).keyBy(Sale::id).mapValues(sale -> 2 * sale.amount());
        sales.keyBy(Sale::id)
                .join(amounts)
                .values()
                .keyBy(both -> both.left().shop())
                .aggregate(Aggregators.both(count(), Aggregators.average(Pair::right)))
                .collect();
        sales.keyBy(Sale::id)
                .withSkew(Skew.broadcast())
                .join(amounts.reduceByKey(Double::sum))
                .values()
                .summarize(Aggregators.sumDouble(Pair::right));
        amounts.groupByKey().map(group -> group.value().iterator().next()).count();
        // A function that captures a mutable object is serialized, unlike the others.
        long[] factors = {-1};
        session.range(0, ROWS)
                .repartition(2)
                .sortBy(number -> factors[0] * number)
                .count();
        if (Rehearsal.class.getResource("/org/apache/parquet/hadoop/ParquetFileReader.class") != null) {
            String files = directory.resolve("parquet").toString();
            ParquetFiles.write(sales, files).saveRecords(Sale.class);
            ParquetFiles.read(session, files).records(Sale.class).top(1, Sale::amount);
            report(session, sales, directory);
        }
    }

    /** Runs a report from Parquet to Parquet, with decimals, timestamps, a join and a window. */
    private static void report(EngineSession session, Dataset<Sale> sales, Path directory) {
        String files = directory.resolve("payments").toString();
        ParquetFiles.write(
                        sales.map(sale -> new Payment(
                                sale.id(), sale.shop(), sale.day().atStartOfDay(), BigDecimal.valueOf(sale.id(), 2))),
                        files)
                .saveRecords(Payment.class);
        Dataset<Payment> payments = ParquetFiles.read(session, files).records(Payment.class);
        Dataset<Total> totals = payments.filter(payment -> payment.shop().contains("shop"))
                .join(payments.map(Payment::id), Payment::id, id -> id, (payment, id) -> payment)
                .aggregateBy(
                        key(Payment::id),
                        key(payment -> payment.time().toLocalDate()),
                        count(),
                        sumDecimal(payment -> payment.amount().multiply(BigDecimal.valueOf(payment.id()))),
                        Total::new)
                .window(Total::day, descending(Total::amount))
                .select(rowNumber(), (total, rank) -> new Total(total.id(), total.day(), rank, total.amount()));
        ParquetFiles.write(totals, directory.resolve("totals").toString()).saveRecords(Total.class);
    }
}
