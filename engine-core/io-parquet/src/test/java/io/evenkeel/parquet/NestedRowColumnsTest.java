package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.format.scan.ScanLayout;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Structs and lists of structs are read into columns, also as {@link Row}s. */
final class NestedRowColumnsTest {
    private static final Schema ITEM =
            Schema.of().with("name", ColumnType.STRING).with("price", ColumnType.DOUBLE);
    private static final Schema ORDER = Schema.of()
            .with("id", ColumnType.INT)
            .with("gift", ColumnType.struct(ITEM))
            .with("items", ColumnType.list(ColumnType.struct(ITEM)));

    private static @Nullable Row item(Random random) {
        String name = random.nextInt(4) == 0 ? null : "n" + random.nextInt(50);
        Double price = random.nextInt(4) == 0 ? null : random.nextInt(9_999) / 4.0;
        return random.nextInt(4) == 0 ? null : Row.of(ITEM, name, price);
    }

    private static String giftOf(Row order) {
        Row gift = order.getRow("gift");
        return gift == null ? "none" : Objects.toString(gift.getString("name"));
    }

    @Test
    void rowsWithNullsAtEachLevelAreThoseThatWereWritten(@TempDir Path directory) {
        ScanLayout layout = ScanLayout.of(RowClass.of(ORDER)).orElseThrow();
        assertThat(layout.properties().get(1).properties()).hasSize(2);
        assertThat(layout.properties().get(2).elements()).isNotNull();

        Random random = new Random(1);
        List<Row> orders = IntStream.range(0, 10_000)
                .mapToObj(id -> Row.of(
                        ORDER,
                        id,
                        item(random),
                        id % 7 == 0
                                ? null
                                : Stream.generate(() -> item(random))
                                        .limit(id % 4)
                                        .toList()))
                .toList();
        try (EngineSession session = EngineSession.builder().master("local[2]").build()) {
            String files = directory.resolve("orders").toString();
            ParquetFiles.write(session.of(orders), files).saveRecords();
            Dataset<Row> read = ParquetFiles.read(session, files).records();

            assertThat(read.collect()).isEqualTo(orders);
            assertThat(read.map(NestedRowColumnsTest::giftOf).collect())
                    .isEqualTo(orders.stream().map(NestedRowColumnsTest::giftOf).toList());
            assertThat(read.union(read)
                            .distinct()
                            .sortBy(order -> order.getInt("id"))
                            .collect())
                    .isEqualTo(orders);
        }
    }
}
