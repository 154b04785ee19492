package io.evenkeel.internal.vector;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Seeds;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Searching a word at a time gives the same results as comparing single bytes. */
class ByteSearchTest {

    @Test
    void eachOccurrenceIsFound() {
        Seeds.each("ByteSearchTest", 100, seed -> {
            Random random = new Random(seed);
            byte[] bytes = new byte[random.nextInt(40)];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (byte) (random.nextBoolean() ? ' ' + random.nextInt(2) : random.nextInt(256));
            }
            int from = random.nextInt(bytes.length + 1);
            int end = random.nextInt(from, bytes.length + 1);
            int[] expected =
                    IntStream.range(from, end).filter(i -> bytes[i] == ' ').toArray();
            for (int skipped = 0; skipped <= expected.length; skipped++) {
                assertThat(ByteSearch.findAfter(skipped, (byte) ' ', bytes, from, end))
                        .isEqualTo(skipped < expected.length ? expected[skipped] : -1);
            }
        });
    }

    @Test
    void aSequenceIsFoundAsInAString() {
        Seeds.each("ByteSearchTest", 500, seed -> {
            Random random = new Random(seed);
            byte[] alphabet = {0, 1, (byte) 0x80};
            byte[] bytes = new byte[random.nextInt(60)];
            byte[] wanted = new byte[1 + random.nextInt(5)];
            IntStream.range(0, bytes.length).forEach(i -> bytes[i] = alphabet[random.nextInt(3)]);
            IntStream.range(0, wanted.length).forEach(i -> wanted[i] = alphabet[random.nextInt(3)]);
            int from = random.nextInt(bytes.length + 1);
            int end = random.nextInt(from, bytes.length + 1);

            assertThat(ByteSearch.find(wanted, bytes, from, end))
                    .isEqualTo(new String(bytes, 0, end, ISO_8859_1).indexOf(new String(wanted, ISO_8859_1), from));
        });
    }

    @Test
    void bytesAreCounted() {
        Seeds.each("ByteSearchTest", 100, seed -> {
            Random random = new Random(seed);
            byte[] bytes = new byte[random.nextInt(40)];
            int from = random.nextInt(bytes.length + 1);
            int count = 0;
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (byte) (random.nextInt(3) == 0 ? '\n' : random.nextInt(256));
                count += i >= from && bytes[i] == '\n' ? 1 : 0;
            }
            assertThat(ByteSearch.count((byte) '\n', bytes, from, bytes.length)).isEqualTo(count);
        });
    }
}
