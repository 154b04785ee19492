package io.evenkeel.internal.format.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.file.BadRow;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.exec.project.TakenRows;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.format.text.TextSettings;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import io.evenkeel.text.Malformed;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever bytes stand in a file, and whichever components are looked at, columns have what the parser gives. */
@Tag("large")
class LineColumnsTest {

    private static final String MARKS = "\"\",:{}[]\r\n\t\\\\.-+e0 u\u00a2";
    private static final List<String> NAMES =
            List.of("id", "name", "NAME", "ratio", "boxed", "day", "part", "x", "x", "n\\u0061me");
    private static final List<String> VALUES = List.of(
            "null",
            "true",
            "-0",
            "1.0",
            "1e3",
            "-2.5E-3",
            "3000000000",
            "NaN",
            "\"7\"",
            "\"\"",
            "\"null\"",
            "\"a\\\"\\n\\u00e9\\\\\"",
            "\"\\ud83d\\ude00\"",
            "\"\u00c3\u00a9\"",
            "[]",
            "[1, {\"a\": [\"b\", false], \"c\":{}}]");

    /** The valid ones come first. */
    private static final List<String> LISTS = List.of(
            "[ ]",
            "null",
            "[{'sku':'a','count':1}, null ,{'count':2}]",
            "[{'sku':']','count':1}]",
            "[{'sku':'\\']','count':1}]",
            "[{'count':1,'x':[2]}]",
            "[null,]",
            "[,null]",
            "[null null]",
            "[{'count':1}{'count':1}]",
            "[{'count':1]",
            "[{'count':01}]",
            "[nul]",
            "[null");

    private static final int VALID_LISTS = 6;

    @TempDir
    Path directory;

    record Item(@Nullable String sku, int count) {}

    record Line(
            int id,
            @Nullable String name,
            double ratio,
            @Nullable Long boxed,
            @Nullable LocalDate day,
            boolean good,
            @Nullable List<Item> items,
            @Nullable Map<String, String> labels,
            @Nullable Map<String, Long> counts,
            Optional<BigDecimal> price,
            int part) {}

    private static String map(Random random, int rarity, List<String> valid) {
        List<String> values = random.nextInt(rarity) == 0 ? VALUES : valid;
        String blank = " ".repeat(random.nextInt(2));
        return Stream.generate(() -> String.join(
                        blank,
                        "",
                        '"' + NAMES.get(random.nextInt(NAMES.size())) + '"',
                        ":",
                        values.get(random.nextInt(values.size())),
                        ""))
                .limit(random.nextInt(4))
                .collect(Collectors.joining(",", "{", blank + "}"));
    }

    /** Names have one hash code, so that their dictionary gives up. */
    private static String line(Random random, int id, int rarity) {
        List<String> fields = new ArrayList<>(List.of(
                "\"id\":" + id,
                "\"name\": \""
                        + Integer.toBinaryString(256 + id % 256)
                                .replace("0", "Aa")
                                .replace("1", "BB") + '"',
                "\"ratio\":" + (id % 2 == 0 ? random.nextGaussian() : id / 8.0),
                "\"boxed\" : " + (id % 5 == 0 ? "null" : String.valueOf(id % 7)),
                "\"Day\":\"" + LocalDate.ofEpochDay(id % 50) + '"',
                "\"good\":" + random.nextBoolean(),
                "\"items\":"
                        + LISTS.get(random.nextInt(random.nextInt(rarity) == 0 ? LISTS.size() : VALID_LISTS))
                                .replace('\'', '"'),
                "\"labels\":" + map(random, rarity, List.of("null", "\"}\"", "\"\\ud83d\\ude00\"")),
                "\"counts\":" + map(random, rarity, List.of("null", "-7", "\"8\"")),
                "\"price\":" + (id % 3 == 0 ? "null" : id % 3 == 1 ? "1.50" : "\"2\""),
                "\"more\":" + VALUES.get(random.nextInt(VALUES.size()))));
        if (random.nextInt(rarity) == 0) {
            fields.set(
                    random.nextInt(fields.size()),
                    '"' + NAMES.get(random.nextInt(NAMES.size())) + "\":" + VALUES.get(random.nextInt(VALUES.size())));
            Collections.shuffle(fields, random);
        }
        StringBuilder line = new StringBuilder("{" + String.join(",", fields) + (id % 9 == 0 ? " }\r\n" : "}\n"));
        if (random.nextInt(rarity) == 0) {
            line.setCharAt(random.nextInt(line.length()), MARKS.charAt(random.nextInt(MARKS.length())));
        }
        return line.toString();
    }

    @Test
    @Tag("scaled")
    void rowsAndBadRowsAreTheSame() {
        Seeds.each("LineColumnsTest", Scale.of(2, 5), seed -> {
            Random random = new Random(seed);
            int rarity = 2 << random.nextInt(5);
            Path input = directory.resolve("in" + seed);
            for (int part = 0; part < 2; part++) {
                String text = IntStream.range(0, 3000)
                        .mapToObj(id -> line(random, id, id < 20 ? Integer.MAX_VALUE : rarity))
                        .collect(Collectors.joining());
                Files.writeString(
                        Files.createDirectories(input.resolve("part=" + part)).resolve("a.json"),
                        text,
                        StandardCharsets.ISO_8859_1);
            }
            TextOptions options = TextOptions.ofFields(TextSettings.from(Configuration.empty()), 1)
                    .withSplitSizes(new ByteSize(1), new ByteSize(random.nextBoolean() ? 300_000 : 1 << 30))
                    .withCharset(StandardCharsets.UTF_8)
                    .withMalformed(Malformed.REPLACE);
            int buffer = 1 << random.nextInt(9, 18);

            List<Object> rows = new ArrayList<>();
            List<BadRow> bad = read(input, options, buffer, rows::add);
            for (boolean readsAll : List.of(true, false)) {
                TakenRows taken = new TakenRows(readsAll);
                assertThat(read(input, options, buffer, taken)).isEqualTo(bad);
                Function<Object, Object> seen = row -> readsAll ? row : ((Line) row).id();
                assertThat(taken.rows().stream().map(seen).toList())
                        .isEqualTo(rows.stream().map(seen).toList());
            }
        });
    }

    private static List<BadRow> read(Path input, TextOptions options, int bufferBytes, Sink<Object> sink)
            throws Exception {
        CollectionAccumulator<BadRow> bad = new CollectionAccumulator<>(0, "bad", 1_000_000);
        JsonFileSource<Line> source =
                JsonFileSource.of(input.toString(), options, Line.class, new BadRows.Collect(bad), bufferBytes);
        for (int partition = 0; partition < source.partitions(); partition++) {
            try (Records<Line> records = source.open(source.split(partition), new RecordedTask(0, 0))) {
                records.forEachRemaining(sink);
            }
        }
        return bad.value();
    }
}
