package io.evenkeel.internal.format.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Statistics rule rows out only if the filter returns false for them without failing. */
@SuppressWarnings({"NullAway", "BigDecimalEquals"}) // components may be null; filters may compare scales
class ScanFilterTest {
    private static final LocalDate START = LocalDate.of(2026, 1, 3);

    record Sale(int id, Long count, double price, String city, LocalDate day, BigDecimal amount) {
        boolean isLarge() {
            return price >= 2.5;
        }
    }

    private static <T> T orNull(SplittableRandom random, T value) {
        return random.nextInt(8) == 0 ? null : value;
    }

    private static Sale sale(SplittableRandom random) {
        return new Sale(
                random.nextInt(-2, 6),
                orNull(random, random.nextLong(6)),
                List.of(-0.0, 0.0, 1.0, 2.5, 4.0, Double.NaN).get(random.nextInt(6)),
                orNull(
                        random,
                        List.of("", "a", "ab", "abc", "b", "\uffff", "😀").get(random.nextInt(7))),
                orNull(random, START.plusDays(random.nextInt(-2, 3))),
                orNull(random, BigDecimal.valueOf(random.nextInt(-1, 3)).setScale(random.nextInt(2))));
    }

    private static Stream<SerializablePredicate<Sale>> understood() {
        long limit = Long.parseLong("3");
        String city = String.valueOf("ab".toCharArray());
        return Stream.of(
                sale -> sale.id() > 2,
                sale -> 2 >= sale.id() && sale.id() != 0,
                sale -> sale.id() == limit || sale.id() < -0.5,
                sale -> sale.count() < limit,
                sale -> sale.count() != null && sale.count() >= 4,
                Sale::isLarge,
                sale -> sale.price() > 0,
                sale -> 1 > sale.price(),
                sale -> sale.id() % 2 == 0 && sale.id() > 3,
                sale -> city.equals(sale.city()),
                sale -> Objects.equals(sale.city(), "b") || sale.city() == null,
                sale -> sale.city().startsWith("ab"),
                sale -> sale.city().compareTo("ab") > 0,
                sale -> !sale.day().isBefore(START),
                sale -> LocalDate.parse("2026-01-02").isAfter(sale.day()),
                sale -> sale.day().equals(LocalDate.of(2026, 1, 4))
                        && sale.city().matches("a.*"),
                sale -> sale.amount().compareTo(new BigDecimal("0.5")) > 0,
                sale -> sale.amount().equals(BigDecimal.ONE),
                sale -> sale.amount().signum() < 0);
    }

    private static Stream<SerializablePredicate<Sale>> others() {
        return Stream.of(
                sale -> !(sale.price() <= 0),
                sale -> 6 / sale.id() > 1 && sale.id() > 3,
                sale -> sale.city().compareTo("\uffff") < 0,
                sale -> !sale.amount().equals(BigDecimal.ONE),
                sale -> "abc".contains(sale.city()),
                sale -> sale.price() != Double.parseDouble("NaN"),
                sale -> (byte) sale.id() > 2);
    }

    @Test
    void rulesOutOnlyRowsThatAreRejected() {
        Seeds.each("ScanFilterTest", 1, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            understood().forEach(filter -> assertThat(ruledOut(filter, random)).isPositive());
            others().forEach(filter -> ruledOut(filter, random));
        });
    }

    @SuppressWarnings("unchecked") // the rows are sales
    private static int ruledOut(SerializablePredicate<Sale> predicate, SplittableRandom random) {
        ScanBatch batch = ScanBatch.of(Sale.class).orElseThrow();
        ScanFilter filter = new ScanFilter(
                batch, List.of((SerializablePredicate<Object>) (SerializablePredicate<?>) predicate), null);
        int ruledOut = 0;
        for (int i = 0; i < 300; i++) {
            List<Sale> sales = Stream.generate(() -> sale(random))
                    .limit(1 + random.nextInt(3))
                    .toList();
            Map<ComponentWriter, ValueRange> ranges = new HashMap<>();
            for (int component = 0; component < 6; component++) {
                RecordShape.Component values =
                        RecordShape.of(Sale.class).components().get(component);
                ranges.put(
                        batch.column(component),
                        range(sales.stream().map(values::valueOf).toList()));
            }
            if (!filter.admits(ranges)) {
                ruledOut++;
                sales.forEach(sale -> assertThatCode(
                                () -> assertThat(predicate.test(sale)).isFalse())
                        .as("%s", sale)
                        .doesNotThrowAnyException());
            }
        }
        return ruledOut;
    }

    /** Returns the statistics that Parquet has: without NaN, and strings by code point. */
    private static ValueRange range(List<Object> values) {
        List<Object> sorted = values.stream()
                .filter(value -> value != null && !value.equals(Double.NaN))
                .sorted((one, other) -> one instanceof String text
                        ? Arrays.compare(
                                text.codePoints().toArray(),
                                ((String) other).codePoints().toArray())
                        : NaturalOrder.nullsFirst().compare(one, other))
                .toList();
        return new ValueRange(
                sorted.isEmpty() ? null : sorted.get(0),
                sorted.isEmpty() ? null : sorted.get(sorted.size() - 1),
                values.contains(null),
                true);
    }
}
