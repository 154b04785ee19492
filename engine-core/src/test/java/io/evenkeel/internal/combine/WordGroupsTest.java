package io.evenkeel.internal.combine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.spill.SpillScene;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a hash map; what there is no room for goes on in a grouper. */
final class WordGroupsTest {

    private static final List<LongFunction<Object>> KINDS = List.of(
            number -> number - 3,
            number -> (int) number * 64,
            number -> (short) number,
            number -> (byte) number,
            number -> number % 2 == 0,
            LocalDate::ofEpochDay);

    private static final CodecRegistry CODECS =
            new CodecRegistry(WordGroupsTest.class.getClassLoader(), CodecSettings.from(Configuration.of(Map.of())));

    @TempDir
    Path temp;

    private static boolean add(WordGroups<Object> groups, ByteWriter record, int keyLength) throws IOException {
        long hash = StructuralHash.hashBytes(record.array(), 1, keyLength);
        return groups.add(hash, record.array(), 1, keyLength, record.position() - 1);
    }

    /** A record, behind a byte that has nothing to do with it; gives the length of its key. */
    private static int write(ByteWriter record, Codec<Object> keys, Object key, Codec<Object> values, Object value) {
        record.reset();
        record.writeByte(7);
        keys.write(key, record);
        int keyLength = record.position() - 1;
        values.write(value, record);
        return keyLength;
    }

    @Test
    void groupsAsAHashMapDoes() {
        long[] moved = new long[1];
        Seeds.each("WordGroupsTest", 60, seed -> {
            Random random = new Random(seed);
            LongFunction<Object> keyKind = KINDS.get(random.nextInt(KINDS.size()));
            LongFunction<Object> valueKind = KINDS.get(random.nextInt(KINDS.size()));
            Codec<Object> keys = CODECS.forValue(keyKind.apply(1));
            Codec<Object> values = CODECS.forValue(valueKind.apply(1));
            int different = 1 + random.nextInt(random.nextBoolean() ? 10 : 3000);
            Map<Object, List<Object>> expected = new HashMap<>();
            Map<Object, List<Object>> actual = new HashMap<>();
            ByteWriter record = new ByteWriter(32);
            try (SpillScene scene = new SpillScene(temp, 2 << 20, SpillScene.small(3))) {
                try (WordGroups<Object> groups =
                                new WordGroups<>(scene.memory(), keys, random.nextInt(4) == 0 ? 50_000 : 1 << 20);
                        RecordGrouper<Object> grouper = new RecordGrouper<>(scene.context(), keys, 1)) {
                    boolean isMoved = false;
                    for (int i = random.nextInt(6000); i > 0; i--) {
                        Object key = keyKind.apply(Math.min(random.nextInt(different), random.nextInt(different)));
                        Object value = valueKind.apply(i);
                        expected.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
                        int keyLength = write(record, keys, key, values, value);
                        if (!isMoved && !add(groups, record, keyLength)) {
                            groups.moveTo(grouper);
                            isMoved = true;
                            moved[0]++;
                        }
                        if (isMoved) {
                            long hash = StructuralHash.hashBytes(record.array(), 1, keyLength);
                            grouper.add(0, hash, record.array(), 1, keyLength, record.position() - 1);
                        }
                    }
                    assertThat(isMoved || groups.sort()).isTrue();
                    try (KeyGroups<Object> result = isMoved ? grouper.groups() : groups) {
                        while (result.next()) {
                            GroupValues<Object> ofKey = result.values(0, values);
                            assertThat(ofKey.count()).isEqualTo(result.count(0));
                            assertThat(ofKey.detached()).as("read twice").isEqualTo(ofKey.detached());
                            assertThat(actual.put(result.key(), ofKey.detached()))
                                    .isNull();
                        }
                        assertThat(result.next()).isFalse();
                    }
                }
                scene.assertNothingLeft();
            }
            assertThat(actual).isEqualTo(expected);
        });
        assertThat(Seeds.isReplay() || moved[0] > 3).isTrue();
    }

    @Test
    void valuesOfAKeyBeforeAreNotShownAsThoseOfTheNext() throws IOException {
        Codec<Object> codec = CODECS.forValue(1L);
        ByteWriter record = new ByteWriter(32);
        try (SpillScene scene = new SpillScene(temp, 1 << 20, SpillScene.small(3));
                WordGroups<Object> groups = new WordGroups<>(scene.memory(), codec, 1 << 19)) {
            for (long key = 0; key < 2; key++) {
                assertThat(add(groups, record, write(record, codec, key, codec, 5L)))
                        .isTrue();
            }
            assertThat(groups.sort()).isTrue();
            assertThat(groups.next()).isTrue();
            GroupValues<Object> first = groups.values(0, codec);
            assertThat(first).containsExactly(5L);
            assertThat(groups.next()).isTrue();
            assertThatThrownBy(first::iterator).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void saysSoWhereThereIsNoMemoryToSortInAndLosesNothing() throws IOException {
        Codec<Object> codec = CODECS.forValue(1L);
        ByteWriter record = new ByteWriter(32);
        try (SpillScene scene = new SpillScene(temp, 1 << 18, SpillScene.small(3));
                WordGroups<Object> groups = new WordGroups<>(scene.memory(), codec, 1 << 18)) {
            for (long row = 0; row < 5000; row++) {
                assertThat(add(groups, record, write(record, codec, row % 10, codec, row)))
                        .isTrue();
            }
            try (MemoryLease other = scene.memory().lease(new Unspillable("another"))) {
                other.growUpTo(1 << 17);
                assertThat(groups.sort()).isFalse();
            }
            assertThat(groups.sort()).isTrue();
            long rows = 0;
            while (groups.next()) {
                assertThat(groups.count(0)).isEqualTo(500);
                rows += groups.count(0);
            }
            assertThat(rows).isEqualTo(5000);
        }
    }
}
