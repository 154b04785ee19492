package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.exec.project.TestColumns.columns;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Projections of functions with branches give the results of calling them. */
@SuppressWarnings("NullAway") // results may be null
final class RowProjectionTest {

    record Sale(int id, String shop, int units) {}

    private final List<Sale> sales = new Random(5)
            .ints(2_000, 0, 1_000)
            .mapToObj(id -> new Sale(id, "shop " + id % 7, id % 13))
            .toList();

    private final ColumnRows rows = columns(sales);

    private static SerializableFunction<Object, Object> fields(
            SerializableFunction<Sale, ?> first, SerializableFunction<Sale, ?> second) {
        return Projections.untyped(new Projections.ToPair<>(first, second));
    }

    /** Returns the number of functions that were evaluated separately. */
    private int check(SerializableFunction<Object, Object> function) throws Exception {
        BatchBuilder types = BatchBuilder.ofValues(
                new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty())));
        for (Sale sale : sales) {
            types.widen(function.apply(sale));
        }
        Batch results = new Batch(types.rowType());
        int[] positions =
                IntStream.range(0, sales.size()).filter(row -> row % 3 != 0).toArray();
        RowProjection projection = RowProjection.of(rows, function).orElseThrow();

        assertThat(projection.project(rows, positions, positions.length, results))
                .isTrue();
        for (int row = 0; row < positions.length; row++) {
            assertThat(results.value(row)).isEqualTo(function.apply(sales.get(positions[row])));
        }
        return projection.functions();
    }

    private static @Nullable String region(Sale sale) {
        return switch (sale.shop()) {
            case "shop 1", "shop 2" -> "north";
            case "shop 3" -> null;
            default -> "south";
        };
    }

    @Test
    void theFieldsOfAKeyWithBranchesAreComputedOneByOne() throws Exception {
        assertThat(check(fields(RowProjectionTest::region, sale -> sale.units() > 5 ? sale.id() : -1)))
                .isEqualTo(2);
        assertThat(check(fields(Sale::shop, RowProjectionTest::region))).isEqualTo(1);
    }

    @Test
    void thoseOfOtherKeysAreComputedTogether() throws Exception {
        assertThat(check(fields(sale -> sale.id() + 1, sale -> sale.units() * 2)))
                .isEqualTo(1);
    }

    @Test
    void aFunctionMayReturnItsInputOrANewRecordOrNull() throws Exception {
        SerializableFunction<Sale, Sale> merge =
                sale -> sale.units() == 0 ? null : sale.units() < 5 ? sale : new Sale(sale.id(), "big", 5);

        assertThat(check(Projections.untyped(merge))).isEqualTo(1);
    }
}
