package io.evenkeel.internal.format.csv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.compression.BytesFeed;
import io.evenkeel.internal.format.compression.FeedStream;
import io.evenkeel.internal.format.file.BadRows;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as spreadsheets, databases and statistics programs write them. */
class CsvDialectTest {

    @TempDir
    Path directory;

    private static CsvOptions options() {
        return CsvRows.options();
    }

    private Path file(String text) throws Exception {
        return Files.writeString(directory.resolve("a.csv"), text);
    }

    private List<List<String>> read(String text, CsvOptions options) throws Exception {
        return CsvRows.read(file(text), options);
    }

    private List<List<String>> read(String text) throws Exception {
        return read(text, options());
    }

    private List<String> columns(String text) throws Exception {
        return CsvInput.of(file(text).toString(), options()).columns();
    }

    private <R> R first(String text, CsvOptions options, Class<R> type) throws Exception {
        CsvInput input = CsvInput.of(file(text).toString(), options);
        return CsvRows.read(
                        CsvFileSource.of(input, new CsvRecordMapper<>(type, true), new BadRows.Refuse()),
                        new RecordedTask(0, 0))
                .get(0);
    }

    private void assertRefused(String text, CsvOptions options, String... parts) {
        assertThatThrownBy(() -> read(text, options))
                .isInstanceOf(EngineException.class)
                .hasMessageContainingAll(parts);
    }

    @Test
    void columnsWithoutANameOfTheirOwnGetOne() throws Exception {
        assertThat(columns(",name,amount\n0,pen,3\n")).containsExactly("column1", "name", "amount");
        assertThat(columns("name,amount,\npen,3,\n")).containsExactly("name", "amount", "column3");
        assertThat(columns("a,a_2,a,a\n1,2,3,4\n")).containsExactly("a", "a_2", "a_3", "a_4");
        assertThat(columns("column2,,x\n1,2,3\n")).containsExactly("column2", "column2_2", "x");
        assertThat(read("name,amount\npen,3,\nink,4,\n"))
                .containsExactly(Arrays.asList("pen", "3", null), Arrays.asList("ink", "4", null));
    }

    @Test
    void linesOfBlanksAreLeftOutWhereTheyAreNoRows() throws Exception {
        assertThat(read("a,b\n1,2\n   \n \t \n3,4\n \n")).containsExactly(List.of("1", "2"), List.of("3", "4"));
        assertThat(read("a\n1\n  \n")).containsExactly(List.of("1"), List.of("  "));
    }

    @Test
    void aTitleIsNoHeader() throws Exception {
        for (String text : List.of(
                "Stock of May\n\nitem,count\npen,3\nink,4\n",
                "Stock of May\n\nitem;count\npen;3\nink;4\n",
                "Stock of May,\n,\nitem,count\npen,3\nink,4\n")) {
            assertRefused(text, options(), "line 1 looks like a title", "skipLines(2)", "--skip-lines 2");
            assertThat(read(text, options().withLinesAbove(2)))
                    .containsExactly(List.of("pen", "3"), List.of("ink", "4"));
        }
        assertRefused("a,b\n1,2,3\n4,5,6\n", options(), "line 1 has 2 fields", "a name is missing");
        assertThat(read("only\na;b\nc;d\n")).containsExactly(List.of("a;b"), List.of("c;d"));
    }

    @Test
    void aTitleAboveNamesAndNumbersIsLeftOut() throws Exception {
        for (String title : List.of(
                "Stock of May\n",
                "Stock of May\n\n# Exported: 2026-05-31\n",
                "\"Stock, as of May\"\n",
                "Stock of May,,\n,,\n",
                "\"Stock of\nMay\"\n\n")) {
            for (String separator : List.of(",", ";", "\t")) {
                String text = title + "item,place,count\npen,Ulm,3\nink,,4\n";
                if (!separator.equals(",") && title.contains(",")) {
                    continue;
                }
                assertThat(read(text.replace(",", separator)))
                        .as(text)
                        .containsExactly(List.of("pen", "Ulm", "3"), Arrays.asList("ink", null, "4"));
            }
        }
        assertThat(read("Stock, as of May\n\nitem;place;count\npen;Ulm;3\n"))
                .containsExactly(List.of("pen", "Ulm", "3"));
        assertThat(CsvInput.of(file("Stock\na,b,n\n1,2,3\n").toString(), options())
                        .findings())
                .contains("skipping the lines above the header in line 2");
        // Without numbers the second line may be a row like the others, and the first a name.
        assertRefused("Stock\nitem,place,who\npen,Ulm,Ann\n", options(), "line 1 looks like a title", "skipLines(1)");
    }

    @Test
    void namesOfGroupsAreNoHeader() throws Exception {
        String text = ",2025,,2026,\nitem,sold,left,sold to,left over\npen,1,2,3,4\n";
        assertRefused(text, options(), "line 1 looks like names of column groups, with the column", "skipLines(1)");
        assertThat(read(text, options().withLinesAbove(1))).containsExactly(List.of("pen", "1", "2", "3", "4"));
        assertThat(read(",name,,n\n0,pen,x,3\n1,ink,y,4\n")).hasSize(2);
    }

    @Test
    void emptyRowsAtTheEndAreToldOf() throws Exception {
        for (String text :
                List.of("a,b\n1,2\n,\n,\n", "a;b\n1;2\n;\n;", "a,b\n1,2\n,\n\n", "a\n1\n\n\n", "a\r1\r\r\r")) {
            assertThat(CsvInput.of(file(text).toString(), options()).findings())
                    .as(text)
                    .contains("empty rows at its end, which skipLastLines(2)");
            assertThat(read(text, options().withLinesBelow(2))).hasSize(1);
        }
        assertThat(CsvInput.of(file("a,b\n1,2\n\n").toString(), options()).findings())
                .doesNotContain("empty");
    }

    @Test
    void aTotalIsNoRow() throws Exception {
        for (String text : List.of("a,b,n\nx,1,2\ny,3,4\nTotal,,6\n", "a;b;n\nx;1;2\ny;3;4\nSumme:;;6\n;;")) {
            int lines = text.endsWith("\n") ? 1 : 2;
            assertRefused(text, options(), "looks like a total", "skipLastLines(" + lines, "--skip-last " + lines);
            assertThat(read(text, CsvRows.cutAt(options(), 5).withLinesBelow(lines)))
                    .containsExactly(List.of("x", "1", "2"), List.of("y", "3", "4"));
            assertThat(read(text, options().withLinesBelow(0))).hasSize(2 + lines);
        }
        assertRefused("what,n\nx,2\ny,4\ntotal,6\n", options(), "looks like a total");
        assertRefused("what,n,note\nx,2,\ny,4,new\ntotal,6,\n\n", options(), "looks like a total", "skipLastLines(2)");
        assertThat(read("sex,n\nmale,2\nfemale,4\ntotal,7\n")).hasSize(3);
    }

    @Test
    void aTotalBelowALongFileIsFound() throws Exception {
        String rows = "x,1,2\n".repeat(30_000);
        assertRefused("a,b,n\n" + rows + "Total,,60000\n", options(), "looks like a total");
        assertThat(read("a,b,n\n" + rows + "Total,,60000\n", options().withLinesBelow(1)))
                .hasSize(30_000);
    }

    /** The end of such files is known only when they are read. */
    @Test
    void theEndOfPackedAndWideFilesCountsToo() throws Exception {
        for (int rows : List.of(2, 30_000)) {
            String text = "a,b,n\n" + "x,1,2\n".repeat(rows) + "Total,,60000\n\n";
            Path packed = directory.resolve("a.csv.gz");
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
                out.write(text.getBytes(StandardCharsets.UTF_8));
            }
            Path wide =
                    Files.write(directory.resolve("wide.csv"), ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE));
            for (Path file : List.of(packed, wide)) {
                assertThatThrownBy(() -> CsvRows.read(file, options()))
                        .as("%s %s", file, rows)
                        .isInstanceOf(EngineException.class)
                        .hasMessageContaining(file.getFileName().toString())
                        .hasMessageContaining("looks like a total")
                        .hasMessageContaining("skipLastLines(2)");
                assertThat(CsvRows.read(file, options().withLinesBelow(2)))
                        .hasSize(rows)
                        .containsOnly(List.of("x", "1", "2"));
                assertThat(CsvRows.read(file, options().withLinesBelow(0))).hasSize(rows + 1);
            }
        }
    }

    @Test
    void linesAreHeldBackWhateverIsReadAtATime() throws Exception {
        String text = "first\nsecond, which is longer\n\nfourth\nfifth";
        for (int lines = 1; lines < 7; lines++) {
            for (int bufferBytes = 1; bufferBytes < 50; bufferBytes += 4) {
                ByteFeed whole = new BytesFeed(text.getBytes(StandardCharsets.UTF_8));
                ByteFeed cut = new WithoutLastLines(whole, "a.csv", lines, (byte) '\n', 1000, bufferBytes);
                byte[] read = new FeedStream(cut).readAllBytes();
                String expected = text.lines()
                        .limit(Math.max(0, 5 - lines))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
                assertThat(new String(read, StandardCharsets.UTF_8)).isEqualTo(expected);
            }
        }
    }

    @Test
    void blanksBehindEverySeparatorBelongToIt() throws Exception {
        String text = "name, city, n\nAnn, \"Ulm, Bonn\", 1\nBo,  Oslo, 2\n";
        for (int splitBytes = 1; splitBytes < 50; splitBytes += 3) {
            assertThat(read(text, CsvRows.cutAt(options(), splitBytes)))
                    .containsExactly(List.of("Ann", "Ulm, Bonn", "1"), List.of("Bo", "Oslo", "2"));
        }
        assertThat(read("name, city, n\nAnn,\"Ulm, Bonn\", 1\nBo,, 2\n"))
                .containsExactly(List.of("Ann", "Ulm, Bonn", "1"), Arrays.asList("Bo", null, "2"));
        assertThat(columns("name, city\n")).containsExactly("name", "city");
        assertThat(read("name,city\nAnn, Ulm\n")).containsExactly(List.of("Ann", " Ulm"));
        assertThat(read("\"name\",\"city\"\n\"Ann\", \n")).containsExactly(List.of("Ann", " "));
    }

    @Test
    void quotesBehindBackslashesAreReadAsSaid() throws Exception {
        String text = "id,text,colour\n1,\"5\\\" pipe, \\\\bent\\n\",red\n2,\"a\"\"b\",blue\n";
        assertRefused(text, options(), "a quote follows a backslash", "escape('\\\\')", "--escape '\\'");
        assertThat(read(text, options().withEscape('\\')))
                .containsExactly(List.of("1", "5\" pipe, \\bent\\n", "red"), List.of("2", "a\"b", "blue"));
        assertThat(read("path,n\n\"C:\\\",1\n\"D:\\\",2\n"))
                .containsExactly(List.of("C:\\", "1"), List.of("D:\\", "2"));
    }

    /** As databases write tables into files. */
    @Test
    void filesWithoutQuotesMayHaveEscapesAnywhere() throws Exception {
        CsvOptions tabs = options().withQuote(CsvMarks.NONE).withEscape('\\');
        assertThat(read("id\tnote\n1\t\"two\\tand\\\\\\\n\n2\t\\N\n", tabs))
                .containsExactly(List.of("1", "\"two\tand\\\n"), Arrays.asList("2", null));
        assertThat(read("a,b\n1\\,5,\\N\n", options().withEscape('\\'))).containsExactly(Arrays.asList("1,5", null));
        assertThat(read("a,b\n\"\\N\",\\N\n")).containsExactly(Arrays.asList("\\N", null));
        assertThat(read("inch,n\n5\",1\n\"6,2\n", options().withQuote(CsvMarks.NONE)))
                .containsExactly(List.of("5\"", "1"), List.of("\"6", "2"));
    }

    record Values(@Nullable BigDecimal n, @Nullable Long i) {}

    private Values number(String header, String row) throws Exception {
        return first(header + "\n" + row + "\n", options(), Values.class);
    }

    @Test
    void numbersAreReadAsTheirFileWritesThem() throws Exception {
        Map<String, String> plain = Map.of(
                "1.234,50",
                "1234.50",
                "1,5",
                "1.5",
                "1.234.567",
                "1234567",
                "12,5-",
                "-12.5",
                "1 234,5",
                "1234.5",
                "1’234.50",
                "1234.50",
                "7",
                "7");
        for (Map.Entry<String, String> number : plain.entrySet()) {
            assertThat(number("n;i", number.getKey() + ";1").n())
                    .as(number.getKey())
                    .isEqualTo(new BigDecimal(number.getValue()));
        }
        assertThat(number("n,i", "\"1,234.5\",\"12,345,678\""))
                .isEqualTo(new Values(new BigDecimal("1234.5"), 12_345_678L));
        assertThat(number("n,i", "\"1,23,456.5\",\"12,34,567\""))
                .isEqualTo(new Values(new BigDecimal("123456.5"), 1_234_567L));
        assertThat(number("n,i", "1.500,7.0")).isEqualTo(new Values(new BigDecimal("1.500"), 7L));
        assertThat(number("n,i", "\"$1,234.5\",-$7")).isEqualTo(new Values(new BigDecimal("1234.5"), -7L));
        assertThat(number("n;i", "1.234,50 €;€ 7")).isEqualTo(new Values(new BigDecimal("1234.50"), 7L));
        assertThatThrownBy(() -> number("n,i", "$5,€7")).hasMessageContaining("one currency symbol");
        assertThatThrownBy(() -> number("n,i", "12.5%,7")).hasMessageContaining("a percentage");
        assertThat(number("n;i", "2.293E+03;2,293E+03")).isEqualTo(new Values(new BigDecimal("2293"), 2293L));
        // What an empty text is to a number, an empty field is, too.
        assertThat(number("n,i", "\"\",\" \"")).isEqualTo(new Values(null, null));
        assertThat(number("n,i", "(12.5),\"1,234\"")).isEqualTo(new Values(new BigDecimal("-12.5"), 1234L));
        // Another number of the file shows what the point is.
        assertThat(number("n;i", "1.500;1\n2,5;1").n()).isEqualTo(new BigDecimal("1500"));
    }

    @Test
    void aNumberThatCanBeTwoIsRefusedUntilSomebodySays() throws Exception {
        for (String text : List.of("n;i\n1.500;1\n", "n,i\n\"1,500\",1\n", "n;i\n1,500;1\n")) {
            assertThatThrownBy(() -> first(text, options(), Values.class))
                    .hasMessageContainingAll(
                            "line 2", "column 'n'", "it can be 1.500 or 1500", "decimalMark(", "--decimal");
            boolean isComma = text.contains("1,500");
            assertThat(first(text, options().withDecimalMark(','), Values.class).n())
                    .isEqualTo(new BigDecimal(isComma ? "1.500" : "1500"));
            assertThat(first(text, options().withDecimalMark('.'), Values.class).n())
                    .isEqualTo(new BigDecimal(isComma ? "1500" : "1.500"));
        }
        assertThatThrownBy(() -> number("n,i", "NA,1")).hasMessageContaining("nullWord(\"NA\")");
    }

    @Test
    void numbersOfSomeColumnsAreGivenPlain() throws Exception {
        CsvInput input = CsvInput.of(file("a;b\n1.234,5;1,5\n").toString(), options());
        assertThat(CsvRows.read(
                        CsvFileSource.of(
                                input, new CsvListMapper(List.of("a", "b"), Set.of("a")), new BadRows.Refuse()),
                        new RecordedTask(0, 0)))
                .containsExactly(List.of("1234.5", "1,5"));
    }

    record Times(
            @Nullable LocalDate day,
            @Nullable LocalTime time,
            @Nullable LocalDateTime moment,
            @Nullable Instant instant,
            @Nullable Boolean truth) {}

    private Times times(String row) throws Exception {
        return first("day;time;moment;instant;truth\n" + row + "\n", options(), Times.class);
    }

    @Test
    void datesAndTimesAreReadWhereTheyCanBeOneOnly() throws Exception {
        LocalDate day = LocalDate.of(2026, 12, 31);
        for (String text : List.of(
                "31.12.2026",
                "31/12/2026",
                "12/31/2026",
                "2026/12/31",
                "20261231",
                "31-Dec-2026",
                "31. Dezember 2026",
                "Dec 31, 2026",
                "31.12.26",
                "12/31/26",
                "31-DEC-26",
                "31 de diciembre de 2026",
                "31 grudnia 2026",
                "2026年12月31日",
                "2026. 12. 31.",
                "2026-12-31 00:00:00")) {
            assertThat(times(text + ";;;;").day()).as(text).isEqualTo(day);
        }
        assertThat(times(";2:05 PM;31.12.2026 14:05;2026-12-31 14:05:00+01;wahr"))
                .isEqualTo(new Times(
                        null, LocalTime.of(14, 5), day.atTime(14, 5), Instant.parse("2026-12-31T13:05:00Z"), true));
        assertThatThrownBy(() -> times("1/2/2026;;;;"))
                .hasMessageContainingAll("it can be 2026-02-01 or 2026-01-02", "dayFirst(true)");
        assertThat(times("1/2/2026;;;;\n31/1/2026;;;;").day()).isEqualTo(LocalDate.of(2026, 2, 1));
        assertThatThrownBy(() -> times("26/12/31;;;;"))
                .hasMessageContainingAll("it can be 2031-12-26 or 2026-12-31", "dayFirst(");
        assertThatThrownBy(() -> times("31.12.45;;;;"))
                .hasMessageContainingAll("its year can be 1945 or 2045", "four digits");
        assertThat(times("31.12.85;;;;").day()).isEqualTo(LocalDate.of(1985, 12, 31));
        assertThatThrownBy(() -> times("31.02.2026;;;;")).hasMessageContaining("it is not a valid date");
        assertThatThrownBy(() -> times("46387;;;;")).hasMessageContaining("a spreadsheet's serial date number: format");
    }

    @Test
    void aLaterFileMayHaveOtherColumns() throws Exception {
        Files.writeString(directory.resolve("1.csv"), "id,amount\n1,10\n");
        Files.writeString(directory.resolve("2.csv"), "id,amount,currency\n3,30,CHF\n");
        assertThat(CsvRows.read(directory, options()))
                .containsExactly(Arrays.asList("1", "10", null), List.of("3", "30", "CHF"));
        assertThatThrownBy(() -> CsvRows.read(directory, options().withSameColumns(true)))
                .hasMessageContainingAll("2.csv has different columns from", "currency");
        Files.writeString(directory.resolve("3.csv"), "4,40,EUR\n");
        assertThatThrownBy(() -> CsvRows.read(directory, options()))
                .hasMessageContainingAll("3.csv", "withoutHeader()");
    }
}
