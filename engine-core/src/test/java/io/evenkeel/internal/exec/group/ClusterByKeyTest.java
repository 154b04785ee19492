package io.evenkeel.internal.exec.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.spill.SpillScene;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSerde;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each key comes out as one run, in the order of arrival, whether it is passed on, listed or sorted. */
final class ClusterByKeyTest {
    private static final RowType PAIRS = RowType.pair(TestBatches.typeOf(0), TestBatches.typeOf(""));

    @TempDir(factory = MemoryDirectory.class)
    Path temp;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 16, 17, 300})
    void equalKeysAreAdjacentWheneverItSpills(int keys) {
        Seeds.each("ClusterByKeyTest", 3, seed -> {
            Random random = new Random(seed);
            List<Pair<Integer, String>> pairs = random.ints(9_000, 0, keys)
                    .mapToObj(key -> Pair.of(key, key + ":" + random.nextInt(100)))
                    .toList();
            List<Object> values = new ArrayList<>();
            try (SpillScene scene = new SpillScene(temp, 1 << 22, SpillScene.small(4));
                    ClusterByKey clustered = new ClusterByKey(
                            scene.context(), PAIRS, reusingMemory(TestBatches.source(PAIRS, pairs, random)))) {
                for (Batch batch = clustered.next(); batch != null; batch = clustered.next()) {
                    if (values.isEmpty() || random.nextInt(4) == 0) {
                        scene.takeAllAndGiveBack();
                    }
                    values.addAll(TestBatches.rows(batch));
                    clustered.recycle();
                }
                assertThat(scene.counters().snapshot(0).spilledBytes() > 0).isEqualTo(keys > 1);
            }
            Map<Integer, List<Pair<Integer, String>>> byKey = pairs.stream().collect(Collectors.groupingBy(Pair::key));
            assertThat(values)
                    .hasSameSizeAs(pairs)
                    .isEqualTo(values.stream()
                            .map(value -> Integer.valueOf(value.toString().split(":")[0]))
                            .distinct()
                            .flatMap(key -> byKey.getOrDefault(key, List.of()).stream())
                            .map(Pair::value)
                            .toList());
        });
    }

    /** Returns a source that overwrites a batch when it is recycled, as that of a shuffle does. */
    private static BatchSource reusingMemory(BatchSource source) {
        BatchSerde serde = new BatchSerde();
        Batch own = new Batch(PAIRS);
        return new BatchSource() {
            @Override
            public @Nullable Batch next() throws IOException {
                Batch rows = source.next();
                if (rows == null) {
                    return null;
                }
                ByteWriter bytes = new ByteWriter(0);
                serde.serialize(rows, IntStream.range(0, rows.size()).toArray(), 0, rows.size(), bytes);
                serde.deserialize(bytes, own);
                return own;
            }

            @Override
            public void recycle() {
                own.recycle();
            }
        };
    }
}
