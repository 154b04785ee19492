package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.evenkeel.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class Utf8StringsTest {
    private static final String CHARACTERS =
            "ab\0\u007f\u0080\u00e9\u00ff\u0100\u07ff\u0800\ud7ff\ud800\udbff\udc00\udfff\ue000\uffff";

    @Test
    void everyStringSurvivesAndKeepsItsHashAndRowEncoding() {
        Seeds.each("Utf8StringsTest", 3, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            for (int i = 0; i < 1_000; i++) {
                StringBuilder text = new StringBuilder();
                int bound = 1 + random.nextInt(CHARACTERS.length());
                random.ints(random.nextInt(20), 0, bound).forEach(at -> text.append(CHARACTERS.charAt(at)));
                check(text.toString());
            }
        });
    }

    @Test
    void aLongStringIsEncodedInPiecesThatSplitNoSurrogatePair() {
        for (int before = 1_020; before < 1_028; before++) {
            check("\u20ac".repeat(before) + "\ud83d\ude00".repeat(600) + "\u00e9");
        }
    }

    @Test
    void bytesAreValidIfTheJdkDecodesThem() {
        int[] edges = {
            0, 0x7F, 0x80, 0x8F, 0x90, 0x9F, 0xA0, 0xBF, 0xC1, 0xC2, 0xDF, 0xE0, 0xE1, 0xED, 0xEF, 0xF0, 0xF3, 0xF4,
            0xF5
        };
        int length = 4;
        for (int number = 0; number < Math.pow(edges.length, length); number++) {
            int start = number % 11;
            byte[] bytes = new byte[start + length + number % 13];
            Arrays.fill(bytes, start + length, bytes.length, (byte) 0x80);
            for (int i = 0, rest = number; i < length; i++, rest /= edges.length) {
                bytes[start + i] = (byte) edges[rest % edges.length];
            }
            int end = start + length;
            boolean isValid = new String(bytes, 0, end, StandardCharsets.UTF_8).indexOf('\uFFFD') < 0;
            if (Utf8Strings.isValid(bytes, 0, end) != isValid
                    || (Utf8Strings.skipValid(bytes, 0, end) == end) != isValid) {
                fail("%s up to %d", Arrays.toString(bytes), end);
            }
        }
    }

    @Test
    void onlyTheBytesOfARangeDecideWhetherItIsAscii() {
        for (int high = 0; high < 40; high++) {
            byte[] bytes = new byte[40];
            bytes[high] = (byte) 0x80;
            for (int start = 0; start <= bytes.length; start++) {
                for (int end = start; end <= bytes.length; end++) {
                    assertThat(Utf8Strings.isAscii(bytes, start, end)).isEqualTo(high < start || high >= end);
                }
            }
        }
    }

    private static void check(String text) {
        ByteWriter out = new ByteWriter(0);
        Utf8Strings.encode(text, out);
        byte[] bytes = out.toByteArray();
        assertThat(Utf8Chars.count(bytes, 0, bytes.length)).isEqualTo(text.length());
        for (int index = -1; index <= Math.min(text.length() + 1, 50); index++) {
            boolean isBoundary = index >= 0
                    && index <= text.length()
                    && (index == 0 || text.codePointAt(index - 1) <= Character.MAX_VALUE);
            int position = Utf8Chars.position(index, bytes, 0, bytes.length);
            assertThat(position < 0 ? null : Utf8Strings.decode(bytes, 0, position))
                    .isEqualTo(isBoundary ? text.substring(0, index) : null);
        }
        boolean isValid = StandardCharsets.UTF_8.newEncoder().canEncode(text);
        assertThat(Utf8Strings.isValid(bytes, 0, bytes.length)).isEqualTo(isValid);
        assertThat(Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8))).isEqualTo(isValid);
        assertThat(Utf8Strings.decode(bytes, 0, bytes.length)).isEqualTo(text);
        assertThat(Utf8Strings.hash(bytes, 0, bytes.length, Utf8Strings.isAscii(bytes, 0, bytes.length)))
                .isEqualTo(StructuralHash.hash(text));

        ByteWriter expected = new ByteWriter(0);
        new StringCodec().write(text, expected);
        ByteWriter row = new ByteWriter(0);
        Utf8Strings.toRow(bytes, 0, bytes.length, row);
        assertThat(row.toByteArray()).isEqualTo(expected.toByteArray());
        out.reset();
        Utf8Strings.fromRow(new ByteReader(row.toByteArray()), out);
        assertThat(out.toByteArray()).isEqualTo(bytes);
    }
}
