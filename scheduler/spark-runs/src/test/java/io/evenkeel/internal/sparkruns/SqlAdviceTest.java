package io.evenkeel.internal.sparkruns;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.judge.RemedyKind;
import io.evenkeel.testing.Json;
import io.evenkeel.testing.labelled.Diagnosis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs troubled queries on Apache Spark, does what the report says, word for word, and looks whether the trouble is gone. */
@Tag("labelled")
class SqlAdviceTest {

    @TempDir
    Path directory;

    /** The rows of each query that ran. */
    private final List<List<Row>> results = new ArrayList<>();

    static Stream<SqlAdvice> advice() {
        return SqlAdvice.all().stream();
    }

    @ParameterizedTest
    @MethodSource("advice")
    void whatTheReportSaysEndsTheTrouble(SqlAdvice advice) throws IOException {
        Json before = worst("before", advice, spark -> {
            advice.prepare(spark);
            return advice.query();
        });
        assertThat(Diagnosis.isCostly(before)).as(before.text("explanation")).isTrue();
        assertThat(before.object("remedy").text("kind"))
                .isEqualTo(advice.remedy().key());
        String words = before.object("remedy").text("sparkSql");
        Json after = worst("after", advice, spark -> {
            advice.prepare(spark);
            return advice.follow(spark, words);
        });
        assertThat(Diagnosis.isGone(before, after))
                .as("%s, after %s", after.text("explanation"), words)
                .isTrue();
        // Finding keys is another query, and a LIMIT without an order may return any rows.
        boolean comparable =
                advice.remedy() != RemedyKind.FIND_KEYS && advice.remedy() != RemedyKind.DIVIDE_BEHIND_LIMIT;
        // The rewrite of a join warns that the plan may differ from the query, which it does not here.
        boolean keepsRows = Boolean.TRUE.equals(before.object("remedy").fields().get("keepsRows"))
                || advice.remedy() == RemedyKind.SPLIT_HOT_KEYS
                || advice.remedy() == RemedyKind.BROADCAST_SMALL_SIDE;
        if (comparable && keepsRows) {
            assertThat(results.get(1))
                    .as("the advice keeps the rows")
                    .containsExactlyInAnyOrderElementsOf(results.get(0));
        }
    }

    /** The worst stage of a query that runs in an application of its own. */
    private Json worst(String name, SqlAdvice advice, Function<SparkSession, String> query) throws IOException {
        Path place = Files.createDirectories(directory.resolve(name));
        Path logs = Files.createDirectories(place.resolve("logs"));
        try (SparkSession spark = SqlSession.start(advice.atStart(), name, logs, place.resolve("scratch"))) {
            String text = query.apply(spark);
            results.add(spark.sql(text.replace("OUT", place.resolve("out").toString()))
                    .collectAsList());
        }
        return Diagnosis.worst(logs);
    }
}
