package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A top-n and the build side of a broadcast join take their rows in batches. Plain Java is the oracle. */
@SuppressWarnings("NullAway") // keys may be null
class ColumnarPairsTest {

    private static final int ROWS = 24_000;

    /** The first batches have no null, so the row type changes on the way. */
    private static final int FIRST_NULL = 17_000;

    record Item(
            int id,
            @Nullable Integer shop,
            String name,
            @Nullable String color) {}

    private final List<Item> expected = new ArrayList<>();
    private TestCluster cluster;
    private Dataset<Item> items;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        Random random = new Random(7);
        StringBuilder text = new StringBuilder("id,shop,name,color\n");
        for (int id = 0; id < ROWS; id++) {
            Integer shop = id > FIRST_NULL && random.nextInt(9) == 0 ? null : random.nextInt(500);
            String color = id > FIRST_NULL && random.nextBoolean() ? null : "color " + random.nextInt(5);
            Item item = new Item(id, shop, "näme " + random.nextLong(), color);
            expected.add(item);
            text.append(id + "," + Objects.toString(shop, "") + "," + item.name() + "," + Objects.toString(color, ""))
                    .append('\n');
        }
        Path file = Files.writeString(directory.resolve("items.csv"), text);
        cluster = TestCluster.of(1, 1, Files.createDirectory(directory.resolve("local")));
        items = cluster.session().csv(file.toString()).records(Item.class).filter(item -> item.id() % 3 != 0);
        expected.removeIf(item -> item.id() % 3 == 0);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private long vectorizedRows() {
        return cluster.events(EngineEvent.TaskRowsCounted.class)
                .mapToLong(EngineEvent.TaskRowsCounted::vectorizedRows)
                .sum();
    }

    private KeyedDataset<Integer, Integer> shops(Skew skew) {
        List<Pair<Integer, Integer>> shops = new ArrayList<>(List.of(Pair.of(null, -1)));
        for (int shop = 0; shop < 600; shop++) {
            shops.add(Pair.of(shop, shop));
        }
        return cluster.session().of(shops).mapToPair(pair -> pair).withSkew(skew);
    }

    private List<Item> joined(Skew skew) {
        return shops(skew)
                .join(items.keyBy(Item::shop))
                .values()
                .filter(pair -> pair.left().equals(pair.right().shop()))
                .map(Pair::right)
                .collect()
                .stream()
                .sorted(Comparator.comparing(Item::id))
                .toList();
    }

    @Test
    void aTopNKeepsTheEarlierOfEqualRows() {
        assertThat(items.sortBy(item -> item.id() % 100).limit(300).collect())
                .isEqualTo(expected.stream()
                        .sorted(Comparator.comparing(item -> item.id() % 100))
                        .limit(300)
                        .toList());
        assertThat(vectorizedRows()).isGreaterThan(ROWS / 2);
    }

    @Test
    void aPrunedTopNWithAComputedKeyTakesBatches() {
        Dataset<Item> top = items.sortBy(item -> item.id() % 100).limit(3);

        assertThat(top.map(Item::id).collect()).containsExactly(100, 200, 400);
        assertThat(vectorizedRows()).isGreaterThan(ROWS / 2);
    }

    @Test
    void aBroadcastSideHasAllRowsWithAKey() {
        Skew broadcast = Skew.broadcast(Side.RIGHT, ByteSize.ofMib(64));
        List<Item> withKey =
                expected.stream().filter(item -> item.shop() != null).toList();

        assertThat(joined(broadcast)).isEqualTo(withKey);
        assertThat(vectorizedRows()).isGreaterThan(ROWS / 2);
        assertThat(shops(broadcast).join(items.keyBy(Item::shop)).count()).isEqualTo(withKey.size());
        assertThat(shops(broadcast).semiJoin(items.keyBy(Item::shop)).count()).isEqualTo(500);
        assertThat(cluster.events(EngineEvent.WriterChosen.class))
                .as("shuffles")
                .isEmpty();
    }

    @Test
    void batchesCountTowardsTheLimitOfABroadcast() {
        assertThat(joined(Skew.broadcast(Side.RIGHT, ByteSize.ofMib(2))))
                .isEqualTo(expected.stream().filter(item -> item.shop() != null).toList());
        assertThat(cluster.events(EngineEvent.WriterChosen.class))
                .as("shuffles")
                .isNotEmpty();
    }
}
