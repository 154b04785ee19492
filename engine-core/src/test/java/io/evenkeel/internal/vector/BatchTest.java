package io.evenkeel.internal.vector;

import static io.evenkeel.internal.spill.TestBatches.CODECS;
import static io.evenkeel.internal.spill.TestBatches.batch;
import static io.evenkeel.internal.spill.TestBatches.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each operation on a batch and its vectors does what the same operation on a list of rows does. */
class BatchTest {

    record Shop(int id, @Nullable String city) {}

    record Sale(
            long id,
            double price,
            @Nullable Shop shop,
            @Nullable LocalDate day,
            @Nullable BigDecimal amount) {}

    private static final RowType SALES =
            RowType.of(CODECS.forValue(new Sale(1, 1, new Shop(1, "a"), LocalDate.EPOCH, BigDecimal.ONE)));

    /** Some lists repeat one row, so that their vectors are constant. */
    private static List<Object> sales(Random random) {
        int variety = random.nextBoolean() ? 1 : 40;
        int offset = random.nextInt(40);
        return IntStream.range(0, 1 + random.nextInt(50))
                .map(row -> offset + random.nextInt(variety))
                .<Object>mapToObj(n -> new Sale(
                        n - 20L,
                        n / 4.0,
                        n % 5 == 0 ? null : new Shop(n, n % 3 == 0 ? null : "städt " + n % 7),
                        n % 4 == 0 ? null : LocalDate.ofEpochDay(n),
                        n % 6 == 0 ? null : BigDecimal.TEN.pow(n % 25).movePointLeft(2)))
                .toList();
    }

    private static Batch settled(List<Object> sales) {
        Batch batch = batch(SALES, sales);
        batch.settle();
        return batch;
    }

    @Test
    void blankRowsOfACodecThatAcceptsNullAreEncodedAsNull() {
        RowType mixed = RowType.pair(RowType.of(CODECS.tagged()), RowType.of(CODECS.forValue(1L)));
        Batch blank = new Batch(mixed);
        blank.size(2);
        ByteWriter serialized = new ByteWriter(0);
        new BatchSerde().serialize(blank, new int[] {0, 1}, 0, 2, serialized);
        Batch read = new Batch(mixed);
        new BatchSerde().deserialize(serialized, read);

        assertThat(rows(read)).extracting(Object::toString).containsExactly("(null, 0)", "(null, 0)");
    }

    @Test
    void appendedAndPickedRowsKeepTheirValuesAndHashes() {
        Seeds.each("BatchTest", 30, seed -> {
            Random random = new Random(seed);
            Batch all = new Batch(SALES);
            List<Object> expected = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                List<Object> more = sales(random);
                all.append(settled(more));
                expected.addAll(more);
            }
            assertThat(rows(all)).isEqualTo(expected);
            assertThat(Arrays.copyOf(new BatchHasher().of(all), all.size()))
                    .isEqualTo(expected.stream().mapToLong(StructuralHash::hash).toArray());

            int[] positions = random.ints(30, 0, expected.size()).toArray();
            Batch picked = new Batch(SALES);
            picked.pick(all, positions, 10, 30);
            assertThat(rows(picked))
                    .isEqualTo(Arrays.stream(positions, 10, 30)
                            .mapToObj(expected::get)
                            .toList());

            picked.append(settled(sales(random)));
            assertThat(all.freeze()).isPositive();
            assertThat(rows(all)).as("after a sharer has grown").isEqualTo(expected);
        });
    }

    @Test
    void aWiderTypeTakesTheRowsAndNulls() {
        List<Object> sales = sales(new Random(1));
        Batch nullable = new Batch(RowType.nullable(SALES));
        nullable.recode(settled(sales));
        assertThat(rows(nullable)).isEqualTo(sales);
        nullable.pickPresent(settled(sales), new int[] {-1, 0, -1}, 3);
        assertThat(rows(nullable)).containsExactly(null, sales.get(0), null);
    }

    @Test
    void aLazyVectorIsFilledOnceWhenItIsFirstRead() {
        int[] loads = {0};
        Vector vector = new Vector();
        vector.defer(into -> into.fill(7L + loads[0]++));
        assertThat(vector.isLoaded()).isFalse();
        assertThat(vector.get(100)).isEqualTo(7);
        assertThat(vector.words(3)).startsWith(7, 7, 7);
        assertThat(loads[0]).isOne();
    }

    @Test
    void ownDictionariesCountAsMemoryAndSharedOnesDoNot() {
        Batch owner = batch(RowType.of(CODECS.forValue("")), List.of("x".repeat(1_000), "y".repeat(1_000)));
        Batch sharer = new Batch(owner.rowType());
        sharer.pick(owner, new int[] {1, 0}, 0, 2);
        assertThat(owner.bytes()).isGreaterThan(2_000);
        assertThat(sharer.bytes()).isEqualTo(2 * Long.BYTES);
    }
}
