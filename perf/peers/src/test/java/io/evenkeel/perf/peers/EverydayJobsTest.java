package io.evenkeel.perf.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.storage.FileTree;
import io.evenkeel.perf.everyday.Job;
import io.evenkeel.perf.workload.Digest;
import io.evenkeel.perf.workload.EverydayWorkload;
import io.evenkeel.perf.workload.RunRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.spark.sql.SparkSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every everyday job has the same result on Evenkeel, DuckDB and Spark SQL. */
class EverydayJobsTest {
    private static final double SCALE = 0.002;

    @TempDir
    private static Path directory;

    static List<String> jobs() {
        return Job.names();
    }

    @ParameterizedTest
    @MethodSource("jobs")
    void duckDbAgrees(String job) throws Exception {
        RunRequest request = new RunRequest(EverydayWorkload.NAME, job, SCALE, directory);
        Digest own = ownResult(request);
        try (Connection connection = DuckDbPeer.open("", request);
                Statement statement = connection.createStatement()) {
            DuckDbEveryday.run(statement, request);
        }
        assertThat(takeResult(request)).isEqualTo(own);
    }

    @Test
    @Tag("slow")
    void sparkAgrees() throws Exception {
        RunRequest any = new RunRequest(EverydayWorkload.NAME, "all", SCALE, directory);
        Map<String, Digest> own = new TreeMap<>();
        Map<String, Digest> theirs = new TreeMap<>();
        try (SparkSession spark =
                SparkSession.builder().config(SparkQuestions.settings(any)).getOrCreate()) {
            spark.sparkContext().setLogLevel("ERROR");
            for (String job : jobs()) {
                RunRequest request = new RunRequest(EverydayWorkload.NAME, job, SCALE, directory);
                own.put(job, ownResult(request));
                SparkEveryday.run(spark, request);
                theirs.put(job, takeResult(request));
            }
        }
        assertThat(theirs).isEqualTo(own);
    }

    private static Digest ownResult(RunRequest request) throws IOException {
        new EverydayWorkload().prepare(request);
        try (EngineSession session = EngineSession.builder().master("local[2]").build()) {
            Job.named(request.variant())
                    .run(session, EverydayWorkload.input(request), EverydayWorkload.output(request));
        }
        Digest digest = takeResult(request);
        assertThat(digest.rows()).isPositive();
        return digest;
    }

    private static Digest takeResult(RunRequest request) throws IOException {
        Digest digest = EverydayWorkload.digest(request);
        FileTree.delete(EverydayWorkload.output(request));
        return digest;
    }
}
