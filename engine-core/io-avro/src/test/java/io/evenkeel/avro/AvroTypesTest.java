package io.evenkeel.avro;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Decimal;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Conversions between Avro's types and Java's. */
class AvroTypesTest extends AvroFixture {

    enum Size {
        S,
        L
    }

    record Counts(Map<Integer, Long> counts) {}

    record Labels(Map<String, Integer> texts, Map<byte[], Integer> bytes) {}

    record Untyped(Map<String, Long> v, String text, long whole) {}

    record Mixed(
            byte tiny,
            char letter,
            float score,
            BigInteger big,
            @Decimal(precision = 9, scale = 2) BigDecimal amount,
            UUID uuid,
            LocalDate day,
            LocalTime time,
            LocalDateTime local,
            Instant instant,
            Duration length,
            Size size,
            Map<Integer, List<Sale>> sales,
            Optional<Sale> last,
            Set<String> tags) {}

    @Test
    void everyTypeIsReadBackEqualWithEveryCodec() {
        Mixed row = new Mixed(
                (byte) -3,
                ' ',
                0.5f,
                BigInteger.TEN.pow(30),
                new BigDecimal("-1.50"),
                new UUID(-1, 2),
                LocalDate.of(1500, 1, 1),
                LocalTime.of(1, 2, 3),
                LocalDateTime.of(1969, 12, 31, 23, 59, 59, 1000),
                Instant.ofEpochSecond(-1, 1000),
                Duration.ofMinutes(90),
                Size.L,
                Map.of(7, List.of(new Sale(1, null))),
                Optional.empty(),
                Set.of("a"));
        for (AvroCompression codec : AvroCompression.values()) {
            String directory = root + "/types-" + codec;
            AvroFiles.write(session.of(List.of(row)), directory)
                    .compression(codec)
                    .saveRecords(Mixed.class);
            assertThat(AvroFiles.read(session, directory).records(Mixed.class).collect())
                    .containsExactly(row);
        }
        AvroFiles.write(AvroFiles.read(session, root + "/types-NONE").records(), root + "/copy")
                .saveRecords();
        assertThat(AvroFiles.read(session, root + "/copy").records(Mixed.class).collect())
                .containsExactly(row);
    }

    @Test
    void rowsThatAPredicateDoesNotSelectAreNotConverted() throws IOException {
        AvroInput input = AvroFiles.read(
                session,
                write(
                        "nulls.avro",
                        "{'name':'id','type':['null','long']}",
                        List.of(Arrays.asList((Object) null), List.of(1L))));
        assertThat(input.where(column("id").isNotNull()).records(Id.class).collect())
                .containsExactly(new Id(1));
        assertThatThrownBy(() -> input.records(Id.class).collect()).hasMessageContaining("column 'id': it is null");
    }

    @Test
    void aUuidThatIsReadAsAStringKeepsItsSpelling() throws IOException {
        String upper = "ABCDEF00-0000-0000-0000-00000000000A";
        String lower = "abcdef00-0000-0000-0000-00000000000a";
        AvroInput input = AvroFiles.read(
                session,
                write(
                        "uuids.avro",
                        "{'name':'id','type':'long'},{'name':'shop','type':{'type':'string','logicalType':'uuid'}}",
                        List.of(List.of(1L, upper), List.of(2L, lower))));
        assertThat(input.where(column("shop").equalTo(upper))
                        .records(Sale.class)
                        .collect())
                .containsExactly(new Sale(1, upper));
        assertThat(input.where(column("shop").equalTo(upper)).rows().count()).isEqualTo(2);
    }

    @Test
    void mapKeysThatCannotBeStoredFailTheWrite() {
        byte[] key = {1};
        Map.of(
                        "unpaired surrogate", new Labels(Map.of("a\uD83D", 1), Map.of()),
                        "two of its keys", new Labels(Map.of(), Map.of(key, 1, key.clone(), 2)))
                .forEach((message, row) -> assertThatThrownBy(
                                () -> AvroFiles.write(session.of(List.of(row)), root + "/labels")
                                        .saveRecords(Labels.class))
                        .hasMessageContaining(message));
    }

    @Test
    void recordsBytesAndWholeDecimalsAreReadAsInParquet() throws IOException {
        String fields =
                "{'name':'v','type':" + named("V", "{'name':'a','type':'int'}") + "},{'name':'text','type':'bytes'},"
                        + "{'name':'whole','type':{'type':'bytes','logicalType':'decimal','precision':10}}";
        AvroInput input = readOne(fields, "{'v':{'a':1},'text':'x','whole':'A'}");
        assertThat(input.where(column("whole").equalTo(65))
                        .records(Untyped.class)
                        .collect())
                .containsExactly(new Untyped(Map.of("a", 1L), "x", 65));
        assertThat(input.where(column("text").equalTo("x"))
                        .records(Untyped.class)
                        .count())
                .isEqualTo(1);
        AvroInput binary = readOne(fields, "{'v':{'a':1},'text':'\u00ff','whole':'A'}");
        assertThatThrownBy(() -> binary.records(Untyped.class).collect()).hasMessageContaining("not UTF-8");
    }

    @Test
    void manyRecordsThatReferToEachOtherAreAnObject() throws IOException {
        String type = "'long'";
        for (int i = 12; i >= 0; i--) {
            String references = IntStream.range(0, 13)
                    .mapToObj(other -> ",{'name':'f" + other + "','type':['null','T" + other + "']}")
                    .collect(Collectors.joining());
            type = named("T" + i, "{'name':'next','type':" + type + "}" + references);
        }
        String file = write("graph.avro", "{'name':'v','type':" + type + "}", List.of());
        assertThat(AvroFiles.read(session, file).schema().column(0).type()).isEqualTo(ColumnType.ANY);
    }

    @Test
    void mapKeysThatAreParsedToOneValueAreRejected() throws IOException {
        String file = write(
                "keys.avro",
                "{'name':'counts','type':{'type':'map','values':'long'}}",
                List.of(List.of(Map.of("1", 1L, "01", 2L))));
        assertThatThrownBy(() ->
                        AvroFiles.read(session, file).records(Counts.class).collect())
                .hasMessageContainingAll("counts", "the same Integer");
    }

    @Test
    void theLegacyCalendarOfSparkIsRebased() throws IOException {
        String fields = "{'name':'day','type':{'type':'int','logicalType':'date'}},"
                + "{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}}";
        int julianDay = -719_164; // January 1 of the year 1
        List<List<?>> rows = List.of(List.of(julianDay, julianDay * 86_400_000L));
        String version = "org.apache.spark.version";
        String zone = "org.apache.spark.timeZone";
        write("legacy/a.avro", fields, rows, Map.of(version, "2.4.8", zone, "UTC"));
        write(
                "legacy/b.avro",
                fields,
                rows,
                Map.of(version, "4.1.0", zone, "UTC", "org.apache.spark.legacyDateTime", ""));
        write("legacy/c.avro", fields, rows, Map.of(version, "4.1.0"));
        List<Object> first = List.of(LocalDate.of(1, 1, 1), Instant.parse("0001-01-01T00:00:00Z"));
        AvroInput input = AvroFiles.read(session, root + "/legacy");
        assertThat(input.rows().collect())
                .containsExactly(first, first, List.of(LocalDate.of(0, 12, 30), Instant.parse("0000-12-30T00:00:00Z")));
        assertThat(input.where(column("day").equalTo(first.get(0))).rows().count())
                .isEqualTo(2);

        String added = "{'name':'since','type':{'type':'int','logicalType':'date'},'default':" + julianDay + "}";
        assertThat(input.readerSchema(record(added)).rows().collect())
                .containsOnly(List.of(LocalDate.ofEpochDay(julianDay)));
    }

    @Test
    void aRecordMayContainItself() throws IOException {
        String file = write(
                "list.avro",
                "{'name':'id','type':'long'},{'name':'next','type':['null','R']}",
                List.of(Arrays.asList(1L, null)));
        assertThat(AvroFiles.read(session, file).rows().collect()).containsExactly(Arrays.asList(1L, null));
    }
}
