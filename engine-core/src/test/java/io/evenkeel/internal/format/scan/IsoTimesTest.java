package io.evenkeel.internal.format.scan;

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
class IsoTimesTest {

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
        Seeds.each("IsoTimesTest", 200, seed -> {
            Random random = new Random(seed);
            for (String text : TEXTS) {
                StringBuilder changed = new StringBuilder(text);
                for (int i = random.nextInt(4); i > 0; i--) {
                    changed.setCharAt(random.nextInt(text.length()), "0123456789-:TZ. ٣".charAt(random.nextInt(17)));
                }
                String given = changed.toString();
                assertThat(read(IsoTimes::date, given)).as(given).isEqualTo(read(LocalDate::parse, given));
                assertThat(read(IsoTimes::dateTime, given))
                        .as(given)
                        .isEqualTo(read(same -> LocalDateTime.parse(same.replace(' ', 'T')), given));
                if (given.indexOf(' ') < 0) {
                    assertThat(read(IsoTimes::instant, given)).as(given).isEqualTo(read(Instant::parse, given));
                }
                read[0] += read(IsoTimes::date, given).isPresent() ? 1 : 0;
            }
        });
        assertThat(read[0]).as("texts that are dates").isPositive();
    }
}
