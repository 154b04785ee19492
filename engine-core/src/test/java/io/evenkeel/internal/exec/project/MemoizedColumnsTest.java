package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A map that computes objects from columns with few values returns the rows of a plain loop, and keeps them in columns. */
@SuppressWarnings("NullAway") // components may be null
final class MemoizedColumnsTest {

    private static final int ROWS = 20_000;

    record Sale(int id, LocalDate day, String shop) {}

    record Labelled(int id, String label, Integer length, DayOfWeek weekday, BigDecimal large) {}

    /** Collects rows, and counts those that arrive in columns. */
    private static final class Results implements ColumnSink {
        private final List<@Nullable Object> rows = new ArrayList<>();
        private int inColumns;

        @Override
        public boolean accept(Object row) {
            return rows.add(row);
        }

        @Override
        public int acceptAll(ColumnRows batch) throws Exception {
            inColumns += batch.isMapped() ? 0 : batch.size();
            return batch.push(this);
        }
    }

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
                    random.nextInt(20) == 0 ? null : "shöp" + (id / 1_000 + random.nextInt(12))));
        }
        return sales;
    }

    /** Maps the rows that pass a filter, and returns how many were in batches whose results stayed in columns. */
    private static int check(List<Sale> sales, SerializableFunction<Sale, ?> function) throws Exception {
        CachedBatches builder = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        for (Sale sale : sales) {
            builder.add(sale);
        }
        Results results = new Results();
        SerializablePredicate<Sale> filter = sale -> sale.id() % 7 != 0 && sale.id() / 3_000 != 2;
        ColumnSink sink = new StepSink.Filtering(filter, new StepSink.Mapping(function, results));
        CachedBatch.Reader reader = new CachedBatch.Reader();
        for (CachedBatch batch : builder.finish()) {
            ColumnRows rows = reader.open(batch);
            rows.pushEach(rows.offer(0, sink), sink);
        }
        List<Object> expected = new ArrayList<>();
        for (Sale sale : sales) {
            if (filter.test(sale)) {
                expected.add(function.apply(sale));
            }
        }
        assertThat(results.rows).isEqualTo(expected);
        return results.inColumns;
    }

    private static String month(Sale sale) {
        return sale.day() == null ? null : YearMonth.from(sale.day()).toString();
    }

    @Test
    void functionsOfDatesAndRepeatedStringsAreMemoized() {
        List<SerializableFunction<Sale, ?>> functions = List.of(
                MemoizedColumnsTest::month,
                sale -> Pair.of(month(sale), sale.id()),
                sale -> Pair.of(sale.shop() == null ? "" : sale.shop().toUpperCase(Locale.ROOT), sale.day()),
                sale -> Pair.of(sale.shop() + "\uD800", sale),
                sale -> new Labelled(
                        sale.id(),
                        month(sale),
                        sale.day() == null ? null : sale.day().lengthOfMonth(),
                        sale.day() == null ? null : sale.day().getDayOfWeek(),
                        sale.day() == null
                                ? null
                                : BigDecimal.TEN.pow(sale.day().getDayOfMonth())));
        Seeds.each("MemoizedColumnsTest", 2, seed -> {
            List<Sale> sales = sales(seed, id -> 20_000);
            for (SerializableFunction<Sale, ?> function : functions) {
                assertThat(check(sales, function))
                        .as("function %d", functions.indexOf(function))
                        .isEqualTo(ROWS);
            }
        });
    }

    @Test
    void laterValuesMayNeedMoreBitsOrBeTooMany() throws Exception {
        SerializableFunction<Sale, ?> month = sale -> Pair.of(month(sale), sale.id());

        assertThat(check(sales(1, id -> id < ROWS / 2 ? 0 : 1 << 15), month)).isEqualTo(ROWS);
        assertThat(check(sales(2, id -> id < ROWS / 2 ? 0 : -4_096), month)).isEqualTo(ROWS);
        assertThat(check(sales(4, id -> id < ROWS / 2 ? 0 : (id % 2) << 24), month))
                .isEqualTo(ROWS);
        assertThat(check(sales(3, id -> 20 * id), month)).isEqualTo(ROWS);
    }

    @Test
    void largeResultsAreForgotten() throws Exception {
        assertThat(check(sales(4, id -> id / 8), sale -> Pair.of((month(sale) + sale.day()).repeat(40), sale.id())))
                .isEqualTo(ROWS);
    }

    @Test
    void aValueAtWhichTheFunctionFailsIsReported() {
        assertThatThrownBy(() ->
                        check(sales(5, id -> 0), sale -> Pair.of(sale.shop().trim(), 1)))
                .hasRootCauseInstanceOf(NullPointerException.class);
    }

    @Test
    void aKeyFunctionSharesItsStringsBetweenRows() throws Exception {
        List<Sale> sales = sales(6, id -> 20_000);
        CachedBatches builder = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        for (Sale sale : sales) {
            builder.add(sale);
        }
        ColumnRows rows = new CachedBatch.Reader().open(builder.finish().get(0));
        SerializableFunction<Object, Object> key = sale -> Pair.of(((Sale) sale).id(), "m" + month((Sale) sale));
        Batch keys = new Batch(RowType.of(TestBatches.CODECS.forValue(key.apply(sales.get(0)))));
        int[] odd = IntStream.range(0, rows.size() / 2).map(row -> 2 * row + 1).toArray();

        assertThat(RowProjection.of(rows, key).orElseThrow().projectKeys(rows, odd, odd.length, keys))
                .isTrue();

        for (int row = 0; row < odd.length; row++) {
            assertThat(keys.value(row)).isEqualTo(key.apply(sales.get(odd[row])));
        }
        assertThat(keys.column(keys.columns() - 1).dictionary().size()).isBetween(2, 20);
    }
}
