package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.operator.RowPacer;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.math.MathContext;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** A function that no generated loop can hold is called once per row, and does not make the whole pipeline decline its batches. */
final class StepSinkTest {
    private static final int ROWS = 1_000;

    record Sale(int id, String shop) {}

    private final List<Object> calls = new ArrayList<>();

    private static ColumnRows rows() throws Exception {
        CachedBatches builder = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        for (int id = 0; id < ROWS; id++) {
            builder.add(new Sale(id, "shop" + id));
        }
        return new CachedBatch.Reader().open(builder.finish().get(0));
    }

    @Test
    void aFirstFilterPassesOnWholeRowsAndResumesWhereTheSinkStopped() throws Exception {
        List<Object> seen = calls;
        SerializablePredicate<Sale> filter = sale -> seen.add(sale.id()) && sale.id() % 600 == 2;
        ColumnSink sink = new StepSink.Filtering(filter, RowWiseSink.of(sale -> !seen.add(sale)));
        ColumnRows rows = rows();

        assertThat(rows.offer(0, sink)).isEqualTo(~3);
        assertThat(calls).containsExactly(0, 1, 2, new Sale(2, "shop2"));
        assertThat(rows.offer(3, sink)).isEqualTo(~603);
        assertThat(rows.offer(603, sink)).isEqualTo(ROWS);
        assertThat(calls)
                .hasSize(ROWS + 2)
                .doesNotHaveDuplicates()
                .containsSequence(602, new Sale(602, "shop602"), 603);
    }

    @Test
    void rowsThatAreTakenOneAtATimeCanBePausedWithinTheirBatch() throws Exception {
        List<Object> seen = calls;
        for (SerializablePredicate<Sale> filter :
                List.<SerializablePredicate<Sale>>of(sale -> sale.id() >= 0, sale -> sale.id() >= seen.size())) {
            seen.clear();
            RowPacer pacer = new RowPacer();
            pacer.checkWith(rows -> rows < 20 ? 10 : RowPacer.PAUSE);
            assertThat(pacer.offer(rows(), new StepSink.Filtering(filter, RowWiseSink.of(seen::add))))
                    .isEqualTo(~21);
            assertThat(pacer.rows()).isEqualTo(21);
            assertThat(calls).hasSize(21);
        }
    }

    @Test
    void theStepsBeforeItRunInTheirLoop() throws Exception {
        List<Object> seen = calls;
        SerializablePredicate<Sale> filter = sale -> sale.id() % 600 == 2;
        SerializableFunction<Sale, String> map = sale -> seen.add(sale.id()) ? sale.shop() : "";
        ColumnSink sink = new StepSink.Filtering(filter, new StepSink.Mapping(map, RowWiseSink.of(seen::add)));

        assertThat(rows().offer(0, sink)).isEqualTo(ROWS);
        assertThat(calls).containsExactly(2, "shop2", 602, "shop602");
    }

    @Test
    @SuppressWarnings("NullAway") // a function may capture null
    void loopsAreSharedOnlyByFunctionsWithEqualConstants() throws Exception {
        for (Object constant : Arrays.asList(
                null,
                ZoneId.of("UTC"),
                ZoneOffset.UTC,
                ZoneId.of("Asia/Tokyo"),
                Locale.JAPAN,
                MathContext.DECIMAL32,
                Schema.of().with("a", ColumnType.INT),
                Schema.of().with("a", ColumnType.LONG))) {
            SerializableFunction<Sale, String> map = sale -> String.valueOf(constant);
            calls.clear();
            assertThat(rows().offer(0, new StepSink.Mapping(map, RowWiseSink.of(calls::add))))
                    .isEqualTo(ROWS);
            assertThat(calls).containsOnly(String.valueOf(constant));
        }
    }

    @Test
    void consecutiveFiltersBecomeOneSelection() throws Exception {
        List<RowWork.Step> pending = new ArrayList<>();
        ColumnSink end = new ColumnSink() {
            @Override
            public boolean accept(Object row) {
                return calls.add(((Sale) row).id());
            }

            @Override
            public int acceptAll(ColumnRows rows) throws Exception {
                pending.addAll(rows.steps());
                return rows.push(this);
            }
        };
        SerializablePredicate<Sale> first = sale -> sale.id() > 700;
        SerializablePredicate<Sale> second = sale -> sale.shop().endsWith("55");

        assertThat(rows().offer(0, new StepSink.Filtering(first, new StepSink.Filtering(second, end))))
                .isEqualTo(ROWS);

        assertThat(pending).singleElement().matches(RowWork.Step::isSelection);
        assertThat(calls).containsExactly(755, 855, 955);
    }
}
