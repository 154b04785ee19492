package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.testing.Seeds;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** A filter on columns with few values returns the rows of a plain loop, and is not called again for values that it has seen. */
@SuppressWarnings("NullAway") // components may be null
final class MemoizedFilterTest {

    private static final int ROWS = 20_000;

    record Sale(int id, LocalDate day, DayOfWeek weekday, String shop, boolean isPaid) {}

    /** One value in twenty is null, and new shops keep appearing. */
    private static List<Sale> sales(long seed, IntUnaryOperator firstDay) {
        Random random = new Random(seed);
        List<Sale> sales = new ArrayList<>();
        for (int id = 0; id < ROWS; id++) {
            sales.add(new Sale(
                    id,
                    random.nextInt(20) == 0
                            ? null
                            : LocalDate.ofEpochDay(firstDay.applyAsInt(id) + random.nextLong(400)),
                    random.nextInt(20) == 0 ? null : DayOfWeek.of(1 + random.nextInt(7)),
                    random.nextInt(20) == 0 ? null : "shop" + (id / 1_000 + random.nextInt(12)),
                    random.nextBoolean()));
        }
        return sales;
    }

    /** Returns the number of rows that were ruled out. */
    private static int check(List<Sale> sales, SerializablePredicate<Sale> filter) throws Exception {
        FilteredRows result = FilteredRows.checked(sales, filter);
        assertThat(result.rows).isNotEmpty();
        return result.ruledOut;
    }

    @Test
    void filtersOnDatesEnumsAndRepeatedStringsAreMemoized() {
        List<SerializablePredicate<Sale>> filters = List.of(
                sale -> sale.day() == null || sale.day().getDayOfMonth() == 13,
                sale -> sale.day() != null && sale.day().getMonthValue() == 2 && sale.isPaid(),
                sale -> sale.weekday() == DayOfWeek.MONDAY,
                sale -> sale.day() != null && sale.day().getDayOfWeek() == sale.weekday(),
                sale -> sale.shop() != null && sale.shop().charAt(sale.shop().length() - 1) == '7',
                sale -> sale.shop() == null && sale.weekday() != DayOfWeek.SUNDAY);
        Seeds.each("MemoizedFilterTest#filtersOnDatesEnumsAndRepeatedStringsAreMemoized", 3, seed -> {
            List<Sale> sales = sales(seed, id -> 20_000);
            for (SerializablePredicate<Sale> filter : filters) {
                assertThat(check(sales, filter)).isGreaterThan(ROWS / 2);
            }
        });
    }

    @Test
    void rowsThatPassAreSelectedWithoutACall() throws Exception {
        List<Sale> sales = sales(5, id -> 20_000);
        SerializablePredicate<Sale> most = sale -> sale.weekday() != DayOfWeek.MONDAY;

        assertThat(check(sales, most)).isBetween(ROWS / 10, ROWS / 5);
        assertThat(FilteredRows.of(sales, most).selected).isGreaterThan(ROWS - ColumnRows.FEWEST_ROWS);
    }

    @Test
    void laterValuesMayNeedMoreBits() throws Exception {
        SerializablePredicate<Sale> filter =
                sale -> sale.day() != null && sale.day().getDayOfMonth() == 13;

        assertThat(check(sales(1, id -> id < ROWS / 2 ? 0 : 1 << 15), filter)).isGreaterThan(ROWS / 2);
        assertThat(check(sales(2, id -> id < ROWS / 2 ? 0 : -4_096), filter)).isGreaterThan(ROWS / 2);
        assertThat(check(sales(3, id -> id < ROWS / 2 ? 0 : (id % 2) << 24), filter))
                .as("the date's method is then called for each row, but not the filter")
                .isGreaterThan(ROWS / 2);
    }

    @Test
    void filtersThatAreImpureOrReadManyValuesOrOnlyNumbersAreCalledForEachRow() throws Exception {
        List<Sale> sales = sales(3, id -> 20_000);
        AtomicInteger calls = new AtomicInteger();

        assertThat(check(sales, sale -> calls.incrementAndGet() > 0 && sale.day() == null))
                .isZero();
        assertThat(calls).hasValue(2 * ROWS);
        assertThat(check(sales, sale -> (float) sale.id() % 2 == 0 && sale.day() == null))
                .isZero();
        assertThat(check(sales, sale -> !sale.isPaid())).isZero();
    }

    @Test
    void aValueAtWhichTheFilterFailsIsNotRuledOut() {
        List<Sale> sales = sales(4, id -> 20_000);

        assertThatThrownBy(() -> FilteredRows.of(sales, sale -> sale.day().getDayOfMonth() == 13))
                .hasRootCauseInstanceOf(NullPointerException.class);
    }
}
