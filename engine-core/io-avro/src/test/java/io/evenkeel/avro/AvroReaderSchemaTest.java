package io.evenkeel.avro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Avro files that are read with a reader schema: aliases, defaults and promoted types. */
class AvroReaderSchemaTest extends AvroFixture {

    @Test
    void aReaderSchemaMayEnlargeTheElementsOfAnArray() throws IOException {
        String fields = "{'name':'list','type':{'type':'array','items':'int'}},{'name':'shop','type':'string'}";
        String file = write("small.avro", fields, List.of(List.of(List.of(1, 2), "a"), List.of(List.of(3), "b")));
        assertThat(AvroFiles.read(session, file)
                        .readerSchema(record(fields.replace("'int'", "'double'")))
                        .rows("list")
                        .collect())
                .containsExactly(List.of(List.of(1d, 2d)), List.of(List.of(3d)));
    }

    @Test
    void aReaderSchemaMustNotChangeAUnitOrScale() throws IOException {
        String millis = "{'type':'long','logicalType':'timestamp-millis'}";
        String cents = "{'type':'bytes','logicalType':'decimal','precision':9,'scale':2}";
        String fields = "{'name':'at','type':['null'," + millis + "]},{'name':'prices','type':{'type':'array','items':"
                + cents + "}}";
        AvroInput input = AvroFiles.read(
                session, write("units.avro", fields, List.of(List.of(5L, List.of(ByteBuffer.wrap(new byte[] {125}))))));
        assertThat(input.readerSchema(record(fields.replace(":9", ":12")))
                        .rows()
                        .collect())
                .containsExactly(List.of(Instant.ofEpochMilli(5), List.of(new BigDecimal("1.25"))));
        assertThatThrownBy(() ->
                        input.readerSchema(record(fields.replace(":2", ":4"))).rows())
                .hasMessageContainingAll("units.avro", "prices", "scale 2", "scale 4");
        String renamed = fields.replace("'at'", "'time','aliases':['at']").replace("millis", "micros");
        assertThatThrownBy(() -> input.readerSchema(record(renamed)).rows())
                .hasMessageContainingAll("timestamp-millis", "timestamp-micros");
    }

    @Test
    void aRenamedDecimalTypeMustKeepItsScale() throws IOException {
        String fields =
                "{'name':'price','type':{'type':'fixed','name':'Cents','size':1,'logicalType':'decimal','precision':2,'scale':2}}";
        Schema cents =
                new Schema.Parser().parse(record(fields)).getField("price").schema();
        AvroInput input = AvroFiles.read(
                session, write("cents.avro", fields, List.of(List.of(new GenericData.Fixed(cents, new byte[] {25})))));
        String renamed = fields.replace("'Cents'", "'Money','aliases':['Cents']");
        assertThat(input.readerSchema(record(renamed)).rows().collect())
                .containsExactly(List.of(new BigDecimal("0.25")));
        assertThatThrownBy(() -> input.readerSchema(record(renamed.replace("'scale':2", "'scale':1")))
                        .rows())
                .hasMessageContainingAll("scale 2", "scale 1");
    }

    @Test
    void aliasesDoNotDependOnTheColumnsThatAreRead() throws IOException {
        String fields = "{'name':'old','aliases':['price'],'type':'long'},{'name':'price','type':'long','default':-1}";
        AvroInput before = AvroFiles.read(
                        session, write("before.avro", "{'name':'price','type':'long'}", List.of(List.of(7L))))
                .readerSchema(record(fields));
        assertThat(before.rows().collect()).containsExactly(List.of(7L, -1L));
        assertThat(before.rows("price").collect()).containsExactly(List.of(-1L));

        AvroInput after = AvroFiles.read(session, write("after.avro", fields, List.of(List.of(7L, 8L))));
        assertThat(after.rows("old").collect()).containsExactly(List.of(7L));
        assertThatThrownBy(() ->
                        after.readerSchema(record(fields.replace("-1", "0"))).rows())
                .hasMessageContainingAll("after.avro", "aliases");
    }

    @Test
    void aliasesOfFieldsApplyInRecordsOfAnotherNameOrNamespace() throws IOException {
        String old = "{'name':'a','type':'long'}";
        String renamed = "{'name':'b','aliases':['a'],'type':'long','default':-1}";
        for (String name : List.of("shop.R", "Other")) {
            assertThat(readOne(old, "{'a':7}")
                            .readerSchema(named(name, renamed).replace('\'', '"'))
                            .rows()
                            .collect())
                    .containsExactly(List.of(7L));
        }
        String list = "{'name':'v','type':{'type':'array','items':['null',%s,{'type':'enum','name':%s}]}}";
        assertThat(readOne(
                                list.formatted(named("x.V", old), "'x.E','symbols':['A']"),
                                "{'v':[{'x.V':{'a':7}},{'x.E':'A'}]}")
                        .readerSchema(record(list.formatted(named("y.V", renamed), "'y.E','symbols':['B','A']")))
                        .rows()
                        .collect())
                .containsExactly(List.of(List.of(Map.of("b", 7L), "A")));

        String two = "{'name':'v','type':%s},{'name':'w','type':%s}";
        AvroInput ambiguous = readOne(two.formatted(named("O", old), "'O'"), "{'v':{'a':7},'w':{'a':8}}")
                .readerSchema(record(two.formatted(named("V", renamed), named("W", renamed))));
        assertThatThrownBy(ambiguous::rows).hasMessageContaining("alias 'a' does not apply");
    }

    @Test
    void theDefaultOfAUnionHasTheFirstTypeForWhichItIsValid() throws IOException {
        String list = "[{'type':'array','items':['int','long']},'null']";
        String symbol = "{'type':'enum','name':'E','symbols':['A']}";
        String nested = named("V", "{'name':'a','type':" + list + ",'default':null}");
        Map<String, @Nullable Object> expected = new HashMap<>();
        for (String type : List.of("{'type':'array','items':'int'}", "{'type':'map','values':'int'}", symbol, nested)) {
            expected.put("[" + type + ",'null'],'default':null", null);
        }
        expected.put(list + ",'default':[1,5000000000]", List.of(1L, 5_000_000_000L));
        expected.put("['int','double'],'default':1.5", 1.5);
        expected.put("[" + symbol + ",'string'],'default':'B'", "B");
        expected.put(
                "{'type':'map','values':" + nested + "},'default':{'k':{}}",
                Map.of("k", Collections.singletonMap("a", null)));
        AvroInput input = readOne("{'name':'id','type':'long'}", "{'id':1}");
        expected.forEach((type, value) -> assertThat(input.readerSchema(record("{'name':'v','type':" + type + "}"))
                        .rows()
                        .collect())
                .as(type)
                .containsExactly(Collections.singletonList(value)));
    }

    @Test
    void aRecordOfAUnionIsNotReadAsAnotherWithTheSameFields() throws IOException {
        String id = "{'name':'id','type':'long'}";
        String field = "{'name':'v','type':%s}";
        String both = field.formatted("[" + named("Made", id) + "," + named("Gone", id) + "]");
        AvroInput made = readOne(both, "{'v':{'Made':{'id':1}}}");
        AvroInput gone = readOne(both, "{'v':{'Gone':{'id':1}}}");
        for (String type : List.of(named("Made", id), "[" + named("Moved", id) + "," + named("x.Made", id) + "]")) {
            String reader = record(field.formatted(type));
            assertThat(made.readerSchema(reader).rows().collect()).containsExactly(List.of(Map.of("id", 1L)));
            assertThatThrownBy(() -> gone.readerSchema(reader).rows().collect())
                    .hasMessageContaining("no record has the name or alias Gone");
        }
    }
}
