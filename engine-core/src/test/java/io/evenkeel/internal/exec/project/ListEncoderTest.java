package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.format.scan.ScannedColumns;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Vector;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lists that are encoded from their child vectors decode to the same objects. */
@SuppressWarnings("NullAway") // values may be null
final class ListEncoderTest {
    record Place(String city) {}

    record Item(String sku, int quantity, BigDecimal price, Optional<String> note, Place from) {}

    record Order(List<Item> items) {}

    private final SplittableRandom random = new SplittableRandom(4);
    private final Codec<Object> codec = TestBatches.CODECS.forValue(List.of());

    private <T> T orNull(T value) {
        return random.nextInt(5) == 0 ? null : value;
    }

    private Item item() {
        return new Item(
                orNull("é" + random.nextInt(50)),
                random.nextInt(),
                orNull(BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), 2)),
                Optional.ofNullable(orNull("note")),
                orNull(new Place(orNull("city"))));
    }

    @Test
    void listsOfRecordsKeepTheirElementsAndKind() throws Exception {
        List<Order> orders = IntStream.range(0, 2_000)
                .mapToObj(id -> new Order(
                        id == 700
                                ? Stream.generate(this::item).limit(9_000).toList()
                                : orNull(Stream.generate(this::item)
                                        .limit(random.nextInt(4))
                                        .toList())))
                .toList();
        Vector lists = ScannedColumns.of(orders).columns()[0];

        assertThat(new ListEncoder(codec).encode(lists, orders.size())).isTrue();

        assertThat(lists.dictionary().isEncodedBy(codec)).isTrue();
        for (int row = 0; row < orders.size(); row++) {
            assertThat(lists.value(row)).isEqualTo(orders.get(row).items());
        }
        assertThat(lists.value(700)).hasSameClassAs(Collections.unmodifiableList(Collections.nCopies(1, 1)));
    }

    @Test
    void aNullElementIsLeftToTheCodec() throws Exception {
        List<Order> orders = List.of(new Order(List.of(item())), new Order(Collections.singletonList(null)));

        assertThat(new ListEncoder(codec).encode(ScannedColumns.of(orders).columns()[0], 2))
                .isFalse();
    }
}
