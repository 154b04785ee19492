package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.codec.TupleCodec;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Batches hold the objects that were added, in order, however the row type widens on the way. */
@SuppressWarnings("NullAway") // rows and components may be null
final class BatchBuilderTest {

    record Numbers(
            boolean flag, byte tiny, short small, char letter, int number, long large, float ratio, double share) {}

    record Nested(String name, Numbers numbers, Object any, Nested next) {}

    record Money(BigDecimal amount, Object note) {}

    record Priced(int units, Money price, Money tax) {}

    record Validated(int positive) {
        Validated {
            positive = Math.max(1, positive);
        }
    }

    private static final Schema SCHEMA = Schema.of()
            .with("name", ColumnType.STRING)
            .with("price", ColumnType.decimal(30, 2))
            .with("share", ColumnType.DOUBLE)
            .with("any", ColumnType.ANY);

    private static final List<LongFunction<Object>> KINDS = List.of(
            bits -> null,
            bits -> bits,
            bits -> (int) bits,
            bits -> (short) bits,
            bits -> (byte) bits,
            bits -> (char) bits,
            bits -> bits < 0,
            bits -> Float.intBitsToFloat((int) bits),
            bits -> Double.longBitsToDouble(bits),
            bits -> (bits < 0 ? "\ud800" : "a").repeat((int) (bits & 15)),
            bits -> List.of(bits, "x"),
            bits -> LocalDate.ofEpochDay(bits % 10_000),
            bits -> new Validated((int) bits),
            BatchBuilderTest::numbers,
            bits -> Row.of(
                    SCHEMA,
                    bits % 3 == 0 ? null : "r" + bits,
                    BigDecimal.valueOf(bits, 2),
                    bits / 3.0,
                    bits % 5 == 0 ? null : bits),
            bits -> new Priced((int) bits, money(bits), money(bits / 7)),
            bits -> Pair.of(bits, bits % 50 == 0 ? null : "v" + bits),
            bits -> Pair.of(bits % 500 == 0 ? "another class" : bits, numbers(bits)),
            bits -> new Nested(
                    bits % 3 == 0 ? null : "n",
                    bits % 5 == 0 ? null : numbers(bits),
                    bits,
                    bits % 2 == 0 ? null : new Nested("inner", null, "x", null)));

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    private static Numbers numbers(long bits) {
        return new Numbers(bits < 0, (byte) bits, (short) bits, (char) bits, (int) bits, bits, -bits / 3f, bits / 7.0);
    }

    private static Money money(long bits) {
        Object note = bits % 60 == 1 ? (Object) bits : bits % 3 == 0 ? null : "note";
        return bits % 4 == 0 ? null : new Money(bits % 5 == 0 ? null : BigDecimal.valueOf(bits, 2), note);
    }

    /** Returns rows that are mostly of one kind. */
    private static Supplier<Object> rows(Random random) {
        LongFunction<Object> usual = KINDS.get(random.nextInt(KINDS.size()));
        LongFunction<Object> rare = KINDS.get(random.nextBoolean() ? 0 : random.nextInt(KINDS.size()));
        int rarity = 1 << random.nextInt(12);
        return () -> (random.nextInt(rarity) == 0 ? rare : usual).apply(random.nextLong() >> random.nextInt(64));
    }

    private static List<Object> objects(Batch batch) {
        return IntStream.range(0, batch.size()).mapToObj(batch::value).toList();
    }

    @Test
    void batchesHoldTheRowsThatWereAdded() {
        Seeds.each("BatchBuilderTest", 150, seed -> {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Supplier<Object> keys = rows(random);
            Supplier<Object> values = rows(random);
            PairBatchBuilder builder = new PairBatchBuilder(BatchBuilder.ofKeys(codecs), BatchBuilder.ofValues(codecs));
            for (int batch = 0; batch < 4; batch++) {
                List<Pair<Object, Object>> expected = new ArrayList<>();
                for (int row = random.nextInt(200); row >= 0; row--) {
                    Pair<Object, Object> pair = Pair.of(keys.get(), values.get());
                    if (random.nextBoolean() || !builder.tryAdd(pair.key(), pair.value())) {
                        builder.add(pair.key(), pair.value());
                    }
                    expected.add(pair);
                }
                Batch built = builder.build();
                assertThat(objects(built)).isEqualTo(expected);
                assertThat(Arrays.copyOf(new BatchHasher().of(built.keys()), built.size()))
                        .isEqualTo(expected.stream()
                                .mapToLong(pair -> StructuralHash.hash(pair.key()))
                                .toArray());
                builder.clear();
            }
        });
    }

    @Test
    void decimalsInNestedRecordsAreWordsEvenIfTheFirstIsNull() {
        BatchBuilder builder = BatchBuilder.ofKeys(codecs);
        List<Priced> rows = List.of(new Priced(1, null, null), new Priced(2, new Money(BigDecimal.TEN, "a"), null));
        rows.forEach(builder::add);

        RowType price = builder.rowType().parts().get(1).withoutNull();
        assertThat(price.parts().get(0).withoutNull().kind()).isEqualTo(RowType.Kind.LOGICAL);
        assertThat(builder.rowType().mayHoldObjects()).isFalse();
        assertThat(objects(builder.build())).isEqualTo(rows);
        CodecRegistry other = new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));
        assertThat(RowType.of(other.fromDescriptor(builder.rowType().ownCodec().descriptor()))
                        .columns())
                .isEqualTo(builder.rowType().columns());
    }

    record Sparse(Priced one, Priced other) {}

    @Test
    void manyNestedComponentsWithoutAValueDoNotEachWidenTheType() {
        BatchBuilder builder = BatchBuilder.ofValues(codecs);
        builder.add(new Sparse(null, null));
        assertThat(builder.tryAdd(new Sparse(new Priced(1, new Money(BigDecimal.ONE, "a"), new Money(null, 2)), null)))
                .isTrue();
    }

    @Test
    void rowsAreCopiedOnArrival() {
        BatchBuilder builder = BatchBuilder.ofValues(codecs);
        List<Integer> reused = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            reused.add(i);
            builder.add(reused);
        }
        assertThat(objects(builder.build())).containsExactly(List.of(0), List.of(0, 1), List.of(0, 1, 2));
    }

    @Test
    void nullMakesTheTypeNullableAndAnotherClassMakesItOpaque() {
        BatchBuilder builder = BatchBuilder.ofValues(codecs);
        builder.add(1L);
        assertThat(builder.tryAdd(null)).isFalse();
        builder.add(null);
        assertThat(builder.rowType().withoutNull().kind()).isEqualTo(RowType.Kind.NUMBER);
        builder.add(1);
        assertThat(builder.rowType().ownCodec()).isSameAs(codecs.tagged());
        assertThat(objects(builder.build())).containsExactly(1L, null, 1);
    }

    @Test
    void aBatchIsFullByRowsOrByBytes() {
        BatchBuilder small = BatchBuilder.ofValues(codecs);
        while (!small.isFull()) {
            small.add(1L);
        }
        assertThat(small.size()).isEqualTo(Batch.MAX_ROWS);

        BatchBuilder large = BatchBuilder.ofValues(codecs);
        large.add(Pair.of(1, new byte[Batch.MAX_BYTES]));
        assertThat(large.isFull()).isTrue();
    }

    @Test
    void tuplesAreStoredThroughTheirCodec() {
        Codec<Object> codec = codecs.fromDescriptor(TupleCodec.descriptor(Object[].class, List.of("long", "string")));
        BatchBuilder builder = BatchBuilder.of(codecs, RowType.nullable(RowType.of(codec)));
        builder.add(null);
        builder.add(new Object[] {1L, "a"});
        assertThat(builder.tryAdd(new Object[] {"a", 1L})).isFalse();
        assertThat(objects(builder.build()).toArray()).isEqualTo(new Object[] {null, new Object[] {1L, "a"}});
    }

    @Test
    void keysNeedEquality() {
        assertThatThrownBy(() -> BatchBuilder.ofKeys(codecs).add(new Object()))
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.KEY_WITHOUT_EQUALITY));
    }

    @Test
    void laterBatchesStoreAFrequentStringOnce() {
        BatchBuilder builder = BatchBuilder.ofValues(codecs);
        for (int first = 0; first < 3; first++) {
            List<String> strings = IntStream.range(first, first + 1_000)
                    .mapToObj(row -> "é" + row % 5)
                    .toList();
            strings.forEach(builder::add);
            Batch batch = builder.build();
            assertThat(batch.column(0).dictionary().size() - 1).isEqualTo(first == 0 ? 1_000 : 5);
            assertThat(IntStream.range(0, batch.size()).mapToObj(batch::value)).isEqualTo(strings);
            assertThat(new BatchHasher().of(batch))
                    .startsWith(strings.stream().mapToLong(StructuralHash::hash).toArray());
            builder.recycle();
        }
    }
}
