package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.record.Sink;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A {@code flatMap} is not called for the rows for which it would only return an empty list. */
@SuppressWarnings("NullAway") // names may be null
final class EmptyResultFilterTest {
    private record Order(int id, String name, int amount, LocalDate day, int flags) {}

    private static final AtomicInteger LOGGED = new AtomicInteger();
    private static final List<Order> ORDERS = generate();

    private static List<Order> generate() {
        SplittableRandom random = new SplittableRandom(7);
        return IntStream.range(0, 2_000)
                .mapToObj(id -> new Order(
                        id,
                        random.nextInt(30) == 0 ? null : "n" + random.nextInt(50),
                        random.nextInt(100),
                        LocalDate.ofEpochDay(random.nextInt(200)),
                        random.ints(5).reduce(-1, (one, other) -> one & other)))
                .toList();
    }

    private static List<String> violations(Order order) {
        List<String> found = new ArrayList<>();
        if (order.name() == null) {
            found.add("no name");
        } else if (order.name().endsWith("13")) {
            found.add("unlucky " + LOGGED.incrementAndGet());
        }
        if (order.amount() > 95
                && order.day()
                                .with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY))
                                .getDayOfMonth()
                        > 3) {
            found.add("too much");
        }
        return found;
    }

    /** Returns the rows that reach the function. */
    private static List<Object> called(SerializableFunction<Order, List<?>> function) throws Exception {
        List<Object> called = new ArrayList<>();
        Sink<Object> calling = called::add;
        ColumnRows rows = TestColumns.columns(ORDERS);
        int taken = new EmptyResultFilter(function, RowWiseSink.of(calling)).acceptAll(rows);
        called.addAll(ORDERS.subList(taken, ORDERS.size()));
        return called;
    }

    @Test
    void onlyTheRowsWithResultsAreLeft() throws Exception {
        List<SerializableFunction<Order, List<?>>> functions = List.of(
                EmptyResultFilterTest::violations,
                order -> violations(order).stream()
                        .map(text -> order.id() + text)
                        .toList(),
                order -> violations(order).stream()
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.toList()),
                order -> violations(order).isEmpty() ? Collections.emptyList() : List.of(order),
                order -> {
                    List<Object> all = new ArrayList<>(4);
                    for (String text : violations(order)) {
                        all.add(text);
                    }
                    return all;
                });
        List<Order> invalid =
                ORDERS.stream().filter(order -> !violations(order).isEmpty()).toList();
        for (var function : functions) {
            assertThat(called(function))
                    .as("function %d", functions.indexOf(function))
                    .isEqualTo(invalid);
        }
    }

    @Test
    void noSideEffectOrFailureIsSkipped() throws Exception {
        List<SerializableFunction<Order, List<?>>> functions = List.of(
                order -> LOGGED.incrementAndGet() < 0 ? List.of(order) : List.of(),
                order -> order.id() / order.amount() < 0 ? List.of(order) : List.of(),
                order -> new ArrayList<>(order.amount() - 1),
                order -> (ArrayList<?>) List.of(),
                order -> {
                    Stream<String> once = violations(order).stream();
                    return once.toList().isEmpty() ? once.toList() : List.of();
                });
        for (var function : functions) {
            assertThat(called(function))
                    .as("function %d", functions.indexOf(function))
                    .isEqualTo(ORDERS);
        }
        assertThat(called(order -> order.name().isEmpty() ? List.of(order) : List.of()))
                .isEqualTo(ORDERS.stream().filter(order -> order.name() == null).toList());
    }

    private static int bit(int flags, int index) {
        return (flags >> index & 1) == 0 ? 0 : 1;
    }

    /** Each of the twelve branches is taken by one row in 32. */
    @Test
    void rarePathsAreLeftToCalls() throws Exception {
        List<Object> called = called(order -> {
            int f = order.flags();
            int low = bit(f, 0) + bit(f, 1) + bit(f, 2) + bit(f, 3) + bit(f, 4) + bit(f, 5);
            int high = bit(f, 6) + bit(f, 7) + bit(f, 8) + bit(f, 9) + bit(f, 10) + bit(f, 11);
            return low + high > 2 ? List.of(order) : List.of();
        });

        assertThat(called)
                .hasSizeLessThan(ORDERS.size() / 4)
                .containsAll(ORDERS.stream()
                        .filter(order -> Integer.bitCount(order.flags() & 0xFFF) > 2)
                        .toList());
    }
}
