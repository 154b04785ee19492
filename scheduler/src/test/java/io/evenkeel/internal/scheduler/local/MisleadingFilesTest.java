package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.CsvReader;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.SaveMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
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
        return Files.writeString(directory.resolve("input"), text).toString();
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
}
