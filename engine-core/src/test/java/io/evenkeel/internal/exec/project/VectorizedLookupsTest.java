package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Lookups in constant collections are memoised within a vectorised function. */
@SuppressWarnings("NullAway") // lookups may return null
final class VectorizedLookupsTest {
    private static final Map<String, BigDecimal> RATES =
            Map.of("c0", new BigDecimal("0.19"), "c1", new BigDecimal("0.2"));
    private static final List<String> NAMES = List.of("none", "one", "two");

    private record Sale(String country, int kind, BigDecimal price) {}

    private static final List<Sale> SALES = IntStream.range(0, 2_000)
            .mapToObj(row -> new Sale("c" + row % 4, row % 3, BigDecimal.valueOf(row, 2)))
            .toList();

    /** Freezing gives equal strings one dictionary entry, as a scan does. */
    private static boolean isVectorized(SerializableFunction<Sale, ?> function) throws Exception {
        BatchBuilder builder = BatchBuilder.ofValues(TestBatches.CODECS);
        SALES.forEach(builder::add);
        Batch batch = builder.build();
        batch.freeze();
        return TestColumns.isVectorized(SALES, new BatchView(batch.rowType()).of(batch), function);
    }

    @Test
    void resultsAreThoseOfTheCollections() throws Exception {
        Map<Integer, Long> weights = Map.of(1, 5L);
        Set<Number> kinds = Set.of(1L, 2);
        List<SerializableFunction<Sale, ?>> functions = List.of(
                sale -> sale.price().multiply(RATES.getOrDefault(sale.country(), BigDecimal.ZERO)),
                sale -> RATES.getOrDefault(sale.country(), sale.price()).negate(),
                sale -> RATES.get(sale.country()) == null
                        ? sale.price()
                        : sale.price().add(RATES.get(sale.country())),
                sale -> RATES.containsKey(sale.country()) ? NAMES.get(sale.kind()) + "!" : sale.country(),
                sale -> sale.price().longValue() * weights.getOrDefault(sale.kind(), 2L),
                sale -> kinds.contains(sale.kind())
                        ? "int"
                        : kinds.contains((long) sale.kind()) ? "long" : sale.country());
        for (var function : functions) {
            assertThat(isVectorized(function))
                    .as("function %d", functions.indexOf(function))
                    .isTrue();
        }
    }

    @Test
    void partsOfDistinctStringsAreLookedUp() throws Exception {
        List<Sale> lines = IntStream.range(0, 2_000)
                .mapToObj(row -> new Sale(row + ",c" + row % 4, 0, BigDecimal.valueOf(row, 2)))
                .toList();

        assertThat(TestColumns.isVectorized(lines, sale -> {
                    BigDecimal rate = RATES.get(sale.country().split(",")[1]);
                    return rate == null ? sale.price() : sale.price().multiply(rate);
                }))
                .isTrue();
        assertThat(TestColumns.isVectorized(SALES, sale -> sale.country().repeat(2)))
                .isTrue();
    }

    private record Product(
            String name, long cents, @Nullable BigDecimal tax) {}

    private record Other(String name) {}

    /** Returns a table of the even keys. */
    private static <V> Map<Integer, V> table(int size, IntFunction<V> value) {
        return IntStream.range(0, size).boxed().collect(Collectors.toUnmodifiableMap(n -> 2 * n, value::apply));
    }

    /** Functions cannot capture this many values, so they read them from constants. */
    private static final class Large {
        static final Map<Integer, String> NAMES = Map.copyOf(table(5_000, n -> "name " + n % 700));
        static final Set<Integer> KEYS = Set.copyOf(NAMES.keySet());
        static final Map<Integer, Product> PRODUCTS =
                Map.copyOf(table(5_000, n -> new Product("é" + n, n, n == 900 ? null : BigDecimal.valueOf(n, 1))));
        static final Map<String, Integer> BY_NAME =
                Map.copyOf(IntStream.range(0, 5_000).boxed().collect(Collectors.toMap(n -> "c" + 2 * n, n -> n)));
        static final Map<BigDecimal, Long> BY_PRICE = Map.copyOf(IntStream.range(0, 5_000)
                .boxed()
                .collect(Collectors.toMap(n -> BigDecimal.valueOf(n / 2, 2 + n % 2), n -> (long) n)));
        static final Map<Integer, Record> MIXED =
                Map.copyOf(table(5_000, n -> n == 900 ? new Other("other") : new Product("p", n, null)));
    }

    private static int id(Sale sale) {
        return sale.price().movePointRight(2).intValueExact();
    }

    @Test
    void largeTablesAreLookedUpByKeysOfAnyType() throws Exception {
        List<SerializableFunction<Sale, ?>> functions = List.of(
                sale -> Large.NAMES.getOrDefault(id(sale), "none") + ".",
                sale -> Large.NAMES.get(id(sale)) == null ? sale.country() : Large.NAMES.get(id(sale)) + "!",
                sale -> Large.NAMES.containsKey(sale.kind()) ? "int" : Large.KEYS.contains(id(sale)) ? "set" : "no",
                sale -> {
                    Product product = Large.PRODUCTS.get(id(sale));
                    return product == null ? "none" : product.name() + product.cents();
                },
                sale -> Large.BY_NAME.getOrDefault(sale.country(), -1) + Large.BY_NAME.getOrDefault("c" + id(sale), 0),
                sale -> Large.BY_PRICE.get(sale.price())
                        + Large.BY_PRICE.get(sale.price().movePointLeft(1)),
                sale -> Large.PRODUCTS.get(2 * sale.kind()).tax().add(sale.price()));
        for (var function : functions) {
            assertThat(isVectorized(function))
                    .as("function %d", functions.indexOf(function))
                    .isTrue();
        }
    }

    @Test
    void aFullCacheIsEmptiedAndOnlyUsedAgainIfKeysRepeated() {
        ExpressionCompiler compiler = new ExpressionCompiler(new RowForm.Column(0, int.class), new FunctionResources());
        RowForm key = compiler.load(compiler.rows);
        LookupEntries entries = new LookupEntries(Large.NAMES, key, compiler.resources);
        RowForm.Column names = (RowForm.Column)
                LookupColumn.compile(compiler, entries, compiler.program.add(entries), String.class, null);
        long tooMuch = Runtime.getRuntime().maxMemory();
        Random random = new Random(1);
        List<Boolean> wasCached = new ArrayList<>();
        for (int batch = 0; batch < 6; batch++) {
            int distinct = batch < 2 ? 100 : 5_000;
            long[] keys = random.longs(1_000, 0, distinct).map(n -> 2 * n).toArray();
            Vector column = new Vector();
            System.arraycopy(keys, 0, column.open(keys.length), 0, keys.length);
            long pressure = batch == 2 || batch == 4 ? tooMuch : 0;
            compiler.resources.addCacheBytes(pressure);
            Vector found = compiler.program
                    .run(new Vector[] {column}, compiler.resources.allRows, keys.length)[names.number()];
            compiler.resources.addCacheBytes(-pressure);

            assertThat(IntStream.range(0, keys.length).mapToObj(found::value).toList())
                    .isEqualTo(LongStream.of(keys)
                            .mapToObj(each -> Large.NAMES.get((int) each))
                            .toList());
            wasCached.add(entries.isCached());
        }
        assertThat(wasCached).containsExactly(true, true, true, true, false, false);
        assertThat(entries.generation()).isEqualTo(2);
    }

    @Test
    void longStringsAreNotCached() {
        Map<Integer, String> table = table(5_000, n -> n + "x".repeat(600));
        ExpressionCompiler compiler = new ExpressionCompiler(new RowForm.Column(0, int.class), new FunctionResources());
        LookupEntries entries = new LookupEntries(table, compiler.load(compiler.rows), compiler.resources);
        RowForm.Column texts = (RowForm.Column)
                LookupColumn.compile(compiler, entries, compiler.program.add(entries), String.class, null);
        Vector keys = new Vector();
        for (int first = 0; first < 5_000; first += 1_000) {
            for (int row = 0; row < 1_000; row++) {
                keys.open(1_000)[row] = 2L * (first + row);
            }
            Vector found = compiler.program.run(new Vector[] {keys}, compiler.resources.allRows, 1_000)[texts.number()];

            assertThat(found.value(7)).isEqualTo(table.get(2 * (first + 7)));
            assertThat(found.dictionary().size()).isLessThan(3_000);
        }
    }

    @Test
    void repeatedResultsDoNotAccumulateACopyOfTheTable() {
        CallResults results = new CallResults(String.class, VectorWriter.Usage.SCAN);
        for (int batch = 0; batch < 20; batch++) {
            results.nextBatch(2_000);
            for (int row = 0; row < 2_000; row++) {
                results.store(batch + "x".repeat(1_000) + row / 4, row);
            }
            assertThat(results.vectors()[0].value(1_999)).isEqualTo(batch + "x".repeat(1_000) + 499);
            assertThat(results.vectors()[0].dictionary().size()).isLessThan(2_000);
        }
    }

    @Test
    void aNullOrAnotherClassInALargeTableIsLeftToTheFunction() throws Exception {
        assertThat(isVectorized(sale -> Large.PRODUCTS.get(id(sale) / 2 * 2).tax() == null ? "null" : "tax"))
                .isFalse();
        assertThat(isVectorized(sale -> Large.MIXED.get(id(sale)) instanceof Product ? "product" : "other"))
                .isFalse();
    }

    @Test
    void aFailureIsLeftToTheFunction() throws Exception {
        assertThat(isVectorized(sale -> sale.price().add(RATES.get(sale.country()))))
                .isFalse();
        assertThat(isVectorized(sale -> NAMES.get(sale.kind() + 1).length())).isFalse();
    }
}
