package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.record.Pair;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A join side counts with the size of the columns that are read of it. */
class PrunedBroadcastsTest {
    private static final int SHOPS = 400;
    private static final int SALES = 10_000;

    record Shop(int id, int region, String longNotes) {}

    record Region(int id, int region) {}

    record Sale(int shop, long noise) {}

    @TempDir
    private static Path directory;

    private static EngineSession session(String maxFiles) {
        return EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.join.broadcast.minOtherFiles", "10k")
                .config("evenkeel.join.broadcast.maxFiles", maxFiles)
                .build();
    }

    private static String path(String name) {
        return directory.resolve(name).toString();
    }

    private static Shop shop(long id) {
        return new Shop((int) id, (int) id % 20, new BigInteger(800, new Random(id)).toString(Character.MAX_RADIX));
    }

    @BeforeAll
    static void write() {
        try (EngineSession session = session("0b")) {
            Dataset<Shop> shops = session.range(0, SHOPS).map(PrunedBroadcastsTest::shop);
            ParquetFiles.write(shops, path("shops")).saveRecords(Shop.class);
            ParquetFiles.write(
                            session.range(0, SALES)
                                    .map(n -> new Sale((int) (n % (2 * SHOPS)), new SplittableRandom(n).nextLong())),
                            path("sales"))
                    .saveRecords(Sale.class);
        }
    }

    private static <T> Dataset<T> read(EngineSession session, String name, Class<T> type) {
        return ParquetFiles.read(session, path(name)).records(type);
    }

    private static void check(Dataset<Integer> rows, boolean isBroadcast, IntStream expected) {
        assertThat(rows.explain().contains("side broadcast")).isEqualTo(isBroadcast);
        assertThat(rows.collect().stream().sorted().toList())
                .isEqualTo(expected.sorted().boxed().toList());
    }

    private static IntStream sales(boolean haveShops) {
        return IntStream.range(0, SALES).map(n -> n % (2 * SHOPS)).filter(shop -> (shop < SHOPS) == haveShops);
    }

    @ParameterizedTest
    @CsvSource({"10k, true", "1k, false", "0b, false"})
    void aWideTableIsBroadcastIfItsUsedColumnsAreSmall(String maxFiles, boolean fits) {
        try (EngineSession session = session(maxFiles)) {
            var sales = read(session, "sales", Sale.class).keyBy(Sale::shop);
            var shops = read(session, "shops", Shop.class).keyBy(Shop::id);
            var joined = sales.join(shops).values();
            check(joined.map(pair -> pair.right().region()), fits, sales(true).map(shop -> shop % 20));
            check(
                    joined.map(pair -> pair.right().longNotes().hashCode()),
                    false,
                    sales(true).map(id -> shop(id).longNotes().hashCode()));
            check(
                    sales.join(read(session, "shops", Region.class).keyBy(Region::id))
                            .keys(),
                    fits,
                    sales(true));
            check(sales.subtractByKey(shops).keys(), fits, sales(false));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "1, 3", "3, 2", "4, 3"})
    void aWriteAfterSeveralJoinsKeepsItsPartitions(int partitions, int joins) {
        try (EngineSession session = session("1m")) {
            Dataset<Sale> sales = read(session, "sales", Sale.class).coalesce(partitions);
            for (int join = 0; join < joins; join++) {
                sales = sales.join(read(session, "shops", Region.class), Sale::shop, Region::id, (sale, shop) -> sale);
            }
            String name = "joined-" + partitions + "-" + joins;
            var output = ParquetFiles.write(sales, path(name));

            assertThat(output.explain()).contains("side broadcast");
            output.saveRecords(Sale.class);
            check(read(session, name, Sale.class).map(Sale::shop), false, sales(true));
        }
    }

    @Test
    void aWriteKeepsItsPartitionsAfterAnotherActionHasBroadcastTheOtherSide() {
        try (EngineSession session = session("1m")) {
            Dataset<Sale> all = read(session, "sales", Sale.class);
            for (int files : new int[] {5, 6}) {
                ParquetFiles.write(all.repartition(files), path("sales-" + files))
                        .saveRecords(Sale.class);
            }
            Dataset<Sale> joined = read(session, "sales-6", Sale.class)
                    .filter(sale -> sale.shop() < 8)
                    .join(
                            read(session, "sales-5", Sale.class).filter(sale -> sale.shop() < 24),
                            Sale::noise,
                            Sale::noise,
                            (left, right) -> new Sale(left.shop(), right.shop()));

            assertThat(joined.explain()).contains("left side broadcast");
            ParquetFiles.write(joined, path("joined")).saveRecords(Sale.class);
            check(
                    read(session, "joined", Sale.class).map(Sale::shop),
                    false,
                    sales(true).filter(shop -> shop < 8));
        }
    }

    @Test
    void anImpureSideCountsWithItsFiles() {
        try (EngineSession session = session("10k")) {
            var shops = read(session, "shops", Shop.class).mapToPair(shop -> Pair.of(shop.id(), UUID.randomUUID()));
            check(
                    read(session, "sales", Sale.class)
                            .keyBy(Sale::shop)
                            .join(shops)
                            .keys(),
                    false,
                    sales(true));
        }
    }

    @Test
    void anUpsertBroadcastsTheKeysOfItsChangesAndShufflesTheseOnce() {
        AtomicLong shuffled = new AtomicLong();
        try (EngineSession session = session("10k")) {
            session.addListener(event -> {
                if (event instanceof EngineEvent.TaskEnded task) {
                    shuffled.addAndGet(task.metrics().shuffleRecordsWritten());
                }
            });
            var latest = read(session, "shops", Shop.class)
                    .keyBy(Shop::id)
                    .reduceByKey((a, b) -> a.region() > b.region() ? a : b);
            Dataset<Sale> merged = read(session, "sales", Sale.class)
                    .keyBy(Sale::shop)
                    .subtractByKey(latest)
                    .values()
                    .union(latest.values()
                            .map(shop -> new Sale(shop.id(), shop.longNotes().length())));
            ParquetFiles.write(merged, path("merged")).saveRecords(Sale.class);
            check(
                    read(session, "merged", Sale.class).map(Sale::shop),
                    false,
                    IntStream.concat(sales(false), IntStream.range(0, SHOPS)));
        }
        assertThat(shuffled).hasValue(SHOPS);
    }
}
