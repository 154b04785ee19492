package io.evenkeel.internal.format.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Seeds;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Dates and times that are read digit by digit are those that the JDK reads. */
class IsoTextTest {

    private static final List<String> TEXTS = List.of(
            "2026-01-31",
            "2024-02-29",
            "0000-01-01",
            "2026-01-31T23:59",
            "2026-01-31T23:59:59",
            "2026-01-31T00:00:00.5",
            "2026-01-31T23:59:59Z",
            "2026-12-31T23:59:60Z",
            "2026-01-31T23:59:59.Z",
            "2026-01-31T23:59:59.123Z",
            "2026-01-31T23:59:59.123456789",
            "2026-01-31T23:59:59.000000001Z",
            "2026-01-31T23:59:59.1234567891Z",
            "2026-01-31T23:59:59.123+01:00");

    private static <T> Optional<T> read(Function<String, T> reader, String text) {
        try {
            return Optional.of(reader.apply(text));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    @Test
    void anyTextIsWhatTheJdkTakesItFor() {
        int[] read = {0};
        Seeds.each("IsoTextTest", 200, seed -> {
            Random random = new Random(seed);
            for (String text : TEXTS) {
                StringBuilder changed = new StringBuilder(text);
                for (int i = random.nextInt(4); i > 0; i--) {
                    changed.setCharAt(random.nextInt(text.length()), "0123456789-:TZ. ٣".charAt(random.nextInt(17)));
                }
                String given = changed.toString();
                assertThat(read(IsoText::date, given)).as(given).isEqualTo(read(LocalDate::parse, given));
                assertThat(read(IsoText::dateTime, given))
                        .as(given)
                        .isEqualTo(read(same -> LocalDateTime.parse(same.replace(' ', 'T')), given));
                if (given.indexOf(' ') < 0) {
                    assertThat(read(IsoText::instant, given)).as(given).isEqualTo(read(Instant::parse, given));
                }
                read[0] += read(IsoText::date, given).isPresent() ? 1 : 0;
            }
        });
        assertThat(read[0]).as("texts that are dates").isPositive();
    }

    @Test
    void bytesAreCounted() {
        Seeds.each("IsoTextTest.bytes", 100, seed -> {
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
