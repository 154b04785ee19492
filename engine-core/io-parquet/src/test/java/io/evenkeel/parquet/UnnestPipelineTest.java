package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableBiConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** An unnest works as {@code mapMulti}, between filters and limits, and in tasks that fail or are split. */
@SuppressWarnings("NullAway") // values may be null
final class UnnestPipelineTest extends UnnestFixture {
    @Test
    void mapMultiStaysInColumnsToo() throws Exception {
        List<SerializableBiConsumer<Order, Consumer<Line>>> functions = List.of(
                (order, lines) -> order.items().forEach(item -> lines.accept(line(order, item))), (order, lines) -> {
                    if (Objects.nonNull(order.coupon())) {
                        lines.accept(new Line(order.id(), order.coupon(), null));
                    }
                });
        for (var function : functions) {
            List<Line> expected = new ArrayList<>();
            for (Order order : ALL) {
                function.accept(order, expected::add);
            }
            for (Dataset<Order> orders : scans) {
                assertThat(saved(orders.<Line>mapMulti(function), Line.class, true))
                        .isEqualTo(expected);
                assertThat(orders.<Line>mapMulti(function).limit(2_000).collect())
                        .isEqualTo(expected.subList(0, 2_000));
            }
        }
    }

    @Test
    void filtersAndLimitsApplyAroundIt() {
        List<Item> expected = ALL.stream()
                .filter(order -> order.items().size() > 1)
                .flatMap(order -> order.items().stream())
                .toList();
        for (Dataset<Order> orders : scans) {
            Dataset<Item> items =
                    orders.filter(order -> order.items().size() > 1).flatMap(Order::items);

            assertThat(saved(items, Item.class, true)).isEqualTo(expected);
            assertThat(items.limit(5_000).collect()).isEqualTo(expected.subList(0, 5_000));
        }
    }

    @Test
    void aNullListFailsAsInTheFunction() {
        assertThatThrownBy(() -> scans.get(0)
                        .filter(order -> order.id() > 0)
                        .flatMap(order -> order.tags().stream().toList())
                        .distinct()
                        .count())
                .hasRootCauseInstanceOf(NullPointerException.class);
    }

    @Test
    void aTaskCanBeSplitWithinABatch() {
        LongAdder subtasks = new LongAdder();
        try (EngineSession splitting = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.stragglers.forcedRows", "300")
                .listener(event -> {
                    if (event instanceof EngineEvent.TaskEnded ended
                            && ended.task().attempt().isSubtask()) {
                        subtasks.increment();
                    }
                })
                .build()) {
            String input = directory.resolve("one-batch").toString();
            List<Order> orders = ALL.subList(0, 1_000);
            ParquetFiles.write(session.of(orders).coalesce(1), input).saveRecords(Order.class);

            assertThat(ParquetFiles.read(splitting, input)
                            .records(Order.class)
                            .flatMap(Order::items)
                            .summarize(Aggregators.sumLong(Item::quantity)))
                    .contains(orders.stream()
                            .flatMap(order -> order.items().stream())
                            .mapToLong(Item::quantity)
                            .sum());
        }
        assertThat(subtasks.sum()).isPositive();
    }
}
