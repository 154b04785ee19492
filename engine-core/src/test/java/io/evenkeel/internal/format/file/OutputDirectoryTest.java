package io.evenkeel.internal.format.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.storage.DirectoryName;
import io.evenkeel.internal.storage.FileTree;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Whatever happens as an output takes its place: there is the old one or the new one, and nothing else. */
class OutputDirectoryTest {

    private static final List<String> OLD = List.of("_SUCCESS", "part-00000 old", "part-00001 old", "sub/deep old");
    private static final List<String> NEW = List.of("_SUCCESS", "part-00000 new", "part-00001 new", "part-00002 new");

    @TempDir
    Path parent;

    private Path output() {
        return parent.resolve("out");
    }

    private void writeOld() throws IOException {
        Files.createDirectories(output().resolve("sub"));
        for (String file : List.of("part-00000", "part-00001", "sub/deep")) {
            Files.writeString(output().resolve(file), "old\n");
        }
        Files.createFile(output().resolve("_SUCCESS"));
    }

    /** All files below the parent, in the output by their names there, with what is in them. */
    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(parent)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> {
                        try {
                            String name = file.startsWith(output())
                                    ? output().relativize(file).toString()
                                    : "beside: " + file;
                            return (name + " " + Files.readString(file).strip()).strip();
                        } catch (IOException e) {
                            throw new AssertionError(e);
                        }
                    })
                    .sorted()
                    .toList();
        }
    }

    private static List<WrittenPart> writeNew(OutputDirectory directory) throws IOException {
        List<WrittenPart> parts = Stream.of(0, 1, 2)
                .map(PartitionIndex::new)
                .map(partition -> new WrittenPart(partition, WrittenPart.fileName(partition), 1, 4))
                .toList();
        for (WrittenPart part : parts) {
            Files.writeString(directory.workingPath().resolve(part.fileName()), "new\n");
        }
        return parts;
    }

    /** Where these classes are. */
    private static String classPath(Class<?>... classes) {
        return Stream.of(classes)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .map(place -> Path.of(URI.create(place.toString())).toString())
                .distinct()
                .collect(Collectors.joining(System.getProperty("path.separator")));
    }

    /** Runs a job that dies before a rename; false if there were not so many. */
    private boolean dies(int renames) throws Exception {
        Path log = Files.createTempFile("dying-job", ".log");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath(DyingJob.class, OutputDirectory.class, LoggerFactory.class),
                        DyingJob.class.getName(),
                        output().toString(),
                        Integer.toString(renames))
                .redirectErrorStream(true)
                .redirectOutput(Redirect.to(log.toFile()))
                .start();
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(log)).isIn(0, DyingJob.DEAD);
        Files.delete(log);
        return process.exitValue() == DyingJob.DEAD;
    }

    @Test
    @Tag("large")
    void aProcessThatDiesAtAnyRenameLeavesTheOldOrTheNewOutput() throws Exception {
        int deaths = 0;
        for (int renames = -1; ; renames++) {
            FileTree.delete(output());
            writeOld();
            if (!dies(renames)) {
                break;
            }
            deaths++;
            if (renames % 2 == 0) { // the next to come is another job, and no reader
                OutputDirectory.prepare(output().toString(), true, List.of()).abort(new IllegalStateException());
            }
            OutputStaging.requireWhole(output());
            assertThat(files()).as("after %s renames", renames).isEqualTo(renames < 0 ? OLD : NEW);
        }
        assertThat(deaths).as("renames that could be the last").isGreaterThan(8);
        assertThat(files()).isEqualTo(NEW);
    }

    @Test
    void readingPartFilesByNameCompletesTheCommit() throws Exception {
        for (String input : List.of("/out/part-00002", "/out/{part-00000,part-00002}", "/*/part-00002")) {
            FileTree.delete(output());
            writeOld();
            assertThat(dies(6)).isTrue();
            assertThat(InputListing.list(parent + input)).hasSize(input.contains("{") ? 2 : 1);
            assertThat(files()).as(input).isEqualTo(NEW);
        }
    }

    @Test
    void removingTheOwnerFileAsAdvisedLosesNothing() throws Exception {
        writeOld();
        assertThat(dies(6)).isTrue();
        Path owner;
        try (Stream<Path> places = Files.list(output().resolve("_temporary"))) {
            owner = places.findAny().orElseThrow().resolve("owner");
        }
        try (FileChannel channel = FileChannel.open(owner, StandardOpenOption.WRITE)) {
            channel.lock();
            assertThatThrownBy(() -> OutputDirectory.prepare(output().toString(), true, List.of()))
                    .hasMessageContaining("remove only the file " + owner);
        }
        Files.delete(owner);
        InputListing.list(output().toString());
        assertThat(files()).isEqualTo(NEW);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aProcessThatNobodyHasWaitedForIsGone() throws Exception {
        Process neverWaits = new ProcessBuilder("sh", "-c", "sleep 0.2 & echo $!; exec sleep 120").start();
        try {
            String pid = neverWaits.inputReader().readLine();
            DirectoryName name = DirectoryName.parse("evenkeel-output-" + pid + "-0-0123abcd")
                    .orElseThrow();
            while (name.ownerIsSeen() && neverWaits.isAlive()) {
                Thread.sleep(10);
            }
            assertThat(ProcessHandle.of(name.pid()).filter(ProcessHandle::isAlive))
                    .isPresent();
        } finally {
            neverWaits.destroy();
        }
    }

    @Test
    void whatADeadProcessHasBegunIsNotThere() throws Exception {
        assertThat(dies(-1)).isTrue();
        assertThat(output()).isDirectoryContaining("glob:**/_temporary");
        assertThatThrownBy(() -> InputListing.list(output().toString())).isInstanceOf(EngineException.class);
        assertThat(output()).doesNotExist();

        assertThat(dies(-1)).isTrue();
        OutputDirectory next = OutputDirectory.prepare(output().toString(), false, List.of());
        next.commit(writeNew(next), 3);
        assertThat(files()).isEqualTo(NEW);

        FileTree.delete(output());
        Files.createDirectory(output());
        assertThat(dies(-1)).isTrue();
        OutputDirectory another = OutputDirectory.prepare(output().toString(), true, List.of());
        another.abort(new IllegalStateException());
        assertThat(output()).as("was there before").isEmptyDirectory();
    }

    /** A rename fails, and all after it that would be the same step; then they work again. */
    @Test
    void aRenameThatFailsBringsTheOldOutputBack() throws Exception {
        for (int failing = 0; failing < 9; failing++) {
            writeOld();
            int[] left = {failing};
            OutputDirectory directory = OutputDirectory.prepare(output().toString(), true, List.of(), (from, to) -> {
                if (left[0]-- == 0) {
                    throw new IOException("no rename of " + from);
                }
                Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            });
            List<WrittenPart> parts = writeNew(directory);
            EngineException failure = null;
            try {
                directory.commit(parts, 3);
            } catch (EngineException e) {
                failure = e;
                directory.abort(e);
            }
            if (failure != null) {
                assertThat(failure).hasMessageContaining("can't be completed: no rename of");
                assertThat(files()).as("rename %s failed", failing).isEqualTo(OLD);
            } else {
                assertThat(files()).isEqualTo(NEW); // it was a directory, whose files were moved one by one
            }
            FileTree.delete(output());
        }
    }

    /** Where not even the way back works, the next job goes on. */
    @Test
    @Tag("large")
    void whatCanNeitherBeCompletedNorTakenBackIsKept() throws Exception {
        writeOld();
        int[] left = {3};
        OutputDirectory directory = OutputDirectory.prepare(output().toString(), true, List.of(), (from, to) -> {
            if (left[0]-- <= 0) {
                throw new IOException("the disk is gone");
            }
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        });
        List<WrittenPart> parts = writeNew(directory);
        assertThatThrownBy(() -> directory.commit(parts, 3)).hasMessageContaining("the disk is gone");
        directory.abort(new IllegalStateException());
        assertThat(files()).hasSizeGreaterThan(OLD.size() + NEW.size());
        assertThatThrownBy(() -> InputListing.list(output().toString()))
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INPUT_UNREADABLE))
                .hasMessageContaining("are being replaced by another job");
    }

    @Test
    void anotherJobIsRefusedWhileOneWrites() throws Exception {
        writeOld();
        OutputDirectory first = OutputDirectory.prepare(output().toString(), true, List.of());
        assertThatThrownBy(() -> OutputDirectory.prepare(output().toString(), true, List.of()))
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OUTPUT_NOT_WRITABLE))
                .hasMessageContaining("another job is writing to");
        assertThat(InputListing.list(output() + "/part-*")).hasSize(2);
        first.commit(writeNew(first), 3);
        assertThat(files()).isEqualTo(NEW);
    }

    /** Its owner may be a process of another machine, or of another container, which can't be seen. */
    @Test
    void whatMayBelongToSomebodyElseStays() throws Exception {
        Path foreign = output().resolve("_temporary").resolve("0");
        writeOld();
        Files.createDirectories(foreign);
        Files.writeString(foreign.resolve("task"), "of another program\n");
        OutputDirectory directory = OutputDirectory.prepare(output().toString(), true, List.of());
        assertThat(foreign).exists();
        directory.commit(writeNew(directory), 3);
        assertThat(files()).isEqualTo(NEW);

        Path own = output().resolve("_temporary")
                .resolve(DirectoryName.ofThisProcess("output").text());
        Files.createDirectories(own.resolve("new"));
        InputListing.list(output().toString());
        assertThat(own).as("of a process that lives").exists();
    }

    @Test
    void theDirectoryItselfStaysWithItsRights() throws Exception {
        writeOld();
        Files.setPosixFilePermissions(output(), PosixFilePermissions.fromString("rwxrwx--x"));
        Object node = Files.getAttribute(output(), "unix:ino");
        OutputDirectory directory = OutputDirectory.prepare(output().toString(), true, List.of());
        directory.commit(writeNew(directory), 3);
        assertThat(Files.getAttribute(output(), "unix:ino")).isEqualTo(node);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(output())))
                .isEqualTo("rwxrwx--x");
        assertThat(files()).isEqualTo(NEW);
    }

    /** A directory of a file system of its own can't be renamed; {@code /dev/shm} is one on every Linux. */
    @Test
    void aFileSystemOfItsOwnIsWrittenTo() throws Exception {
        Path mount = Path.of("/dev/shm");
        Path inside = Files.createTempDirectory(mount, "evenkeel-test");
        try {
            assertThat(Files.getFileStore(mount)).isNotEqualTo(Files.getFileStore(Path.of("/dev")));
            Path link = Files.createSymbolicLink(parent.resolve("link"), inside);
            Files.writeString(inside.resolve("part-00009"), "old\n");
            OutputDirectory directory = OutputDirectory.prepare(link.toString(), true, List.of());
            directory.commit(writeNew(directory), 3);
            assertThat(InputListing.list(link.toString())).hasSize(3);
            assertThat(link).isSymbolicLink();
        } finally {
            FileTree.delete(inside);
        }
        assertThatThrownBy(() -> OutputPlace.requireReplaceable(Path.of("/dev"), List.of()))
                .hasMessageContaining("another file system is mounted at /dev/");
    }
}
