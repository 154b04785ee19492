package io.evenkeel.internal.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.format.file.InputListing;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.record.Decimal;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.parquet.column.ColumnDescriptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A decimal column that is copied keeps its type, and one that is computed gets the wide one. */
class DecimalColumnsTest {

    private static final String WIDE = "DECIMAL(38,18)";

    record Declared(
            int id,
            @Decimal(precision = 12, scale = 2) BigDecimal amount,
            @Decimal(precision = 5, scale = 4) List<BigDecimal> rates) {}

    record Finer(int id, @Decimal(precision = 6, scale = 3) BigDecimal amount) {}

    record Sale(int id, BigDecimal amount, List<BigDecimal> rates) {}

    record Amount(int id, Optional<BigDecimal> amount) {}

    record Taxed(BigDecimal net, BigDecimal gross) {}

    record Thirds(BigDecimal amount) {
        @Override
        public BigDecimal amount() {
            return amount.multiply(new BigDecimal("0.333"));
        }
    }

    static final class Mutable {
        BigDecimal amount = BigDecimal.ZERO;
    }

    @TempDir
    Path directory;

    private final EngineSession session =
            EngineSession.builder().master("local[2]").build();
    private int outputs;

    @BeforeEach
    void writeInput() {
        List<Declared> rows = IntStream.range(0, 9)
                .mapToObj(i -> new Declared(i % 3, BigDecimal.valueOf(1999 + i, 2), List.of(new BigDecimal("0.1900"))))
                .toList();
        ParquetFiles.write(session.of(rows), path("in")).saveRecords(Declared.class);
    }

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void copiedColumnsKeepTheirTypes() {
        Dataset<Sale> sales = read(Sale.class);
        Dataset<Sale> moved = sales.filter(sale -> sale.id() > 0)
                .repartition(3)
                .union(sales)
                .distinct()
                .sortBy(Sale::amount);
        assertThat(written(moved, Sale.class)).containsExactly("DECIMAL(12,2)", "DECIMAL(5,4)");
        assertThat(written(sales.sample(true, 2, 1), Sale.class)).containsExactly("DECIMAL(12,2)", "DECIMAL(5,4)");
        assertThat(written(
                        ParquetFiles.read(session, path("in"))
                                .where(column("id").equalTo(1))
                                .records(Amount.class),
                        Amount.class))
                .containsExactly("DECIMAL(12,2)");
        assertThat(written(read(Mutable.class).coalesce(1), Mutable.class)).containsExactly("DECIMAL(12,2)");
        assertThat(written(sales.keyBy(Sale::id).latestByKey(Sale::amount).values(), Sale.class))
                .containsExactly("DECIMAL(12,2)", "DECIMAL(5,4)");
        Dataset<Taxed> joined = sales.keyBy(Sale::id)
                .join(sales.keyBy(Sale::id).mapValues(Sale::amount))
                .values()
                .map(both -> new Taxed(both.key().amount(), both.value()));
        assertThat(written(joined, Taxed.class)).containsExactly("DECIMAL(12,2)", "DECIMAL(12,2)");
    }

    @Test
    void computedColumnsAreWide() {
        BigDecimal rate = new BigDecimal("1.19");
        Dataset<Sale> sales = read(Sale.class);
        assertThat(written(
                        sales.map(sale -> new Taxed(sale.amount(), sale.amount().multiply(rate))), Taxed.class))
                .containsExactly("DECIMAL(12,2)", WIDE);
        assertThat(written(
                        sales.map(sale -> sale.id() == 0 ? sale : new Sale(1, rate.pow(3), sale.rates())), Sale.class))
                .containsExactly(WIDE, "DECIMAL(5,4)");
        assertThat(written(
                        sales.keyBy(Sale::amount)
                                .mapValues(Sale::amount)
                                .reduceByKey(BigDecimal::multiply)
                                .map(pair -> new Taxed(pair.key(), pair.value())),
                        Taxed.class))
                .containsExactly("DECIMAL(12,2)", WIDE);
        assertThat(written(read(Thirds.class), Thirds.class)).containsExactly(WIDE);
        Dataset<Mutable> changed = read(Mutable.class).map(row -> {
            row.amount = row.amount.multiply(rate);
            return row;
        });
        assertThat(written(changed, Mutable.class)).containsExactly(WIDE);
    }

    @Test
    void evolvedColumnsAreWidenedAndComeBackEqual() {
        ParquetFiles.write(session.of(List.of(new Finer(7, new BigDecimal("1.125")))), path("finer"))
                .saveRecords(Finer.class);
        Dataset<Amount> both =
                ParquetFiles.read(session, path("in") + "," + path("finer")).records(Amount.class);
        assertThat(written(both, Amount.class)).containsExactly("DECIMAL(13,3)");
        ParquetFiles.write(read(Sale.class), path("days")).partitionBy("id").saveRecords(Sale.class);
        assertThat(ParquetFiles.read(session, path("days")).records(Sale.class).collect())
                .containsExactlyInAnyOrderElementsOf(read(Sale.class).collect());
    }

    @Test
    void theFooterTellsSparkTheCalendar() {
        assertThat(Footer.read(InputListing.list(path("in")).get(0)).metadata().entries())
                .containsEntry("org.apache.spark.version", "3.1.0")
                .doesNotContainKey("org.apache.spark.legacyDateTime");
    }

    private <T> Dataset<T> read(Class<T> type) {
        return ParquetFiles.read(session, path("in")).records(type);
    }

    /** Writes rows, and returns the decimal types of the one schema that all files have. */
    private <T> List<String> written(Dataset<T> rows, Class<T> type) {
        String out = path("out" + outputs++);
        ParquetFiles.write(rows, out).saveRecords(type);
        List<Footer> footers = InputListing.list(out).stream().map(Footer::read).toList();
        assertThat(footers.stream().map(Footer::columns).distinct()).hasSize(1);
        return footers.get(0).columns().getColumns().stream()
                .map(ColumnDescriptor::getPrimitiveType)
                .map(column -> String.valueOf(column.getLogicalTypeAnnotation()))
                .filter(name -> name.startsWith("DECIMAL"))
                .toList();
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }
}
