package io.evenkeel.internal.format.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.exec.operator.RecordedTask;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a text input names. Each file's text is its own path below the directory. */
class InputListingTest {

    @TempDir
    Path directory;

    @BeforeEach
    void makeFiles() throws Exception {
        Files.createDirectories(directory.resolve("x"));
        Files.createDirectories(directory.resolve("y"));
        for (String name : List.of("b.txt", "a.txt", "c.log", "with space.txt", "_SUCCESS", ".hidden")) {
            Files.writeString(directory.resolve("x").resolve(name), "x/" + name + "\n");
        }
        Files.writeString(directory.resolve("y/a.txt"), "y/a.txt\n");
    }

    private List<String> read(String input) throws Exception {
        return TextLines.read(input, TextLines.options());
    }

    private List<String> readBelow(String input) throws Exception {
        return read(directory + "/" + input);
    }

    private void assertFails(String input, ErrorCode code, String... parts) {
        assertThatThrownBy(() -> read(input)).isInstanceOfSatisfying(EngineException.class, e -> {
            assertThat(e.code()).isEqualTo(code);
            assertThat(e.getMessage()).contains(parts);
        });
    }

    @Test
    void aFile() throws Exception {
        assertThat(readBelow("x/with space.txt")).containsExactly("x/with space.txt");
        assertThat(readBelow("x/_SUCCESS")).containsExactly("x/_SUCCESS");
    }

    @Test
    void aDirectoryWithoutMarksAndHiddenFiles() throws Exception {
        assertThat(readBelow("x")).containsExactly("x/a.txt", "x/b.txt", "x/c.log", "x/with space.txt");
        assertThat(readBelow("x/")).hasSize(4);
    }

    @Test
    void patterns() throws Exception {
        assertThat(readBelow("x/*.txt")).containsExactly("x/a.txt", "x/b.txt", "x/with space.txt");
        assertThat(readBelow("x/?.txt")).containsExactly("x/a.txt", "x/b.txt");
        assertThat(readBelow("x/[b-z].*")).containsExactly("x/b.txt", "x/c.log");
        assertThat(readBelow("x/[^a].*")).containsExactly("x/b.txt", "x/c.log");
        assertThat(readBelow("*/a.txt")).containsExactly("x/a.txt", "y/a.txt");
        assertThat(readBelow("{x,y}/a.txt")).containsExactly("x/a.txt", "y/a.txt");
        assertThat(readBelow("{y/a,x/{b,c}}.*")).containsExactly("x/b.txt", "x/c.log", "y/a.txt");
        assertThat(readBelow("{x/a.txt,x/a*}")).containsExactly("x/a.txt");
        assertThat(readBelow("?")).containsExactly("x/a.txt", "x/b.txt", "x/c.log", "x/with space.txt", "y/a.txt");
        assertThat(readBelow("x/.h*")).containsExactly("x/.hidden");
    }

    @Test
    void listsInTheirOwnOrder() throws Exception {
        assertThat(read(directory + "/y, " + directory + "/x/b.txt," + directory + "/x/{a,c}.*"))
                .containsExactly("y/a.txt", "x/b.txt", "x/a.txt", "x/c.log");
        assertThat(read(directory + "/y," + directory + "/y")).containsExactly("y/a.txt", "y/a.txt");
    }

    @Test
    void namesWithPatternCharactersAreTakenAsTheyStand() throws Exception {
        Files.writeString(directory.resolve("one,two [3]{*}.txt"), "odd\n");
        assertThat(readBelow("one,two [3]{*}.txt")).containsExactly("odd");
        assertThat(readBelow("one\\,two \\[3]*")).containsExactly("odd");
    }

    @Test
    void fileUris() throws Exception {
        assertThat(read(directory.resolve("x/with space.txt").toUri().toString()))
                .containsExactly("x/with space.txt");
        assertThat(read("file://" + directory + "/x/?.txt")).containsExactly("x/a.txt", "x/b.txt");
        assertFails("hdfs://host/data", ErrorCode.INVALID_ARGUMENT, "hdfs://host/data", "only local files");
    }

    @Test
    void patternsInFileUrisArePercentDecoded() throws Exception {
        Path odd = Files.createDirectory(directory.resolve("50% [of]+{a,b}"));
        Files.writeString(odd.resolve("*b.txt"), "star\n");
        Files.writeString(odd.resolve("a.txt"), "a\n");
        String uri = "file:" + directory + "/50%25%20%5Bof%5D+%7Ba%2Cb%7D/";
        assertThat(read(uri + "*.txt")).containsExactly("star", "a");
        assertThat(read(uri + "%2A*")).containsExactly("star");
        assertThat(read(uri + "{%2C,%61}.txt")).containsExactly("a");
        assertThat(read(directory.toUri() + "x/with%20*")).containsExactly("x/with space.txt");
        assertFails(directory + "/x/with%20*", ErrorCode.INPUT_NOT_FOUND, "nothing matches");
    }

    @Test
    void aPatternThatMatchesAsItIsIsNotDecoded() throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("at 10%3A00")).resolve("a.txt"), "escaped\n");
        assertThat(read("file:" + directory + "/at 10%3A00/*")).containsExactly("escaped");
        assertThat(read("file:" + directory + "/at%2010%253A00/*")).containsExactly("escaped");
    }

    @Test
    void otherPlacesNeedAModule() {
        for (String input : List.of("s3a://bucket/x", "gs://bucket/*.csv", "s3://bucket/{a,b}/c.txt,x")) {
            assertFails(input, ErrorCode.INVALID_ARGUMENT, "evenkeel-io-hadoop", "docs/stores.md");
        }
        assertThatThrownBy(() -> read("s3a://name:hush@bucket/x"))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("s3a://")
                .hasMessageNotContaining("hush");
    }

    @Test
    void relativePaths() throws Exception {
        Path relative = Path.of("").toAbsolutePath().relativize(directory.resolve("x"));
        assertThat(read(relative + "/a.txt")).containsExactly("x/a.txt");
        assertThat(read(relative + "/?.txt")).containsExactly("x/a.txt", "x/b.txt");
    }

    @Test
    void whatIsNotThere() throws Exception {
        String here = Path.of("").toAbsolutePath().toString();
        assertFails(directory + "/none", ErrorCode.INPUT_NOT_FOUND, directory + "/none", here);
        assertFails(directory + "/x/a.txt," + directory + "/none", ErrorCode.INPUT_NOT_FOUND, directory + "/none");
        assertFails(directory + "/x/*.csv", ErrorCode.INPUT_NOT_FOUND, "nothing matches", "*.csv");
        Path empty = Files.createDirectory(directory.resolve("empty"));
        Files.createFile(empty.resolve("_started"));
        assertFails(empty.toString(), ErrorCode.INPUT_NOT_FOUND, "no files", empty.toString());
        Files.createSymbolicLink(directory.resolve("dangling"), directory.resolve("none"));
        assertFails(directory + "/dangling", ErrorCode.INPUT_NOT_FOUND, "dangling");
        assertFails(" ", ErrorCode.INVALID_ARGUMENT, "path");
        assertFails(directory + "/x,,", ErrorCode.INVALID_ARGUMENT, "empty path");
        assertFails(directory + "/{x", ErrorCode.INVALID_ARGUMENT, "'{' without '}'");
        assertFails(directory + "/[x", ErrorCode.INVALID_ARGUMENT, "[x");
        assertFails("nul\0", ErrorCode.INVALID_ARGUMENT, "is not a valid path");
    }

    @Test
    void whatIsNoTextFile() throws Exception {
        assertFails("/dev/null", ErrorCode.INPUT_UNREADABLE, "/dev/null", "neither a file nor a directory");
        Files.createSymbolicLink(directory.resolve("loop"), directory.resolve("loop"));
        assertFails(directory + "/loop", ErrorCode.INPUT_UNREADABLE, directory + "/loop");
        assertFails(directory + "/x/a.txt/below", ErrorCode.INPUT_NOT_FOUND, "a.txt/below");
        Files.delete(directory.resolve("loop"));
        assertFails(
                directory.toString(),
                ErrorCode.INPUT_UNREADABLE,
                directory + "/x",
                "only partition directories are searched");
    }

    @Test
    void whatAJobWroteMayBeNothing() throws Exception {
        Path nothing = Files.createDirectory(directory.resolve("nothing"));
        Files.createFile(nothing.resolve("_SUCCESS"));
        assertThat(readBelow("nothing")).isEmpty();
        assertThat(read(nothing + "," + directory + "/y")).containsExactly("y/a.txt");
    }

    @Test
    void aTableWhoseLogTellsWhichFilesCountIsRefused() throws Exception {
        Files.createDirectory(directory.resolve("x/_delta_log"));
        assertFails(directory + "/x", ErrorCode.INPUT_UNREADABLE, "/x is a table of Delta Lake", "_delta_log");
        Files.createDirectory(directory.resolve("y/.hoodie"));
        assertFails(directory + "/y", ErrorCode.INPUT_UNREADABLE, "/y is a table of Apache Hudi");
    }

    @Test
    void aPartitionOfATableWithALogIsRejected() throws Exception {
        for (String log : List.of("_delta_log", ".hoodie")) {
            String table = "t" + log;
            Path partition = Files.createDirectories(directory.resolve(table + "/dt=1/city=a"));
            Files.writeString(partition.resolve("a.txt"), "row");
            assertThat(readBelow(table + "/dt=1")).containsExactly("row");

            Files.createDirectory(directory.resolve(table).resolve(log));
            assertFails(partition.toString(), ErrorCode.INPUT_UNREADABLE, table + " is a table of", log);
            assertFails(directory + "/" + table + "/dt=1", ErrorCode.INPUT_UNREADABLE, table + " is a table of", log);
        }
        assertThat(readBelow("t.hoodie/*")).containsExactly("row");
    }

    @Test
    void aPatternOverTheDataFilesOfATableIsRejected() throws Exception {
        for (String file : List.of(
                "delta/_delta_log/0.json",
                "delta/a.txt",
                "delta/dt=1/city=a/b.txt",
                "delta/Xy/c.txt",
                "delta/Xy3kQ/d.txt",
                "delta/7/more/e.txt",
                "delta/_exports/today/f.txt",
                "dated/dt=1/_delta_log/0.json",
                "dated/dt=1/g.txt",
                "iceberg/metadata/v1.metadata.json",
                "iceberg/data/a.txt",
                "iceberg/data/dt=1/b.txt",
                "iceberg/data/0101/0110/dt=1/c.txt")) {
            Files.createDirectories(directory.resolve(file).getParent());
            Files.writeString(directory.resolve(file), file);
        }
        Files.createSymbolicLink(directory.resolve("link"), directory.resolve("delta/dt=1"));
        for (String input : List.of(
                "delta/*", "d*/*.txt", "delta/dt=*", "delta/*/*/b.txt", "delta/*/c.txt", "delta/Xy", "link/*/*")) {
            assertFails(directory + "/" + input, ErrorCode.INPUT_UNREADABLE, "DeltaTables.read");
        }
        for (String input : List.of("delta/*/d.txt", "delta/Xy3kQ", "delta/7/*/*", "delta/7/more", "dated/*/*.txt")) {
            assertFails(directory + "/" + input, ErrorCode.INPUT_UNREADABLE, "DeltaTables.read");
        }
        assertThat(readBelow("delta/_exports/today")).hasSize(1);
        for (String input : List.of("*", "*.txt", "dt=1/*", "*/b.txt", "*/*/*/c.txt", "0101/0110")) {
            assertFails(directory + "/iceberg/data/" + input, ErrorCode.INPUT_UNREADABLE, "IcebergTables.read");
        }
        for (String file : List.of("delta/a.txt", "iceberg/data/a.txt")) {
            assertThat(readBelow(file)).containsExactly(file);
        }
        assertThat(readBelow("delta/_delta_log/*.json")).hasSize(1);
        assertThat(readBelow("iceberg/metadata/*.json")).hasSize(1);
    }

    @Test
    void filesThatAreBeingCopiedAreSkipped() throws Exception {
        Files.writeString(directory.resolve("y/b.txt._COPYING_"), "half");
        assertThat(readBelow("y")).containsExactly("y/a.txt");
        assertThat(readBelow("y/*")).containsExactly("y/a.txt");
    }

    @Test
    void anIcebergTableAndItsDataDirectoryAreRejected() throws Exception {
        Files.writeString(Files.createDirectories(directory.resolve("t/data")).resolve("a.txt"), "row");
        Path metadata = Files.createDirectory(directory.resolve("t/metadata"));
        Files.createFile(metadata.resolve("notes.json"));
        assertThat(readBelow("t/data")).containsExactly("row");

        Files.createFile(metadata.resolve("v2.metadata.json"));
        Files.createDirectory(directory.resolve("t/data/dt=1"));
        for (String input : List.of("/t", "/t/data", "/t/data/dt=1")) {
            assertFails(directory + input, ErrorCode.INPUT_UNREADABLE, "Apache Iceberg");
        }
    }

    @Test
    void emptyFilesHaveNoRows() throws Exception {
        Path file = Files.createFile(directory.resolve("empty.txt"));
        assertThat(TextLines.read(file, TextLines.options())).isEmpty();
        assertThat(TextFileSource.of(file.toString(), TextLines.options()).partitions())
                .isEqualTo(1);
    }

    @Test
    void aFileThatChangesAfterItWasListedFailsTheTask() throws Exception {
        Path file = directory.resolve("x/a.txt");
        for (String changed : List.of("longer than it was\n", "s", "X/a.txt\n")) {
            Files.writeString(file, "x/a.txt\n");
            Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000));
            TextFileSource source = TextFileSource.of(file.toString(), TextLines.options());
            Files.writeString(file, changed);
            assertThatThrownBy(() -> TextLines.read(source, new RecordedTask(0, 0)))
                    .isInstanceOfSatisfying(
                            EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INPUT_UNREADABLE))
                    .hasMessageContaining(file.toString())
                    .hasMessageContaining("since the input was listed");
        }
        TextFileSource source = TextFileSource.of(file.toString(), TextLines.options());
        Files.delete(file);
        assertThatThrownBy(() -> TextLines.read(source, new RecordedTask(0, 0)))
                .hasMessageContaining("no longer exists");
    }

    @Test
    void aFileThatIsCutWhileItIsReadFailsTheTask() throws Exception {
        Path file = Files.writeString(directory.resolve("shrinking"), "0123456789\n".repeat(1000));
        TextFileSource source = TextFileSource.of(file.toString(), TextLines.options(), 64);
        assertThatThrownBy(() -> {
                    try (var records = source.open(source.split(0), new RecordedTask(0, 0))) {
                        records.forEachRemaining(line -> {
                            Files.writeString(file, "0123456789\n");
                            return true;
                        });
                    }
                })
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("changed from 11000 to 11 bytes");
    }

    @Test
    void theSourceTravelsWithoutItsSplits() throws Exception {
        TextFileSource source = TextFileSource.of(directory + "/x", TextLines.options());
        TextFileSource arrived = (TextFileSource) travel(source);
        Serializable split = (Serializable) travel(source.split(0));
        assertThat(arrived.partitions()).isEqualTo(source.partitions());
        assertThat(arrived.describe()).isEqualTo("text " + directory + "/x");
        assertThat(source.files()).hasSize(4);
        assertThatThrownBy(() -> arrived.split(0)).isInstanceOf(IllegalStateException.class);
        try (var records = arrived.open(split, new RecordedTask(0, 0))) {
            assertThat(records.tryAdvance(line -> true)).isTrue();
        }
    }

    private static Object travel(Object value) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            return in.readObject();
        }
    }
}
