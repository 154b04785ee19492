package io.evenkeel.internal.format.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class TypeInferenceTest {

    private static boolean admitsPlainly(Class<?> type, String text) {
        byte[] padded = ("9" + text + "9").getBytes(StandardCharsets.UTF_8);
        return TypeInference.admitsPlainly(type, padded, 1, padded.length - 1);
    }

    @Test
    void theCheckOnBytesAdmitsOnlyTimesThatTheFullCheckAdmits() {
        for (String start :
                List.of("", "2026-01-31", "2026-01-31T23:59:59", "2026-01-31 23:59:59", "2026-01-31T23:59")) {
            for (String fraction : List.of("", ".", ".5", ".123456789", "." + "1".repeat(90), ",5")) {
                for (String offset : List.of("", "Z", "+01", "-01:30", "+0130", " UTC", "ZZ", "\nZ")) {
                    String text = start + fraction + offset;
                    for (Class<?> type : List.of(LocalDate.class, LocalDateTime.class, Instant.class)) {
                        assertThat(!admitsPlainly(type, text) || TypeInference.admits(type, text, ValueSpelling.USUAL))
                                .as("%s as %s", text, type)
                                .isTrue();
                    }
                }
            }
        }
    }

    @Test
    void skippingShortIntegersDoesNotChangeTheType() {
        List<String> values = List.of(
                "0",
                "-0",
                "7",
                "007",
                "-42",
                "999999999999999",
                "9007199254740993",
                "1".repeat(25),
                "0.5",
                "NaN",
                "1e3",
                "0." + "3".repeat(25));
        Seeds.each("TypeInferenceTest", 300, seed -> {
            TypeInference together = TypeInference.ofText();
            TypeInference merged = TypeInference.ofText();
            new Random(seed).ints(4, 0, values.size()).mapToObj(values::get).forEach(text -> {
                together.add(text, type -> ValueSpelling.USUAL);
                TypeInference alone = TypeInference.ofText();
                alone.add(text, type -> ValueSpelling.USUAL);
                merged.addAll(alone);
            });

            assertThat(together.type()).isEqualTo(merged.type());
        });
    }

    @Test
    void commonTimestampsAreCheckedOnBytes() {
        assertThat(List.of("2026-01-31T23:59:59Z", "2026-01-31 23:59:59.123+01", "2026-01-31T23:59:59.5-01:30"))
                .allMatch(text -> admitsPlainly(Instant.class, text) && !admitsPlainly(LocalDateTime.class, text));
        assertThat(admitsPlainly(LocalDateTime.class, "2026-01-31 23:59:59.123456"))
                .isTrue();
    }
}
