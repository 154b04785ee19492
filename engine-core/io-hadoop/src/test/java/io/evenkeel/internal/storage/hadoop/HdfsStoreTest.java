package io.evenkeel.internal.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.StoreContract;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.util.Progressable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A real HDFS. */
@Tag("hdfs")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HdfsStoreTest extends StoreContract {

    private static final KillSwitch PROCESS = new KillSwitch();

    private final CommitChecks checks = new CommitChecks(this::directory);
    private Path scratch;
    private HdfsCluster cluster;

    /** The client of a process that can die. */
    public static final class Mortal extends DistributedFileSystem {

        private static void change() throws IOException {
            if (PROCESS.isDead()) {
                throw new IOException("the process is dead");
            }
        }

        @Override
        public FSDataOutputStream create(
                org.apache.hadoop.fs.Path path,
                FsPermission permission,
                boolean overwrite,
                int bufferSize,
                short replication,
                long blockSize,
                Progressable progress)
                throws IOException {
            change();
            FSDataOutputStream created =
                    super.create(path, permission, overwrite, bufferSize, replication, blockSize, progress);
            change(); // leaves the file open
            return created;
        }

        @Override
        public boolean rename(org.apache.hadoop.fs.Path from, org.apache.hadoop.fs.Path to) throws IOException {
            change();
            return super.rename(from, to);
        }

        @Override
        public boolean delete(org.apache.hadoop.fs.Path path, boolean recursive) throws IOException {
            change();
            return super.delete(path, recursive);
        }

        @Override
        public boolean mkdirs(org.apache.hadoop.fs.Path path, FsPermission permission) throws IOException {
            change();
            return super.mkdirs(path, permission);
        }
    }

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        scratch = directory;
        cluster = HdfsCluster.start(directory, Map.of(), Map.of());
        System.setProperty("spark.hadoop.fs.hdfs.impl", Mortal.class.getName());
        System.setProperty("spark.hadoop.fs.automatic.close", "false"); // the cluster ends before this JVM
        // Closing a file otherwise often sleeps for 400 ms.
        System.setProperty("spark.hadoop.dfs.client.block.write.locateFollowingBlock.initial.delay.ms", "10");
        System.setProperty("spark.hadoop.dfs.client.block.write.locateFollowingBlock.retries", "12");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Override
    protected FilePath directory() {
        return FilePath.of(cluster.address() + "/" + UUID.randomUUID());
    }

    @Test
    void jobsWriteAndReplaceByBothProtocols() {
        try (EngineSession session = S3Server.session(scratch, Map.of())) {
            int rows = 1000;
            for (String address : new String[] {cluster.address(), cluster.webAddress(), cluster.address()}) {
                session.range(0, --rows)
                        .writeText(address + "/jobs/out")
                        .overwrite(true)
                        .save();
                assertThat(session.textFile(address + "/jobs/out").count()).isEqualTo(rows);
            }
        }
    }

    @Test
    void ofTwoThreadsOneCommits() throws Exception {
        checks.raceThreads(40);
    }

    @Test
    void readersDuringACommitSucceed() throws Exception {
        checks.readDuringCommits(10);
    }

    @ParameterizedTest
    @EnumSource(names = {"OVERWRITE", "OVERWRITE_PARTITIONS", "APPEND"})
    void aDailyJobKilledAtAnyPointLeavesEveryDayOnce(SaveMode mode) throws Exception {
        checks.killAtEveryChange(mode, PROCESS);
    }

    @Test
    void anInputIsNotOverwrittenUnderAnotherNameOfItsServer() {
        String data = directory().toString();
        URI named = URI.create(data);
        String otherHost = named.getHost().equals("localhost") ? "127.0.0.1" : "localhost";
        System.setProperty("spark.hadoop.fs.defaultFS", "hdfs://" + named.getAuthority());
        String link = "spark.hadoop.fs.viewfs.mounttable.all.link." + named.getPath();
        System.setProperty(link, data);
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            session.range(0, 3).saveAsTextFile(data + "/in");
            for (String server : List.of(
                    "hdfs://", "hdfs://" + otherHost + ":" + named.getPort(), cluster.webAddress(), "viewfs://all")) {
                assertThatThrownBy(() -> session.textFile(data + "/in")
                                .writeText(server + named.getPath())
                                .overwrite(true)
                                .save())
                        .hasMessageContaining("contains the input");
                assertThatThrownBy(() -> session.textFile(server + named.getPath() + "/in")
                                .writeText(data)
                                .overwrite(true)
                                .save())
                        .hasMessageContaining("contains the input");
            }
            assertThat(session.textFile(data + "/in").count()).isEqualTo(3);
        } finally {
            System.clearProperty("spark.hadoop.fs.defaultFS");
            System.clearProperty(link);
        }
    }
}
