package io.evenkeel.internal.format.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.format.text.FieldType;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class UuidTextTest {
    @Test
    void acceptsWhatTheGeneralParserDoes() {
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            String text = new UUID(random.nextLong(), random.nextLong()).toString();
            int at = random.nextInt(text.length());
            check(text);
            check(text.substring(0, at));
            check(text.substring(0, at)
                    + "09.-+:TeFg/".charAt(random.nextInt(11))
                    + text.substring(at + random.nextInt(2)));
        }
    }

    private static void check(String text) {
        long[] high = new long[1];
        long[] low = new long[1];
        boolean isParsed = UuidText.parse(text.getBytes(StandardCharsets.UTF_8), 0, text.length(), high, low, 0);
        assertThat(isParsed ? new UUID(high[0], low[0]) : null)
                .as(text)
                .isEqualTo(FieldType.of(UUID.class).orElseThrow().parse(text).orElse(null));
    }
}
