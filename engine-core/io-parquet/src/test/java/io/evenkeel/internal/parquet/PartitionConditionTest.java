package io.evenkeel.internal.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.parquet.ParquetInput;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A condition gives the same rows as a filter behind the reader, whatever files it leaves out, in every format. */
@Timeout(300)
class PartitionConditionTest {

    private static final String NOTHING = "__HIVE_DEFAULT_PARTITION__";
    private static final List<String> COUNTRIES = List.of("DE", "AT", "a%3Ab", "%C3%85land", "100%", NOTHING);

    @TempDir
    private Path directory;

    @TempDir
    private Path scratch;

    private EngineSession session = EngineSession.builder().build();

    record Sale(int id, @Nullable LocalDate dt, @Nullable Integer extra) {}

    @BeforeEach
    void start() {
        session.close();
        session = EngineSession.builder()
                .config("evenkeel.master", "local[2]")
                .config("evenkeel.local.dirs", scratch.toString())
                .build();
    }

    @AfterEach
    void end() {
        session.close();
    }

    /** A condition, and what it comes to for a row: null for what SQL calls unknown. */
    private record Asked(Condition condition, Function<Map<String, ?>, @Nullable Boolean> naive) {}

    private static <V extends Comparable<V>> Asked compared(
            String name, V value, Object given, Function<String, V> parse, int kind) {
        BiFunction<Condition.Column, Object, Condition> condition = switch (kind) {
            case 0 -> Condition.Column::equalTo;
            case 1 -> Condition.Column::lessThan;
            case 2 -> Condition.Column::atMost;
            case 3 -> Condition.Column::greaterThan;
            default -> Condition.Column::atLeast;
        };
        return new Asked(condition.apply(column(name), given), row -> {
            Object found = row.get(name);
            if (found == null) {
                return null;
            }
            int order = parse.apply(found.toString()).compareTo(value);
            return switch (kind) {
                case 0 -> order == 0;
                case 1 -> order < 0;
                case 2 -> order <= 0;
                case 3 -> order > 0;
                default -> order >= 0;
            };
        });
    }

    private static Asked random(SplittableRandom random, int depth) {
        if (depth > 0 && random.nextBoolean()) {
            Asked one = random(random, depth - 1);
            Asked other = random(random, depth - 1);
            return switch (random.nextInt(3)) {
                case 0 ->
                    new Asked(one.condition().and(other.condition()), row -> {
                        Boolean a = one.naive().apply(row);
                        Boolean b = other.naive().apply(row);
                        if (Boolean.FALSE.equals(a) || Boolean.FALSE.equals(b)) {
                            return false;
                        }
                        return (a != null && b != null) ? Boolean.TRUE : null;
                    });
                case 1 ->
                    new Asked(one.condition().or(other.condition()), row -> {
                        Boolean a = one.naive().apply(row);
                        Boolean b = other.naive().apply(row);
                        if (Boolean.TRUE.equals(a) || Boolean.TRUE.equals(b)) {
                            return true;
                        }
                        return (a != null && b != null) ? Boolean.FALSE : null;
                    });
                default ->
                    new Asked(one.condition().not(), row -> {
                        Boolean a = one.naive().apply(row);
                        return a == null ? null : !a;
                    });
            };
        }
        int kind = random.nextInt(5);
        LocalDate day = LocalDate.of(2026, 12, 1 + random.nextInt(4));
        String country =
                random.nextBoolean() ? "DE" : List.of("a:b", "Åland", "100%").get(random.nextInt(3));
        int number = random.nextInt(12);
        return switch (random.nextInt(6)) {
            case 0 -> compared("dt", day, random.nextBoolean() ? day : day.toString(), LocalDate::parse, kind);
            case 1 -> compared("country", country, country, text -> text, 0);
            case 2 -> compared("month", number, number, Integer::valueOf, kind);
            case 3 -> compared("id", number, (long) number, Integer::valueOf, kind);
            case 4 -> compared("extra", number, number, Integer::valueOf, kind);
            default -> new Asked(column("country").isNull(), row -> row.get("country") == null);
        };
    }

    private interface Format {

        void write(Path file, int firstId, int rows, boolean hasExtra) throws IOException;

        Dataset<? extends Map<String, ?>> read(String input, @Nullable Condition where);
    }

    private static void text(Path file, String header, int firstId, int rows, Function<Integer, String> row)
            throws IOException {
        StringBuilder text = new StringBuilder(header);
        for (int id = firstId; id < firstId + rows; id++) {
            text.append(row.apply(id)).append('\n');
        }
        Files.writeString(file, text);
    }

    private final Format csv = new Format() {
        @Override
        public void write(Path file, int firstId, int rows, boolean hasExtra) throws IOException {
            text(
                    file,
                    hasExtra ? "extra,id\n" : "id,x\n",
                    firstId,
                    rows,
                    id -> (hasExtra ? id % 7 + "," : "") + id + (hasExtra ? "" : ","));
        }

        @Override
        public Dataset<? extends Map<String, ?>> read(String input, @Nullable Condition where) {
            return where == null
                    ? session.csv(input).maps()
                    : session.csv(input).where(where).maps();
        }
    };

    private final Format json = new Format() {
        @Override
        public void write(Path file, int firstId, int rows, boolean hasExtra) throws IOException {
            text(file, "", firstId, rows, id -> "{\"id\": " + id + (hasExtra ? ", \"extra\": " + id % 7 : "") + "}");
        }

        @Override
        public Dataset<? extends Map<String, ?>> read(String input, @Nullable Condition where) {
            return where == null
                    ? session.json(input).maps()
                    : session.json(input).where(where).maps();
        }
    };

    private final Format parquet = new Format() {
        @Override
        public void write(Path file, int firstId, int rows, boolean hasExtra) throws IOException {
            String columns = "required int32 id; " + (hasExtra ? "optional int64 extra;" : "optional int32 x;");
            GroupFile.write(
                    file,
                    org.apache.parquet.schema.MessageTypeParser.parseMessageType("message row { " + columns + " }"),
                    java.util.stream.IntStream.range(firstId, firstId + rows)
                            .<java.util.function.Consumer<org.apache.parquet.example.data.Group>>mapToObj(id -> row -> {
                                row.append("id", id);
                                if (hasExtra) {
                                    row.append("extra", (long) id % 7);
                                }
                            })
                            .toList(),
                    options -> {});
        }

        @Override
        public Dataset<? extends Map<String, ?>> read(String input, @Nullable Condition where) {
            ParquetInput files = ParquetFiles.read(session, input);
            return where == null ? files.maps() : files.where(where).maps();
        }
    };

    /** Two directories, the second with one column less in its paths; some files have a column that others lack. */
    private String write(Format format, SplittableRandom random, Path place) throws IOException {
        int id = 0;
        for (int file = 0; file < 9; file++) {
            String day = random.nextInt(6) == 0 ? NOTHING : "2026-12-0" + (1 + random.nextInt(4));
            String path = file < 6
                    ? "deep/dt=" + day + "/country=" + COUNTRIES.get(random.nextInt(6)) + "/month=0" + file
                    : "flat/dt=" + day;
            Path below = Files.createDirectories(place.resolve(path));
            int rows = 1 + random.nextInt(4);
            format.write(below.resolve("part-" + file), id, rows, file % 3 == 0);
            id += rows;
        }
        return place.resolve("deep") + "," + place.resolve("flat");
    }

    @Test
    @Tag("scaled")
    void conditionsEqualFilters() throws Exception {
        Seeds.each("PartitionConditionTest#conditionsEqualFilters", Scale.of(3, 9), seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            for (Format format : List.of(csv, json, parquet)) {
                Path place = Files.createTempDirectory(directory, "input");
                String input = write(format, random, place);
                List<? extends Map<String, ?>> all = format.read(input, null).collect();
                for (int i = 0; i < 8; i++) {
                    Asked asked = random(random, 2);
                    List<Map<String, ?>> expected = new ArrayList<>();
                    for (Map<String, ?> row : all) {
                        if (Boolean.TRUE.equals(asked.naive().apply(row))) {
                            expected.add(row);
                        }
                    }
                    List<Map<String, ?>> found = new ArrayList<>(
                            format.read(input, asked.condition()).collect());
                    assertThat(found).as("%s in %s", asked.condition(), input).isEqualTo(expected);
                }
            }
        });
    }

    @Test
    void filesAreSkippedUnread() throws IOException {
        for (int month = 1; month <= 12; month++) {
            Path place = Files.createDirectories(directory.resolve("sales/dt=2026-%02d-01".formatted(month)));
            csv.write(place.resolve("part-0"), month, 1, month % 2 == 0);
        }
        Files.write(directory.resolve("sales/dt=2026-05-01/part-0"), new byte[] {0x1f, (byte) 0x8b, 8, 1, 2, 3});
        String input = directory.resolve("sales").toString();
        Dataset<Sale> found = session.csv(input)
                .where(column("dt").between("2026-07-01", "2026-07-31"))
                .records(Sale.class);
        assertThat(found.collect())
                .as("a column that only skipped files have")
                .containsExactly(new Sale(7, LocalDate.of(2026, 7, 1), null));
        assertThat(found.explain()).contains("11 of 12 files are skipped");
        assertThat(session.csv(input)
                        .where(column("dt").lessThan(LocalDate.of(2026, 2, 1)))
                        .where(column("id").equalTo(1))
                        .maps()
                        .first())
                .containsKeys("id", "extra", "dt");
        assertThatThrownBy(() -> session.csv(input)
                        .where(column("dt").lessThan("2026-03"))
                        .where(column("nope").isNull())
                        .records(Sale.class))
                .hasMessageContaining("no column 'nope'");
    }

    @Test
    void whatCantBeComparedIsABadRow() throws IOException {
        Files.writeString(directory.resolve("a.csv"), "id;price\n1;1,5\n2;n/a\n3;2,5\n");
        String input = directory.resolve("a.csv").toString();
        Condition cheap = column("price").lessThan(2);
        assertThatThrownBy(() -> session.csv(input).where(cheap).rows("id").collect())
                .hasMessageContainingAll("line 3", "'n/a'", "'price'");
        assertThat(session.csv(input).skipBadRows().where(cheap).rows("id").collect())
                .isEqualTo(List.of(List.of("1")));
        Files.writeString(
                directory.resolve("a.json"), "{\"id\": 1}\n{\"id\": \"x\"}\n{\"id\": [1]}\n{\"id\": \"3\"}\n");
        String lines = directory.resolve("a.json").toString();
        assertThatThrownBy(() -> session.json(lines)
                        .where(column("id").atLeast(1))
                        .maps()
                        .collect())
                .hasMessageContainingAll("'x'", "'id'");
        assertThat(session.json(lines)
                        .skipBadRows()
                        .where(column("id").atLeast(1))
                        .maps()
                        .collect())
                .hasSize(2);
    }
}
