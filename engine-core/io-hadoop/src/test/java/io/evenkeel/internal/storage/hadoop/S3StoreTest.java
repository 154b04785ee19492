package io.evenkeel.internal.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.RemoteStore;
import io.evenkeel.internal.storage.store.StoreContract;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;

/** S3, by uploads that are completed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class S3StoreTest extends StoreContract {

    private static final int ROUNDS = Integer.getInteger("evenkeel.test.rounds", 100);

    private final CommitChecks checks = new CommitChecks(this::directory);
    private S3Server server;

    @BeforeAll
    void start() throws Exception {
        server = S3Server.start();
        server.files().createContainer("contract");
        server.settings(S3Server.SECRET).forEach(System::setProperty);
    }

    @AfterAll
    void stop() throws Exception {
        server.close();
    }

    @Override
    protected FilePath directory() {
        // S3Proxy walks the whole bucket to list uploads.
        server.files()
                .clearContainer(
                        ListObjectsV2Request.builder().bucket("contract").build());
        return FilePath.of("s3a://contract/" + UUID.randomUUID());
    }

    @Test
    void theRootOfABucketIsReplacedOnlyIfItIsAnOutput(@TempDir Path scratch) {
        server.files().createContainer("shared");
        server.files().createContainer("output");
        // S3Proxy stores the parts of uploads as objects in the root.
        String multipart = "spark.hadoop.fs.s3a.multipart.uploads.enabled";
        System.setProperty(multipart, "false");
        try (EngineSession session = server.session(scratch)) {
            session.range(0, 5).saveAsTextFile("s3a://shared/table");
            for (String root : List.of("s3a://shared", "s3a://shared/", "s3://shared/table/..")) {
                assertThatThrownBy(() -> session.range(0, 1)
                                .writeText(root)
                                .overwrite(true)
                                .save())
                        .hasMessageContaining("is the root of its store");
            }
            for (int rows = 4; rows > 2; rows--) {
                session.range(0, rows)
                        .writeText("s3a://output/")
                        .overwrite(true)
                        .save();
                assertThat(session.textFile("s3a://output").count()).isEqualTo(rows);
            }
            assertThatThrownBy(() -> session.textFile("s3://output")
                            .writeText("s3a://output")
                            .overwrite(true)
                            .save())
                    .hasMessageContaining("contains the input");
            assertThat(session.textFile("s3a://shared/table").count()).isEqualTo(5);
        } finally {
            System.clearProperty(multipart);
        }
    }

    @Test
    void aRejectedListingIsRetried() throws Exception {
        FilePath directory = directory();
        ((RemoteStore) directory.store()).touch(directory.resolve("file"));
        server.failingLists().set(2);
        assertThat(directory.store().list(directory, name -> true)).hasSize(1);
        assertThat(server.failingLists()).hasValue(0);
    }

    @Test
    void partsGrowUntilTheLargestObjectFits() {
        assertThat(UploadedFile.partBytes(1000)).isEqualTo(16 << 20);
        assertThat(IntStream.rangeClosed(1, 10_000)
                        .mapToLong(UploadedFile::partBytes)
                        .sum())
                .isGreaterThan(5_000_000_000_000L);
    }

    @Test
    void ofTwoThreadsOneCommits() throws Exception {
        checks.raceThreads(4);
    }

    @Test
    @Tag("faults")
    void ofTwoThreadsOneCommitsInEveryRound() throws Exception {
        checks.raceThreads(ROUNDS);
    }

    @Test
    @Tag("faults")
    void ofTwoProcessesOneCommitsInEveryRound() throws Exception {
        checks.raceProcesses(ROUNDS, server.settings(S3Server.SECRET));
    }

    @Test
    @Tag("faults")
    void readersDuringACommitSucceed() throws Exception {
        checks.readDuringCommits(10);
    }

    @Test
    @Tag("faults")
    void aKilledOverwriteCanBeRerun() throws Exception {
        killAtEveryChange(SaveMode.OVERWRITE, "true");
    }

    @Test
    @Tag("faults")
    void aKilledPartitionOverwriteCanBeRerun() throws Exception {
        killAtEveryChange(SaveMode.OVERWRITE_PARTITIONS, "true");
    }

    @Test
    @Tag("faults")
    void aKilledAppendCanBeRerun() throws Exception {
        killAtEveryChange(SaveMode.APPEND, "true");
    }

    @Test
    @Tag("faults")
    void aKilledJobWithoutMultipartUploadsCanBeRerun() throws Exception {
        killAtEveryChange(SaveMode.OVERWRITE_PARTITIONS, "false");
    }

    private void killAtEveryChange(SaveMode mode, String multipart) throws Exception {
        String setting = "spark.hadoop.fs.s3a.multipart.uploads.enabled";
        System.setProperty(setting, multipart);
        try {
            checks.killAtEveryChange(mode, server.clients());
        } finally {
            System.clearProperty(setting);
            server.clients().revive();
        }
    }
}
