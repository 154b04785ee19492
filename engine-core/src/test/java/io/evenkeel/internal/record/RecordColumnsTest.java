package io.evenkeel.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.record.ColumnName;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which columns the components of records stand for. */
class RecordColumnsTest {

    record Order(long orderId, @ColumnName("größe") String size) {}

    record Named(
            @ColumnName("Unit price (EUR)") double price,
            @ColumnName("#") int number) {}

    record Alike(int ab, int aB) {}

    record Twice(@ColumnName("a") int x, int a) {}

    private static int[] find(Class<?> type, String... columns) {
        return RecordColumns.of(type).find(List.of(columns));
    }

    @Test
    void caseBlanksAndPunctuationDoNotMatter() {
        for (String name : List.of(
                "orderId",
                "Order ID",
                "order_id",
                "ORDER-ID",
                "orderid",
                " order.id ",
                "\uFEFFOrderId",
                "Order\u00A0Id")) {
            assertThat(find(Order.class, "größe", "other", name)).as(name).containsExactly(2, 0);
        }
        assertThat(find(Order.class, "Gro\u0308ße", "order_id")).containsExactly(1, 0);
        assertThat(find(Order.class, "GRÖSSE", "ORDERID")).containsExactly(1, 0);
    }

    @Test
    void theExactNameWins() {
        assertThat(find(Order.class, "order_id", "orderId", "ORDERID", "größe")).containsExactly(1, 3);
        assertThat(find(Order.class, "größe", "orderId", "orderId")).containsExactly(1, 0);
        assertThat(find(Alike.class, "aB", "ab")).containsExactly(1, 0);
    }

    @Test
    void anAnnotationGivesAnyName() {
        assertThat(find(Named.class, "price", "#", "Unit price (EUR)")).containsExactly(2, 1);
        assertThat(find(Named.class, "#", "UNIT_PRICE_EUR")).containsExactly(1, 0);
        assertThat(RecordColumns.of(Named.class).names()).containsExactly("Unit price (EUR)", "#");
    }

    @Test
    void whatIsNotClearIsRefused() {
        assertThatThrownBy(() -> find(Order.class, "order_id", "größe", "ORDER ID", "Order_ID"))
                .hasMessageContainingAll("'orderId'", "'order_id', 'ORDER ID', 'Order_ID'", "@ColumnName");
        assertThatThrownBy(() -> find(Order.class, "id", "größe"))
                .hasMessageContainingAll("no column 'orderId'", "its columns are id, größe", "@ColumnName");
        assertThatThrownBy(() -> find(Named.class, "Unit price (EUR)", "%")).hasMessageContaining("no column '#'");
        assertThatThrownBy(() -> find(Alike.class, "ab")).hasMessageContaining("no column 'aB'");
        assertThatThrownBy(() -> find(Alike.class, "AB", "a_b")).hasMessageContaining("no column 'ab'");
        assertThatThrownBy(() -> RecordColumns.of(Twice.class))
                .isInstanceOf(EngineException.class)
                .hasMessageContainingAll("'x' and 'a'", "both map to the column 'a'");
    }
}
