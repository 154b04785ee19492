package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.format.scan.WordParser;
import io.evenkeel.internal.vector.Words;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.MessageTypeParser;
import org.apache.parquet.schema.PrimitiveType;
import org.junit.jupiter.api.Test;

/** The conversions to words agree with the general decodings. */
class WordDecodingsTest {
    private static PrimitiveType column(String declaration) {
        return MessageTypeParser.parseMessageType("message m { required " + declaration + "; }")
                .getType(0)
                .asPrimitiveType();
    }

    @Test
    void wordsAreThoseOfTheDecodedValues() {
        Seeds.each("WordDecodingsTest", 2, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            check(LocalDate.class, "int32 a (DATE)", 4, random);
            check(UUID.class, "fixed_len_byte_array(16) a (UUID)", 16, random);
            check(Instant.class, "int96 a", 12, random);
            check(LocalDateTime.class, "int96 a", 12, random);
            for (String unit : List.of("MILLIS", "MICROS", "NANOS")) {
                check(Instant.class, "int64 a (TIMESTAMP(" + unit + ",true))", 8, random);
                check(LocalDateTime.class, "int64 a (TIMESTAMP(" + unit + ",false))", 8, random);
            }
            check(BigDecimal.class, "int32 a (DECIMAL(9,2))", 4, random);
            check(BigDecimal.class, "int64 a (DECIMAL(18,4))", 8, random);
            for (int length = 1; length <= 17; length++) {
                check(BigDecimal.class, "binary a (DECIMAL(40,3))", length, random);
                check(BigDecimal.class, "binary a (DECIMAL(40,18))", length, random);
            }
        });
    }

    private static void check(Class<?> type, String declaration, int length, SplittableRandom random) {
        ScalarReading reading = ScalarReading.of(type, column(declaration), "a");
        LogicalType logical = LogicalType.of(type).orElseThrow();
        for (int i = 0; i < 100; i++) {
            byte[] bytes = new byte[length + Slices.SLACK];
            random.nextBytes(bytes);
            Arrays.fill(bytes, 0, random.nextInt(length), (byte) -random.nextInt(2));
            Object physical = declaration.startsWith("int32")
                    ? (Object) (int) Words.get(bytes, 0)
                    : declaration.startsWith("int64")
                            ? (Object) Words.get(bytes, 0)
                            : Binary.fromConstantByteArray(bytes, 0, length);
            Object value = Decoding.value(reading.decoding(), physical);
            long[] first = new long[1];
            long[] second = new long[1];
            Slices slices = new Slices(1);
            slices.pointInto(bytes);
            slices.lengths()[0] = length;
            WordParser parser = Objects.requireNonNull(reading.words());
            boolean isParsed = i % 2 == 0
                    ? parser.parse(bytes, 0, length, first, second, 0)
                    : parser.parseAll(slices, 0, 1, first, second, 0) == 1;
            assertThat(isParsed).as("%s", value).isEqualTo(logical.fits(value) && length <= 16);
            if (isParsed) {
                assertThat(new long[] {first[0], second[0]})
                        .containsExactly(logical.first(value), logical.second(value));
            }
        }
    }

    @Test
    void dropsOnlyZerosFromDecimals() {
        Seeds.each("WordDecodingsTest", 200, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            int scale = random.nextInt(18);
            long unscaled = random.nextLong() >> random.nextInt(5, 64);
            BigInteger stored = BigDecimal.valueOf(unscaled, scale).setScale(18).unscaledValue();
            WordParser parser =
                    Objects.requireNonNull(WordDecodings.decimal(column("binary a (DECIMAL(38,18))"), scale));
            long[] first = new long[1];
            long[] second = new long[1];
            BigDecimal expected = BigDecimal.valueOf(unscaled, scale);
            for (int excess = 1; excess >= 0; excess--) {
                byte[] bytes = stored.add(BigInteger.valueOf(excess)).toByteArray();
                assertThat(parser.parse(Arrays.copyOf(bytes, 64), 0, bytes.length, first, second, 0))
                        .isEqualTo(excess == 0);
            }
            assertThat(DecimalWords.toDecimal(first[0], second[0])).isEqualTo(expected);
        });
    }
}
