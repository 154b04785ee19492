package io.evenkeel.parquet;

import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.sumLong;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Decimal;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs on beans that hold other beans give the results of plain Java, with pruned columns and in batches. */
@SuppressWarnings({"NullAway", "NullAway.Init"}) // the fields of beans may be null
@Tag("scaled")
@Tag("large")
final class NestedBeansTest {
    private static final int SALES = Scale.of(8_000, 20_000);
    private static final int PRODUCTS = 50;

    @TempDir
    private Path directory;

    private final List<Sale> sales = new ArrayList<>();
    private final Map<Integer, Product> products = new HashMap<>();
    private final LongAdder rowWise = new LongAdder();

    public static class Sale {
        int product;
        long units;
        String note;

        @Decimal(precision = 9, scale = 2)
        BigDecimal price;

        public int getProduct() {
            return product;
        }

        public long getUnits() {
            return units;
        }

        public String getNote() {
            return note;
        }
    }

    /** Reads a field that the getter of its superclass does not. */
    public static final class NotedSale extends Sale {
        @Override
        public long getUnits() {
            return note == null ? -1 : note.length();
        }
    }

    public static class Product {
        int id;
        String name;
        String text;

        public int getId() {
            return id;
        }

        public String getName() {
            return name == null ? "unnamed" : name;
        }
    }

    public static class OfSale {
        private Sale sale;

        public Sale getSale() {
            return sale;
        }

        public void setSale(Sale sale) {
            if (sale.getUnits() < -1) {
                throw new IllegalArgumentException("negative units");
            }
            this.sale = sale;
        }
    }

    public static class Line extends OfSale {
        private Product product;
        private long bonus = 1;
        Product replacement;
        List<String> tags;

        static Line of(Sale sale, Product product) {
            Line line = new Line();
            line.setSale(sale);
            line.product = product;
            return line;
        }

        public String getName() {
            return product == null ? "none" : product.getName();
        }

        public long getAmount() {
            return bonus * getSale().getUnits();
        }
    }

    /** Has no constructor without arguments. */
    public static final class Numbered {
        private final Line line;
        private final long number;

        Numbered(Line line, long number) {
            this.line = line;
            this.number = number;
        }
    }

    record Priced(
            int product, @Decimal(precision = 9, scale = 2) BigDecimal price) {}

    private static final List<SerializableBiFunction<Sale, Product, Line>> TRACKED = List.of(
            Line::of,
            (sale, product) -> {
                Line line = Line.of(sale, product);
                if (product != null && product.getId() % 3 == 0) {
                    line.bonus = sale.getUnits();
                }
                return line;
            },
            (sale, product) -> {
                Line first = Line.of(sale, product);
                Line second = Line.of(sale, product);
                Line either = sale.getUnits() > 4 ? first : second;
                either.bonus = switch (sale.getProduct() % 4) {
                    case 0, 1 -> 5;
                    case 2 -> first.bonus + 7;
                    default -> 0;
                };
                return first;
            });

    private static final List<SerializableBiFunction<Sale, Product, Line>> OTHERS = List.of(
            (sale, product) -> {
                Line line = Line.of(sale, product);
                for (int i = 0; sale.getNote() != null && i < sale.getNote().length(); i++) {
                    line.bonus++;
                }
                return line;
            },
            (sale, product) -> {
                Sale copy = sale.getUnits() % 2 == 0 ? new NotedSale() : new Sale();
                copy.note = sale.getNote();
                copy.units = sale.getUnits();
                return Line.of(copy, sale.getUnits() > 7 ? null : product);
            },
            (sale, product) -> {
                Sale copy = new NotedSale();
                copy.note = sale.getNote();
                return Line.of(copy, product);
            });

    private EngineSession session(boolean broadcasts) {
        return EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.default.parallelism", "1")
                .config("evenkeel.optimizer.poisonPrunedColumns", "true")
                .config("evenkeel.join.broadcast.minOtherFiles", broadcasts ? "1k" : "1g")
                .listener(event -> {
                    if (event instanceof EngineEvent.TaskRowsCounted counted) {
                        rowWise.add(counted.rowWiseRows());
                    }
                })
                .build();
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private void write(long seed) {
        Random random = new Random(seed);
        sales.clear();
        for (int i = 0; i < SALES; i++) {
            Sale sale = new Sale();
            sale.product = random.nextInt(PRODUCTS + 5);
            sale.units = random.nextInt(10);
            sale.note = random.nextInt(4) == 0 ? null : "n".repeat(random.nextInt(6));
            sale.price = BigDecimal.valueOf(random.nextInt(10_000), 2);
            sales.add(sale);
        }
        for (int id = 0; id < PRODUCTS; id++) {
            Product product = new Product();
            product.id = id;
            product.name = random.nextInt(5) == 0 ? null : "product " + random.nextInt(20);
            product.text = "text " + id;
            products.put(id, product);
        }
        try (EngineSession session = session(false)) {
            ParquetFiles.write(session.of(sales), path("sales")).overwrite(true).saveRecords(Sale.class);
            ParquetFiles.write(session.of(List.copyOf(products.values())), path("products"))
                    .overwrite(true)
                    .saveRecords(Product.class);
        }
    }

    private Dataset<Sale> sales(EngineSession session) {
        return ParquetFiles.read(session, path("sales")).records(Sale.class);
    }

    private Dataset<Line> lines(
            EngineSession session, boolean isOuter, SerializableBiFunction<Sale, Product, Line> function) {
        Dataset<Product> right = ParquetFiles.read(session, path("products")).records(Product.class);
        return isOuter
                ? sales(session).leftOuterJoin(right, Sale::getProduct, Product::getId, function)
                : sales(session).join(right, Sale::getProduct, Product::getId, function);
    }

    private Map<String, Long> expected(boolean isOuter, SerializableBiFunction<Sale, Product, Line> function)
            throws Exception {
        Map<String, Long> sums = new HashMap<>();
        for (Sale sale : sales) {
            if (isOuter || products.containsKey(sale.product)) {
                Line line = function.apply(sale, products.get(sale.product));
                sums.merge(line.getName(), line.getAmount(), Long::sum);
            }
        }
        return sums;
    }

    private static <T> Dataset<Pair<String, Long>> sums(Dataset<T> rows, SerializableFunction<T, Line> line) {
        return rows.aggregateBy(
                key((T row) -> line.apply(row).getName()),
                sumLong((T row) -> line.apply(row).getAmount()),
                Pair::of);
    }

    private static <K, V> Map<K, V> toMap(Dataset<Pair<K, V>> pairs) {
        return pairs.collect().stream().collect(Collectors.toMap(Pair::key, Pair::value));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void joinsIntoBeansArePrunedAndStayInBatches(boolean broadcasts) {
        Seeds.each("NestedBeansTest", 1, seed -> {
            write(seed);
            for (var function : TRACKED) {
                for (boolean isOuter : List.of(false, true)) {
                    rowWise.reset();
                    try (EngineSession session = session(broadcasts)) {
                        var numbered = lines(session, isOuter, function).map(line -> new Numbered(line, 3));
                        var sums = sums(numbered.filter(row -> row.number > 0), row -> row.line);

                        assertThat(toMap(sums)).isEqualTo(expected(isOuter, function));
                        assertThat(sums.explain().contains("side broadcast")).isEqualTo(broadcasts);
                        assertThat(sums.explain())
                                .contains("reads product, units\n", "reads id, name\n")
                                .doesNotContain("Row by row");
                    }
                    assertThat(rowWise.sum())
                            .as("function %d", TRACKED.indexOf(function))
                            .isLessThan(SALES / 4);
                }
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void loopsAndSubclassesReadWhatTheyNeed(boolean broadcasts) {
        Seeds.each("NestedBeansTest", 1, seed -> {
            write(seed);
            try (EngineSession session = session(broadcasts)) {
                for (var function : OTHERS) {
                    Dataset<Line> lines = lines(session, true, function);

                    assertThat(toMap(sums(lines, line -> line))).isEqualTo(expected(true, function));
                    assertThat(toMap(sums(lines.repartition(2), line -> line))).isEqualTo(expected(true, function));
                }
            }
        });
    }

    @Test
    void fieldsThatAreNotSetStayNull() {
        write(4);
        try (EngineSession session = session(true)) {
            Dataset<Line> lines = lines(session, false, Line::of);
            long count = sales.stream().filter(sale -> sale.product < PRODUCTS).count();
            ParquetFiles.write(lines, path("lines")).saveRecords(Line.class);

            for (Dataset<Line> rows : List.of(
                    lines,
                    lines.repartition(2),
                    lines.groupBy(Line::getName).flatMap(Pair::value),
                    ParquetFiles.read(session, path("lines")).records(Line.class))) {
                assertThat(rows.filter(line -> line.replacement == null && line.tags == null)
                                .count())
                        .isEqualTo(count);
                assertThat(rows.collect())
                        .allMatch(line -> line.replacement == null && line.tags == null && line.getSale() != null);
            }
        }
    }

    record Sparse(long units, Priced priced, List<String> tags, Product product) {}

    @Test
    void nullComponentsAreWrittenCachedAndShuffled() {
        write(5);
        List<Sparse> expected = sales.stream()
                .map(sale -> new Sparse(sale.units, null, null, null))
                .toList();
        try (EngineSession session = session(false)) {
            Dataset<Sparse> rows = sales(session).map(sale -> new Sparse(sale.getUnits(), null, null, null));
            ParquetFiles.write(rows, path("sparse")).saveRecords(Sparse.class);
            rows.writeJson(path("json")).saveRecords(Sparse.class);

            assertThat(ParquetFiles.read(session, path("sparse"))
                            .records(Sparse.class)
                            .collect())
                    .isEqualTo(expected);
            assertThat(session.json(path("json")).records(Sparse.class).collect())
                    .isEqualTo(expected);
            assertThat(rows.distinct().collect())
                    .hasSameElementsAs(Set.copyOf(expected))
                    .doesNotHaveDuplicates();
            assertThat(rows.repartition(1).collect()).isEqualTo(expected);
            assertThat(rows.map(Sparse::priced).repartition(1).collect())
                    .hasSize(SALES)
                    .containsOnlyNulls();
            assertThat(rows.cache().collect()).isEqualTo(expected);
        }
    }

    @Test
    void aSharedBeanStaysOneObject() {
        write(1);
        try (EngineSession session = session(false)) {
            Dataset<Long> units = sales(session)
                    .map(sale -> {
                        Sale copy = new Sale();
                        copy.units = sale.getUnits();
                        return Pair.of(Line.of(copy, null), Line.of(sale.getUnits() > 4 ? copy : sale, null));
                    })
                    .map(both -> {
                        both.left().getSale().units += 100;
                        return both.right().getAmount();
                    });

            assertThat(units.collect())
                    .isEqualTo(sales.stream()
                            .map(sale -> sale.units > 4 ? sale.units + 100 : sale.units)
                            .toList());
        }
    }

    @Test
    void theShuffleOfNewBeansIsPruned() {
        write(2);
        try (EngineSession session = session(false)) {
            Dataset<Pair<Integer, Long>> sums = sales(session)
                    .map(sale -> {
                        Sale copy = new Sale();
                        copy.product = sale.getProduct() % 7;
                        copy.units = sale.getUnits();
                        copy.note = sale.getNote();
                        return copy;
                    })
                    .groupBy(Sale::getProduct)
                    .map(group -> {
                        long sum = 0;
                        for (Sale sale : group.value()) {
                            sum += sale.getUnits();
                        }
                        return Pair.of(group.key(), sum);
                    });

            assertThat(sums.explain()).contains("reads product, units\n");
            assertThat(toMap(sums))
                    .isEqualTo(sales.stream()
                            .collect(Collectors.groupingBy(
                                    sale -> sale.product % 7, Collectors.summingLong(Sale::getUnits))));
        }
    }
}
