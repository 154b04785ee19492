package io.evenkeel.internal.format.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.testing.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lists are offsets into child vectors, from which their objects are created on demand. */
@SuppressWarnings("NullAway") // lists and elements may be null
class CollectionWriterTest {
    record Item(String name, int count) {}

    record Order(List<Item> items) {}

    @Test
    void listsOfChildVectorsMixWithObjectsOverManyBatches() {
        Seeds.each("CollectionWriterTest", 5, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            ScanBatch batch = ScanBatch.of(Order.class).orElseThrow();
            for (int round = 0; round < 3; round++) {
                List<Order> orders =
                        Stream.generate(() -> order(random)).limit(100).toList();
                orders.forEach(order -> add(order, batch, random.nextInt(5) == 0));
                ColumnRows rows = batch.rows();
                assertThat(IntStream.range(0, rows.size()).mapToObj(rows::row).toList())
                        .isEqualTo(orders);
                assertThat(((Order) rows.row(7)).items()).isSameAs(((Order) rows.row(7)).items());
                batch.clear();
            }
        });
    }

    private static Order order(SplittableRandom random) {
        List<Item> items = random.ints(random.nextInt(4), 0, 9)
                .mapToObj(count -> count == 0 ? null : new Item("item" + count, count))
                .toList();
        return new Order(random.nextInt(9) == 0 ? null : items);
    }

    private static void add(Order order, ScanBatch batch, boolean asObject) {
        if (asObject || order.items() == null) {
            batch.add(order);
            return;
        }
        CollectionWriter list = batch.column(0).list();
        int end = list.size();
        for (Item item : order.items()) {
            list.elements().set(end++, item);
        }
        try {
            list.end(batch.size(), end, RowClass.of(Order.class).properties().get(0));
        } catch (RowCreationException e) {
            throw new AssertionError(e);
        }
        batch.added(1);
    }
}
