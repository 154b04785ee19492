package io.evenkeel.internal.intrinsic;

import static io.evenkeel.internal.intrinsic.IntrinsicCallSite.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A fast path declines a call, or returns what the JDK does. */
final class IntrinsicTest {

    private final Random random = new Random(1);

    /** Returns how many calls took the fast path. The JDK's method must not throw for those. */
    private static <T> int compare(
            Intrinsic intrinsic, List<T> inputs, Function<T, List<Object>> arguments, Function<T, Object> jdk) {
        IntrinsicCallSite site = new IntrinsicCallSite(intrinsic);
        int taken = 0;
        for (int i = -IntrinsicCallSite.CALLS_BEFORE_SPECIALIZING; i < inputs.size(); i++) {
            T input = inputs.get(Math.max(0, i));
            List<Object> given = arguments.apply(input);
            Object result = site.call(given.get(0), given.get(1), given.size() > 2 ? given.get(2) : ABSENT);
            if (result != null && i >= 0) {
                assertThat(result instanceof Stream<?> stream ? stream.toList() : result)
                        .as("%s of %s", intrinsic, given)
                        .isEqualTo(jdk.apply(input));
                taken++;
            }
        }
        return taken;
    }

    private <T> T anyOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private String joined(List<String> pieces, int most) {
        return Stream.generate(() -> anyOf(pieces))
                .limit(random.nextInt(most + 1))
                .collect(Collectors.joining());
    }

    @Test
    void stringsAreSplitAndReplaced() {
        List<String> strings = Stream.generate(() -> joined(List.of(" ", " ", ",", "a", "Z", "1", "\n", "é", "😀"), 6))
                .limit(1_000)
                .toList();
        for (String regex : List.of("\\s+", "\\s", "[, ]", "[^a-z]+", "\\W+", ",+", "\\p{L}", "\\s*,\\s*", "a|", "")) {
            for (int limit : List.of(-1, 0, 1, 2, 3)) {
                assertThat(compare(
                                Intrinsic.SPLIT,
                                strings,
                                text -> List.of(text, regex, limit == 0 ? ABSENT : limit),
                                text -> text.split(regex, limit)))
                        .isEqualTo(strings.size());
            }
            assertThat(compare(Intrinsic.MATCHES, strings, text -> List.of(text, regex), text -> text.matches(regex))
                            + compare(
                                    Intrinsic.REPLACE_ALL,
                                    strings,
                                    text -> List.of(text, regex, "<$0>"),
                                    text -> text.replaceAll(regex, "<$0>"))
                            + compare(
                                    Intrinsic.REPLACE_FIRST,
                                    strings,
                                    text -> List.of(text, regex, ""),
                                    text -> text.replaceFirst(regex, "")))
                    .isEqualTo(3 * strings.size());
        }
    }

    @Test
    void patternsSplitStrings() {
        List<String> strings = Stream.generate(() -> joined(List.of(" ", " ", ",", "a", "Z", "1", "\n", "é", "😀"), 6))
                .limit(1_000)
                .toList();
        for (String regex : List.of(",", " ", "\\s+", "[, ]", "[^a-z]+", "\\P{L}+", "\\s*,\\s*", "")) {
            for (int flags : List.of(0, Pattern.LITERAL, Pattern.UNICODE_CHARACTER_CLASS)) {
                Pattern pattern = Pattern.compile(regex, flags);
                boolean isSimple = flags == 0 && !regex.isEmpty() && !regex.contains("*");
                for (int limit : List.of(-1, 0, 2)) {
                    assertThat(compare(
                                    Intrinsic.SPLIT_BY_PATTERN,
                                    strings,
                                    text -> List.of(pattern, text, limit == 0 ? ABSENT : limit),
                                    text -> pattern.split(text, limit)))
                            .isEqualTo(isSimple ? strings.size() : 0);
                }
                assertThat(compare(
                                Intrinsic.SPLIT_AS_STREAM,
                                strings,
                                text -> List.of(pattern, text),
                                text -> pattern.splitAsStream(text).toList()))
                        .isEqualTo(isSimple ? strings.size() : 0);
            }
        }
    }

    @Test
    void stringsAndIntegersAreFormatted() {
        List<String> pieces = List.of(
                "%s",
                "%d", "%5s", "%-4s", "%3d", "%-6d", "%04d", "%012d", "%%", "%n", "é-", "%", "%05s", "%-d", "%,d",
                "%1$s", "%S");
        List<Object> values = Arrays.asList(
                0,
                -7,
                123_456L,
                Long.MIN_VALUE,
                (short) -3,
                (byte) 9,
                1,
                2,
                3,
                "",
                "-😀",
                'c',
                1.5,
                BigDecimal.TEN,
                null);
        List<Locale> locales = Stream.of("und", "de-CH", "sv", "ar-EG", "th-TH-u-nu-thai")
                .map(Locale::forLanguageTag)
                .toList();
        int taken = 0;
        for (int i = 0; i < 500; i++) {
            String format = joined(pieces, 3);
            Locale locale = anyOf(locales);
            List<Object[]> rows = Stream.generate(() -> Stream.generate(() -> anyOf(values))
                            .limit(random.nextInt(5))
                            .toArray())
                    .limit(20)
                    .toList();
            taken += compare(
                    Intrinsic.FORMAT_IN_LOCALE,
                    rows,
                    row -> List.of(locale, format, row),
                    row -> String.format(locale, format, row));
        }

        assertThat(taken).isGreaterThan(2_000);
    }

    @Test
    void aFormatCallsNoCodeOfTheProgram() {
        Object own = new Object() {
            @Override
            public String toString() {
                throw new AssertionError("it was called");
            }
        };

        assertThat(compare(
                        Intrinsic.FORMAT,
                        List.of("a", own),
                        value -> List.of("%s", new Object[] {value}),
                        value -> "a"))
                .isOne();
    }

    private ZonedDateTime anyTime() {
        long range = anyOf(List.of(300_000L, 300_000L, 4_000_000_000L, 300_000_000_000L));
        Instant instant =
                Instant.ofEpochSecond(random.nextLong(-range, range), anyOf(List.of(0, 5_000_000, 123_456_789)));
        return instant.atZone(ZoneId.of(anyOf(List.of("Z", "+01:00", "-09:30", "+18:00", "Asia/Tokyo"))));
    }

    /** Changes, inserts or removes a character in half of the strings. */
    private String damaged(String text) {
        int at = random.nextInt(text.length());
        return random.nextBoolean()
                ? text
                : text.substring(0, at)
                        + anyOf(List.of("", "0", "2", "3", "6", "9", "-", "+", "z", "t", "ı", "٣"))
                        + text.substring(at + random.nextInt(2));
    }

    @Test
    void timesAreParsed() {
        Map<Intrinsic, BiFunction<String, DateTimeFormatter, Object>> parsers = Map.of(
                Intrinsic.PARSE_LOCAL_DATE, LocalDate::parse,
                Intrinsic.PARSE_LOCAL_DATE_TIME, LocalDateTime::parse,
                Intrinsic.PARSE_OFFSET_DATE_TIME, OffsetDateTime::parse,
                Intrinsic.PARSE_ZONED_DATE_TIME, ZonedDateTime::parse);
        List<DateTimeFormatter> formatters = new ArrayList<>(List.of(
                DateTimeFormatter.ISO_DATE,
                DateTimeFormatter.ISO_LOCAL_DATE,
                DateTimeFormatter.ISO_DATE_TIME,
                DateTimeFormatter.ISO_LOCAL_DATE_TIME,
                DateTimeFormatter.ISO_OFFSET_DATE_TIME));
        for (String pattern :
                List.of("dd.MM.yyyy", "uuuu-MM-dd HH:mm", "yyyy-MM-dd HH:mm:ss.SSSXXX", "dd/MMM/yyyy:HH:mm:ss Z")) {
            DateTimeFormatter formatter = DateTimeFormatter.ofPattern(pattern, Locale.US);
            formatters.addAll(List.of(
                    formatter, formatter.withResolverStyle(ResolverStyle.STRICT), formatter.withZone(ZoneOffset.UTC)));
        }
        parsers.forEach((intrinsic, jdk) -> {
            int taken = 0;
            for (DateTimeFormatter formatter : formatters) {
                List<String> texts = Stream.generate(() -> damaged(formatter.format(anyTime())))
                        .limit(1_000)
                        .toList();
                taken +=
                        compare(intrinsic, texts, text -> List.of(text, formatter), text -> jdk.apply(text, formatter));
            }
            assertThat(taken).as("%s", intrinsic).isGreaterThan(800);
        });
    }

    @Test
    void timesAreParsedInTheirDefaultFormats() {
        List<String> texts = Stream.generate(this::anyTime)
                .flatMap(time -> Stream.of(time, time.toInstant(), time.toLocalDate(), time.toLocalDateTime()))
                .map(time -> damaged(time.toString()))
                .limit(8_000)
                .toList();
        Map.<Intrinsic, Function<String, Object>>of(
                        Intrinsic.PARSE_INSTANT, Instant::parse,
                        Intrinsic.PARSE_LOCAL_DATE, LocalDate::parse,
                        Intrinsic.PARSE_LOCAL_DATE_TIME, LocalDateTime::parse,
                        Intrinsic.PARSE_OFFSET_DATE_TIME, OffsetDateTime::parse,
                        Intrinsic.PARSE_ZONED_DATE_TIME, ZonedDateTime::parse)
                .forEach((intrinsic, jdk) -> assertThat(compare(intrinsic, texts, text -> List.of(text, ABSENT), jdk))
                        .isGreaterThan(500));
    }

    @Test
    void datesArePrinted() {
        List<TemporalAccessor> times = Stream.generate(this::anyTime)
                .<TemporalAccessor>flatMap(time -> Stream.of(
                        time, time.toInstant(), time.toLocalDate(), time.toLocalDateTime(), time.toOffsetDateTime()))
                .limit(3_000)
                .toList();
        for (String pattern :
                List.of("yyyy-MM", "EEE d MMM G", "YYYY-'W'ww", "yyyy-MM-dd[ HH]", "yyyy-MM-dd[XXX]", "d[ VV]")) {
            DateTimeFormatter plain = DateTimeFormatter.ofPattern(pattern, Locale.US);
            for (DateTimeFormatter formatter : List.of(plain, plain.withZone(ZoneId.of("America/New_York")))) {
                assertThat(compare(Intrinsic.PRINT, times, time -> List.of(formatter, time), formatter::format) > 1_000)
                        .isEqualTo(!pattern.contains("["));
            }
        }
    }
}
