package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.CsvReader;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import io.evenkeel.file.SaveMode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that a lenient reader would turn into wrong or missing rows. */
class MisleadingFilesTest {

    @TempDir
    private Path directory;

    private final EngineSession session =
            EngineSession.builder().master("local[1]").build();

    record Key(UUID id) {}

    @AfterEach
    void close() {
        session.close();
    }

    private String file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "input", ""), text)
                .toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a,-1.5e-3\nb,2.5E-3\nc,0.5\n",
                "a,$5.00\nb,$6.00\nc,$1.00\n",
                "a,01-JAN-26\nb,02-JAN-26\nc,03-FEB-26\n",
                "a,\"Dec 31, 2026\"\nb,\"May 1, 2026\"\nc,\"May 2, 2026\"\n",
                "a,7.5\nb,NA\nc,2.5\n",
                "a,2026-01-01\nb,\\N\nc,2026-01-02\n"
            })
    void aFirstRowOfDataIsNotTakenAsTheHeader(String text) throws IOException {
        String path = file(text);
        assertThatThrownBy(() -> session.csv(path).rows().collect()).hasMessageContaining("looks like a row");
        assertThat(session.csv(path).withoutHeader().rows().collect()).hasSize(3);
        assertThat(session.csv(file("name,value\n" + text)).rows().collect()).hasSize(3);
    }

    @Test
    void aTruncatedUuidIsABadRow() throws IOException {
        String whole = "123E4567-e89b-12d3-a456-426614174000";
        String path = file("id\n" + whole + "\n" + whole.substring(0, 35) + "\n1-2-3-4-5\n");
        assertThat(session.csv(path).skipBadRows().records(Key.class).collect())
                .containsExactly(new Key(UUID.fromString(whole)));
    }

    @Test
    void listsOfValuesInsideAnObjectAreNotOneRowOfNulls() throws IOException {
        String path = file("{\"columns\":[\"id\"],\"data\":[[1],[2]]}");
        assertThatThrownBy(() -> session.json(path).records(Key.class).collect())
                .hasMessageContaining("nested in 'data'");
    }

    record Tier(String tier) {}

    record Amount(long id, double kg) {}

    record Day(LocalDate day) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Tier,$10,$20\na,$1,$3\nb,$2,$4\n",
                "Tier,1e-3,1e-4\na,0.91,0.88\nb,0.71,0.55\n",
                "Tier,true,false\na,true,false\nb,true,true\n",
                "Tier,1-Jan-26\na,3-Jan-26\nb,4-Jan-26\n"
            })
    void aFirstRowWithTheWantedColumnsIsTheHeader(String text) throws IOException {
        CsvReader reader = session.csv(file(text));
        assertThat(reader.records(Tier.class).collect()).containsExactly(new Tier("a"), new Tier("b"));
        assertThat(reader.rows("Tier").collect()).containsExactly(List.of("a"), List.of("b"));
        assertThatThrownBy(reader::maps).hasMessageContaining("skipLines(0)");
        assertThat(reader.skipLines(0).maps().collect()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.250-", "(1.250)", "\u22121.250", "1.250 €"})
    void signsAndCurrenciesDoNotHideAnAmbiguousPoint(String point) throws IOException {
        String rows = "id\tkg\n" + "1\t0 €\n".repeat(150) + "2\t" + point + "\n3\t3,75\n";
        assertThatThrownBy(session.csv(file(rows)).records(Amount.class)::collect)
                .hasMessageContainingAll(point, "decimalMark");
    }

    @Test
    void aLateDecimalCommaContradictsAnAmbiguousPointInAnotherFile() throws IOException {
        String filler = "1\t0\n".repeat(150);
        String comma = file("id\tkg\n" + filler + "2\t3,75\n");
        for (String point : List.of(file("id\tKG\n3\t1.250\n"), file("id\tkg\n" + filler + "3\t1.250\n"))) {
            Dataset<Amount> rows = session.csv(comma + "," + point).records(Amount.class);
            for (Dataset<Amount> read : List.of(rows, rows.filter(row -> row.id() > 1))) {
                assertThatThrownBy(read::collect).hasMessageContainingAll("'3,75'", "'1.250'", point);
            }
        }
        String clear = file("id\tkg\n3\t1.250\n4\t0,5\n");
        assertThat(session.csv(comma + "," + clear).records(Amount.class).collect())
                .contains(new Amount(2, 3.75), new Amount(3, 1250));
    }

    record Opening(OffsetTime at) {}

    @Test
    void readsTheTimesWithOffsetsOfPostgres() throws IOException {
        assertThat(session.csv(file("at\n10:00:00+01\n10:00:00.5-0330\n"))
                        .records(Opening.class)
                        .collect())
                .containsExactly(
                        new Opening(OffsetTime.parse("10:00+01:00")),
                        new Opening(OffsetTime.parse("10:00:00.5-03:30")));
    }

    record Event(Instant at) {}

    @Test
    void aTimeRangeIsNoTimestampWithAnOffset() throws IOException {
        String shifts = file("id,at\n1,13/02/2026 10:00-19:00\n2,14/02/2026 09:00-20:00\n");
        assertThat(session.csv(shifts).rows("at").first()).containsExactly("13/02/2026 10:00-19:00");
        assertThat(session.csv(shifts).skipBadRows().records(Event.class).collect())
                .isEmpty();
    }

    @Test
    void readsOffsetsWithSecondsAndNarrowSpaces() throws IOException {
        assertThat(session.csv(file("at\n1890-01-01 00:53:28+00:53:28\n2/15/2026 3:04\u202FPM UTC\n"))
                        .records(Event.class)
                        .collect())
                .containsExactly(
                        new Event(Instant.parse("1890-01-01T00:00:00Z")),
                        new Event(Instant.parse("2026-02-15T15:04:00Z")));
    }

    record Stock(int id, Map<String, Double> kg) {}

    @Test
    void aDecimalCommaCountsInRowsThatAreNotSelected() throws IOException {
        Condition where = column("id").equalTo(3);
        String filler = "1\t0\n".repeat(150);
        String early = file("id\tkg\n3\t1.250\n" + filler + "2\t3,75\n");
        String late = file("id\tkg\n" + filler + "3\t1.250\n2\t3,75\n");
        String json = file(amount(3, "\"1.250\"") + amount(1, "0").repeat(150) + amount(2, "\"3,75\""));
        String maps =
                file(amount(3, "{\"a.b\":\"1.250\"}") + amount(1, "{}").repeat(150) + amount(2, "{\"c\":\"3,75\"}"));
        for (Dataset<?> rows : List.of(
                session.csv(early).where(where).records(Amount.class),
                session.csv(late).where(where).records(Amount.class),
                session.csv(late).where(where).plainNumbers("kg").rows(),
                session.json(json).where(where).records(Amount.class),
                session.json(maps).where(where).records(Stock.class),
                session.json(maps).records(Stock.class))) {
            assertThatThrownBy(rows::collect).hasMessageContainingAll("'3,75'", "decimal comma");
        }

        String harmless = file("id\tkg\n3\t2\n" + filler + "2\t3,75\n2\t1,500\n2\tx\n");
        assertThat(session.csv(harmless).where(where).records(Amount.class).collect())
                .containsExactly(new Amount(3, 2));
        harmless = file(amount(3, "2") + amount(2, "[\"3,75\"]") + amount(2, "\"3,75\""));
        assertThat(session.json(harmless).where(where).records(Amount.class).collect())
                .containsExactly(new Amount(3, 2));
    }

    record Line(double netKg) {}

    record Order(List<Line> lines) {}

    private static String amount(int id, String kg) {
        return "{\"id\":" + id + ",\"kg\":" + kg + "}\n";
    }

    @ParameterizedTest
    @ValueSource(strings = {"3,75", "1.250,50", "1.250.000"})
    void aDecimalCommaInAJsonStringContradictsAnAmbiguousPoint(String text) throws IOException {
        String comma = amount(2, '"' + text + '"');
        String point = amount(3, "\"1.250\"");
        String filler = amount(1, "0").repeat(150);
        String late = file(filler + comma + filler + point);
        String nested = file("{\"lines\":[{\"net_kg\":\"1.250\"},{\"net_kg\":\"" + text + "\"}]}");
        for (Dataset<?> rows : List.of(
                session.json(late).skipBadRows().records(Amount.class),
                session.json(late).records(Amount.class).filter(row -> row.id() > 1),
                session.json(late).where(column("id").equalTo(2)).records(Amount.class),
                session.json(late).where(column("kg").atLeast(2)).maps(),
                session.json(file(point + comma)).where(column("id").equalTo(3)).records(Amount.class),
                session.json(file(filler + point + filler + comma)).records(Amount.class),
                session.json(file(comma) + "," + file(filler + point))
                        .where(column("id").equalTo(2))
                        .records(Amount.class),
                session.json(nested).records(Order.class))) {
            assertThatThrownBy(rows::collect).hasMessageContainingAll("'" + text + "' has a decimal comma", "'1.250'");
        }

        double value = Double.parseDouble(text.replace(".", "").replace(',', '.'));
        String unrelated = file(comma + amount(3, "1.250") + "{\"id\":4,\"kg\":0,\"version\":\"1.250\"}");
        assertThat(session.json(unrelated).records(Amount.class).collect())
                .containsExactly(new Amount(2, value), new Amount(3, 1.25), new Amount(4, 0));
        assertThat(session.json(file(point)).records(Amount.class).collect()).containsExactly(new Amount(3, 1.25));
    }

    @Test
    void roundAmountsAboveAmountsWithCentsAreNames() throws IOException {
        assertThat(session.csv(file("tier,$10,$20\na,$1.50,$3.00\nb,$1.00,$2.00\n"))
                        .columns())
                .containsExactly("tier", "$10", "$20");
        String headerless = file("c,$10,$20\na,$1.50,$3\nb,$1,$2.50\n");
        assertThatThrownBy(() -> session.csv(headerless).columns()).hasMessageContaining("looks like a row");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3,75", "1.250,50", "1.250.000"})
    void aLateDecimalCommaContradictsAnAmbiguousPoint(String comma) throws IOException {
        String start = "id\tkg\n" + "1\t0\n".repeat(150);
        CsvReader reader =
                session.csv(file(start + "2\t" + comma + "\n3\t1.250\n")).skipBadRows();
        for (Dataset<?> rows : List.of(
                reader.records(Amount.class),
                reader.plainNumbers("kg").rows(),
                reader.where(column("kg").atLeast(2)).rows("id"))) {
            assertThatThrownBy(rows::collect).hasMessageContainingAll("line 152", "'1.250' in line 153", "decimalMark");
        }
        assertThat(reader.decimalMark(',').records(Amount.class).collect()).endsWith(new Amount(3, 1250));

        double value = Double.parseDouble(comma.replace(".", "").replace(',', '.'));
        assertThat(session.csv(file(start + "2\t" + comma + "\n"))
                        .records(Amount.class)
                        .collect())
                .endsWith(new Amount(2, value));
    }

    @Test
    void folderMarkersAreNoData() throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("id=1")).resolve("000000_0"), "kg\n1.5\n");
        Files.createFile(directory.resolve("id=1_$folder$"));
        session.of(List.of(new Amount(2, 2.5)))
                .writeCsv(directory.toString())
                .partitionBy("id")
                .mode(SaveMode.OVERWRITE_PARTITIONS)
                .saveRecords(Amount.class);
        assertThat(session.csv(directory.toString()).records(Amount.class).collect())
                .containsExactly(new Amount(1, 1.5), new Amount(2, 2.5));
    }

    @Test
    void messagesNameTheValueAndTheOption() throws IOException {
        String dates = file("{\"day\":\"03/02/2026\"}\n");
        assertThatThrownBy(() -> session.json(dates).records(Day.class).collect())
                .hasMessageContaining("dateFormat");
        String words = file("id,kg\n1,n/a\n");
        assertThatThrownBy(() ->
                        session.csv(words).where(column("kg").atMost(1)).rows().collect())
                .hasMessageContaining("'n/a'")
                .hasMessageNotContaining("''");
        String total = file("tier,kg\na,1\nb,2\nTotal,3\n");
        assertThatThrownBy(() -> session.csv(total).rows()).hasMessageContaining("skipLastLines(0)");
    }

    private String zip(String... names) throws IOException {
        Path archive = Files.createTempFile(directory, "archive", ".zip");
        try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(archive)) {
            for (String name : names) {
                out.putArchiveEntry(new ZipArchiveEntry(name));
                out.write(name.getBytes(StandardCharsets.UTF_8));
                out.closeArchiveEntry();
            }
        }
        return archive.toString();
    }

    @Test
    void everyFileOfAZipArchiveIsReadOnce() throws IOException {
        assertThat(session.textFile(zip("./a", "b", ".hidden")).collect()).containsExactly("./a", "b");
        String twice = zip("a", "a");
        assertThatThrownBy(() -> session.textFile(twice).collect()).hasMessageContaining("two files named a");
    }

    record Source(int id, String _from) {}

    @Test
    void partitionsOfAColumnWithAnUnderscoreAreAllRead() {
        String table = directory.resolve("table").toString();
        List<Source> rows = List.of(new Source(1, "a"), new Source(2, "b\u2028c"));
        session.of(rows).writeCsv(table).partitionBy("_from").saveRecords(Source.class);
        assertThat(session.csv(table).records(Source.class).collect()).containsExactlyInAnyOrderElementsOf(rows);
    }

    @Test
    void anOutputPathThatLeavesALinkIsTheOneThatIsRead() throws IOException {
        Path target = Files.createDirectories(directory.resolve("real/inner"));
        String path = Files.createSymbolicLink(directory.resolve("link"), target) + "/../out";
        Path unrelated = Files.writeString(
                Files.createDirectory(directory.resolve("out")).resolve("file"), "kept");
        session.of(List.of("new")).writeText(path).overwrite(true).save();
        assertThat(session.textFile(path).collect()).containsExactly("new");
        assertThat(unrelated).hasContent("kept");
    }

    @Test
    void partsOfTwoObjectFilesAreNotMixed() {
        for (String name : List.of("a", "b")) {
            session.range(0, 4).repartition(2).saveAsObjectFile(directory + "/" + name);
        }
        assertThatThrownBy(() -> session.objectFile(directory + "/a/part-00000," + directory + "/b/part-00001"))
                .hasMessageContaining("several directories");
    }
}
