package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.exec.project.TestColumns.isVectorized;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Functions stay vectorised around calls of the JDK whose inputs do not repeat. Calling the function is the oracle. */
@SuppressWarnings({"NullAway", "JavaDurationGetSecondsToToSeconds"
}) // components may be null; either name is under test
final class VectorizedCallsTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    record Trip(
            long id,
            int minutes,
            double rate,
            Integer seats,
            Integer booked,
            LocalDateTime start,
            LocalDateTime end,
            BigDecimal fare,
            String from,
            String to) {}

    /** Has times before 1970, and pairs that are a nanosecond from a whole number of days apart. */
    private static List<Trip> trips(long seed) {
        Random random = new Random(seed);
        return IntStream.range(0, 3_000)
                .mapToObj(row -> {
                    LocalDateTime start = LocalDateTime.ofEpochSecond(
                            random.nextInt(), random.nextInt(1_000_000_000), ZoneOffset.UTC);
                    return new Trip(
                            random.nextLong(),
                            random.nextInt(-900_000, 900_000),
                            random.nextGaussian() * 9,
                            random.nextInt(3) == 0 ? null : random.nextInt(999, 1_002),
                            random.nextInt(3) == 0 ? null : random.nextInt(999, 1_002),
                            start,
                            row % 2 == 0
                                    ? start.plusDays(random.nextInt(-3, 4)).plusNanos(random.nextInt(-1, 2))
                                    : start.plusSeconds(random.nextInt()),
                            BigDecimal.valueOf(random.nextInt(), random.nextInt(4)),
                            "é/" + random.nextInt(),
                            "/" + random.nextInt(99));
                })
                .toList();
    }

    private static void assertVectorized(boolean expected, List<SerializableFunction<Trip, ?>> functions) {
        Seeds.each("VectorizedCallsTest", 1, seed -> {
            List<Trip> trips = trips(seed);
            for (SerializableFunction<Trip, ?> function : functions) {
                assertThat(isVectorized(trips, function))
                        .as("function %d", functions.indexOf(function))
                        .isEqualTo(expected);
            }
        });
    }

    @Test
    void localTimesHaveKernels() {
        assertVectorized(
                true,
                List.of(
                        trip -> Duration.between(trip.start(), trip.end()),
                        trip -> ChronoUnit.DAYS.between(trip.start(), trip.end()),
                        trip -> ChronoUnit.HALF_DAYS.between(trip.end(), trip.start()),
                        trip -> trip.start().until(trip.end(), ChronoUnit.SECONDS),
                        trip -> trip.start()
                                .plusDays(trip.minutes())
                                .minusHours(7)
                                .plusMinutes(trip.minutes()),
                        trip -> trip.start()
                                .minusDays(2)
                                .plusHours(trip.minutes())
                                .minusMinutes(trip.minutes()),
                        trip -> trip.start()
                                .plusSeconds(trip.minutes())
                                .minusSeconds(5)
                                .toLocalTime(),
                        trip -> trip.start()
                                .plus(trip.minutes(), ChronoUnit.HOURS)
                                .minus(3, ChronoUnit.DAYS),
                        trip -> trip.start()
                                .minus(Duration.between(trip.start(), trip.end()))
                                .plus(Duration.ofMillis(999))));
    }

    @Test
    void otherMethodsAreCalledForEachRow() {
        assertVectorized(
                true,
                List.of(
                        trip -> trip.start().plusMonths(trip.minutes() % 9).withSecond(0),
                        trip -> ChronoUnit.MILLIS.between(trip.start(), trip.end()) + 1,
                        trip -> trip.start().atZone(BERLIN).toInstant(),
                        trip -> Period.between(
                                        trip.start().toLocalDate(), trip.end().toLocalDate())
                                .getYears(),
                        trip -> trip.fare()
                                .divide(BigDecimal.valueOf(7), MathContext.DECIMAL32)
                                .toPlainString(),
                        trip -> Pair.of(Math.atan2(trip.rate(), trip.minutes()) % 2, Long.toHexString(trip.id())),
                        trip -> trip.from().contains(trip.to()) ? trip.from().replace('/', '_') : trip.to(),
                        trip -> Pair.of(
                                trip.from().compareTo(trip.to()), trip.from().codePointAt(0)),
                        trip -> Character.toUpperCase(trip.from().charAt(0))
                                + trip.start().toString()));
    }

    /** The memos of sixteen paths would exceed the memory of a function. */
    @Test
    void pathsShareTheirCalls() {
        assertVectorized(true, List.of(trip -> {
            LocalDate day = LocalDate.ofEpochDay(trip.minutes() % 99);
            int path = (trip.seats() == null ? 0 : 1)
                    + (trip.booked() == null ? 0 : 2)
                    + (trip.rate() < 0 ? 0 : 4)
                    + (trip.id() < 0 ? 0 : 8);
            return Pair.of(
                    day.plusMonths(1), day.getMonth().toString() + (day.getDayOfYear() + day.lengthOfMonth() + path));
        }));
    }

    @Test
    void nullableValuesAreComparedAndReplaced() {
        assertVectorized(
                true,
                List.of(
                        trip -> Objects.equals(trip.seats(), trip.booked()) ? trip.from() : trip.to(),
                        trip -> Objects.equals(trip.seats(), (Object) 1_000L) ? trip.from() : trip.to(),
                        trip -> Objects.requireNonNullElse(trip.seats(), trip.minutes())
                                + trip.from().length()));
    }

    @Test
    void itGivesUpIfACallFailsOrWouldBeRepeated() {
        assertVectorized(
                false,
                List.of(
                        trip -> trip.start().withDayOfMonth(31),
                        trip -> trip.start().plusDays(trip.id()),
                        trip -> trip.from().replace("/", trip.to()).repeat(999),
                        trip -> {
                            ZonedDateTime zoned = trip.start().atZone(BERLIN);
                            return Pair.of(zoned.toInstant(), zoned.toEpochSecond());
                        }));
    }
}
