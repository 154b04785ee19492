package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.function.SerializablePredicate;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Comparisons that are evaluated on vectors select the rows of a plain loop, also at the limits of their types. */
@SuppressWarnings({"NullAway", "BigDecimalEquals"}) // components may be null; a filter may compare scales
final class VectorizedFilterTest {

    private static final int ROWS = 600;

    private static final List<Long> LONGS =
            List.of(Long.MIN_VALUE, Long.MIN_VALUE + 1, -1L, 0L, 1L, 1L << 31, Long.MAX_VALUE - 1, Long.MAX_VALUE);

    private static final List<Double> DOUBLES = List.of(
            Double.NEGATIVE_INFINITY,
            -Double.MAX_VALUE,
            -Double.MIN_VALUE,
            -0.0,
            0.0,
            Double.MIN_VALUE,
            2.5,
            Double.POSITIVE_INFINITY);

    private static final List<Instant> INSTANTS = List.of(
            Instant.MIN,
            Instant.ofEpochSecond(-1, 999_999_999),
            Instant.EPOCH,
            Instant.ofEpochSecond(0, 1),
            Instant.ofEpochSecond(0, 2),
            Instant.MAX);

    private static final List<LocalDateTime> TIMES = List.of(
            LocalDateTime.MIN,
            LocalDateTime.of(1969, 12, 31, 23, 59),
            LocalDateTime.of(2026, 3, 1, 0, 0),
            LocalDateTime.of(2026, 3, 1, 8, 30),
            LocalDateTime.MAX);

    private static final List<BigDecimal> DECIMALS = Stream.of(
                    "-9999999999999999.99",
                    "-2.50",
                    "-2.495",
                    "0",
                    "0.00",
                    "2.5",
                    "2.50",
                    "2.505",
                    "2.51",
                    "1E+3",
                    "1E+40",
                    "1E-50",
                    "2.5000000000000000000001",
                    "9999999999999999.99")
            .map(BigDecimal::new)
            .toList();

    record Item(
            long whole,
            Integer small,
            double real,
            Instant at,
            LocalDateTime time,
            LocalDate day,
            BigDecimal amount,
            String name) {}

    private static <T> T any(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static <T> T orNull(Random random, T value) {
        return random.nextInt(10) == 0 ? null : value;
    }

    private static List<Item> items(long seed, List<BigDecimal> amounts) {
        Random random = new Random(seed);
        List<Double> reals = new ArrayList<>(DOUBLES);
        reals.addAll(List.of(Double.NaN, Double.longBitsToDouble(-1)));
        return Stream.generate(() -> new Item(
                        any(random, LONGS),
                        orNull(random, any(random, LONGS).intValue()),
                        any(random, reals),
                        any(random, INSTANTS),
                        any(random, TIMES),
                        orNull(random, any(random, TIMES).toLocalDate()),
                        orNull(random, any(random, amounts)),
                        any(random, List.of("", "ab", "abc", "é"))))
                .limit(ROWS)
                .toList();
    }

    private final List<Item> items = items(1, DECIMALS);

    private static <C> void assertExact(
            List<Item> input, List<C> constants, Function<C, List<SerializablePredicate<Item>>> filters)
            throws Exception {
        for (C constant : constants) {
            for (SerializablePredicate<Item> filter : filters.apply(constant)) {
                assertThat(FilteredRows.checked(input, filter).selected)
                        .as("rows decided without a call, for %s", constant)
                        .isEqualTo(ROWS);
            }
        }
    }

    @Test
    void integers() throws Exception {
        assertExact(items, LONGS, boxed -> {
            long limit = boxed;
            return List.of(
                    item -> item.whole() < limit,
                    item -> item.whole() <= limit,
                    item -> item.whole() == limit,
                    item -> item.whole() != limit,
                    item -> limit <= item.whole(),
                    item -> limit < item.whole(),
                    item -> item.small() != null && item.small() < limit,
                    item -> item.small() == null || item.small() >= limit);
        });
    }

    @Test
    void doubles() throws Exception {
        assertExact(items, DOUBLES, boxed -> {
            double limit = boxed;
            return List.of(
                    item -> item.real() < limit,
                    item -> item.real() <= limit,
                    item -> !(item.real() <= limit),
                    item -> item.real() == limit,
                    item -> item.real() != limit,
                    item -> limit <= item.real(),
                    item -> !(limit < item.real()),
                    item -> item.real() < limit || item.real() > limit);
        });
    }

    @Test
    void datesAndTimestamps() throws Exception {
        assertExact(
                items,
                INSTANTS,
                limit -> List.of(
                        item -> item.at().isBefore(limit),
                        item -> !limit.isBefore(item.at()),
                        item -> item.at().equals(limit),
                        item -> item.at().compareTo(limit) != 0));
        assertExact(items, TIMES, limit -> {
            LocalDate day = limit.toLocalDate();
            return List.of(
                    item -> item.time().isAfter(limit),
                    item -> item.time().compareTo(limit) >= 0,
                    item -> day.equals(item.day()),
                    item -> item.day() != null && !item.day().isAfter(day));
        });
    }

    record Span(LocalDate first, LocalDate last, Instant from, Instant to, LocalDateTime start, LocalDateTime end) {}

    @Test
    void twoTimesOfOneRow() throws Exception {
        Random random = new Random(3);
        List<Span> spans = Stream.generate(() -> new Span(
                        any(random, TIMES).toLocalDate(),
                        orNull(random, any(random, TIMES).toLocalDate()),
                        any(random, INSTANTS),
                        any(random, INSTANTS),
                        any(random, TIMES),
                        any(random, TIMES)))
                .limit(ROWS)
                .toList();
        for (SerializablePredicate<Span> filter : List.<SerializablePredicate<Span>>of(
                span -> span.last() != null && span.first().isBefore(span.last()),
                span -> span.last() == null || span.last().isEqual(span.first()),
                span -> span.from().isAfter(span.to()),
                span -> !span.from().equals(span.to()),
                span -> !span.end().isBefore(span.start()),
                span -> span.start().isAfter(span.end()) || span.from().isBefore(span.to()))) {
            assertThat(FilteredRows.checked(spans, filter).selected).isEqualTo(ROWS);
        }
        FilteredRows.checked(spans, span -> span.first().equals(span.last()));
        FilteredRows.checked(spans, span -> Objects.equals(span.last(), span.first()));
        assertThatThrownBy(() -> FilteredRows.of(spans, span -> span.first().isBefore(span.last())))
                .hasCauseInstanceOf(NullPointerException.class);
    }

    @Test
    void decimalsOfOneScaleAndOfMany() throws Exception {
        List<BigDecimal> cents =
                DECIMALS.stream().filter(amount -> amount.scale() == 2).toList();
        for (List<Item> input : List.of(items, items(2, cents))) {
            assertExact(
                    input,
                    DECIMALS,
                    limit -> List.of(
                            item -> item.amount() != null && item.amount().compareTo(limit) < 0,
                            item -> item.amount() != null && item.amount().compareTo(limit) <= 0,
                            item -> item.amount() != null && item.amount().compareTo(limit) == 0,
                            item -> item.amount() == null || item.amount().compareTo(limit) != 0,
                            item -> item.amount() != null && limit.compareTo(item.amount()) < 0));
        }
    }

    @Test
    void nestedConditions() throws Exception {
        assertExact(
                items,
                List.of("ab", "é"),
                name -> List.of(
                        item -> item.name().equals(name),
                        item -> (item.whole() > 0 || !item.name().startsWith(name))
                                && (item.real() < 1 || item.day() == null),
                        item -> item.whole() < 0
                                ? item.real() > 0 && item.name().contains(name)
                                : item.real() <= 0 || (item.whole() == 1 && item.small() != null)));
    }

    @Test
    void otherConditionsAreCalledForTheRowsThatMayPass() throws Exception {
        List<SerializablePredicate<Item>> filters = List.of(
                item -> item.whole() > 1 && item.whole() % 2 == 0,
                item -> item.whole() % 2 == 0 && item.real() > 1,
                item -> item.whole() > 1 && item.name().split("bb?", -1).length == 2,
                item -> item.whole() < 0 && new BigDecimal("2.5").equals(item.amount()));
        for (SerializablePredicate<Item> filter : filters) {
            FilteredRows result = FilteredRows.checked(items, filter);
            assertThat(result.rows).isNotEmpty();
            assertThat(result.selected).isZero();
            assertThat(result.ruledOut).isGreaterThan(ROWS / 2);
        }
    }

    @Test
    void aNullAtWhichTheFilterFailsIsNotRuledOut() {
        assertThatThrownBy(() -> FilteredRows.of(items, item -> item.small() > Integer.MAX_VALUE - 1))
                .hasRootCauseInstanceOf(NullPointerException.class);
    }

    @Test
    void constantsThatTheFilterComputes() throws Exception {
        assertExact(
                items,
                List.of(LocalDate.of(1969, 12, 31), LocalDate.of(2026, 2, 1)),
                day -> List.of(
                        item -> item.day() != null && item.day().isBefore(day.plusMonths(1)),
                        item -> item.time()
                                .isAfter(YearMonth.from(day).atEndOfMonth().atTime(23, 0)),
                        item -> item.at()
                                .isAfter(day.atStartOfDay(ZoneOffset.UTC)
                                        .toInstant()
                                        .plus(1, ChronoUnit.DAYS)),
                        item -> item.whole() > day.toEpochDay(),
                        item -> item.amount() != null && item.amount().compareTo(new BigDecimal("2.5").negate()) > 0));
    }

    @Test
    void callsThatFailOrReadTheClockAreNotFolded() throws Exception {
        assertThat(FilteredRows.checked(items, item -> item.at().isAfter(Instant.now())).selected)
                .isZero();
        assertThatThrownBy(() -> FilteredRows.of(items, item -> item.at().isAfter(Instant.MAX.plusSeconds(1))))
                .hasRootCauseInstanceOf(DateTimeException.class);
    }
}
