package io.evenkeel.internal.format.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.testing.Scale;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The common notations are parsed from bytes, and whatever else is, the general parsers read as the same value. */
@Tag("scaled")
final class ByteParserTest {
    private static final int ROUNDS = Scale.of(25, 1_000);
    private static final String MUTATIONS = "00123456789.,.,-+: TZeAPp/$";
    private static final List<Class<?>> TIMES =
            List.of(LocalDate.class, LocalDateTime.class, Instant.class, OffsetDateTime.class, ZonedDateTime.class);
    private static final List<Class<?>> NUMBERS =
            List.of(Byte.class, Short.class, Integer.class, Long.class, Float.class, Double.class, BigDecimal.class);
    private static final ZoneId PARIS = ZoneId.of("Europe/Paris");

    private static final List<String> DETECTED = List.of(
            "uuuu-MM-dd",
            "uuuu-MM-dd'T'HH:mm:ss",
            "uuuu-MM-dd HH:mm:ss.SSSSSSX",
            "uuuu-MM-dd'T'HH:mm:ss.SSSXXX",
            "uuuu-MM-dd HH:mm:ss,SSS",
            "uuuu/M/d H:mm",
            "dd.MM.uuuu HH:mm",
            "M/d/uuuu h:mm:ss a",
            "uuuu-MM-dd HH:mm:ss Z",
            "uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSSXX");
    private static final List<String> DECLARED = List.of(
            "yyyyMMdd",
            "yyyyMMddHHmmssSSS",
            "ddMMyyyyHHmm",
            "yyMMdd",
            "dd/MMM/yyyy:HH:mm:ss Z",
            "MMM d, yyyy hh:mma",
            "dd-MMM-yy",
            "yyyy-MM-dd'T'HH:mm:ss'Z'");

    private final Random random = new Random(1);

    /** Half of them are near a change of the clocks in Paris. */
    private ZonedDateTime time() {
        LocalDateTime start = random.nextBoolean()
                ? LocalDateTime.of(random.nextInt(9_998), 1, 1, 0, 0).plusHours(random.nextInt(9_000))
                : LocalDateTime.parse(random.nextBoolean() ? "2026-03-29T00:00" : "2026-10-25T00:00");
        return start.plusNanos(random.nextLong(15_000_000_000_000L))
                .atZone(ZoneOffset.ofTotalSeconds(random.nextInt(3) * random.nextInt(-12, 13) * 1_800));
    }

    private static ValueSpelling spelling(@Nullable Boolean dayFirst, TimeFormats times) {
        return new ValueSpelling(DecimalMark.USUAL, DateOrder.of(dayFirst), "", times);
    }

    @Test
    void detectedTimes() throws UnclearValueException {
        for (String pattern : DETECTED) {
            DateTimeFormatter formatter = DateTimeFormatter.ofPattern(pattern, Locale.US);
            for (int i = 0; i < ROUNDS; i++) {
                String text = formatter.format(time());
                assertThat(check(Instant.class, spelling(false, TimeFormats.NONE.withZone(PARIS)), text))
                        .as(text)
                        .isNotNull();
                checkVariants(
                        TIMES,
                        spelling(
                                i % 3 == 0 ? null : i % 3 == 1,
                                i % 2 == 0 ? TimeFormats.NONE : TimeFormats.NONE.withZone(PARIS)),
                        text.replace("Z", i % 5 == 0 ? " UTC" : "Z"));
            }
        }
    }

    @Test
    void isoTimesAreThoseOfTheJdk() throws UnclearValueException {
        for (int i = 0; i < 20 * ROUNDS; i++) {
            ZonedDateTime time = time();
            assertThat(check(Instant.class, ValueSpelling.USUAL, time.toString()))
                    .isEqualTo(time.toInstant());
            assertThat(check(
                            LocalDateTime.class,
                            ValueSpelling.USUAL,
                            time.toLocalDateTime().toString()))
                    .isEqualTo(time.toLocalDateTime());
        }
    }

    @Test
    void patterns() throws UnclearValueException {
        for (String pattern :
                Stream.concat(DETECTED.stream(), DECLARED.stream()).toList()) {
            TimeFormats times = TimeFormats.NONE.withDates(pattern).withTimestamps(pattern);
            for (int i = 0; i < ROUNDS; i++) {
                String text = (String) times.format(time());
                ValueSpelling spelling = spelling(null, i % 2 == 0 ? times : times.withZone(PARIS));
                assertThat(check(Instant.class, spelling, text))
                        .as("%s in %s", text, pattern)
                        .isNotNull();
                checkVariants(TIMES, spelling, text);
            }
        }
        assertThat(List.of(
                        "yyyy-MM-dd[ HH:mm]",
                        "yyyyMd",
                        "yyyy-MM",
                        "yyyy-MM-dd hh:mm",
                        "yyyy-MM-dd'a''b'",
                        "yyyy-MM-dd HH:mm z"))
                .allMatch(pattern -> SimplePattern.of(pattern) == null);
    }

    @Test
    void epochNumbers() throws UnclearValueException {
        for (ChronoUnit unit : List.of(ChronoUnit.SECONDS, ChronoUnit.MILLIS, ChronoUnit.MICROS, ChronoUnit.NANOS)) {
            ValueSpelling spelling =
                    spelling(null, TimeFormats.NONE.withEpochUnit(unit).withZone(PARIS));
            Instant time = Instant.parse("2026-01-31T10:00:00Z");
            assertThat(check(Instant.class, spelling, Long.toString(unit.between(Instant.EPOCH, time))))
                    .isEqualTo(time);
            for (int i = 0; i < ROUNDS; i++) {
                checkVariants(TIMES, spelling, Long.toString(random.nextLong() >> random.nextInt(64)));
            }
        }
    }

    @Test
    void numbers() throws UnclearValueException {
        for (int i = 0; i < 12 * ROUNDS; i++) {
            BigDecimal number = BigDecimal.valueOf(
                    random.nextLong() >> random.nextInt(1, 64), random.nextInt(3) * random.nextInt(7));
            number = number.setScale(number.scale() + random.nextInt(2) * random.nextInt(19));
            boolean isGerman = random.nextBoolean();
            String digits = String.format(
                    isGerman ? Locale.GERMANY : Locale.US,
                    (random.nextBoolean() ? "%,." : "%.") + number.scale() + "f",
                    number);
            String currency = isGerman ? "€" : "$";
            String text =
                    random.nextInt(3) > 0 ? digits : isGerman ? digits + " €" : digits.replaceFirst("-?", "$0\\$");
            assertThat(check(
                            BigDecimal.class,
                            new ValueSpelling(
                                    isGerman ? DecimalMark.COMMA : DecimalMark.POINT, DateOrder.of(null), currency),
                            text))
                    .as(text)
                    .isEqualTo(number);
            for (DecimalMark mark : DecimalMark.values()) {
                checkVariants(NUMBERS, new ValueSpelling(mark, DateOrder.of(null), currency), text);
            }
        }
    }

    @Test
    void aFloatIsRoundedOnce() throws UnclearValueException {
        assertThat(check(Float.class, ValueSpelling.USUAL, "16777217.000000001"))
                .isNull();
        assertThat(check(Float.class, ValueSpelling.USUAL, "16777217.001")).isEqualTo(16_777_218f);
        assertThat(check(Float.class, ValueSpelling.USUAL, "-0.0")).isEqualTo(-0f);
    }

    @Test
    void anInferredDoubleIsAdmittedFromItsBytesOnlyIfItLosesNoDigit() {
        int admitted = 0;
        for (int i = 0; i < 100 * ROUNDS; i++) {
            String text = i % 2 == 0
                    ? Double.toString(1 + 1_000 * random.nextDouble())
                    : BigDecimal.valueOf(random.nextLong() >> random.nextInt(20), random.nextInt(25))
                            .toPlainString();
            if (TypeInference.admitsPlainly(Double.class, text.getBytes(StandardCharsets.UTF_8), 0, text.length())) {
                assertThat(TypeInference.admits(Double.class, text, ValueSpelling.USUAL))
                        .as(text)
                        .isTrue();
                admitted++;
            }
        }
        assertThat(admitted).isBetween(50 * ROUNDS, 90 * ROUNDS);
    }

    private void checkVariants(List<Class<?>> types, ValueSpelling spelling, String text) throws UnclearValueException {
        for (Class<?> type : types) {
            int at = random.nextInt(text.length());
            String before = text.substring(0, at);
            char other = MUTATIONS.charAt(random.nextInt(MUTATIONS.length()));
            for (String variant : List.of(
                    text,
                    before,
                    before + text.substring(at + 1),
                    before + other + text.substring(at + random.nextInt(2)))) {
                check(type, spelling, variant);
            }
        }
    }

    /** Returns the value that was parsed from bytes, or null. */
    @CanIgnoreReturnValue
    private static @Nullable Object check(Class<?> type, ValueSpelling spelling, String text)
            throws UnclearValueException {
        ByteParser parser = Objects.requireNonNull(ByteParser.of(type, spelling));
        List<Object> parsed = new ArrayList<>();
        Object value = parser.value(text);
        if (value != null) {
            parsed.add(value);
        }
        byte[] bytes = ("7" + text + "0".repeat(Slices.SLACK)).getBytes(StandardCharsets.UTF_8);
        long[] first = new long[1];
        long[] second = new long[1];
        LogicalType logical = LogicalType.of(type).orElse(null);
        if (logical != null && parser.parse(bytes, 1, bytes.length - Slices.SLACK - 1, first, second, 0)) {
            parsed.add(logical.make(first[0], second[0]));
            assertThat(parsed).allMatch(logical::fits);
        }
        if (!parsed.isEmpty()) {
            Optional<Object> general = spelling.readSlowly(type, text);
            assertThat(parsed)
                    .as("%s as %s in %s is %s", text, type, spelling, general)
                    .allMatch(each -> general.equals(Optional.of(each)));
            assertThat(ValueSpelling.isNumber(type) && spelling.isUndetectedComma(text))
                    .as(text)
                    .isFalse();
        }
        return value;
    }
}
