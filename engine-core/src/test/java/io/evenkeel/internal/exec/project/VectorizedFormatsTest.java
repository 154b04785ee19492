package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.exec.project.TestColumns.isVectorized;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.record.Pair;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Splitting, formatting and parsing on vectors, against the calls of the JDK. */
@SuppressWarnings("NullAway") // components may be null
final class VectorizedFormatsTest {
    private static final Locale ARABIC = Locale.forLanguageTag("ar-EG");
    private static final ZoneId ZONE = ZoneId.of("Australia/Lord_Howe");
    private static final DateTimeFormatter HOURS = DateTimeFormatter.ofPattern("EEE yyyy-MM-dd h a", Locale.US);
    private static final DateTimeFormatter ZONED =
            DateTimeFormatter.ofPattern("YYYY-ww HH:mm").withZone(ZONE);
    private static final DateTimeFormatter APACHE = DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss Z", Locale.US);
    private static final DateTimeFormatter WITH_OFFSET = DateTimeFormatter.ofPattern("yyyy-MM-dd[ XXX]");

    record Hit(long id, int small, String name, Instant time, String stamp, String line) {}

    private static List<Hit> hits() {
        Random random = new Random(3);
        return IntStream.range(0, 1_500)
                .mapToObj(row -> new Hit(
                        row == 0 ? Long.MIN_VALUE : random.nextLong() >> random.nextInt(64),
                        random.nextInt(-20, 20),
                        row % 7 == 0 ? null : "é" + row % 5,
                        Instant.parse("2026-04-04T12:00:00Z").plusMillis(random.nextInt(20_000_000)),
                        APACHE.format(time(random)),
                        random.ints(random.nextInt(8), 0, 5)
                                .mapToObj(at -> "ab \t,".substring(at, at + 1))
                                .collect(Collectors.joining())))
                .toList();
    }

    private static OffsetDateTime time(Random random) {
        return Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000))
                .atOffset(ZoneOffset.ofTotalSeconds(900 * random.nextInt(-40, 40)));
    }

    private static void assertVectorized(List<SerializableFunction<Hit, ?>> functions) throws Exception {
        List<Hit> hits = hits();
        for (SerializableFunction<Hit, ?> function : functions) {
            assertThat(isVectorized(hits, function))
                    .as("function %d", functions.indexOf(function))
                    .isTrue();
        }
    }

    @Test
    void stringsAreFormattedPieceByPiece() throws Exception {
        assertVectorized(List.of(
                hit -> String.format("%s: %d%% %020d %03d", hit.name(), hit.id(), hit.id(), hit.small()),
                hit -> "%-5d|%x".formatted(hit.small(), hit.small()),
                hit -> String.format(ARABIC, "%d", hit.small()),
                hit -> Objects.toString(hit.name(), "") + hit.id(),
                hit -> String.join("/", hit.name(), "n" + hit.id()),
                hit -> Optional.ofNullable(hit.name())
                        .filter(name -> !name.endsWith("1"))
                        .map(name -> name + '!')
                        .orElse("none")));
    }

    @Test
    void timestampsAreFormattedAndConverted() throws Exception {
        assertVectorized(List.of(
                hit -> hit.time().atZone(ZONE).format(HOURS),
                hit -> ZONED.format(hit.time()),
                hit -> hit.time().toString().substring(5, 10),
                hit -> hit.time()
                        .atZone(ZoneId.of("UTC"))
                        .truncatedTo(ChronoUnit.HOURS)
                        .toInstant(),
                hit -> hit.time()
                        .atOffset(ZoneOffset.UTC)
                        .truncatedTo(ChronoUnit.DAYS)
                        .toLocalDateTime(),
                hit -> hit.time().atZone(ZONE).get(ChronoField.DAY_OF_WEEK),
                hit -> ChronoUnit.SECONDS.between(hit.time(), Instant.parse("2026-04-04T15:00:00.5Z")),
                hit -> ChronoUnit.MINUTES.between(hit.time(), Instant.parse("2026-04-04T15:00:00Z")),
                hit -> Duration.between(Instant.EPOCH, Instant.ofEpochMilli(hit.id() % 3_000))
                        .compareTo(Duration.ofMillis(500)),
                hit -> hit.time().atOffset(ZoneOffset.UTC).toLocalDateTime().format(ZONED),
                hit -> LocalDateTime.ofInstant(hit.time(), ZONE)
                        .truncatedTo(ChronoUnit.MINUTES)
                        .toInstant(ZoneOffset.ofHours(-3)),
                hit -> Pair.of(Instant.ofEpochMilli(hit.id()), Instant.ofEpochSecond(hit.small())),
                hit -> OffsetDateTime.parse(hit.stamp(), APACHE).toInstant(),
                hit -> ZonedDateTime.parse(hit.stamp(), APACHE).getHour(),
                hit -> hit.time().atZone(ZONE).truncatedTo(ChronoUnit.HOURS).toInstant(),
                hit -> hit.time().atZone(ZONE).format(WITH_OFFSET),
                hit -> hit.time().atZone(ZoneOffset.UTC).format(ZONED)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\s+", "\\t", "[ ,]", "\\W+", " "})
    void partsOfASplitAreFound(String regex) throws Exception {
        Pattern pattern = Pattern.compile(regex);
        for (int limit : new int[] {-1, 0, 1, 3}) {
            assertVectorized(List.of(hit -> {
                String[] parts = pattern.split(hit.line(), limit);
                return parts.length == 0 ? "none" : parts.length + parts[0] + '|' + parts[parts.length - 1];
            }));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dd/MMM/yyyy:HH:mm:ss Z", "yyyyMMddHHmmXX", "uuuu-MM-dd'T'HH:mm:ss.SSSXXX"})
    void aLayoutAcceptsOnlyWhatItsFormatterDoes(String pattern) {
        DateTimeFormatter formatter = DateTimeFormatter.ofPattern(pattern, Locale.UK);
        Value.Expression parse =
                new Value.Expression("Instant.parse", null, List.of(new Value.Captured("")), Instant.class);
        StringKernels.Kernel seconds = TimeLayout.of(formatter, OffsetDateTime.class)
                .orElseThrow()
                .before(TimeParsers.of(parse).get(0));
        Random random = new Random(4);
        int accepted = 0;
        for (int i = 0; i < 5_000; i++) {
            byte[] bytes = formatter.format(time(random)).getBytes(StandardCharsets.US_ASCII);
            bytes[random.nextInt(bytes.length)] = (byte) "01239-+:Z a".charAt(random.nextInt(11));
            long second = seconds.apply(bytes, 0, bytes.length, 0, 0);
            if (second != StringKernels.DECLINED) {
                accepted++;
                assertThat(second)
                        .isEqualTo(OffsetDateTime.parse(new String(bytes, StandardCharsets.US_ASCII), formatter)
                                .toEpochSecond());
            }
        }
        assertThat(accepted).isGreaterThan(500);
    }

    @Test
    void otherFormattersHaveNoLayout() {
        for (DateTimeFormatter formatter :
                List.of(APACHE.withResolverStyle(ResolverStyle.STRICT), APACHE.withZone(ZONE), HOURS, WITH_OFFSET)) {
            assertThat(TimeLayout.of(formatter, OffsetDateTime.class)).isEmpty();
        }
    }
}
