package io.evenkeel.internal.format.csv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a CSV file is written is found out of its first rows; what can mean two things is refused. */
class DialectDetectorTest {

    @TempDir
    Path directory;

    private List<List<String>> read(String text, Charset charset, CsvOptions options) throws Exception {
        return CsvRows.read(Files.write(directory.resolve("a.csv"), text.getBytes(charset)), options);
    }

    private List<List<String>> read(String text) throws Exception {
        return read(text, StandardCharsets.UTF_8, CsvRows.options());
    }

    @Test
    void eachSeparatorIsFound() throws Exception {
        for (String separator : List.of(",", ";", "\t", "|", "\u0001")) {
            String text = "Ort,Betrag\nBonn,1.50\n\"Ulm,;\t|\",2.25\n".replace(",", separator);
            assertThat(read(text).get(0)).as(separator).containsExactly("Bonn", "1.50");
            assertThat(read(text))
                    .as(separator)
                    .hasSize(2)
                    .allSatisfy(row -> assertThat(row).hasSize(2));
        }
    }

    @Test
    void commasInNumbersAndNamesDoNotSeparate() throws Exception {
        assertThat(read("Ort;Betrag\nBonn;1,50\nUlm;2,25\n")).contains(List.of("Bonn", "1,50"));
        assertThat(read("Hoehe, cm;Preis, EUR\n1,5;2,5\n")).containsExactly(List.of("1,5", "2,5"));
        assertThat(read("text\na;b\nc;d\n")).containsExactly(List.of("a;b"), List.of("c;d"));
    }

    @Test
    void aCommaInANameDoesNotSeparateRowsThatEndWithASemicolon() throws Exception {
        assertThat(read("name;price, EUR\npen;1,5;\nink;2,5;\n"))
                .map(row -> row.subList(0, 2))
                .containsExactly(List.of("pen", "1,5"), List.of("ink", "2,5"));
        assertThat(read("id, style (a;b)\n1, color:red;top:0;\n2, color:blue;top:1;\n"))
                .contains(List.of("1", "color:red;top:0;"));
    }

    @Test
    void aTitleAboveAnIrregularTableIsNoHeader() throws Exception {
        for (String text : List.of("Prices\nname;price;\npen;1;\nink;2;\n", "Prices\nname;price\npen;1;\nink;2;\n")) {
            assertThatThrownBy(() -> read(text)).as(text).hasMessageContaining("use skipLines(1)");
            assertThat(read(text, StandardCharsets.UTF_8, CsvRows.options().withLinesAbove(1)))
                    .map(row -> row.subList(0, 2))
                    .containsExactly(List.of("pen", "1"), List.of("ink", "2"));
        }
        assertThatThrownBy(() -> read("Prices\nname|price\npen|1\nname|price\nink|2\n"))
                .hasMessageContaining("use skipLines(1)");
        assertThat(read("note\nsee;above\nroom;12\nfine\nok\nlate\n")).hasSize(5);
        assertThat(read("country,2020\nCH,n/a,\nIT,1,\nDE,3,\n")).hasSize(3);
    }

    @Test
    void aFirstLineMayNameTheSeparator() throws Exception {
        assertThat(read("sep=;\r\na;b\r\n1,2;3\r\n")).containsExactly(List.of("1,2", "3"));
        assertThat(read("\"sep=|\"\na|b\n1|2\n")).containsExactly(List.of("1", "2"));
        assertThat(read(
                        "sep=;\na;b\n1;2\n",
                        StandardCharsets.UTF_8,
                        CsvRows.options().withHeader(false)))
                .containsExactly(List.of("a", "b"), List.of("1", "2"));
    }

    @Test
    void whatCanMeanTwoThingsIsRefusedUntilSomebodySays() throws Exception {
        String text = "a;b,c\n1;2,3\n";
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("a.csv can be read in two ways")
                .hasMessageContaining("separator(")
                .hasMessageContaining("--separator");
        assertThat(read(text, StandardCharsets.UTF_8, CsvRows.options().withSeparator(';')))
                .containsExactly(List.of("1", "2,3"));
    }

    @Test
    void filesOfTwoBytesACharacterAreReadWithAndWithoutMark() throws Exception {
        String text = "Ort\tBetrag\nTromsø\t3\nOslo\t4\n";
        for (String charset : List.of("UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
            for (String mark : List.of("", "\uFEFF")) {
                assertThat(read(mark + text, Charset.forName(charset), CsvRows.cutAt(CsvRows.options(), 7)))
                        .as(charset + mark.length())
                        .containsExactly(List.of("Tromsø", "3"), List.of("Oslo", "4"));
            }
        }
    }
}
