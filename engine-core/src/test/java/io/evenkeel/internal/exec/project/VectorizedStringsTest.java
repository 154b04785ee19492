package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.exec.project.TestColumns.columns;
import static io.evenkeel.internal.exec.project.TestColumns.isVectorized;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RowForm;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The kernels that take strings return what the methods of the JDK do, or give up. */
@SuppressWarnings("NullAway") // both parts of a partition exist
final class VectorizedStringsTest {
    @Test
    void methodsOfStringsRunOnBytes() throws Exception {
        List<SerializableFunction<String, ?>> functions = List.of(
                String::length,
                String::trim,
                String::hashCode,
                String::strip,
                text -> text.isBlank() ? 1 : 2,
                text -> text.equalsIgnoreCase("@aZ[") ? 1 : 2,
                text -> text.charAt(1) == '/' ? 1 : text.charAt(0) - '0',
                text -> text.substring(2),
                text -> text.substring(1, text.indexOf('/')),
                text -> text.indexOf("/", text.length() % 7 - 2),
                text -> text.lastIndexOf('/'),
                text -> text.lastIndexOf("//") + 100 * text.lastIndexOf("/123456789"),
                text -> text.indexOf("/|", text.length() % 5 - 1),
                text -> text.indexOf("ß/") + 100 * text.lastIndexOf("😀") + 10_000 * text.indexOf("€", 1),
                text -> text.substring(text.length() / 3, text.length() - 1),
                text -> text.charAt(text.length() / 2),
                text -> text.replace("[", "").replace("", "_"),
                text -> text.replaceAll("[/ ]*", "-"),
                text -> text.replaceAll("^\\W|\\d+$", ""),
                text -> text.replaceFirst("\\d+?", "#"),
                text -> text.matches(".*/\\d+") ? 1 : 2,
                text -> text.toUpperCase(Locale.ROOT),
                text -> text.toLowerCase(Locale.US),
                text -> Integer.parseInt(text),
                text -> Long.parseLong(text),
                text -> text.split("/")[0],
                text -> text.split("/").length,
                text -> text.split("/", 2).length + 9 * text.split("/", -1).length,
                text -> text.split("/")[1],
                text -> text.split("/", 2)[1],
                text -> text.split("\\|", -1)[1]);
        List<String> pieces = List.of(
                "/",
                "/",
                "|",
                " ",
                "\1",
                "\37",
                "@AZ[",
                "`az{",
                "0",
                "7",
                "123456789",
                "-",
                "ß",
                "😀",
                "€",
                "\u3000",
                "\u00a0",
                "\ud83d");
        Random random = new Random(1);
        List<String> strings = Stream.generate(() -> random.ints(random.nextInt(6), 0, pieces.size())
                        .mapToObj(pieces::get)
                        .collect(Collectors.joining()))
                .limit(1_500)
                .toList();
        assertVectorizedUnlessFailing(strings, functions);
    }

    @Test
    void anyConstantPatternReplacesWithAnyConstantString() throws Exception {
        Pattern ids = Pattern.compile("/\\d+");
        Pattern anyCase = Pattern.compile("ab", Pattern.CASE_INSENSITIVE);
        Pattern literal = Pattern.compile("b.", Pattern.LITERAL);
        assertVectorizedUnlessFailing(
                List.of("/a/12/b/3", "", "Ab.AB.ab", "é/7😀", "/1\n", "$1", "x"),
                List.of(
                        text -> ids.matcher(text).replaceAll("/:id"),
                        text -> ids.matcher(text).replaceFirst(""),
                        text -> ids.matcher(text).replaceAll("<$0>"),
                        text -> ids.matcher(text).replaceAll("$1"),
                        text -> anyCase.matcher(text).replaceAll("_"),
                        text -> literal.matcher(text).replaceAll("\\$"),
                        text -> text.replaceAll("(?<=/)(\\d)", "$1$1"),
                        text -> text.replace("\ud83d", "$1\\"),
                        text -> {
                            Matcher match = ids.matcher(text);
                            return match.find() ? match.group() + match.replaceAll("#") : "none";
                        }));
    }

    @Test
    void aKernelGivesUpIfItKeepsCallingItsMethodButNotAtOneLongString() throws Exception {
        List<String> strings = IntStream.range(0, 4_000)
                .mapToObj(row -> " ".repeat(row == 5 ? 9_000 : 1) + row)
                .toList();

        assertThat(isVectorized(strings, String::trim)).isTrue();

        ColumnRows others = columns(strings.stream().map(text -> text + "é").toList());
        VectorizedFunction hash = VectorizedFunction.of(
                others.records().form(), text -> ((String) text).hashCode(), new RowForm.Column(0, int.class), 0);
        int[] all = IntStream.range(0, others.size()).toArray();
        assertThat(Stream.generate(() -> hash.compute(others.columns(), all.length, all, all.length) != null)
                        .limit(3))
                .containsExactly(true, true, false);
    }

    @Test
    void stringsOfAnyScriptAreCutWithoutCalls() throws Exception {
        List<String> urls = IntStream.range(0, 4_000)
                .mapToObj(row -> "\u2003https://книги.example/😀/货-" + row + "?café=" + row + " ")
                .toList();
        List<SerializableFunction<String, ?>> functions = List.of(
                url -> url.substring(0, url.indexOf('?')),
                url -> url.substring(url.indexOf("café=", 3) + 5).trim(),
                url -> url.strip().length(),
                url -> url.indexOf('é') - url.lastIndexOf(0x1F600),
                url -> url.charAt(url.lastIndexOf('/') + 1));

        for (SerializableFunction<String, ?> function : functions) {
            assertThat(isVectorized(urls, function)).isTrue();
        }
    }

    @Test
    void aMatcherReturnsItsGroups() throws Exception {
        Pattern named = Pattern.compile("(?<key>[^=]+)=(\\d+)?$");
        Pattern ofTheJdk = Pattern.compile("(?:(\\S)=)+(.*)");
        List<String> strings = List.of(
                "a=1", "", " b=", "é€😀=22", "😀=é=x", "c=3\n", "c=3\r\n", "d=x", "=e=4", "f=99999999999", "\ud800=5");
        assertVectorizedUnlessFailing(
                strings,
                List.of(
                        text -> {
                            Matcher match = named.matcher(text);
                            return match.find()
                                    ? match.group("key")
                                            + Optional.ofNullable(match.group(2))
                                                    .orElse("none")
                                    : null;
                        },
                        text -> {
                            Matcher match = named.matcher(text.trim());
                            return match.matches()
                                    ? Integer.parseInt(match.group(2))
                                    : match.group().length();
                        },
                        text -> {
                            Matcher match = named.matcher(text);
                            return match.lookingAt() ? match.group(3) : text.trim();
                        },
                        text -> {
                            Matcher match = ofTheJdk.matcher(text);
                            return match.lookingAt() ? match.group(2) + match.group(1) : "";
                        }));
        assertThat(isVectorized(strings, text -> {
                    Matcher match = named.matcher(text);
                    boolean hasOne = match.find();
                    return hasOne && match.find() ? 2 : 1;
                }))
                .isFalse();
    }

    @Test
    void timestampsWithOneCharacterChangedAreParsedAsByTheJdk() throws Exception {
        List<String> strings = new ArrayList<>();
        for (String valid : List.of("2024-02-29T23:59:50.012-17:30", "1969-12-31T00:00:00Z", "2000-01-01T10:20:30.5")) {
            for (int at = 0; at < valid.length(); at++) {
                for (String other : List.of("", "0", "4", "8", "/", ":", "+", "t")) {
                    strings.add(valid.substring(0, at) + other + valid.substring(at + 1));
                }
            }
        }
        assertVectorizedUnlessFailing(
                strings,
                700,
                List.of(
                        text -> Instant.parse(text).minus(text.length(), ChronoUnit.HOURS),
                        LocalDateTime::parse,
                        text -> OffsetDateTime.parse(text).toLocalDate()));
        assertVectorizedUnlessFailing(
                strings,
                List.of(
                        text -> OffsetDateTime.parse(text).toLocalDateTime(),
                        text -> ZonedDateTime.parse(text).toInstant(),
                        text -> OffsetDateTime.parse(text).getHour()));
    }

    @Test
    void aConstantFunctionDoesNotReadItsString() {
        ComponentReads reads = columns(List.of("word")).reads();
        List<SerializableFunction<String, Long>> functions = List.of(word -> 1L, word -> word == null ? 0L : 1L);

        assertThat(functions)
                .map(function -> reads.components(function).cardinality())
                .containsExactly(0, 1);
    }

    @Test
    void numbersAndTimesAreParsedAsByTheJdk() throws Exception {
        List<String> plain = List.of(
                "0",
                "-0",
                "-0.00",
                "007.50",
                "-12.3",
                "0.1",
                "2147483648",
                "-999999999999999999",
                "0.30000000000000004",
                "123456789.012345");
        List<String> others = List.of(
                "",
                "-",
                "+1",
                "1.",
                ".5",
                "1.2.3",
                "1e3",
                " 1",
                "1,000",
                "٣",
                "9223372036854775808",
                "2024-02-29",
                "2023-02-29",
                "0000-01-01",
                "+12024-01-01",
                "2024-13-01",
                "1969-12-31T23:59:59.5Z",
                "2024-01-01T00:00:00.123456789Z",
                "2024-01-01T00:00:00.1234567891Z",
                "2024-01-01T10:20:30Z",
                "2024-01-01T24:00:00Z",
                "2016-12-31T23:59:60Z",
                "2024-01-01T10:60:00Z",
                "2024-02-30T10:20:30Z",
                "2024-01-01T10:20:30.Z",
                "2024-01-01T10:20:30.25+01:00",
                "2024-01-01 10:20:30Z");

        assertVectorizedUnlessFailing(
                Stream.concat(plain.stream(), others.stream()).toList(),
                List.of(Integer::valueOf, Long::parseLong, Double::parseDouble, LocalDate::parse, Instant::parse));
        assertThat(isVectorized(plain, text -> new BigDecimal(text))).isTrue();
        for (String other : others) {
            assertThat(isVectorized(List.of(other), text -> new BigDecimal(text)))
                    .as(other)
                    .isFalse();
        }
    }

    private static void assertVectorizedUnlessFailing(
            List<String> strings, List<SerializableFunction<String, ?>> functions) throws Exception {
        assertVectorizedUnlessFailing(strings, 60, functions);
    }

    private static void assertVectorizedUnlessFailing(
            List<String> strings, int maxFailing, List<SerializableFunction<String, ?>> functions) throws Exception {
        for (SerializableFunction<String, ?> function : functions) {
            Map<Boolean, List<String>> byFailure = strings.stream()
                    .collect(Collectors.partitioningBy(text -> catchException(() -> function.apply(text)) != null));

            assertThat(isVectorized(byFailure.get(false), function))
                    .as("function %d", functions.indexOf(function))
                    .isTrue();
            for (String failing :
                    byFailure.get(true).stream().distinct().limit(maxFailing).toList()) {
                assertThat(isVectorized(List.of(failing), function)).isFalse();
            }
        }
    }
}
