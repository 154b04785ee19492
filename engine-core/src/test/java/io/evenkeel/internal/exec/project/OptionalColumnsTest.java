package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.format.scan.ScannedColumns;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Functions of the {@code Optional} components of a scan return on vectors what they return in a call. */
@SuppressWarnings({"NullAway", "NullOptional"}) // values may be null
final class OptionalColumnsTest {
    record Address(String city, Optional<Integer> floor) {}

    record Order(
            long id,
            Optional<String> coupon,
            Optional<BigDecimal> tip,
            Optional<LocalDate> due,
            Optional<Address> address,
            Optional<List<Integer>> codes) {}

    record Text(String value) {}

    record Result(Optional<String> text, Optional<BigDecimal> amount, Optional<Long> number) {}

    private static final List<Order> ORDERS = generate();

    private static List<Order> generate() {
        SplittableRandom random = new SplittableRandom(3);
        return IntStream.range(0, 1_500)
                .mapToObj(id -> new Order(
                        id,
                        maybe(random, random.nextInt(20) == 0 ? "é" : "c".repeat(random.nextInt(4))),
                        maybe(random, BigDecimal.valueOf(random.nextInt(999), 2)),
                        maybe(random, LocalDate.ofEpochDay(random.nextInt(99))),
                        maybe(random, new Address(maybe(random, "city" + id % 7).orElse(null), maybe(random, id % 9))),
                        maybe(random, random.ints(random.nextInt(4)).boxed().toList())))
                .toList();
    }

    private static <T> Optional<T> maybe(SplittableRandom random, T value) {
        return random.nextInt(3) == 0 ? Optional.empty() : Optional.of(value);
    }

    private static boolean isVectorized(SerializableFunction<Order, ?> function) throws Exception {
        return TestColumns.isVectorized(ORDERS, ScannedColumns.of(ORDERS), function);
    }

    private static void check(SerializableFunction<Order, ?> function) throws Exception {
        assertThat(isVectorized(function)).isTrue();
    }

    @Test
    void theContentIsANullableValue() throws Exception {
        check(order -> order.coupon().isPresent());
        check(order -> order.coupon().orElse("none"));
        check(order -> new Text(order.coupon().orElse(null)));
        check(order -> order.coupon().isEmpty() ? 0 : order.coupon().get().length());
        check(order -> order.coupon()
                        .filter(code -> code.length() > 1)
                        .map(String::length)
                        .orElse(-1)
                + 1);
        check(order -> order.tip().orElse(BigDecimal.ZERO).add(BigDecimal.ONE));
        check(order -> order.due().map(LocalDate::toEpochDay).orElseGet(() -> 7L) + order.id());
        check(order -> new Text(order.address().map(Address::city).orElse("nowhere")));
        check(order -> new Text(
                order.coupon().or(() -> order.address().map(Address::city)).orElse("neither")));
        check(order -> {
            Optional<String> city = order.address().map(Address::city);
            return new Text(order.coupon().or(() -> city).orElse("neither"));
        });
        check(order -> order.address().flatMap(Address::floor).orElse(0) + 1);
        check(order -> order.codes().isPresent()
                ? order.codes().get().stream().mapToLong(code -> code).sum()
                : -1);
    }

    @Test
    void aResultMayHaveOptionals() throws Exception {
        check(order -> new Result(
                order.coupon().map(code -> code.toUpperCase(Locale.ROOT)),
                order.tip(),
                order.id() % 2 == 0 ? Optional.of(order.id()) : Optional.empty()));
        check(order -> new Result(
                order.id() % 2 == 0 ? order.coupon() : Optional.of("odd"),
                order.tip().filter(tip -> tip.compareTo(BigDecimal.ONE) > 0),
                order.id() % 3 == 0 ? null : Optional.empty()));
        check(order -> order.id() % 2 == 0
                ? new Result(order.coupon(), Optional.empty(), null)
                : new Result(order.address().map(Address::city), order.tip(), Optional.of(1L)));
    }

    @Test
    void anEmptyOneThatFailsIsLeftToTheCall() throws Exception {
        assertThat(isVectorized(order -> order.coupon().orElseThrow().length())).isFalse();
    }

    @Test
    void aFilterTestsTheVectors() throws Exception {
        ColumnRows rows = ScannedColumns.of(ORDERS);
        SerializablePredicate<Order> test = order -> order.coupon().isPresent()
                && order.coupon().get().startsWith("cc")
                && order.tip().isEmpty();
        VectorizedFilter filter = new VectorizedFilter(
                LambdaAnalyzer.decision(test, rows.records().form()));
        long[] marks = new long[rows.size()];

        assertThat(filter.mark(rows.columns(), rows.size(), marks) && filter.isExact())
                .isTrue();
        for (int row = 0; row < marks.length; row++) {
            assertThat(marks[row] == 1).isEqualTo(test.test(ORDERS.get(row)));
        }
    }
}
