package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.spill.SpillSceneMemory;
import io.evenkeel.testing.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** Against a hash map, emptied whenever it is full. */
final class ShortKeysTest {

    private static final CodecRegistry CODECS =
            new CodecRegistry(ShortKeysTest.class.getClassLoader(), CodecSettings.from(Configuration.of(Map.of())));

    /** Keys of many lengths, among them one that is all zeros and such that begin alike. */
    private static final List<LongFunction<Object>> KINDS = List.of(
            number -> number == 0 ? "" : Long.toString(number, 3 + (int) (number % 30)),
            number -> "a".repeat((int) (number % 16)),
            number -> "\0".repeat((int) (number % 16)),
            number -> "0123456".repeat((int) (number % 2)) + (char) (number % 200) + (char) (number / 200),
            number -> number + Long.MIN_VALUE,
            number -> number << 50,
            number -> (short) number);

    private final Map<Object, Long> emptied = new HashMap<>();

    private void empty(ShortKeys table, Codec<Object> codec, LongCombiner.Kind kind) {
        int size = table.size();
        byte[] key = new byte[ShortKeys.MOST_BYTES];
        ShortKeys.Entries entries = table.entries();
        while (entries.next()) {
            entries.copyKey(key);
            emptied.merge(codec.read(new ByteReader(key)), entries.accumulator(), kind::merge);
            size--;
        }
        assertThat(size).as("entries that the table has and does not show").isZero();
        table.clear();
    }

    @Test
    void combinesAsAHashMapDoes() {
        Seeds.each("ShortKeysTest", 80, seed -> {
            Random random = new Random(seed);
            LongFunction<Object> keys = KINDS.get(random.nextInt(KINDS.size()));
            Codec<Object> codec = CODECS.forValue(keys.apply(1));
            LongCombiner.Kind kind = List.of(LongCombiner.Kind.values()).get(random.nextInt(4));
            long mostBytes = random.nextBoolean() ? Long.MAX_VALUE : 2_000 + random.nextInt(200_000);
            int different = 1 + random.nextInt(40_000);
            emptied.clear();
            Map<Object, Long> expected = new HashMap<>();
            ByteWriter encoded = new ByteWriter(64);
            try (SpillSceneMemory memory = new SpillSceneMemory(false);
                    ShortKeys table = new ShortKeys(kind, memory.task())) {
                for (int row = random.nextInt(120_000); row > 0; row--) {
                    Object key = keys.apply(Math.min(random.nextInt(different), random.nextInt(different)));
                    long accumulator = kind.lift(random.nextLong());
                    expected.merge(key, accumulator, kind::merge);
                    encoded.reset();
                    encoded.writeByte(row);
                    codec.write(key, encoded);
                    int length = encoded.position() - 1;
                    while (!table.add(encoded.array(), 1, length, accumulator)) {
                        if (!table.makeRoom(encoded.array(), 1, length, mostBytes)) {
                            assertThat(table.size()).isPositive();
                            empty(table, codec, kind);
                        }
                    }
                    encoded.writeLong(random.nextLong()); // what is behind the next key
                }
                assertThat(table.heldBytes()).isLessThanOrEqualTo(mostBytes);
                empty(table, codec, kind);
                assertThat(memory.task().heldBytes()).isZero();
            }
            assertThat(emptied).isEqualTo(expected);
        });
    }
}
