package io.evenkeel.internal.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.PendingFile;
import io.evenkeel.internal.storage.store.RemoteStore;
import io.evenkeel.internal.storage.store.StoreContract;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores that rename files, such as HDFS: here the disk, as Hadoop sees it. */
class RenamingStoreTest extends StoreContract {

    @TempDir
    private Path directory;

    /** Paths {@code disk:/…}. */
    public static final class Disk extends RawLocalFileSystem {

        @Override
        public URI getUri() {
            return URI.create("disk:///");
        }

        @Override
        public String getScheme() {
            return "disk";
        }
    }

    /** One that fails as HDFS does where nobody knows the host. */
    public static final class Nowhere extends RawLocalFileSystem {

        @Override
        public void initialize(URI uri, Configuration settings) {
            throw new IllegalArgumentException(new UnknownHostException(uri.getHost()));
        }
    }

    @Test
    void aHostThatNobodyKnowsIsNamed() {
        System.setProperty("spark.hadoop.fs.nowhere.impl", Nowhere.class.getName());
        FilePath path = FilePath.of("nowhere://host/data");
        assertThatThrownBy(() -> path.store().look(path))
                .isInstanceOf(UnknownHostException.class)
                .hasMessageContaining("host");
    }

    @Test
    void onlyFilesThatWaitAreMoved() throws Exception {
        FilePath other = FilePath.of("disk://" + directory + "/other");
        Files.writeString(directory.resolve("other"), "kept");
        PendingFile wrong = new PendingFile(
                directory().resolve("part-0").uri(), 4, other.uri().toString());
        assertThatThrownBy(() -> ((RemoteStore) other.store()).publish(List.of(wrong)))
                .hasMessageContaining("not a pending file for ");
        assertThat(directory.resolve("other")).hasContent("kept");
    }

    @Test
    void theClassThatCoreSiteNamesServesTheSchemeS3() throws Exception {
        Files.writeString(
                directory.resolve("core-site.xml"),
                "<configuration><property><name>fs.s3.impl</name><value>" + Disk.class.getName()
                        + "</value></property></configuration>");
        String output = "s3://bucket" + directory + "/out";
        // If S3A were chosen, it would fail without looking for credentials.
        Map<String, String> properties = Map.of("spark.hadoop.fs.s3a.impl", "none");
        ProcessBuilder program = Jvms.program(CountingProgram.class, properties, directory.toString(), output);
        program.environment().put("HADOOP_CONF_DIR", directory.toString());
        assertThat(program.start().getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("has 100 rows");
        assertThat(directory.resolve("out/_SUCCESS")).exists();
    }

    @Test
    void anInputIsNotOverwrittenThroughAMountTable() throws Exception {
        Path input = Files.createDirectories(directory.resolve("data/in")).resolve("rows.txt");
        Files.writeString(input, "a\n");
        String data = "disk://" + directory + "/data";
        String link = "spark.hadoop.fs.viewfs.mounttable.test.link./";
        Map<String, String> links =
                Map.of(link + "all", data, link + "inner", data + "/in", link + "local", "file://" + input.getParent());
        links.forEach(System::setProperty);
        try (EngineSession session = S3Server.session(Files.createDirectory(directory.resolve("scratch")), Map.of())) {
            for (List<String> inputAndOutput : List.of(
                    List.of(data + "/in", "viewfs://test/all"),
                    List.of("viewfs://test/inner", data),
                    List.of("viewfs://test/inner", "viewfs://test/all"),
                    List.of(input.toString(), "viewfs://test/all/in"),
                    List.of("viewfs://test/local", directory + "/data"))) {
                assertThatThrownBy(
                                () -> session.textFile(inputAndOutput.get(0))
                                        .writeText(inputAndOutput.get(1))
                                        .overwrite(true)
                                        .save(),
                                "%s",
                                inputAndOutput)
                        .hasMessageContaining("contains the input");
            }
            assertThat(input).hasContent("a");
            assertThat(directory.resolve("data")).isDirectoryNotContaining("glob:**/_temporary");
            for (int run = 0; run < 2; run++) {
                session.textFile("viewfs://test/inner")
                        .writeText(data + "/out")
                        .overwrite(true)
                        .save();
            }
            assertThat(session.textFile("viewfs://test/all/out").collect()).containsExactly("a");
        } finally {
            links.keySet().forEach(System::clearProperty);
        }
    }

    @BeforeEach
    void configure() {
        System.setProperty("spark.hadoop.fs.disk.impl", Disk.class.getName());
    }

    @Override
    protected FilePath directory() {
        return FilePath.of("disk://" + directory + "/" + UUID.randomUUID());
    }
}
