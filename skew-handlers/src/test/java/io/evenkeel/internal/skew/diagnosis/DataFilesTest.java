package io.evenkeel.internal.skew.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.testing.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The diagnosis of data files, by the command. */
class DataFilesTest {

    @TempDir
    Path directory;

    private static List<String> keys() {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            keys.add(i % 2 == 0 ? "hot" : "key, " + i);
        }
        return keys;
    }

    private Path csv(List<String> keys, char separator) throws IOException {
        List<String> lines = new ArrayList<>(List.of("id" + separator + "the key" + separator + "value"));
        for (int i = 0; i < keys.size(); i++) {
            lines.add(i + "" + separator + "\"" + keys.get(i).replace("\"", "\"\"") + "\"" + separator + "x");
        }
        return Files.write(directory.resolve("rows.csv"), lines);
    }

    private static Json json(String... arguments) {
        Run run = Run.of(arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return Json.of(run.out());
    }

    @Test
    void rowsPerPartitionAreThoseTheEngineWouldShuffle() throws IOException {
        Path file = csv(keys(), ',');
        Json found = json("--data", "--key", "the key", "--partitions", "50", "--format", "json", file.toString());
        long[] load = new long[50];
        keys().forEach(key -> load[StructuralHash.reducer(StructuralHash.hash(key), 50)]++);
        long most = Arrays.stream(load).max().orElseThrow();
        assertThat(found.number("rows")).isEqualTo(10_000);
        assertThat(found.number("largestPartition")).isEqualTo(most).isGreaterThan(5_000);
        assertThat(found.number("distinctKeysAtLeast")).isEqualTo(5_001);
        assertThat(found.flag("exact")).isTrue();
        Json hot = found.objects("keys").get(0);
        assertThat(hot.text("key")).isEqualTo("hot");
        assertThat(hot.number("rowsAtLeast")).isEqualTo(5_000);
        assertThat(found.object("aggregation").text("title")).contains("reduceByKey");
        assertThat(found.object("join").text("reason")).contains("more partitions would not help");
    }

    @Test
    void allFormsOfAFileGiveTheSame() throws IOException {
        String expected = Run.of("--data", "--key", "the key", csv(keys(), ',').toString())
                .out();
        assertThat(expected).contains("Skew: the largest of 200 shuffle partitions", "hot", "50 %");
        assertThat(Run.of("--data", "--key=the key", csv(keys(), ';').toString())
                        .out())
                .isEqualTo(expected);
        assertThat(Run.of("--data", "--key=the key", csv(keys(), '\t').toString())
                        .out())
                .isEqualTo(expected);
        Path packed = directory.resolve("packed");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            Files.copy(directory.resolve("rows.csv"), out);
        }
        assertThat(Run.of("--data", "--key=the key", packed.toString()).out()).isEqualTo(expected);
        List<String> lines = new ArrayList<>();
        for (String key : keys()) {
            lines.add("{\"other\":[1,{\"the key\":2}],\"in\":{\"the key\":\"" + key + "\"}}");
        }
        Path json = Files.write(directory.resolve("rows.json"), lines);
        assertThat(Run.of("--data", "--key=in.the key", json.toString()).out()).isEqualTo(expected);
    }

    /** The same inputs that jobs read: packed in any way, of another charset, directories and patterns. */
    @Test
    void whatJobsReadIsRead() throws IOException {
        Path csv = csv(keys(), ',');
        String expected = Run.of("--data", "--key", "the key", csv.toString()).out();
        Path packed = directory.resolve("rows.csv.bz2");
        try (OutputStream out = new BZip2CompressorOutputStream(Files.newOutputStream(packed))) {
            Files.copy(csv, out);
        }
        Path output = Files.createDirectory(directory.resolve("parts"));
        Files.createFile(output.resolve("_SUCCESS"));
        Files.createFile(output.resolve("part-00001"));
        Files.copy(csv, output.resolve("part-00000"));
        Path wide = Files.write(
                directory.resolve("wide.csv"), ("\uFEFF" + Files.readString(csv)).getBytes(StandardCharsets.UTF_16LE));
        for (Object input : List.of(packed, output, output + "/part-*", wide)) {
            assertThat(Run.of("--data", "--key", "the key", input.toString()).out())
                    .as("%s", input)
                    .isEqualTo(expected);
        }
        Path legacy =
                Files.write(directory.resolve("legacy.csv"), "Ort;n\nKöln;1\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(Run.of("--data", "--key", "Ort", legacy.toString()).err()).contains("line 2", "--charset");
        assertThat(Run.of("--data", "--key=Ort", "--charset=windows-1252", "--separator=;", legacy.toString())
                        .out())
                .contains("Köln");
    }

    @Test
    void levelKeysNeedNothing() throws IOException {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < 50_000; i++) {
            keys.add("key" + i);
        }
        Json found = json(
                "--data",
                "--key=the key",
                "--partitions=20",
                "--format=json",
                csv(keys, ',').toString());
        assertThat(found.text("verdict")).startsWith("No skew");
        assertThat(found.object("join").text("title")).isEqualTo("Nothing to do");
    }

    @Test
    void fewEvenKeysAreNotHotKeys() throws IOException {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < 1_200; i++) {
            keys.add("month" + i % 12);
        }
        assertThat(Run.of("--data", "--key=the key", csv(keys, ',').toString()).out())
                .startsWith("Few distinct keys, but no hot key");
        keys.addAll(Collections.nCopies(500, "month3"));
        assertThat(Run.of("--data", "--key=the key", csv(keys, ',').toString()).out())
                .startsWith("Skew: ");
    }

    @Test
    void missingKeysAreToldApart() throws IOException {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            lines.add(i % 3 == 0 ? "{\"k\":" + i + "}" : i % 3 == 1 ? "{\"k\":null}" : "{\"other\":1}");
        }
        Path file = Files.write(directory.resolve("rows.json"), lines);
        Run run = Run.of("--data", "--key", "k", file.toString());
        assertThat(run.out()).contains("Skew from null keys", "3333 rows with a null key", "Filter out null keys");
        Files.writeString(file, "[" + String.join(",\n ", lines) + "]");
        assertThat(Run.of("--data", "--key", "k", file.toString()).out()).isEqualTo(run.out());
    }

    /** Jobs read null where a file lacks a column that others have. */
    @Test
    void rowsOfFilesWithoutTheColumnHaveNoKey() throws IOException {
        Path input = Files.createDirectory(directory.resolve("months"));
        Files.writeString(input.resolve("1.csv"), "id,n\n1,2\n2,3\n");
        Files.writeString(input.resolve("2.csv"), "id,n,shop\n3,4,Ulm\n");
        Files.writeString(input.resolve("3.json"), "{\"id\":4}\n{\"id\":5}\n{\"id\":6}\n");
        Files.writeString(input.resolve("4.json"), "{\"id\":7,\"shop\":\"Bonn\"}\n");
        Json found = json("--data", "--key", "shop", "--format", "json", input.toString());
        assertThat(found.number("rows")).isEqualTo(7);
        assertThat(found.number("rowsWithoutKey")).isEqualTo(5);
        Run missing = Run.of("--data", "--key", "town", input.toString());
        assertThat(missing.exitCode()).isEqualTo(2);
        assertThat(missing.err()).contains("1.csv", "no column 'town'", "its columns are id, n");
    }

    @Test
    void badRowsAreLeftOutWhereThatIsSaid() throws IOException {
        Path json =
                Files.writeString(directory.resolve("a.json"), "{\"k\":1}\n{\"k\":\n[1]\n{\"k\":2} 3\n\n{\"k\":4}\n");
        Path csv = Files.writeString(directory.resolve("a.csv"), "k,n\n1,2\n1\n\"1\"x,3\n4,5\n");
        for (Path file : List.of(json, csv)) {
            Run refused = Run.of("--data", "--key", "k", file.toString());
            assertThat(refused.exitCode()).isEqualTo(2);
            assertThat(refused.err()).contains(file.getFileName().toString(), "--bad-rows skip");
            Json found = json("--data", "--key", "k", "--bad-rows", "skip", "--format", "json", file.toString());
            assertThat(found.number("rows")).isEqualTo(2);
        }
        assertThat(Run.of("--data", "--key", "k", json.toString()).err()).contains("line 2");
    }

    @Test
    void whatIsWrongIsSaid() throws IOException {
        Path csv = csv(List.of("a"), ',');
        Run missing = Run.of("--data", "--key", "nope", csv.toString());
        assertThat(missing.exitCode()).isEqualTo(2);
        assertThat(missing.err()).contains("no column 'nope'", "its columns are id, the key, value");
        Path json = Files.writeString(directory.resolve("a.json"), "{\"x\":1,\"y\":{}}\n");
        assertThat(Run.of("--data", "--key", "z", json.toString()).err()).contains("its columns are x, y");
        assertThat(Run.of("--data", "--key", "y", json.toString()).err()).contains("so it cannot be a key");
        Path parquet = Files.writeString(directory.resolve("a.parquet"), "PAR1\0\0\0\0PAR1");
        assertThat(Run.of("--data", "--key", "z", parquet.toString()).err()).contains("evenkeel-io-parquet");
        Path damaged = Files.writeString(directory.resolve("b.json"), "{\"x\":1}\n{\"x\":");
        assertThat(Run.of("--data", "--key", "x", damaged.toString()).exitCode())
                .isEqualTo(2);
        assertThat(Run.of("--data", csv.toString()).err()).contains("--key");
        assertThat(Run.of("--key", "a", csv.toString()).err()).contains("--data");
        assertThat(Run.of("--data", "--key", "a", directory.resolve("none").toString())
                        .exitCode())
                .isEqualTo(2);
    }

    @Test
    void hostileKeysDoNoHarm() throws IOException {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            keys.add("<script>alert(1)</script>\u001b[31m");
        }
        String file = csv(keys, ',').toString();
        assertThat(Run.of("--data", "--key", "the key", file).out()).doesNotContain("\u001b");
        assertThat(Run.of("--data", "--key", "the key", "--format", "json", file)
                        .out())
                .doesNotContain("\u001b");
        assertThat(Run.of("--data", "--key", "the key", "--format", "html", file)
                        .out())
                .contains("&lt;script")
                .doesNotContain("<script>alert", "\u001b");
        assertThat(Run.of("--data", "--key", "the key", "--redact-keys", file).out())
                .contains("sha256:")
                .doesNotContain("alert");
        Path page = directory.resolve("page.html");
        assertThat(Run.of("--data", "--key=the key", "--format=html", "-o", page.toString(), file)
                        .exitCode())
                .isZero();
        assertThat(Files.readString(page, StandardCharsets.UTF_8)).startsWith("<!DOCTYPE html>");
    }
}
