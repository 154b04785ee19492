package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.CommandStreams;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.parquet.ParquetCompression;
import io.evenkeel.testing.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.apache.parquet.example.data.Group;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code diagnose --data} on Parquet files. */
class DiagnoseParquetTest {

    @TempDir
    Path directory;

    record User(@Nullable Long number, String name) {}

    record Visit(int id, @Nullable User user, List<Integer> pages) {}

    /** How the command ended, and what it said. */
    private record Ran(int exitCode, String out, String err) {}

    private static Ran diagnose(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Command diagnose = ServiceLoader.load(Command.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(command -> command.name().equals("diagnose"))
                .findFirst()
                .orElseThrow();
        int exitCode;
        try (PrintStream outStream = new PrintStream(out, false, StandardCharsets.UTF_8);
                PrintStream errStream = new PrintStream(err, false, StandardCharsets.UTF_8)) {
            CommandStreams streams =
                    new CommandStreams(new ByteArrayInputStream(new byte[0]), outStream, errStream, false, 100);
            exitCode = diagnose.run(List.of(arguments), streams);
        }
        return new Ran(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private static @Nullable Long number(int i) {
        return i % 11 == 0 ? null : Long.valueOf(i % 2 == 0 ? 7 : i);
    }

    private Path visits() throws IOException {
        Path file = directory.resolve("visits.parquet");
        ParquetFormat<Visit> format = new ParquetFormat<>(Visit.class, ParquetCompression.ZSTD, 1 << 14);
        try (OutputStream out = Files.newOutputStream(file);
                RowWriter<Visit> writer = format.open(out, new RecordedTask(0, 0))) {
            for (int i = 0; i < 10_000; i++) {
                User user = i % 13 == 0 ? null : new User(number(i), "n" + i % 100);
                writer.write(new Visit(i, user, List.of(i)));
            }
            writer.finish();
        }
        return file;
    }

    @Test
    void aNestedColumnIsCounted() throws IOException {
        Ran ran = diagnose(
                "--data", "--key", "user.number", "--partitions", "50", "--format", "json", visits().toString());
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        long[] load = new long[50];
        long without = 0;
        long hot = 0;
        for (int i = 0; i < 10_000; i++) {
            Long key = i % 13 == 0 ? null : number(i);
            load[StructuralHash.reducer(StructuralHash.hash(key), 50)]++;
            without += key == null ? 1 : 0;
            hot += Long.valueOf(7).equals(key) ? 1 : 0;
        }
        Json found = Json.of(ran.out());
        assertThat(found.number("rows")).isEqualTo(10_000);
        assertThat(found.number("rowsWithoutKey")).isEqualTo(without);
        assertThat(found.number("largestPartition"))
                .isEqualTo(Arrays.stream(load).max().orElseThrow());
        assertThat(found.objects("keys").get(0).text("key")).isEqualTo("7");
        assertThat(found.objects("keys").get(0).number("rowsAtLeast")).isEqualTo(hot);
        assertThat(found.text("verdict")).startsWith("Skew");
    }

    @Test
    void whatIsWrongIsSaid() throws IOException {
        String file = visits().toString();
        assertThat(diagnose("--data", "--key", "nope", file).err())
                .contains("visits.parquet: no column 'nope'; its columns are id, user, pages");
        assertThat(diagnose("--data", "--key", "user.nope", file).err()).contains("its columns are number, name");
        assertThat(diagnose("--data", "--key", "user", file).err()).contains("cannot be a key");
        assertThat(diagnose("--data", "--key", "pages", file).err()).contains("cannot be a key");
        Path damaged = Files.writeString(directory.resolve("damaged.parquet"), "PAR1....PAR1");
        Ran ran = diagnose("--data", "--key", "id", damaged.toString());
        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err()).contains("damaged.parquet is not a complete Parquet file");
    }

    /** A column that stands in the paths is counted for each row, in every format. */
    @Test
    void columnsOfPathsAreCounted() throws IOException {
        for (String format : List.of("csv", "json", "parquet")) {
            for (int file = 0; file < 4; file++) {
                String country = file == 3 ? "__HIVE_DEFAULT_PARTITION__" : file == 2 ? "AT" : "DE";
                Path place =
                        Files.createDirectories(directory.resolve(format + "/day=" + file + "/country=" + country));
                Path part = place.resolve("part-0");
                switch (format) {
                    case "csv" -> Files.writeString(part, "id,x\n1,a\n2,b\n3,c\n");
                    case "json" -> Files.writeString(part, "{\"id\":1}\n{\"id\":2,\"country\":\"x\"}\n{\"id\":3}\n");
                    default -> {
                        Consumer<Group> row = group -> group.append("id", 1);
                        GroupFile.write(part, "required int32 id;", row, row, row);
                    }
                }
            }
            String input = directory.resolve(format).toString();
            Ran ran = diagnose("--data", "--key", "country", "--format", "json", input);
            assertThat(ran.exitCode()).as("%s: %s", format, ran.err()).isZero();
            Json found = Json.of(ran.out());
            assertThat(found.number("rows")).as(format).isEqualTo(12);
            assertThat(found.number("rowsWithoutKey")).isEqualTo(3);
            assertThat(found.objects("keys").get(0).text("key")).isEqualTo("DE");
            assertThat(found.objects("keys").get(0).number("rowsAtLeast")).isEqualTo(6);
            assertThat(diagnose("--data", "--key", "id", input).exitCode()).isZero();
            assertThat(diagnose("--data", "--key", "nope", input).err())
                    .contains("no column 'nope'", "id", "day, country");
        }
    }

    @Test
    void filesOfOtherWriters() {
        String duck = OtherWritersTest.file("duckdb.parquet").toString();
        assertThat(diagnose("--data", "--key", "name", duck).out()).contains("250 rows", "36 rows with a null key");
        for (String column : List.of("id", "day", "at", "price", "uuid", "clock", "point.y", "even", "tiny")) {
            Ran ran = diagnose("--data", "--key", column, duck);
            assertThat(ran.exitCode()).as("%s: %s", column, ran.err()).isZero();
        }
        String arrow = OtherWritersTest.file("pyarrow.parquet").toString();
        assertThat(diagnose("--data", "--key", "bytes", arrow).out()).contains("250 distinct keys");
    }
}
