package io.evenkeel.internal.format.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.record.ScalarText;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class WordTextTest {

    @Test
    void theTextIsThatOfTheObjectOrNothingIsAppended() {
        Random random = new Random(1);
        int appended = 0;
        for (int i = 0; i < 5_000; i++) {
            long number = random.nextLong() >> random.nextInt(64);
            long seconds = number >> 24;
            int nanos = random.nextInt(1_000) * List.of(0, 1, 1_000, 1_000_000).get(i % 4);
            Instant instant = Instant.ofEpochSecond(i % 3 == 0 ? seconds / 60 * 60 : seconds, nanos);
            LocalDateTime time = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
            BigDecimal decimal = BigDecimal.valueOf(number, random.nextInt(22) - 2);
            for (Object value : List.of(
                    number,
                    (int) number,
                    decimal,
                    instant,
                    time,
                    time.toLocalDate(),
                    time.toLocalTime(),
                    time.atOffset(ZoneOffset.ofTotalSeconds(i % 3 * random.nextInt(-30_000, 30_000))),
                    decimal.setScale(decimal.scale() + random.nextInt(30)),
                    decimal.doubleValue(),
                    decimal.floatValue(),
                    Math.scalb(1.0, i % 80 - 40),
                    Math.scalb(1f, i % 80 - 40),
                    i % 2 == 0,
                    new UUID(number, i))) {
                ByteWriter out = new ByteWriter(0);
                boolean isDone = WordText.append(value, out);
                assertThat(new String(out.toByteArray(), StandardCharsets.US_ASCII))
                        .isEqualTo(isDone ? ScalarText.of(value).orElseThrow() : "");
                appended += isDone ? 1 : 0;
            }
        }
        assertThat(appended).isGreaterThan(60_000);
    }
}
