package io.evenkeel.internal.format.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainNumbersTest {

    private static final String LETTERS = "0123456789012345678900--..+eE ,xdf_/:®°ÿ";

    /** Other bytes stand around it, and after some lengths few. */
    private static byte[] bytes(String text) {
        return ("<" + text + ">12.4567890".substring(0, 1 + text.length() % 10)).getBytes(StandardCharsets.US_ASCII);
    }

    private static long whole(String text) {
        return PlainNumbers.whole(bytes(text), 1, text.length());
    }

    private static double decimal(String text, boolean mayHavePoint) {
        return PlainNumbers.decimal(bytes(text), 1, text.length(), mayHavePoint);
    }

    /** What is read is what Java reads; digits alone are always read, as long as a long has room for them in any case. */
    @Test
    @Tag("scaled")
    void isWhatJavaReads() {
        Seeds.each(PlainNumbersTest.class.getName(), Scale.of(1, 5), seed -> {
            Random random = new Random(seed);
            for (int i = 0; i < 100_000; i++) {
                StringBuilder text = new StringBuilder(random.nextInt(4) == 0 ? "-" : "");
                int length = random.nextInt(22);
                int letters = random.nextBoolean() ? 10 : LETTERS.length();
                for (int j = 0; j < length; j++) {
                    text.append(LETTERS.charAt(random.nextInt(letters)));
                }
                if (random.nextBoolean() && length > 0) {
                    text.insert(random.nextInt(text.length()) + 1, '.');
                }
                check(text.toString());
            }
        });
    }

    /** What is read many at a time is what is read alone. */
    private static void checkShort(String text) {
        Slices one = new Slices(1);
        one.pointInto((text + ".4-5,".substring(text.length() % 5) + "7".repeat(Slices.SLACK))
                .getBytes(StandardCharsets.ISO_8859_1));
        one.lengths()[0] = text.length();
        long[] ints = {0};
        long[] longs = {0};
        long[] doubles = {0};
        boolean isRight = (ShortNumbers.ints(one, 0, 1, ints, 0) == 0 || ints[0] == whole(text))
                && (ShortNumbers.longs(one, 0, 1, longs, 0) == 0 || longs[0] == whole(text))
                && (ShortNumbers.doubles(one, 0, 1, doubles, 0) == 0
                        || Double.compare(Double.longBitsToDouble(doubles[0]), decimal(text, true)) == 0)
                && (ShortNumbers.doublesOfWords(one, 1, doubles, 0) == 0
                        || Double.compare(Double.longBitsToDouble(doubles[0]), decimal(text, true)) == 0)
                && (ShortNumbers.check(one, 0, 1, false) == 0 || whole(text) != PlainNumbers.NO_WHOLE)
                && (ShortNumbers.check(one, 0, 1, true) == 0 || !Double.isNaN(decimal(text, true)));
        assertThat(isRight).as(text).isTrue();
    }

    private static void check(String text) {
        checkShort(text);
        long whole = whole(text);
        double decimal = decimal(text, true);
        if (text.matches("-?[0-8]?[0-9]{1,18}")) {
            assertThat(whole).as(text).isEqualTo(Long.parseLong(text));
        } else {
            assertThat(whole).as(text).isEqualTo(PlainNumbers.NO_WHOLE);
        }
        if (text.matches("-?([0-9]+[.]?[0-9]*|[.][0-9]+)")) {
            boolean isShort = text.replaceAll("[-.]", "").length() <= 15;
            if (isShort || !Double.isNaN(decimal)) {
                assertThat(decimal).as(text).isEqualTo(Double.parseDouble(text));
            }
        } else {
            assertThat(decimal).as(text).isNaN();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", ".", "-.", "1.2.3", "1-2", "NaN", "1e5", "0x1", " 1", "9007199254740993"})
    void theRestIsLeftToOthers(String text) {
        assertThat(decimal(text, true)).isNaN();
    }

    @Test
    void aPointCountsOnlyWhereItIsSaid() {
        assertThat(decimal("1.234", false)).isNaN();
        assertThat(decimal("1234", false)).isEqualTo(1234);
    }

    @Test
    void sixteenDigitsAroundTheLargestExactIntegerAreRoundedOnce() {
        for (int fraction = 10_000_001; fraction < 100_000_000; fraction += 99_991) {
            check("90071991." + fraction);
            check("90071992." + fraction);
        }
    }

    @Test
    void zeroKeepsItsSign() {
        assertThat(Double.doubleToRawLongBits(decimal("-0.0", true))).isEqualTo(Double.doubleToRawLongBits(-0.0));
    }
}
