package io.evenkeel.internal.combine;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.spill.SpillScene;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records of which some are taken apart and the others grouped by sorting, against a hash map. */
final class HotKeysTest {

    /** So many records come before a key is known. */
    private static final int SAMPLED = 256 * 16;

    private static final Codec<String> KEYS = TestCodecs.texts(true);
    private static final Codec<Long> VALUES = TestCodecs.longs();

    @TempDir
    Path temp;

    /** Keys with their values, in the order they came. */
    private record Expected(Map<String, List<Long>> left, Map<String, List<Long>> right) {

        Expected() {
            this(new HashMap<>(), new HashMap<>());
        }

        Map<String, List<Long>> side(int side) {
            return side == 0 ? left : right;
        }
    }

    private static final class Feeding {

        private final HotKeys hot;
        private final RecordGrouper<String> grouper;
        private final ByteWriter out = new ByteWriter(64);
        private int taken;

        Feeding(HotKeys hot, RecordGrouper<String> grouper) {
            this.hot = hot;
            this.grouper = grouper;
        }

        void add(int side, long hash, @Nullable String key, long value) throws IOException {
            out.reset();
            out.writeByte(1);
            write(key);
            int keyLength = out.position() - 1;
            VALUES.write(value, out);
            int length = out.position() - 1;
            if (hot.take(side, hash, out.array(), 1, keyLength, length)) {
                taken++;
            } else {
                grouper.add(side, hash, out.array(), 1, keyLength, length);
            }
        }

        @SuppressWarnings("NullAway") // null is a key like any other
        private void write(@Nullable String key) {
            KEYS.write(key, out);
        }
    }

    @Test
    void groupsAsAHashMapDoes() {
        long[] takenAndSpills = new long[2];
        Seeds.each("HotKeysTest", 30, seed -> {
            Random random = new Random(seed);
            int hotKeys = random.nextInt(4);
            int others = 1 + random.nextInt(3000);
            int hashes = random.nextInt(3) == 0 ? 1 + random.nextInt(20) : Integer.MAX_VALUE;
            boolean isSorted = random.nextInt(4) == 0;
            int count = random.nextInt(8 * SAMPLED);
            int often = random.nextBoolean() ? Integer.MAX_VALUE : 2000;
            Expected expected = new Expected();
            Expected actual = new Expected();
            try (SpillScene scene = new SpillScene(temp, 100_000, SpillScene.small(8), SpillScene.anyPages(random))) {
                HotKeys hot = new HotKeys(scene.context(), 2, random.nextInt(5) == 0 ? 0 : 10_000);
                Feeding feeding = new Feeding(hot, new RecordGrouper<>(scene.context(), KEYS, 2));
                for (int i = 0; i < count; i++) {
                    int number = isSorted
                            ? i * 40 / count
                            : random.nextInt(3) < hotKeys ? -random.nextInt(hotKeys) : random.nextInt(others);
                    String key = "key" + number;
                    int side = random.nextInt(3) / 2;
                    expected.side(side)
                            .computeIfAbsent(key, any -> new ArrayList<>())
                            .add((long) i);
                    feeding.add(side, number % hashes * 0x9E3779B97F4A7C15L, key, i);
                    if (random.nextInt(often) == 0) {
                        scene.takeAllAndGiveBack();
                    }
                }
                try (KeyGroups<String> groups = hot.completing(feeding.grouper.groups(), KEYS)) {
                    while (groups.next()) {
                        for (int side = 0; side < 2; side++) {
                            GroupValues<Long> values = groups.values(side, VALUES);
                            assertThat(values.count()).isEqualTo(groups.count(side));
                            if (values.count() > 0) {
                                assertThat(actual.side(side).put(groups.key(), values.detached()))
                                        .isNull();
                            }
                            assertThat(values).as("read twice").hasSize((int) values.count());
                        }
                    }
                }
                takenAndSpills[0] += feeding.taken;
                takenAndSpills[1] += scene.counters().snapshot(0).spills();
                scene.assertNothingLeft();
            }
            assertThat(actual).isEqualTo(expected);
        });
        if (!Seeds.isReplay()) {
            assertThat(takenAndSpills[0]).isGreaterThan(10 * SAMPLED);
            assertThat(takenAndSpills[1]).isGreaterThan(100);
        }
    }

    @Test
    void takesWhatComesAgainAndAgainAndNothingElse() throws IOException {
        int rows = 100_000;
        try (SpillScene scene = new SpillScene(temp, 32 << 20, SpillScene.small(8));
                HotKeys hot = new HotKeys(scene.context(), 1, 10_000);
                RecordGrouper<String> grouper = new RecordGrouper<>(scene.context(), KEYS, 1)) {
            Feeding feeding = new Feeding(hot, grouper);
            for (int i = 0; i < rows; i++) {
                feeding.add(0, i * 0x9E3779B97F4A7C15L, "key" + i, i);
            }
            assertThat(feeding.taken).isZero();
            for (int i = 0; i < rows; i++) {
                feeding.add(0, 5, "hot", i);
                feeding.add(0, 5, "of the same hash", i);
            }
            assertThat(feeding.taken).isBetween(1, rows);
        }
    }

    @Test
    void takesNothingWithoutMemoryForLists() throws IOException {
        try (SpillScene scene = new SpillScene(temp, 1 << 20, SpillScene.small(8));
                HotKeys hot = new HotKeys(scene.context(), 1, 10);
                RecordGrouper<String> grouper = new RecordGrouper<>(scene.context(), KEYS, 1)) {
            Feeding feeding = new Feeding(hot, grouper);
            for (int i = 0; i < 4 * SAMPLED; i++) {
                feeding.add(0, 5, "hot", i);
            }
            assertThat(feeding.taken).isZero();
        }
    }
}
