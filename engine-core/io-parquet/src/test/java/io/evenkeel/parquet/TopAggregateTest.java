package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lists of {@code Aggregators.top} have the columns that their readers use. Pruned ones are poisoned. */
final class TopAggregateTest {
    record Sale(long id, int shop, double amount, String code, String note) {}

    private static final SerializableComparator<Sale> ORDER =
            SerializableComparator.comparing(Sale::amount).thenComparing(Sale::id);

    private static Sale sale(long id) {
        SplittableRandom random = new SplittableRandom(id);
        return new Sale(id, random.nextInt(id % 3 == 0 ? 900 : 5), random.nextInt(900), "c" + id, "n" + id);
    }

    private static String codes(Pair<Integer, List<Sale>> shop) {
        List<String> codes = new ArrayList<>();
        for (Sale sale : shop.value()) {
            codes.add(sale.code());
        }
        return codes.toString();
    }

    @Test
    void onlyColumnsThatNoReaderUsesArePruned(@TempDir Path directory) throws Exception {
        List<SerializableFunction<Pair<Integer, List<Sale>>, String>> partial = List.of(
                TopAggregateTest::codes,
                shop -> shop.value().get(shop.value().size() - 1).code(),
                shop -> shop.value().stream().map(Sale::code).collect(Collectors.joining()),
                shop -> shop.key() + "=" + shop.value().size());
        List<SerializableFunction<Pair<Integer, List<Sale>>, String>> whole = List.of(
                shop -> shop.value().toString(),
                shop -> shop.value().subList(0, 1).toString(),
                shop -> shop.value().get(0).toString(),
                shop -> "" + shop.value().contains(sale(shop.value().get(0).id())));
        List<Sale> sales =
                LongStream.range(0, 9_000).mapToObj(TopAggregateTest::sale).toList();
        String file = directory.resolve("sales").toString();
        try (EngineSession session = CountingSession.start(new LongAdder())) {
            ParquetFiles.write(session.of(sales), file).saveRecords(Sale.class);
            for (var readers : List.of(partial, whole)) {
                for (var reader : readers) {
                    KeyedDataset<Integer, List<Sale>> top = ParquetFiles.read(session, file)
                            .records(Sale.class)
                            .keyBy(Sale::shop)
                            .aggregate(Aggregators.top(3, ORDER));

                    assertThat(top.map(reader).explain().contains("PruneColumns"))
                            .as("reader %d", readers.indexOf(reader))
                            .isEqualTo(readers.equals(partial));
                    assertThat(top.map(reader).collect()).containsExactlyInAnyOrderElementsOf(expected(sales, reader));
                }
            }
        }
    }

    private static List<String> expected(
            List<Sale> sales, SerializableFunction<Pair<Integer, List<Sale>>, String> reader) throws Exception {
        List<String> results = new ArrayList<>();
        for (List<Sale> shop :
                sales.stream().collect(Collectors.groupingBy(Sale::shop)).values()) {
            List<Sale> top = shop.stream().sorted(ORDER.reversed()).limit(3).toList();
            results.add(reader.apply(Pair.of(top.get(0).shop(), top)));
        }
        return results;
    }
}
