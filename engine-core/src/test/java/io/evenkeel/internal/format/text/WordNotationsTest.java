package io.evenkeel.internal.format.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Whatever the parsers accept, the general parser reads as the same value. */
class WordNotationsTest {
    private static final String ISO_TIME = "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?";
    private static final List<String> OFFSETS = List.of("Z", "+00", "-08", "+05:30", "-00:45", "+18:00");

    @Test
    void acceptsTheUsualNotationsAndAgreesWithTheGeneralParser() {
        Seeds.each("WordNotationsTest", 2, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            for (int i = 0; i < 500; i++) {
                String time = timestamp(random);
                check(LocalDateTime.class, time, random);
                check(Instant.class, time + OFFSETS.get(random.nextInt(OFFSETS.size())), random);

                long unscaled = random.nextLong() >> random.nextInt(5, 64);
                check(
                        BigDecimal.class,
                        BigDecimal.valueOf(unscaled, random.nextInt(18)).toPlainString(),
                        random);
            }
        });
    }

    private static String timestamp(SplittableRandom random) {
        LocalDate date = LocalDate.of(random.nextInt(random.nextInt(9) == 0 ? 2 : 9_999), 1, 1)
                .plusDays(random.nextInt(365));
        String time = DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofSecondOfDay(random.nextInt(86_400)));
        String fraction =
                Long.toString(random.nextLong(1_000_000_000, 2_000_000_000)).substring(1 + random.nextInt(10));
        return date + (random.nextBoolean() ? "T" : " ") + time + (fraction.isEmpty() ? "" : "." + fraction);
    }

    private static void check(Class<?> type, String text, SplittableRandom random) {
        assertThat(agrees(type, text)).as(text).isTrue();
        for (int i = 0; i < 5; i++) {
            int at = random.nextInt(text.length());
            char other = "01234569.-+: TZeFg/".charAt(random.nextInt(19));
            agrees(type, text.substring(0, at) + other + text.substring(at + random.nextInt(2)));
            agrees(type, text.substring(0, at));
        }
    }

    private static boolean agrees(Class<?> type, String text) {
        byte[] bytes = (text + "0".repeat(Slices.SLACK)).getBytes(StandardCharsets.UTF_8);
        ByteParser parser = ByteParser.of(type, ValueSpelling.USUAL);
        long[] first = new long[1];
        long[] second = new long[1];
        if (!Objects.requireNonNull(parser).parse(bytes, 0, text.length(), first, second, 0)) {
            return false;
        }
        LogicalType logical = LogicalType.of(type).orElseThrow();
        assertThatCode(() -> {
                    Object value = ValueSpelling.USUAL.readSlowly(type, text).orElseThrow();
                    // The general parser shares IsoTimes, so ask the JDK too. It knows fewer notations.
                    if (type == Instant.class && text.matches(ISO_TIME + "(Z|[-+]\\d\\d(:\\d\\d)?)")) {
                        assertThat(value)
                                .isEqualTo(OffsetDateTime.parse(text.replace(' ', 'T'))
                                        .toInstant());
                    } else if (type == LocalDateTime.class && text.matches(ISO_TIME)) {
                        assertThat(value).isEqualTo(LocalDateTime.parse(text.replace(' ', 'T')));
                    }
                    assertThat(logical.fits(value)).isTrue();
                    assertThat(new long[] {first[0], second[0]})
                            .containsExactly(logical.first(value), logical.second(value));
                })
                .as(text)
                .doesNotThrowAnyException();
        return true;
    }
}
