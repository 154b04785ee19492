package io.evenkeel.internal.format.csv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.file.BadRows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables as programs for databases, science and the web write them, and texts that are none. */
class TablesOfToolsTest {

    @TempDir
    Path directory;

    private List<List<String>> read(String text, CsvOptions options) throws Exception {
        return CsvRows.read(Files.writeString(directory.resolve("a.csv"), text), options);
    }

    private List<List<String>> read(String text) throws Exception {
        return read(text, CsvRows.options());
    }

    private void assertRefused(String text, String... parts) {
        assertThatThrownBy(() -> read(text))
                .as(text)
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("a.csv")
                .hasMessageContainingAll(parts);
    }

    @Test
    void apostrophesMayStandAroundFields() throws Exception {
        assertThat(read("'name','city'\n'Ann','Oslo, Norway'\n'O''Neill',\n"))
                .containsExactly(List.of("Ann", "Oslo, Norway"), Arrays.asList("O'Neill", null));
        assertThat(read("'name','city'\n", CsvRows.options().withQuote('"'))).isEmpty();
        assertThat(read("name,'city'\n'Ann',Ulm\n")).containsExactly(List.of("'Ann'", "Ulm"));
    }

    @Test
    void aLineDrawnBelowTheHeaderIsNoRow() throws Exception {
        for (String text : List.of(
                "id,name\n--,----\n1,pen\n",
                "id\tname\r\n--\t----\r\n1\tpen\r\n",
                "id|name\n--+----\n1|pen\n",
                "id|name\n:---|---:\n1|pen\n")) {
            assertThat(read(text)).as(text).containsExactly(List.of("1", "pen"));
        }
        assertThat(read("id,name\n-,-\n1,pen\n")).hasSize(2);
        assertThat(read("id,name\n1,pen\n--,--\n")).hasSize(2);
        assertThat(read("id,name\n\"--\",\"--\"\n")).hasSize(1);
    }

    @Test
    void tablesForPeopleSayHowTheyAreRead() throws Exception {
        String text = "+----+------+\n| id | name |\n+----+------+\n|  1 | pen  |\n|  2 | ink  |\n+----+------+\n";
        assertRefused(text, "line 1 is the border of a formatted table", "skipLines(1)");
        CsvOptions below = CsvRows.options().withLinesAbove(1);
        assertThatThrownBy(() -> read(text, below))
                .hasMessageContainingAll("a remark below the table", "--skip-last 1");
        assertThat(read(text, below.withLinesBelow(1))).hasSize(2);
        assertRefused("id,name\n--,----\n1,pen\n\n(1 rows affected)\n", "a remark below the table", "skipLastLines(1)");
        assertRefused(
                " id | name \n----+------\n  1 | pen\n(1 row)\n\n", "a remark below the table", "skipLastLines(2)");
    }

    @Test
    void aHeaderWithinIsNoRow() throws Exception {
        String text = "id,name\n1,pen\nid,name\n2,ink\n";
        assertRefused(text, "line 3", "it repeats the column names, as in concatenated");
        Path file = Files.writeString(directory.resolve("a.csv"), text);
        assertThat(CsvRows.readAll(file, CsvRows.options(), 64))
                .hasSize(3)
                .startsWith(List.of("1", "pen"), List.of("2", "ink"));
        assertThat(read("name\nname\n")).hasSize(1);
        assertThat(read("id,name\nid,none\n")).hasSize(1);
    }

    record Item(String name, long count) {}

    record Price(double price) {}

    record Day(LocalDate day) {}

    private <R> List<R> goodRows(String text, Class<R> type) throws Exception {
        Path file = Files.writeString(directory.resolve("a.csv"), text);
        CsvInput input = CsvInput.of(file.toString(), CsvRows.options());
        return CsvRows.read(
                CsvFileSource.of(input, new CsvRecordMapper<>(type, true), new BadRows.Skip()), new RecordedTask(0, 0));
    }

    @Test
    void aRepeatedHeaderDoesNotHideThatRowsEndWithASeparator() throws Exception {
        assertThat(goodRows("name,count\npen,1,\nname,count\nink,2,\n", Item.class))
                .containsExactly(new Item("pen", 1), new Item("ink", 2));
        assertRefused("Report\nname,\npen,\nink,\ncap,\nx,y,z\n", "line 1 looks like a title");
        assertRefused("name,note\n1,pen,\n2,ink,\n3\n", "a name is missing");
    }

    @Test
    void oneLineWithoutATrailingSeparatorDoesNotMakeAllRowsBad() throws Exception {
        String text = "name,count\npen,1,\nink,2,\ncap,3,\nTotal,6\n";
        CsvOptions withFooter = CsvRows.options().withLinesBelow(1);
        assertThatThrownBy(() -> read(text, withFooter))
                .hasMessageContainingAll("most rows end with a separator", "skipLines(0)");
        assertThat(read(text, withFooter.withLinesAbove(0)))
                .extracting(row -> row.get(0))
                .containsExactly("pen", "ink", "cap");
        assertRefused("name,count\npen,1,\ncut\nink,2,\n".repeat(2), "most rows end with a separator");
        assertRefused("Report;;\nname;count;price;\npen;1;2;\nink;2;3;\n".repeat(2), "line 1 looks like a title");
    }

    @Test
    void emptyRowsAndFootersDoNotShowTrailingSeparators() throws Exception {
        assertThat(read(
                        "name,count\npen,1\nCreated,today,\nUser,ann,\nRows,1,\n",
                        CsvRows.options().withLinesBelow(3)))
                .containsExactly(List.of("pen", "1"));
        assertThat(goodRows("name,count\npen,1\n" + ",,\n".repeat(6), Item.class))
                .containsExactly(new Item("pen", 1));
    }

    @Test
    void aRepeatedHeaderDoesNotChangeHowValuesAreRead() throws Exception {
        assertThat(goodRows("price;weight\n1.250;3,75\n".repeat(2), Price.class))
                .containsExactly(new Price(1250), new Price(1250));
        Day first = new Day(LocalDate.of(2026, 2, 1));
        assertThat(goodRows("day,due\n1/2/2026,25/12/2026\n".repeat(2), Day.class))
                .containsExactly(first, first);
        assertThatThrownBy(() -> goodRows("price,weight\n1.250,\"3,75\"\n".repeat(2), Price.class))
                .hasMessageContaining("1.250 or 1250");
    }

    @Test
    void whatOldProgramsEndFilesWithIsNoRow() throws Exception {
        assertThat(read("id,name\r\n1,pen\r\n\u001a")).hasSize(1);
        assertThat(read("id,name\n1,pen\n\0\0\0\0")).hasSize(1);
    }

    @Test
    void aRowInPlaceOfTheHeaderIsNotLost() throws Exception {
        for (String text : List.of(
                "2026-01-01,Ulm\n2026-01-02,Bonn\n2026-01-03,Ulm\n",
                "pen\t3.50\t\\N\nink\t4.25\tblue\ncap\t1.00\t\\N\n",
                "7,pen\n8,ink\n9,cap\n",
                "pen;70\nink;12\ncap;31\n")) {
            assertRefused(text, "line 1 looks like a row", "withoutHeader()", "--header no");
            assertThat(read(text, CsvRows.options().withHeader(false))).hasSize(3);
            assertThat(read(text, CsvRows.options().withLinesAbove(0))).hasSize(2);
        }
    }

    @Test
    void numbersMayBeNamesOfColumns() throws Exception {
        for (String header : List.of(
                "shop,2025,2026,2027,2028",
                ",0,1,2,3",
                "q,1,2,3,4",
                "wavelength,400.5,401,401.5,402",
                "shop,2026-01-01,2026-01-02,2026-01-03,2026-01-04")) {
            assertThat(read(header + "\nx,5,3,9,7\ny,2,2,1,8\nz,4,4,4,4\n"))
                    .as(header)
                    .hasSize(3);
        }
    }

    @Test
    void theNumbersOfRowsMayHaveNoName() throws Exception {
        assertThat(read(",0\n0,1\n1,2\n2,3\n")).hasSize(3);
    }

    @Test
    void textsThatAreNoTablesAreToldByName() {
        assertRefused("<!DOCTYPE html>\n<html><body>Please sign in</body></html>\n", "an HTML page, not a");
        assertRefused("\n<TABLE border=1><tr><td>id</td></tr>\n</TABLE>\n", "an HTML page, not a");
        assertRefused("<?xml version=\"1.0\"?>\n<rows/>\n", "XML");
        assertRefused("{\"id\":1,\"name\":\"pen\"}\n{\"id\":2,\"name\":\"ink\"}\n", "JSON", "session.json(");
        assertRefused("[\n  {\"id\": 1}\n]\n", "JSON");
        assertRefused("version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12\n", "git lfs pull");
    }
}
