package io.evenkeel.examples.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive that users install: built as the manual says, unpacked, and used without the sources. */
@Tag("installed")
class ArchiveTest {

    private static final String NAME = "evenkeel-0.1.0-SNAPSHOT";

    private static final Path ROOT =
            Path.of(System.getProperty("evenkeel.root", "")).toAbsolutePath();

    @TempDir
    private static Path directory;

    private static Path home = ROOT;

    @BeforeAll
    static void unpack() throws Exception {
        StartedProcess.run(ROOT, "mvn", "-B", "-q", "-Pquick,archive", "package")
                .output();
        Path place = Files.createDirectory(directory.resolve("a place"));
        for (String kind : List.of(".tar.gz", ".zip")) {
            StartedProcess.run(ROOT.resolve("target"), "sha256sum", "-c", NAME + kind + ".sha256")
                    .output();
        }
        StartedProcess.run(
                        place,
                        "tar",
                        "-xzf",
                        ROOT.resolve("target").resolve(NAME + ".tar.gz").toString())
                .output();
        home = place.resolve(NAME);
    }

    @Test
    void aSecondBuildGivesTheSameBytes() throws Exception {
        Map<String, String> before = hashes(ROOT.resolve("target"), "evenkeel-.*\\.(tar\\.gz|zip)");
        assertThat(before).hasSize(2);
        StartedProcess.run(ROOT, "mvn", "-B", "-q", "-Pquick,archive", "clean", "package")
                .output();
        assertThat(hashes(ROOT.resolve("target"), "evenkeel-.*\\.(tar\\.gz|zip)"))
                .isEqualTo(before);
    }

    @Test
    void itRunsWhereNothingCanBeWritten() throws Exception {
        // For a user who may write everywhere, a file is in the way of the directory that would be made.
        Files.writeString(home.resolve("archives"), "");
        StartedProcess.run(home, "chmod", "-R", "a-w", ".").output();
        try {
            Map<String, String> before = hashes(home, ".*");
            Map<String, String> variables =
                    Map.of("XDG_CACHE_HOME", directory.resolve("cache").toString());
            String evenkeel = home.resolve("bin/evenkeel").toString();
            assertThat(StartedProcess.run(directory, variables, evenkeel, "example", "wordcount")
                            .output())
                    .contains("the");
            StartedProcess second = StartedProcess.run(directory, variables, evenkeel, "example", "flights");
            assertThat(second.output()).isNotEmpty();
            assertThat(second.err()).as("what only the first start does").doesNotContain("preparing");
            assertThat(hashes(home, ".*")).isEqualTo(before);
        } finally {
            StartedProcess.run(home, "chmod", "-R", "u+w", ".").output();
            Files.delete(home.resolve("archives"));
        }
    }

    @Test
    void itHasWhatShellsAndManRead() throws Exception {
        assertThat(Files.readString(home.resolve("share/man/man1/evenkeel.1"))).startsWith(".TH EVENKEEL 1");
        assertThat(Files.readString(home.resolve("share/bash-completion/completions/evenkeel")))
                .contains("function _complete_evenkeel", "diagnose", "demo");
    }

    @Test
    void aNewProjectFindsTheEngineInIt() throws Exception {
        String evenkeel = home.resolve("bin/evenkeel").toString();
        StartedProcess.run(directory, evenkeel, "new", "my-report").output();
        Path project = directory.resolve("my-report");
        String local = LocalRepository.withoutEngine(directory).option();
        StartedProcess.run(project, "mvn", "-B", "-q", "--strict-checksums", local, "package")
                .output();
        assertThat(StartedProcess.run(project, evenkeel, "submit", "target/my-report.jar")
                        .lines())
                .hasSizeBetween(3, 5);
    }

    @Test
    void eachArtifactHasItsChecksum() throws Exception {
        Path repository = home.resolve("repository");
        assertThat(hashes(repository, ".*\\.(jar|pom)").keySet())
                .anyMatch(path -> path.contains("evenkeel-bom"))
                .allSatisfy(path -> assertThat(repository.resolve(path))
                        .hasDigest(
                                "SHA-1",
                                Files.readString(repository.resolve(path + ".sha1"))
                                        .strip()));
    }

    @Test
    void theRepositoryHasSourcesAndJavadoc() throws Exception {
        String version = NAME.substring("evenkeel-".length());
        for (String module : List.of("engine-core", "io-parquet", "io-kafka", "io-iceberg", "io-delta", "io-avro")) {
            String artifact = "evenkeel-" + module;
            String base = "repository/io/evenkeel/" + artifact + "/" + version + "/" + artifact + "-" + version;
            assertThat(entries(base + "-sources.jar")).anyMatch(name -> name.endsWith(".java"));
            assertThat(entries(base + "-javadoc.jar"))
                    .contains("index.html")
                    .noneMatch(name -> name.startsWith("io/evenkeel/internal/"));
        }
    }

    private static List<String> entries(String jar) throws IOException {
        try (ZipFile file = new ZipFile(home.resolve(jar).toString())) {
            return file.stream().map(ZipEntry::getName).toList();
        }
    }

    @Test
    void theBillOfMaterialsNamesEachJar() throws Exception {
        List<String> listed = items(Json.of(Files.readString(home.resolve("evenkeel.cdx.json"))), "components").stream()
                .flatMap(component -> items(component, "hashes").stream())
                .map(hash -> ((Json) hash).fields())
                .filter(hash -> "SHA-256".equals(hash.get("alg")))
                .map(hash -> String.valueOf(hash.get("content")))
                .toList();
        Map<String, String> jars = hashes(home.resolve("lib"), ".*\\.jar");
        jars.putAll(hashes(home.resolve("spark"), ".*\\.jar"));
        assertThat(listed).containsAll(jars.values());
        jars.putAll(hashes(home.resolve("repository"), ".*\\.jar"));
        assertThat(jars.values()).containsAll(listed);
    }

    private static List<?> items(Object json, String field) {
        return json instanceof Json object && object.fields().get(field) instanceof List<?> items ? items : List.of();
    }

    @Test
    void eachJarHasItsLicence() throws Exception {
        Path licences = home.resolve("licences");
        List<String> list = Files.readAllLines(licences.resolve("README.txt"));
        for (String path : hashes(home.resolve("lib"), ".*\\.jar").keySet()) {
            String name = path.substring(path.lastIndexOf('/') + 1).replaceAll("\\.jar$", "");
            if (name.startsWith("evenkeel-") || Files.isDirectory(licences.resolve(name + "-jar"))) {
                continue;
            }
            Pattern row = Pattern.compile(Pattern.quote(name.replaceAll("-\\d.*", "")) + " +(\\S+).*");
            assertThat(list.stream().map(row::matcher).filter(Matcher::matches))
                    .as(name)
                    .singleElement()
                    .satisfies(found -> assertThat(licences.resolve(found.group(1) + ".txt"))
                            .isRegularFile());
        }
    }

    /** The SHA-256 of files by their path, of those whose name matches. */
    private static Map<String, String> hashes(Path directory, String name)
            throws IOException, NoSuchAlgorithmException {
        Map<String, String> found = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(file -> file.getFileName().toString().matches(name))
                    .toList()) {
                byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                found.put(directory.relativize(file).toString(), HexFormat.of().formatHex(hash));
            }
        }
        return found;
    }
}
