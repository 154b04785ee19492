package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.record.Pair;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Dates and times that have a codec within a session only are grouped, sorted and joined as Java compares them. */
@SuppressWarnings("JavaUtilDate") // programs use these classes
class TimeKeysTest {
    private static final List<ZoneId> ZONES = List.of(
            ZoneOffset.UTC,
            ZoneId.of("UTC"),
            ZoneOffset.MIN,
            ZoneOffset.MAX,
            ZoneId.of("Europe/Berlin"),
            ZoneId.of("GMT+1"));

    /** In the hour that Berlin has twice. */
    private static final Instant CLOCK_CHANGE = Instant.parse("2026-10-25T00:30:00Z");

    private final EngineSession session =
            EngineSession.builder().master("local[2]").build();

    @AfterEach
    void close() {
        session.close();
    }

    private <T extends Comparable<? super T>> void check(Function<SplittableRandom, T> values) {
        SplittableRandom random = new SplittableRandom(1);
        List<T> keys = Stream.generate(() -> values.apply(random)).limit(3_000).toList();
        assertThat(session.of(keys).keyBy(key -> key).countByKey())
                .isEqualTo(keys.stream().collect(Collectors.groupingBy(key -> key, Collectors.counting())));
        assertThat(session.of(keys).repartition(3).sortBy(key -> key).collect())
                .isEqualTo(keys.stream().sorted().toList());
    }

    private static Instant instant(SplittableRandom random) {
        Instant start = random.nextBoolean() ? CLOCK_CHANGE : Instant.EPOCH.minusSeconds(1);
        return start.plusSeconds(3_600L * random.nextInt(3)).plusNanos(random.nextInt(3) * 499_999_999L);
    }

    @Test
    void keysAreGroupedAndSorted() {
        check(random -> Year.of(random.nextInt(-1, 2) * Year.MAX_VALUE));
        check(random -> YearMonth.of(random.nextInt(-1, 2) * Year.MAX_VALUE, random.nextInt(1, 13)));
        check(random -> MonthDay.from(Year.of(2024).atDay(random.nextInt(1, 367))));
        check(random -> LocalTime.MAX.plusNanos(random.nextInt(5)));
        check(random -> instant(random).atOffset(ZoneOffset.ofHours(random.nextInt(-18, 19))));
        check(random -> instant(random).atZone(ZONES.get(random.nextInt(ZONES.size()))));
        check(random -> Timestamp.from(instant(random)));
        check(random -> Date.from(instant(random)));
    }

    @Test
    void aDateMatchesAnEqualOneOfAnotherClass() {
        KeyedDataset<Date, Long> left = session.range(0, 2_000).keyBy(number -> new Date(number));
        KeyedDataset<Date, Long> right = session.range(1_000, 3_000).keyBy(number -> new java.sql.Date(number));
        for (KeyedDataset<Date, Pair<Long, Long>> joined :
                List.of(left.join(right), left.join(right).withSkew(Skew.broadcast()))) {
            assertThat(joined.values().collect())
                    .hasSize(1_000)
                    .allMatch(both -> both.left().equals(both.right()));
        }
    }
}
