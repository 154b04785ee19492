package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.testing.RandomRows;
import io.evenkeel.testing.Seeds;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** How rows with a schema are encoded, stored in columns and analysed. */
class RowCodecTest {

    private static final Schema SCHEMA =
            Schema.of().with("a", ColumnType.decimal(5, 2)).with("b", ColumnType.list(ColumnType.STRING));

    private static CodecRegistry registry() {
        return new CodecRegistry(
                RowCodecTest.class.getClassLoader(),
                new CodecSettings(CodecSettings.Serializer.KRYO, false, List.of()));
    }

    /** A class without a codec of its own. */
    static final class Holder {
        @Nullable
        Row row;
    }

    @Test
    void anotherRegistryReadsRowsByTheirDescriptor() {
        Seeds.each("RowCodecTest#anotherRegistryReadsRowsByTheirDescriptor", 20, seed -> {
            RandomRows random = new RandomRows(new Random(seed), RandomRows.ALL);
            Row row = random.rows(random.schema((int) (seed & 7), 3), 1).get(0);
            Holder holder = new Holder();
            holder.row = row;
            assertThat(copy(row)).isEqualTo(row).extracting(Row::schema).isEqualTo(row.schema());
            assertThat(copy(List.of(row, "mixed"))).isEqualTo(List.of(row, "mixed"));
            assertThat(copy(holder).row).isEqualTo(row).extracting(Row::schema).isEqualTo(row.schema());
        });
    }

    @SuppressWarnings("unchecked") // a copy has the class of its original
    private static <T> T copy(T value) {
        Codec<Object> codec = registry().forValue(value);
        ByteWriter out = new ByteWriter(0);
        codec.write(value, out);
        Codec<Object> other = registry().fromDescriptor(codec.descriptor());
        ByteReader skipped = new ByteReader(out.toByteArray());
        other.skip(skipped);
        assertThat(skipped.remaining()).isZero();
        return (T) other.read(new ByteReader(out.toByteArray()));
    }

    @Test
    @SuppressWarnings("NullAway") // a pair may hold null
    void rowsAreSplitIntoColumns() {
        Seeds.each("RowCodecTest#rowsAreSplitIntoColumns", 10, seed -> {
            RandomRows random = new RandomRows(new Random(seed), RandomRows.ALL);
            List<Pair<Integer, @Nullable Row>> pairs = new ArrayList<>();
            random.rows(random.schema(6, 2), 50)
                    .forEach(row -> pairs.add(Pair.of(1, pairs.size() % 9 == 8 ? null : row)));
            BatchBuilder builder = BatchBuilder.ofValues(registry());
            pairs.forEach(builder::add);
            Batch batch = builder.build();
            assertThat(batch.rowType().parts().get(1).withoutNull().parts()).hasSize(6);
            ColumnRows view = new BatchView(batch.rowType()).of(batch);
            for (int i = 0; i < pairs.size(); i++) {
                assertThat(view.row(i)).isEqualTo(pairs.get(i));
                assertThat(batch.value(i)).isEqualTo(pairs.get(i));
            }
        });
    }

    /** Object files and buckets depend on these. */
    @Test
    void theEncodingAndTheHashNeverChange() {
        Row row = Row.of(SCHEMA, 1.5, List.of("x"));
        Codec<Object> codec = registry().forValue(row);
        ByteWriter out = new ByteWriter(0);
        codec.write(row, out);
        assertThat(codec.descriptor()).isEqualTo("column:Row:1:a:18:BigDecimal:1:5:1:2:1:b:13:List:6:String");
        assertThat(HexFormat.of().formatHex(out.toByteArray())).isEqualTo("01020200960101010278");
        assertThat(StructuralHash.hash(row)).isEqualTo(StructuralHash.hash(row.values()));
    }

    @Test
    void methodsOfRowsArePureUnlessTheyMayCallTheProgram() {
        assertThat(isPure(row -> row.select("a").with("n", ColumnType.LONG, row.getLong("a") + 1)))
                .isTrue();
        assertThat(isPure(row -> row.with("b", row.get("c")))).isTrue();
        Iterable<String> own = () -> List.of("x").iterator();
        assertThat(isPure(row -> row.with("b", own))).isFalse();
        assertThat(isPure(row -> row.to(Holder.class))).isFalse();
    }

    private static boolean isPure(SerializableFunction<Row, Object> function) {
        return LambdaAnalyzer.analyze(function, null).isPure();
    }
}
