package io.evenkeel.avro;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Directories of Avro files whose schemas differ. */
class AvroMergedSchemasTest extends AvroFixture {

    record Price(BigDecimal price) {}

    record Nested(Price v) {}

    record Misspelled(Sale v) {}

    record Chain(long id, @Nullable Chain next) {}

    @Test
    void schemasEvolve() throws IOException {
        write(
                "evolved/a.avro",
                "{'name':'id','type':'int'},{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}}",
                List.of(List.of(1, -1L)));
        write(
                "evolved/b.avro",
                "{'name':'shop','type':['null','string']},{'name':'id','type':'long'},{'name':'any','type':['int','string']}",
                List.of(List.of("b", 2L, "x")));
        AvroInput input = AvroFiles.read(session, root + "/evolved");
        assertThat(input.records(Sale.class).collect()).containsExactly(new Sale(1, null), new Sale(2, "b"));
        assertThat(input.rows().collect())
                .containsExactly(
                        Arrays.asList(1L, Instant.ofEpochMilli(-1), null, null), Arrays.asList(2L, null, "b", "x"));
        assertThat(input.where(column("at").lessThan(Instant.EPOCH))
                        .records(Id.class)
                        .collect())
                .containsExactly(new Id(1));
        assertThat(input.readerSchema(
                                record(
                                        "{'name':'key','aliases':['id'],'type':'long'},{'name':'shop','type':['string','null'],'default':'none'}"))
                        .rows()
                        .collect())
                .containsExactly(List.of(1L, "none"), List.of(2L, "b"));
        assertThatThrownBy(() -> input.where(column("di").isNull()).rows()).hasMessageContaining("no column 'di'");
    }

    @Test
    void numbersAreEqualWhicheverFileTheyComeFrom() throws IOException {
        String fields = "{'name':'price','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':%d}},"
                + "{'name':'list','type':{'type':'array','items':'%s'}},"
                + "{'name':'map','type':{'type':'map','values':'%s'}}";
        write(
                "widened/a.avro",
                fields.formatted(1, "int", "float"),
                List.of(List.of(ByteBuffer.wrap(new byte[] {5}), List.of(1), Map.of("k", 2f))));
        write(
                "widened/b.avro",
                fields.formatted(2, "long", "double"),
                List.of(List.of(ByteBuffer.wrap(new byte[] {50}), List.of(1L), Map.of("k", 2d))));
        AvroInput input = AvroFiles.read(session, root + "/widened");
        BigDecimal price = new BigDecimal("0.50");
        List<Object> row = List.of(price, List.of(1L), Map.of("k", 2d));
        assertThat(input.rows().collect()).containsExactly(row, row);
        assertThat(input.records(Price.class).collect()).containsExactly(new Price(price), new Price(price));
        AvroFiles.write(input.records().distinct(), root + "/widenedCopy").saveRecords();
        assertThat(AvroFiles.read(session, root + "/widenedCopy")
                        .rows("list", "map")
                        .collect())
                .containsExactly(row.subList(1, 3));
    }

    @Test
    void aNestedRecordHasTheFieldsOfAllFiles() throws IOException {
        String fields = "{'name':'v','type':{'type':'record','name':'V','fields':[%s]}}";
        Map<String, Object> numbers = Map.of("int", 1, "long", 1L);
        for (String type : numbers.keySet()) {
            String own = fields.formatted("{'name':'x','type':'%s'},{'name':'%s','type':'null'}".formatted(type, type));
            GenericRecord nested = new GenericData.Record(
                    new Schema.Parser().parse(record(own)).getField("v").schema());
            nested.put("x", numbers.get(type));
            write("nested/" + type + ".avro", own, List.of(List.of(nested)));
        }
        assertThat(AvroFiles.read(session, root + "/nested").rows().collect().stream()
                        .distinct())
                .singleElement()
                .hasToString("[{x=1, int=null, long=null}]");
    }

    private void writeNested(String name, String field, Object value) throws IOException {
        String fields = "{'name':'v','type':{'type':'record','name':'V','fields':[" + field + "]}}";
        GenericRecord nested = new GenericData.Record(
                new Schema.Parser().parse(record(fields)).getField("v").schema());
        nested.put(0, value);
        write(name, fields, List.of(List.of(nested)));
    }

    @Test
    void aNestedComponentIsWidenedInEachSpellingOfItsName() throws IOException {
        String field = "{'name':'%s','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':%d}}";
        writeNested("prices/a.avro", field.formatted("PRICE", 1), ByteBuffer.wrap(new byte[] {10}));
        writeNested("prices/b.avro", field.formatted("price", 2), ByteBuffer.wrap(new byte[] {100}));
        writeNested("prices/c.avro", "{'name':'Price','type':'int'}", 1);
        Nested one = new Nested(new Price(new BigDecimal("1.00")));
        assertThat(AvroFiles.read(session, root + "/prices")
                        .records(Nested.class)
                        .collect())
                .containsExactly(one, one, one);
    }

    @Test
    void aNestedComponentNeedsAFieldInSomeFile() throws IOException {
        writeNested("typo/a.avro", "{'name':'id','type':'long'}", 1L);
        AvroInput input = AvroFiles.read(session, root + "/typo");
        assertThatThrownBy(() -> input.records(Misspelled.class))
                .hasMessageContainingAll("a.avro", "column 'v'", "no column 'shop'");

        writeNested("typo/b.avro", "{'name':'id','type':'long'},{'name':'shop','type':['null','string']}", 2L);
        assertThat(input.records(Misspelled.class).collect())
                .containsExactly(new Misspelled(new Sale(1, null)), new Misspelled(new Sale(2, null)));
    }

    @Test
    void aFieldOfTheNullTypeTakesTheTypeOfOtherFiles() throws IOException {
        write("untyped/a.avro", "{'name':'id','type':'null'}", List.of(Arrays.asList((Object) null)));
        write("untyped/b.avro", "{'name':'id','type':'int'}", List.of(List.of(1)));
        write("untyped/c.avro", "{'name':'id','type':'long'}", List.of(List.of(1L)));
        assertThat(AvroFiles.read(session, root + "/untyped")
                        .where(column("id").equalTo(1))
                        .rows()
                        .collect())
                .containsExactly(List.of(1L), List.of(1L));
    }

    @Test
    void aPredicateFindsAComponentInEachSpellingOfItsName() throws IOException {
        String id = "{'name':'id','type':'long'}";
        write("spelled/a.avro", id + ",{'name':'SHOP','type':'string'}", List.of(List.of(1L, "a"), List.of(2L, "b")));
        write("spelled/b.avro", id + ",{'name':'Shop','type':'string'}", List.of(List.of(3L, "a")));
        write("spelled/c.avro", id + ",{'name':'shop','type':'string'}", List.of(List.of(4L, "a")));
        for (String name : List.of("shop", "SHOP")) {
            AvroInput input = AvroFiles.read(session, root + "/spelled");
            assertThat(input.where(column(name).equalTo("a"))
                            .records(Sale.class)
                            .map(Sale::id)
                            .collect())
                    .containsExactly(1L, 3L, 4L);
            assertThat(input.where(column(name).isNull()).records(Sale.class).collect())
                    .isEmpty();
        }
        assertThat(AvroFiles.read(session, root + "/spelled/{a,b}.avro")
                        .where(column("shop").equalTo("a"))
                        .records(Sale.class)
                        .count())
                .isEqualTo(2);

        assertThatThrownBy(() -> AvroFiles.read(session, root + "/spelled")
                        .where(column("shop").equalTo("a"))
                        .records(Id.class))
                .hasMessageContainingAll("'shop'", "some files call 'SHOP'");

        write("spelledPath/SHOP=a/a.avro", id, List.of(List.of(1L)));
        write("spelledPath/SHOP=b/a.avro", id, List.of(List.of(2L)));
        Dataset<Sale> pruned = AvroFiles.read(session, root + "/spelledPath")
                .where(column("shop").equalTo("a"))
                .records(Sale.class);
        assertThat(pruned.collect()).containsExactly(new Sale(1, "a"));
        assertThat(pruned.explain()).contains("1 of 2 files are skipped");
    }

    @Test
    void aRecordThatContainsItselfIsWidenedAndReadAsAClass() throws IOException {
        Map<String, List<?>> ids = Map.of("int", List.of(1, 2, 3), "long", List.of(1L, 2L, 3L));
        for (Map.Entry<String, List<?>> type : ids.entrySet()) {
            String fields = "{'name':'id','type':'" + type.getKey() + "'},{'name':'next','type':['null','R']}";
            GenericRecord second = new GenericData.Record(new Schema.Parser().parse(record(fields)));
            GenericRecord third = new GenericData.Record(second.getSchema());
            second.put("id", type.getValue().get(1));
            second.put("next", third);
            third.put("id", type.getValue().get(2));
            write(
                    "chains/" + type.getKey() + ".avro",
                    fields,
                    List.of(List.of(type.getValue().get(0), second)));
        }
        AvroInput input = AvroFiles.read(session, root + "/chains");
        assertThat(input.rows().collect().stream().distinct()).hasSize(1);
        Chain chain = new Chain(1, new Chain(2, new Chain(3, null)));
        assertThat(input.records(Chain.class).collect()).containsExactly(chain, chain);
    }
}
