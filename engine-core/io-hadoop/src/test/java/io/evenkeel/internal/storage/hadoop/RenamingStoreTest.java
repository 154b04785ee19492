package io.evenkeel.internal.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

    @BeforeEach
    void configure() {
        System.setProperty("spark.hadoop.fs.disk.impl", Disk.class.getName());
    }

    @Override
    protected FilePath directory() {
        return FilePath.of("disk://" + directory + "/" + UUID.randomUUID());
    }
}
