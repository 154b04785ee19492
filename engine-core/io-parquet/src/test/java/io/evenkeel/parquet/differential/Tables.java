package io.evenkeel.parquet.differential;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.parquet.ParquetFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The input of all programs, in each format. Immutable. */
record Tables(Path directory) {

    /** The rows of each file. A batch is vectorised from 512 rows on, and the first batch of a file has up to 1,024 rows. */
    enum Table {
        /** Has a second vectorised batch, of which CSV and JSON readers parse only the columns that are used. */
        LARGE(1560, 30),
        MEDIUM(620, 30),
        /** A second input that is vectorised. */
        SMALL(520),
        /** A second input that is small enough to be broadcast. */
        TINY(90);

        @SuppressWarnings("ImmutableEnumChecker") // made by List.of
        private final List<Integer> files;

        Table(Integer... files) {
            this.files = List.of(files);
        }

        int size() {
            return files.stream().mapToInt(Integer::intValue).sum();
        }
    }

    public record Line(
            int a,
            long b,
            double c,
            String s,
            String t,
            @Nullable Integer n) {
        static Line of(int i) {
            return new Line(
                    i, i * 7919L % 1009, i % 40 / 4.0, "s" + i % 13, "t" + i * 31 % 700, i % 9 == 4 ? null : i % 17);
        }

        String csv() {
            return a + "," + b + "," + c + "," + s + "," + t + "," + Objects.toString(n, "");
        }

        String json() {
            return "{\"a\":" + a + ",\"b\":" + b + ",\"c\":" + c + ",\"s\":\"" + s + "\",\"t\":\"" + t + "\",\"n\":" + n
                    + "}";
        }
    }

    /** A line with maps. Some are empty, and {@code tags} and its values may be null. */
    public record TaggedLine(
            Line row, Map<String, Long> sizes, @Nullable Map<String, @Nullable String> tags) {
        static TaggedLine of(Line line) {
            int i = line.a();
            Map<String, Long> sizes = new LinkedHashMap<>();
            Map<String, @Nullable String> tags = new LinkedHashMap<>();
            for (int entry = 0; entry < i % 5; entry++) {
                sizes.put("k" + (i / 5 + entry) % 4, i * 31L % 101 + entry);
            }
            for (int entry = 0; entry < i % 3; entry++) {
                tags.put("k" + (i / 3 + entry) % 4, (i + entry) % 7 == 0 ? null : "v" + i % 4);
            }
            return new TaggedLine(line, sizes, i % 11 == 6 ? null : tags);
        }
    }

    static Tables write(Path directory) throws IOException {
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            for (Table table : Table.values()) {
                Path csv = Files.createDirectory(directory.resolve(table + ".csv"));
                Path json = Files.createDirectory(directory.resolve(table + ".json"));
                List<Dataset<Line>> parts = new ArrayList<>();
                int from = 0;
                for (int size : table.files) {
                    List<Line> lines = IntStream.range(from, from + size)
                            .mapToObj(Line::of)
                            .toList();
                    Files.writeString(
                            csv.resolve(from + ".csv"),
                            "a,b,c,s,t,n\n"
                                    + String.join(
                                            "\n", lines.stream().map(Line::csv).toList()) + "\n");
                    Files.write(
                            json.resolve(from + ".json"),
                            lines.stream().map(Line::json).toList());
                    parts.add(session.of(lines).coalesce(1));
                    from += size;
                }
                Dataset<Line> all = parts.stream().reduce(Dataset::union).orElseThrow();
                ParquetFiles.write(all, directory.resolve(table + ".parquet").toString())
                        .saveRecords(Line.class);
                ParquetFiles.write(
                                all.map(TaggedLine::of),
                                directory.resolve(table + ".maps").toString())
                        .saveRecords(TaggedLine.class);
            }
        }
        return new Tables(directory);
    }

    @SuppressWarnings("unchecked") // rows are only passed to the program's own functions
    Dataset<Object> read(Table table, Compiled code, EngineSession session) {
        Class<Object> row = (Class<Object>) code.classOf(table);
        String path = directory.resolve(table.toString()).toString();
        return switch (code.program().input()) {
            case CSV -> session.csv(path + ".csv").records(row);
            case JSON -> session.json(path + ".json").records(row);
            case PARQUET ->
                ParquetFiles.read(session, path + (row == code.tagged() ? ".maps" : ".parquet"))
                        .records(row);
        };
    }

    /** The rows of the large table, without reading a file. The other tables are prefixes of it. */
    static List<Object> rows(Class<?> row) throws ReflectiveOperationException {
        var constructor = row.getConstructors()[0];
        List<Object> rows = new ArrayList<>();
        for (int i = 0; i < Table.LARGE.size(); i++) {
            Line line = Line.of(i);
            rows.add(constructor.newInstance(line.a(), line.b(), line.c(), line.s(), line.t(), line.n()));
        }
        return rows;
    }

    /** Returns the first {@link #rows} with their maps. */
    static List<Object> withMaps(List<Object> rows, Class<?> tagged) throws ReflectiveOperationException {
        var constructor = tagged.getConstructors()[0];
        List<Object> all = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            TaggedLine line = TaggedLine.of(Line.of(i));
            all.add(constructor.newInstance(rows.get(i), line.sizes(), line.tags()));
        }
        return all;
    }
}
