package io.evenkeel.internal.format.csv;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.file.BadRow;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.exec.project.TakenRows;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.testing.Seeds;
import io.evenkeel.text.Malformed;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever bytes stand in a file, and whichever components are looked at, columns have what the parser of rows gives. */
class BoundColumnsTest {

    private static final String MARKS = "\"\",,\r\n\\\\.- x\u00a2\u008a\u00ac";
    private static final List<String> TEXTS = List.of(
            "",
            "\"\"",
            "\\N",
            "NA",
            "\"NA\"",
            "\"two\nlines\"",
            "\"\r\n\n,\"",
            "\"a,\"\"b\"\"\"",
            "\u00c3\u00a9",
            "\"" + "long, ".repeat(30) + "\"");

    @TempDir
    Path directory;

    record Line(
            int id,
            @Nullable String name,
            double ratio,
            @Nullable Long boxed,
            @Nullable LocalDate day,
            long large,
            @Nullable String last) {}

    /** Names have one hash code, so that their dictionary gives up. */
    private static String line(Random random, int id, boolean hasQuotes) {
        String name = Integer.toBinaryString(256 + id % 256).replace("0", "Aa").replace("1", "BB");
        return Stream.of(
                        id,
                        name,
                        random.nextInt(-99_999, 99_999) / 16.0,
                        random.nextInt(9) == 0 ? "" : id % 7,
                        LocalDate.ofEpochDay(id % 50),
                        random.nextLong() >> id,
                        name)
                .map(value -> hasQuotes && value.equals(name) && random.nextInt(3) == 0
                        ? TEXTS.get(random.nextInt(TEXTS.size()))
                        : hasQuotes && random.nextInt(5) == 0 ? "\"" + value + "\"" : value.toString())
                .collect(Collectors.joining(","));
    }

    @Test
    void rowsAndBadRowsAreTheSame() {
        Seeds.each("BoundColumnsTest", 8, seed -> {
            Random random = new Random(seed);
            int rarity = 2 << random.nextInt(9);
            StringBuilder file = new StringBuilder("id,name,ratio,boxed,day,large,last\n");
            for (int id = 0; id < 6000; id++) {
                file.append(line(random, id, id / 500 % 2 == 1)).append(id / 700 % 3 == 2 ? "\r\n" : "\n");
                if (id > 1000 && random.nextInt(rarity) == 0) {
                    file.setCharAt(
                            file.length() - 1 - random.nextInt(100), MARKS.charAt(random.nextInt(MARKS.length())));
                }
            }
            Path path = Files.writeString(directory.resolve(seed + ".csv"), file, StandardCharsets.ISO_8859_1);
            CsvOptions options = CsvRows.options().withNullWord("NA");
            CsvInput input = CsvInput.of(
                    path.toString(),
                    options.withText(
                            options.text().withCharset(StandardCharsets.UTF_8).withMalformed(Malformed.REPLACE)));
            int buffer = 1 << random.nextInt(8, 18);

            List<Object> rows = new ArrayList<>();
            List<BadRow> bad = read(input, Line.class, buffer, rows::add);
            for (boolean readsAll : List.of(true, false)) {
                TakenRows taken = new TakenRows(readsAll);
                assertThat(read(input, Line.class, buffer, taken)).isEqualTo(bad);
                Function<Object, Object> seen = row -> readsAll ? row : ((Line) row).id();
                assertThat(taken.rows().stream().map(seen).toList())
                        .isEqualTo(rows.stream().map(seen).toList());
            }
        });
    }

    @Test
    void rowsWithLineBreaksInQuotesAreFoundTogether() {
        String text = "1,\"a\nb\r\n\"\n2,c\n3,\"\n\"\n";
        PlainRows rows = new PlainRows(2, (byte) ',', '"', CsvMarks.NONE, CsvMarks.NONE);
        rows.find(
                (text + " ".repeat(FieldStops.BLOCK)).getBytes(StandardCharsets.UTF_8),
                0,
                text.length(),
                text.length(),
                9);
        assertThat(IntStream.rangeClosed(0, rows.count()).map(rows::linesBefore))
                .containsExactly(0, 3, 4, 6);
    }

    record Converted(Optional<String> name, Timestamp time, OptionalInt count) {}

    @Test
    void convertedValuesAreNotShared() throws Exception {
        Path path = Files.writeString(
                directory.resolve("converted.csv"),
                "name,time,count\n" + "a,2026-01-31 10:00:00+01,\n,2026-01-31 10:00:00+01,7\n".repeat(600));
        TakenRows taken = new TakenRows(true);
        assertThat(read(CsvInput.of(path.toString(), CsvRows.options()), Converted.class, 1 << 16, taken))
                .isEmpty();
        Timestamp time = Timestamp.from(Instant.parse("2026-01-31T09:00:00Z"));
        assertThat(taken.rows())
                .hasSize(1_200)
                .containsOnly(
                        new Converted(Optional.of("a"), time, OptionalInt.empty()),
                        new Converted(Optional.empty(), time, OptionalInt.of(7)));
        assertThat(((Converted) taken.rows().get(0)).time())
                .isNotSameAs(((Converted) taken.rows().get(2)).time());
    }

    record Names(String first, String last) {}

    @Test
    void aRepeatedHeaderIsNoRowOfStrings() throws Exception {
        String rows = "fiona,last\nfirst,lasts\n\"first\",last\n\uff46irst,last\n".repeat(300);
        for (String header : List.of("first,last\n", "first,last\r\n", "\ufefffirst,last\n")) {
            Path path = Files.writeString(directory.resolve("names.csv"), "first,last\n" + rows + header + rows);
            TakenRows taken = new TakenRows(true);

            List<BadRow> bad = read(CsvInput.of(path.toString(), CsvRows.options()), Names.class, 1 << 16, taken);

            assertThat(taken.rows()).hasSize(2400);
            assertThat(bad).hasSize(1);
        }
    }

    @Test
    void blocksOfBytesLeadToTheStatesThatSingleOnesDo() {
        CsvTransitions transitions =
                new CsvTransitions(new CsvMarks(',', '"', CsvMarks.NONE, false, false, CsvMarks.NONE));
        Seeds.each("BoundColumnsTest#blocksOfBytesLeadToTheStatesThatSingleOnesDo", 1000, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] bytes = new byte[random.nextInt(300)];
            int rarity = 2 << random.nextInt(7);
            int number = CsvTransitions.START;
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (byte) (random.nextInt(rarity) == 0 ? '"' : ",,\r\nx".charAt(random.nextInt(5)));
                number = transitions.extend(number, bytes, i, 1);
            }
            assertThat(transitions.extend(CsvTransitions.START, bytes, 0, bytes.length))
                    .isEqualTo(number);
        });
    }

    private static <T extends Record> List<BadRow> read(
            CsvInput input, Class<T> type, int bufferBytes, Sink<Object> sink) throws Exception {
        CollectionAccumulator<BadRow> bad = new CollectionAccumulator<>(0, "bad", 1_000_000);
        CsvFileSource<T> source =
                CsvFileSource.of(input, new CsvRecordMapper<>(type, true), new BadRows.Collect(bad), bufferBytes);
        try (Records<T> records = source.open(source.split(0), new RecordedTask(0, 0))) {
            records.forEachRemaining(sink);
        }
        return bad.value();
    }
}
